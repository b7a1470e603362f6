// Warns when a pin has delayed a read or made it fail.
import { deadlineOf } from '../../../lib/deadline.ts'
import { warnOnce } from '../../../lib/warnings.ts'
import { fieldsOf } from '../../../lib/thrown.ts'
import { isTimeout } from '../../../retry/classify.ts'
import { SERVER_WAIT_MS } from '../../../retry/time-left.ts'
import type { Answered } from '../../exchange.ts'
import { type Plan, isPoll, pinOf } from '../../pin/read-planner.ts'
import type { Attempt } from '../attempt.ts'
import type { Read } from './read.ts'

/** A timer can fire slightly before its time. */
const TIMER_SLACK_MS = 5
const MAX_POLLS_FROM_ETCD = 5
/** A read that drops its pin sooner than this has a short time limit, and may have met only a brief stall. */
const LASTING_STALL_MS = 15_000

const TIMED_OUT =
  'FreshRead: a read timed out or was aborted after it had waited for the watch cache to reach its pin. ' +
  'If it has a timeout, set or lower the option "pinTimeoutMs", so that the read drops its pin in time. ' +
  'A list also needs a timeout well above three seconds'

const WAIT_TIMED_OUT =
  'FreshRead: a read with "fallback": "wait" timed out while it waited for the watch cache to reach its pin. ' +
  'Give it a timeout that outlasts the lag, or read from etcd with "consistent": true, ' +
  'for which a list needs a timeout well above three seconds'

const IDLE_CACHE =
  'FreshRead: lists at resourceVersion=0 are sent as consistent reads, because the watch cache did not reach the ' +
  'version of an earlier list. Before Kubernetes 1.31, that can last, and each list scans etcd. ' +
  'Watch instead of polling, or accept stale lists with the option "rv0": "leave"'

/** Records an aborted or timed-out read, so that later reads bypass the cache. Warns once if the pin delayed it. */
export function reportTimeout(call: Read<Answered>, reason: unknown): void {
  if (fieldsOf(reason).code === 'ERR_CLIENT_CLOSED') return
  const { session, settings, signal, pinning, leader = call } = call
  const { observer, dropReason } = leader.pinning
  const wasSilent = leader.inFlight && observer.recordSilence(leader.inFlight, reason)
  const hasReceived504 = observer.hasReceived504 || pinning.observer.hasReceived504
  // An abort may be an ordinary cancellation, so blame the cache only if a 504 or a 429 has shown lag.
  const hasSeenLag = hasReceived504 || (dropReason === 'slow-hedge' && leader.consistentRetry.named)
  const isDueToPin = isTimeout(reason)
    ? hasReceived504 || wasSilent || dropReason === 'slow-hedge'
    : hasSeenLag && pinning.hasHiddenTimeout
  // Skip the warning if the read ran into a deadline that the session knew. The warning suggests `pinTimeoutMs`, but
  // the session has already shortened the pin's wait to fit that deadline.
  const wasPlanned = (deadlineOf(signal)?.remainingMs() ?? Infinity) < TIMER_SLACK_MS
  if (!isDueToPin || settings.fallback === 'error' || wasPlanned) return
  if (!pinning.waits) warnOnce(session, 'pin', TIMED_OUT, 'pinTimeoutMs')
  // Pages routinely abort a waiting read that a newer one has superseded.
  else if (isTimeout(reason)) warnOnce(session, 'pin', WAIT_TIMED_OUT, 'pinTimeoutMs')
}

/**
 * Warns once if a list at `resourceVersion=0` became a consistent list because an idle cache did not reach its pin.
 *
 * @param found the resource version that the consistent list returned
 */
export function reportIdleCache({ session, pinning, lastAttempt }: Read<Answered>, found: unknown): void {
  const hasMissed = pinning.wasMissed || pinning.dropReason === 'out-of-time' || pinning.dropReason === 'slow-hedge'
  if (!hasMissed || !pinning.observer.showsIdleCache(lastAttempt!, found)) return
  warnOnce(session, 'pin', IDLE_CACHE)
}

/** Warns once if a waiting read has just dropped the pin of `plan`, after a long wait. */
export function reportLastingStall({ session, request, pinning, time }: Read<Answered>, plan: Plan): void {
  const pin = pinOf(plan)
  if (!pin || !pinning.waits || pinning.dropReason !== 'missed' || time.elapsedMs < LASTING_STALL_MS) return
  // Before Kubernetes 1.31, even a healthy cache may never reach a list's version.
  if (pinning.observer.report(pin).isListVersion) return
  const message =
    `FreshRead: the watch cache of ${request.resource} did not reach the version ${pin} within ` +
    `${Math.round(time.elapsedMs / 1000)} s, so a consistent read follows. To check the cache, run "freshread doctor"`
  warnOnce(session, 'pin', message, 'lasting stall')
}

/** Warns once if polls keep scanning etcd. Each such list raises the next one's pin beyond a lagging cache. */
export function reportPoll(call: Read<Answered>, attempt: Attempt<Answered>): void {
  const { session, request, pinning, tracker, address } = call
  const { outcome, plan, sentAt, respondedAt = sentAt } = attempt
  if (outcome.kind !== 'ok' || !isPoll(request)) return
  // The server reads a consistent list from etcd only after its own wait for the cache has timed out.
  const isFromEtcd = !plan.resourceVersion && respondedAt - sentAt >= SERVER_WAIT_MS - TIMER_SLACK_MS
  const { resource } = tracker.scopes.resolve(address)
  resource.pollsFromEtcd = isFromEtcd && pinning.dropReason ? resource.pollsFromEtcd + 1 : 0
  if (resource.pollsFromEtcd < MAX_POLLS_FROM_ETCD) return
  const remedy = pinning.waits
    ? 'Raise "maxWaitMs" and any "timeoutMs" well above the lag'
    : 'Let them wait for the cache with "fallback": "wait" and a timeout well above the lag'
  const message =
    `FreshRead: ${MAX_POLLS_FROM_ETCD} lists of ${request.resource} at resourceVersion=0 in a row have scanned etcd, ` +
    `because the watch cache lags behind their pins. ${remedy}, ` +
    'or read from a view of a KubeCache whose "waitMs" exceeds the lag'
  warnOnce(session, 'pin', message, 'polls')
}
