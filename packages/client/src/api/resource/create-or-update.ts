import { cloneValue, stringifyJson } from '../../protocol/json.ts'
import { KubeError, badRequest, isNotFound } from '../kube-error.ts'
import type { CallOptions, KubeSender } from '../transport/kube-request.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { warnOfIgnoredStatus } from './ignored-status.ts'
import { isOfAnotherKind } from './object-type.ts'
import { retryOnConflict } from './retry-on-conflict.ts'

/** The part of a `ResourceClient` that is used. */
interface ReadWrite<T> {
  readonly client: KubeSender
  readonly apiVersion: string
  readonly name: string
  readonly namespace: string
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
    const copy = cloneValue(original)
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

  // The server cannot refuse this, because an update would send the stored object instead of `object`.
  const checkNamespace = async (): Promise<void> => {
    const namespace = object.metadata?.namespace
    if (!namespace || !resource.namespace || namespace === resource.namespace) return
    // `object` may be a template that `mutate` moves into the client's namespace.
    if ((await mutated(object)).metadata?.namespace === resource.namespace) return
    const problem = `the namespace of the provided object (${namespace}) does not match the namespace of the client (${resource.namespace})`
    throw badRequest(`createOrUpdate: ${problem}; call .in(${JSON.stringify(namespace)})`)
  }

  const attempt = async (): Promise<T> => {
    await checkNamespace()
    let stored = await read().catch((error: unknown) => (isNotFound(error) ? undefined : Promise.reject(error)))
    if (!stored) {
      try {
        const wanted = await mutated(object)
        const created = await resource.create(wanted, options)
        warnOfIgnoredStatus(resource, {}, wanted, created)
        return created
      } catch (error) {
        if (!(error instanceof KubeError && error.reason === 'AlreadyExists')) throw error
        stored = await read()
      }
    }
    if (isOfAnotherKind(object, stored)) {
      throw badRequest(
        `createOrUpdate: the object is a ${object.kind} of ${object.apiVersion ?? 'any version'}, but this client is for ${resource.name} of ${resource.apiVersion}; use a client for that kind`,
      )
    }
    const wanted = await mutated(stored)
    if (stringifyJson(wanted, stored).text === stringifyJson(stored).text) return stored
    // If mutate built a new object without the resourceVersion, the update would overwrite concurrent changes.
    const metadata = { ...wanted.metadata, resourceVersion: stored.metadata?.resourceVersion }
    const updated = await resource.update({ ...wanted, metadata }, options)
    warnOfIgnoredStatus(resource, stored, wanted, updated)
    return updated
  }
  const { clock, random } = resource.client.session.options
  return retryOnConflict(attempt, { clock, random, ...(options.signal && { signal: options.signal }) })
}
