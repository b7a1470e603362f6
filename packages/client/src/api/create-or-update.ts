import { isConflict, isNotFound } from './kube-error.ts'
import type { CallOptions, KubeSender } from './kube-request.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import { retryOnConflict } from './retry-on-conflict.ts'

/** What is needed of a resource's client. */
interface ReadWrite<T> {
  readonly client: KubeSender
  get(name: string, options?: CallOptions): Promise<T>
  create(object: T, options?: CallOptions): Promise<T>
  update(object: T, options?: CallOptions): Promise<T>
}

/** See `ResourceClient.createOrUpdate`. */
export function createOrUpdate<T extends KubeObject>(
  resource: ReadWrite<T>,
  object: T,
  mutate: (object: T) => T | void,
  options: CallOptions = {},
): Promise<T> {
  const name = object.metadata?.name
  if (!name) throw new TypeError('createOrUpdate: metadata.name is missing')
  if (typeof mutate !== 'function') throw new TypeError('createOrUpdate: mutate must be a function')
  const changed = (from: T): T => {
    const copy = structuredClone(from)
    return mutate(copy) ?? copy
  }
  const attempt = async (): Promise<T> => {
    let stored: T | undefined
    try {
      stored = await resource.get(name, options)
    } catch (error) {
      if (!isNotFound(error)) throw error
    }
    if (!stored) {
      try {
        return await resource.create(changed(object), options)
      } catch (error) {
        if ((error as { code?: unknown }).code !== 409 || isConflict(error)) throw error
        // Somebody else was faster.
        stored = await resource.get(name, options)
      }
    }
    const wanted = changed(stored)
    return JSON.stringify(wanted) === JSON.stringify(stored) ? stored : resource.update(wanted, options)
  }
  const { clock, random } = resource.client.session.options
  return retryOnConflict(attempt, { clock, random, ...(options.signal && { signal: options.signal }) })
}
