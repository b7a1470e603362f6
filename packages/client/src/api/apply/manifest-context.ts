import { standardSignal } from '../../lib/signal.ts'
import { warnOnce } from '../../lib/warnings.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { retryWithBackoff } from '../../retry/with-backoff.ts'
import { isNotFound, isUnknownPath } from '../kube-error.ts'
import type { ResourceClient } from '../resource/resource-client.ts'
import type { CallOptions, KubeSender } from '../transport/kube-request.ts'
import { describeObject } from './identity.ts'

/** The part of a `KubeClient` that is used. */
export interface ManifestClient extends KubeSender {
  kind(
    apiVersion: string,
    kind: string,
    options: CallOptions & { readonly namespace?: string },
  ): Promise<ResourceClient>
  resource<T extends KubeObject>(apiVersion: string, name: string): ResourceClient<T>
}

/** The state that the steps of one apply, diff or delete share. */
export interface ManifestContext {
  /** The public function, for error messages. */
  readonly caller: string
  readonly client: ManifestClient
  /** The options of each request. */
  readonly call: CallOptions
  readonly signal: AbortSignal | undefined
  /** For objects without a namespace. */
  readonly namespace: string
  /** Whether `namespace` is the call's option, rather than a default. */
  readonly isNamespaceChosen: boolean
}

export function createContext(
  caller: string,
  client: ManifestClient,
  call: CallOptions,
  namespace: string | undefined,
): ManifestContext {
  const signal = standardSignal(call.signal)
  return {
    caller,
    client,
    call,
    signal,
    namespace: namespace || client.namespace || 'default',
    isNamespaceChosen: !!namespace,
  }
}

export function checkClient(caller: string, client: ManifestClient): void {
  if (typeof client?.kind !== 'function') throw new TypeError(`${caller}: the first argument must be a KubeClient`)
}

/** @throws KubeError with code 404 if the server does not serve the object's kind */
export function resourceOf(
  { client, call, namespace }: ManifestContext,
  { apiVersion, kind, metadata }: KubeObject,
): Promise<ResourceClient> {
  return client.kind(apiVersion!, kind!, { ...call, namespace: metadata!.namespace || namespace })
}

/** Calls `send` with the object's resource, and once more if the cached discovery was outdated. */
export async function withResourceOf<T>(
  context: ManifestContext,
  object: KubeObject,
  send: (resource: ResourceClient) => Promise<T>,
): Promise<T> {
  const cached = await resourceOf(context, object)
  try {
    return await send(cached)
  } catch (error) {
    if (!isUnknownPath(error)) throw error
    // The 404 has cleared the discovery cache. The CRD may now have another scope or plural.
    const current = await resourceOf(context, object).catch((failure: unknown) => {
      // Discovery's own 404 names the kind that is gone. Any other failure would hide the write's error.
      throw isNotFound(failure) ? failure : error
    })
    if (current.name === cached.name && current.namespace === cached.namespace) throw error
    return send(current)
  }
}

/** Reads an object consistently. Returns `undefined` if it does not exist, but throws if its resource does not. */
export async function readCurrent(
  { call }: ManifestContext,
  resource: ResourceClient,
  name: string,
): Promise<KubeObject | undefined> {
  try {
    return await resource.get(name, { ...call, consistent: true })
  } catch (error) {
    if (isNotFound(error) && !isUnknownPath(error)) return undefined
    throw error
  }
}

/** A controller may update an object's status several times in a row. */
const MAX_ATTEMPTS = 8

/** Repeats a read and the write that depends on it, while another client writes in between. */
export function retryIfChanged<T>(
  { client, signal }: ManifestContext,
  hasChanged: (error: unknown) => boolean,
  attempt: () => Promise<T>,
): Promise<T> {
  let attempts = 0
  return retryWithBackoff(attempt, {
    clock: client.session.options.clock,
    signal,
    initialMs: 10,
    delayAfter: (error, backoffMs) => (hasChanged(error) && ++attempts < MAX_ATTEMPTS ? backoffMs : undefined),
  })
}

/** An apply does not stop a deletion that is waiting for a finalizer. */
export function warnOfDeletions(context: ManifestContext, applied: readonly KubeObject[]): void {
  for (const object of applied.filter((each) => each?.metadata?.deletionTimestamp)) {
    warn(context, 'deleted object', `${describeObject(object)} is being deleted; apply it again when it is gone`)
  }
}

/** Logs a warning once, even if a diff precedes the apply or a reconciler repeats it. */
export function warn({ client: { session, server } }: ManifestContext, kind: string, message: string): void {
  warnOnce(session, kind, `FreshRead: ${message}`, `${server} ${message}`)
}
