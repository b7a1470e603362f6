// A watch cannot bypass a stalled cache. Its initial events wait for the cache even without a resource version, and end
// with a 504 event after the response has begun. Only version 0 does not wait, but that may be stale.
import { withResourceVersion } from '../../../protocol/request-path.ts'
import type { AdapterResponse } from '../../exchange.ts'
import { sendCheck } from '../attempt.ts'
import type { Read } from './read.ts'
import { type Plan, pinOf } from '../../pin/read-planner.ts'

const WATCH_PARAMETER = /([?&])(watch|sendInitialEvents|allowWatchBookmarks|timeoutSeconds)(=[^&#]*)?(?=[&#]|$)/g

/**
 * Returns the version at which to test the watch cache before sending a watch, or `undefined` if no test is needed. A
 * test is needed only if the session has changed the watch's URL and the cache has missed a pin.
 */
export function versionToCheck(watch: Read<AdapterResponse>): string | undefined {
  const { request, settings, pin, time } = watch
  if (request.verb !== 'watch' || settings.fallback === 'error' || settings.consistent) return undefined
  const plan = watch.plan()
  return plan.url === watch.url ? undefined : pin.health.doubtfulVersion(pinOf(plan), time.now)
}

/** Tests the cache by listing one object at `version`. If the cache is behind, drops the watch's pin. */
export async function checkCacheForWatch(watch: Read<AdapterResponse>, version: string): Promise<void> {
  const { request, time, pin } = watch
  // Keep the other parameters, because RBAC may require the watch's field selector. `freshread=probe` keeps the mock
  // server's `failNext` and schedules from counting this request.
  const url = `${withResourceVersion(watch.url.replace(WATCH_PARAMETER, '$1'), version, 'NotOlderThan')}&limit=1&freshread=probe`
  // Treat the request as a get, so that its body is read and its connection is freed.
  const input = { ...watch, request: { ...request, verb: 'get' as const } }
  const plan: Plan = { url, resourceVersion: version, source: 'pin' }
  const { outcome } = await sendCheck(input, plan)
  if (outcome.kind === 'ok') pin.health.recordServed(version)
  if (outcome.kind !== 'behind') return
  pin.health.recordMiss(version, time.now)
  pin.drop('stalled-watch')
  watch.log.bypassed('stalled-watch')
}
