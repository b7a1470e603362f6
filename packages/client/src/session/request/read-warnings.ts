// Warnings about what a pin has cost a read.
import { deadlineOf } from '../../lib/deadline.ts'
import { warnOnce } from '../../lib/warnings.ts'
import { fieldsOf } from '../../lib/thrown.ts'
import { isTimeout } from '../../retry/classify.ts'
import type { Answered } from '../exchange.ts'
import type { Read } from './read.ts'

/** A timer can fire slightly before its time. */
const TIMER_SLACK_MS = 5

const TIMED_OUT =
  'FreshRead: a read timed out or was aborted after it had waited for the watch cache to reach its pin. ' +
  'If it has a timeout, set or lower the option "pinTimeoutMs", so that the read drops its pin in time'

const IDLE_CACHE =
  'FreshRead: lists at resourceVersion=0 are sent as consistent reads, because the watch cache did not reach the ' +
  'version of an earlier list. Before Kubernetes 1.31, that can last, and each list scans etcd. ' +
  'Watch instead of polling, or accept stale lists with the option "rv0": "leave"'

/** Records a read that was aborted or timed out, so that the next ones bypass the cache. Warns once if its pin cost it time. */
export function reportTimeout(call: Read<Answered>, reason: unknown): void {
  if (fieldsOf(reason).code === 'ERR_CLIENT_CLOSED') return
  const { session, settings, signal, pinning, leader = call } = call
  const { observer, dropReason } = leader.pinning
  const wasSilent = leader.inFlight && observer.recordSilence(leader.inFlight, reason)
  const hasReceived504 = observer.hasReceived504 || pinning.observer.hasReceived504
  // A user may cancel any slow read, so only a 504 or a 429 shows that the cache has delayed an aborted one.
  const hasSeenLag = hasReceived504 || (dropReason === 'slow-hedge' && leader.consistentRetry.named)
  const isDueToPin = isTimeout(reason)
    ? hasReceived504 || wasSilent || dropReason === 'slow-hedge'
    : hasSeenLag && pinning.hasHiddenTimeout
  // The option would not have helped a read that had already planned for its deadline.
  const wasPlanned = (deadlineOf(signal)?.remainingMs() ?? Infinity) < TIMER_SLACK_MS
  if (!isDueToPin || settings.fallback === 'error' || wasPlanned) return
  warnOnce(session, 'pin', TIMED_OUT, 'pinTimeoutMs')
}

/** Warns once if a list with the version `found` shows that the server cannot serve polls at version 0 from its cache. */
export function reportIdleCache({ session, pinning, lastAttempt }: Read<Answered>, found: unknown): void {
  const hasMissed = pinning.wasMissed || pinning.dropReason === 'out-of-time' || pinning.dropReason === 'slow-hedge'
  if (!hasMissed || !pinning.observer.showsIdleCache(lastAttempt!, found)) return
  warnOnce(session, 'pin', IDLE_CACHE)
}
