import { clusterKey } from '../../protocol/cluster.ts'
import { copyJson, isEqualJson, stringifyJson } from '../../protocol/json.ts'
import { warnOnce } from '../../session/warnings.ts'
import { KubeError, badRequest, isNotFound } from '../kube-error.ts'
import type { CallOptions, KubeSender } from '../transport/kube-request.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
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
  const namespace = object.metadata?.namespace
  if (namespace && resource.namespace && namespace !== resource.namespace) {
    // The server cannot refuse this, because an update would send the stored object instead of `object`.
    const problem = `the namespace of the provided object (${namespace}) does not match the namespace of the client (${resource.namespace})`
    return Promise.reject(badRequest(`createOrUpdate: ${problem}; call .in(${JSON.stringify(namespace)})`))
  }
  const mutated = async (original: T): Promise<T> => {
    const copy = copyJson(original)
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
        const wanted = await mutated(object)
        const created = await resource.create(wanted, options)
        warnOfIgnoredStatus(resource, {}, wanted, created)
        return created
      } catch (error) {
        if (!(error instanceof KubeError && error.reason === 'AlreadyExists')) throw error
        stored = await read()
      }
    }
    const wanted = await mutated(stored)
    if (stringifyJson(wanted).text === stringifyJson(stored).text) return stored
    // If mutate built a new object without the resourceVersion, the update would overwrite concurrent changes.
    const metadata = { ...wanted.metadata, resourceVersion: stored.metadata?.resourceVersion }
    const updated = await resource.update({ ...wanted, metadata }, options)
    warnOfIgnoredStatus(resource, stored, wanted, updated)
    return updated
  }
  const { clock, random } = resource.client.session.options
  return retryOnConflict(attempt, { clock, random, ...(options.signal && { signal: options.signal }) })
}

/** A resource with a status subresource ignores `status` in other writes. A CRD without one stores it. */
function warnOfIgnoredStatus<T>(
  resource: ReadWrite<T>,
  before: KubeObject,
  wanted: KubeObject,
  after: KubeObject,
): void {
  const [previous, stored] = [statusOf(before), statusOf(after)]
  const isIgnored = ([key, value]: [string, unknown]): boolean => {
    if (value === undefined || value === null || isEqualJson(value, previous[key])) return false
    // The server may add defaults to an object that it stores.
    return typeof value === 'object' ? isEqualJson(stored[key], previous[key]) : value !== stored[key]
  }
  if (!Object.entries(statusOf(wanted)).some(isIgnored)) return
  const { client, apiVersion, name } = resource
  const message = `createOrUpdate: the server ignored the status of ${name} "${wanted.metadata?.name}"; write it with status.update() or status.apply()`
  warnOnce(
    client.session,
    client.session.options.warn,
    `${clusterKey(client)} status of ${apiVersion} ${name}`,
    message,
  )
}

function statusOf(object: KubeObject): Record<string, unknown> {
  const { status } = object as { status?: unknown }
  // A CRD's status can be a scalar.
  return typeof status === 'object' ? { ...status } : { status }
}
