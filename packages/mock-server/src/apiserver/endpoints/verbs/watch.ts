import { isListWatchRequest, onAbort, type RequestListOptions } from '@freshread/core/apiserver'
import { predicateOf, rangeOf } from './predicate.ts'
import { selectingStorage } from '../../storage/version-selection.ts'
import type { RequestScope, VerbResult } from '../../request/scope.ts'

/**
 * Watches a collection (`pkg/endpoints/handlers/get.go: handleWatch`). An error that occurs before the stream starts is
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
  const expired = resumes ? host.expiredVersions?.reject(resource, Number(resourceVersion)) : undefined
  if (expired !== undefined) return { type: 'watch', watch: expired, timeoutMs, watchList: false }
  // The request's signal aborts the watch only while it is starting. After that, the code that reads the watch stops it.
  // If the signal stopped a running watch, a client's disconnect would look like a clean end.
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
  return { type: 'watch', watch: started, timeoutMs, watchList }
}

/** Maps resourceVersion 1 to the revision of the empty storage, because tests use 1 to replay all events. */
export function storageVersion({ host }: RequestScope, { resourceVersion }: RequestListOptions): string {
  return resourceVersion === '1' ? String(host.initialRevision()) : resourceVersion
}

/** Returns the request's timeout or, without one, a random timeout between one and two times the server's minimum. */
function watchTimeoutMs(timeoutSeconds: number | undefined, minSeconds: number): number {
  if (timeoutSeconds !== undefined && timeoutSeconds !== 0) return Math.max(0, timeoutSeconds) * 1000
  return minSeconds * 1000 * (1 + Math.random())
}
