import type { Watch } from '@freshread/core'
import { isListWatchRequest, onAbort, type RequestListOptions } from '@freshread/core/apiserver'
import { predicateOf, rangeOf } from './predicate.ts'
import { expiredWatch } from '../../resources/expired-versions.ts'
import { selectingStorage } from '../../storage/version-selection.ts'
import type { RequestScope, VerbResult } from '../../request/scope.ts'

/**
 * Starts a watch (`pkg/endpoints/handlers/get.go: handleWatch`). If the storage cannot start the watch, its error is
 * thrown unchanged.
 */
export async function watch(scope: RequestScope, options: RequestListOptions): Promise<VerbResult> {
  const { host, resource, trace, signal } = scope
  const { allowWatchBookmarks, sendInitialEvents } = options
  const timeoutMs = watchTimeoutMs(options.timeoutSeconds, host.minRequestTimeoutSeconds)
  const predicate = predicateOf(scope, options).with({ allowWatchBookmarks })
  const { key, recursive, namespace } = rangeOf(resource, scope.namespace, predicate)
  const resourceVersion = storageVersion(scope, options)
  const resumes = sendInitialEvents !== true && /^0*[1-9]\d*$/.test(resourceVersion)
  const expired = resumes ? rejectIfExpired(scope, options) : undefined
  if (expired !== undefined) return { type: 'watch', watch: expired, timeoutMs, watchList: false }
  // Forward the request's signal to the storage only while the watch is starting. Once the watch runs, the response
  // stream is responsible for stopping it. If the signal stopped a running watch, a client's disconnect would look like
  // a normal end of the watch.
  const waiting = new AbortController()
  const unsubscribe = onAbort(signal, () => waiting.abort(signal.reason))
  const starting = selectingStorage(host.storageOf(resource), resource, predicate).watch(key, {
    resourceVersion,
    resourceVersionMatch: options.resourceVersionMatch,
    predicate,
    recursive,
    sendInitialEvents,
    deadline: host.clock.now() + timeoutMs,
    namespace: resource.namespaced ? namespace : '',
    name: scope.name,
    trace,
    signal: waiting.signal,
  })
  const started = await starting.finally(unsubscribe)
  const watchList = isListWatchRequest({ sendInitialEvents, allowWatchBookmarks })
  if (watchList) host.expiredVersions?.allowCached(resource)
  return { type: 'watch', watch: started, timeoutMs, watchList, allowsBookmarks: allowWatchBookmarks }
}

/** Returns a watch that fails with 410, if the client cannot resume from its version although the cache could. */
function rejectIfExpired(scope: RequestScope, options: RequestListOptions): Watch | undefined {
  const { host, resource } = scope
  const version = Number(storageVersion(scope, options))
  if (host.finalBookmarks?.has(resource, host.initialRevision(), options.resourceVersion))
    return expiredWatch(version, version + 1)
  return host.expiredVersions?.reject(resource, version)
}

/**
 * Returns the resourceVersion to pass to the storage. Tests watch from `resourceVersion=1` to replay all changes. The
 * storage may start at a higher revision, so `1` is replaced with the storage's initial revision.
 */
export function storageVersion({ host }: RequestScope, { resourceVersion }: RequestListOptions): string {
  return resourceVersion === '1' ? String(host.initialRevision()) : resourceVersion
}

/**
 * Returns a watch's timeout in milliseconds. If the request sets none, the timeout is a random value between
 * `minSeconds` and twice `minSeconds`.
 */
function watchTimeoutMs(timeoutSeconds: number | undefined, minSeconds: number): number {
  if (timeoutSeconds !== undefined && timeoutSeconds !== 0) return Math.max(0, timeoutSeconds) * 1000
  return minSeconds * 1000 * (1 + Math.random())
}
