// A watch cannot bypass a stalled cache. Its initial events wait for the cache even without a resource version, and end
// with a 504 event after the response has begun. Only version 0 does not wait, but that may be stale.
import { withResourceVersion } from '../../../protocol/request-path.ts'
import { isNewer } from '../../../protocol/resource-version.ts'
import type { Answered } from '../../exchange.ts'
import { isOpen } from '../../tracker/cache-lag.ts'
import { sendCheck } from '../attempt.ts'
import type { Read } from './read.ts'
import { type Plan, pinOf } from '../../pin/read-planner.ts'

const WATCH_PARAMETER = /([?&])(watch|sendInitialEvents|allowWatchBookmarks|timeoutSeconds)(=[^&#]*)?(?=[&#]|$)/g

/**
 * Returns the version at which to test the watch cache before sending a watch, or `undefined` if no test is needed. A
 * test is needed only if the session has changed the watch's URL and the cache is known to lag.
 */
export function versionToCheck(watch: Read<Answered>): string | undefined {
  const { request, settings, tracker, address } = watch
  if (request.verb !== 'watch' || settings.fallback === 'error' || settings.consistent) return undefined
  const plan = watch.plan()
  const { lag } = tracker.scopes.resolve(address).resource
  if (plan.url === watch.url || !isOpen(lag)) return undefined
  const version = pinOf(plan) ?? lag.missed
  return isNewer(version, lag.served) ? version : undefined
}

/** Tests the cache by listing one object at `version`. If the cache is behind, drops the watch's pin. */
export async function checkCacheForWatch(watch: Read<Answered>, version: string): Promise<void> {
  const { request, time, pinning } = watch
  // Keep the other parameters, because RBAC may require the watch's field selector. `freshread=probe` keeps the mock
  // server's `failNext` and schedules from counting this request.
  const url = `${withResourceVersion(watch.url.replace(WATCH_PARAMETER, '$1'), version, 'NotOlderThan')}&limit=1&freshread=probe`
  const sentAt = time.now
  // Treat the request as a get, so that its body is read and its connection is freed.
  const input = { ...watch, request: { ...request, verb: 'get' as const } }
  const plan: Plan = { url, resourceVersion: version, source: 'pin' }
  const { outcome } = await sendCheck(input, plan)
  if (outcome.kind === 'ok') pinning.observer.record('served', plan, sentAt)
  if (outcome.kind !== 'behind') return
  pinning.observer.record('missed', plan, sentAt)
  pinning.observe({ kind: 'stalled-watch' }, plan)
  watch.log.bypassed('stalled-watch')
}
