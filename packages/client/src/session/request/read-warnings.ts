// Warnings about what a pin has cost a read.
import { deadlineOf } from '../../lib/deadline.ts'
import { isTimeout } from '../../retry/classify.ts'
import type { Answered } from '../exchange.ts'
import { warnOnce } from '../warnings.ts'
import type { Call } from './call.ts'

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
export function reportTimeout(call: Call<Answered>, reason: unknown): void {
  if ((reason as { code?: unknown } | undefined)?.code === 'ERR_CLIENT_CLOSED') return
  const { session, settings, signal, pinning, leader = call } = call
  const { observer, dropReason } = leader.pinning
  const wasSilent = leader.inFlight && observer.recordSilence(leader.inFlight, reason)
  const hasWaited =
    wasSilent || dropReason === 'slow-hedge' || observer.hasReceived504 || pinning.observer.hasReceived504
  const mayBeTimeout = pinning.hasHiddenTimeout || isTimeout(reason)
  // The option would not have helped a read that had already planned for its deadline.
  const wasPlanned = (deadlineOf(signal)?.remainingMs() ?? Infinity) < TIMER_SLACK_MS
  if (!hasWaited || !mayBeTimeout || settings.fallback === 'error' || wasPlanned) return
  warnOnce(session, settings.warn, 'pinTimeoutMs', TIMED_OUT)
}

/** Warns once if a list with the version `found` shows that the server cannot serve polls at version 0 from its cache. */
export function reportIdleCache({ session, settings, pinning, lastAttempt }: Call<Answered>, found: unknown): void {
  const hasMissed = pinning.wasMissed || pinning.dropReason === 'out-of-time' || pinning.dropReason === 'slow-hedge'
  if (!hasMissed || !pinning.observer.showsIdleCache(lastAttempt!, found)) return
  warnOnce(session, settings.warn, 'idle cache', IDLE_CACHE)
}
