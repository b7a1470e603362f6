import { isTimeout } from '../../retry/classify.ts'
import { timeLeftMs } from '../../retry/time-left.ts'
import type { Answered } from '../exchange.ts'
import { warnOnce } from '../warnings.ts'
import type { Call } from './call.ts'

/** A timer can fire slightly before its time. */
const TIMER_SLACK_MS = 5

const MESSAGE =
  'FreshRead: a read timed out or was aborted after it had waited for the watch cache to reach its pin. ' +
  'If it has a timeout, set or lower the option "pinTimeoutMs", so that the read drops its pin in time'

/** Records a read that was aborted or timed out, so that the next ones bypass the cache. Warns once if its pin cost it time. */
export function reportTimeout(call: Call<Answered>, reason: unknown): void {
  if ((reason as { code?: unknown } | undefined)?.code === 'ERR_CLIENT_CLOSED') return
  const { session, settings, signal, pinning, leader = call } = call
  const hasWaited = leader.pinning.recordSilence(reason) || leader.pinning.hasReceived504 || pinning.hasReceived504
  const mayBeTimeout = pinning.hasHiddenTimeout || isTimeout(reason)
  // The option would not have helped a read that had already planned for its deadline.
  if (!hasWaited || !mayBeTimeout || settings.fallback === 'error' || timeLeftMs(signal) < TIMER_SLACK_MS) return
  warnOnce(session, settings.warn, 'pinTimeoutMs', MESSAGE)
}
