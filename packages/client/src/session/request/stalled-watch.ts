// A watch cannot bypass a stalled cache. Its initial events wait for the cache even without a resource version, and end
// with a 504 event after the response has begun. Only version 0 does not wait, but that may be stale.
import { monotonicNow } from '../../lib/clock.ts'
import { withResourceVersion } from '../../protocol/request-path.ts'
import { isNewer } from '../../protocol/resource-version.ts'
import type { Answered } from '../exchange.ts'
import { isOpen } from '../tracker/cache-lag.ts'
import { addressOf } from '../tracker/scope-tree.ts'
import type { VersionTracker } from '../tracker/version-tracker.ts'
import { sendCheck } from './attempt.ts'
import type { Read } from './read.ts'

const WATCH_PARAMETER = /([?&])(watch|sendInitialEvents|allowWatchBookmarks|timeoutSeconds)(=[^&#]*)?(?=[&#]|$)/g

/** The version to check before a watch is sent, if the session has raised its version and the cache is known to lag. */
export function versionInDoubt(tracker: VersionTracker, watch: Read<Answered>): string | undefined {
  const { request, settings } = watch
  if (request.verb !== 'watch' || settings.fallback === 'error' || settings.consistent) return undefined
  const { url, pin } = watch.plan()
  const { lag } = tracker.scopes.resolve(addressOf(request)).resource
  if (url === watch.url || !isOpen(lag)) return undefined
  const version = pin ?? lag.missed
  return isNewer(version, lag.served) ? version : undefined
}

/** Lists one object at `version`. If the cache does not reach it, the watch would fail too, and so drops its pin. */
export async function checkCacheForWatch(watch: Read<Answered>, version: string): Promise<void> {
  const { request, settings, pinning } = watch
  // RBAC may require the watch's field selector, so the other parameters stay. The marker keeps the mock server's
  // `failNext` and schedules from counting this request.
  const url = `${withResourceVersion(watch.url.replace(WATCH_PARAMETER, '$1'), version, 'NotOlderThan')}&limit=1&freshread=probe`
  const sentAt = monotonicNow(settings.clock)
  // Unlike that of a list or watch, the body of a get is read, which frees its connection.
  const input = { ...watch, request: { ...request, verb: 'get' as const } }
  const plan = { url, resourceVersion: version, pin: version }
  const { outcome } = await sendCheck(input, plan)
  if (outcome.kind === 'ok') pinning.observer.record('served', { plan, sentAt })
  if (outcome.kind !== 'behind') return
  pinning.observer.record('missed', { plan, sentAt })
  pinning.observe({ kind: 'stalled-watch' }, plan)
  watch.log.bypassed('stalled-watch')
}
