import { stringifyJson } from '../../protocol/json.ts'
import { KubeError, isNotFound } from '../kube-error.ts'
import type { CallOptions, KubeSender } from '../transport/kube-request.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { retryOnConflict } from './retry-on-conflict.ts'

/** The part of a `ResourceClient` that is used. */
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
  mutate: (object: T) => T | void | Promise<T | void>,
  options: CallOptions = {},
): Promise<T> {
  const name = object.metadata?.name
  if (!name) throw new TypeError('createOrUpdate: metadata.name is missing')
  if (typeof mutate !== 'function') throw new TypeError('createOrUpdate: mutate must be a function')
  const mutated = async (original: T): Promise<T> => {
    const copy = structuredClone(original)
    const result = (await mutate(copy)) ?? copy
    if (result.metadata?.name !== name) {
      throw new TypeError(
        `createOrUpdate: mutate must keep metadata.name "${name}", and return nothing or the whole object`,
      )
    }
    return result
  }
  // A cached read could show the wanted state after someone changed it, and the write would be skipped.
  const read = (): Promise<T> => resource.get(name, { ...options, consistent: true })

  const attempt = async (): Promise<T> => {
    let stored = await read().catch((error: unknown) => (isNotFound(error) ? undefined : Promise.reject(error)))
    if (!stored) {
      try {
        return await resource.create(await mutated(object), options)
      } catch (error) {
        if (!(error instanceof KubeError && error.reason === 'AlreadyExists')) throw error
        stored = await read()
      }
    }
    const wanted = await mutated(stored)
    if (stringifyJson(wanted).text === stringifyJson(stored).text) return stored
    // If mutate built a new object without the resourceVersion, the update would overwrite concurrent changes.
    const metadata = { ...wanted.metadata, resourceVersion: stored.metadata?.resourceVersion }
    return resource.update({ ...wanted, metadata }, options)
  }
  const { clock, random } = resource.client.session.options
  return retryOnConflict(attempt, { clock, random, ...(options.signal && { signal: options.signal }) })
}
