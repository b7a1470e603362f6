import { onAbort } from '../../lib/signal.ts'
import { timeLeftMs } from '../../retry/time-left.ts'
import type { Answered } from '../exchange.ts'
import { warnOnce } from '../warnings.ts'
import type { Call } from './call.ts'

/** A timer can fire slightly before its time. */
const TIMER_SLACK_MS = 5

const MESSAGE =
  'FreshRead: a read was aborted after it had waited for a stalled watch cache (504 ResourceVersionTooLarge). ' +
  'If your signal has a timeout, set or lower the option "pinTimeoutMs", so that the read drops its pin in time'

/**
 * Warns once if the caller aborts a read that has lost time to its pin, because the session cannot see every deadline.
 *
 * @returns a function that ends the observation
 */
export function warnOnAbort(call: Call<Answered>): () => void {
  const { session, settings, signal } = call
  return onAbort(signal, () => {
    if (settings.fallback === 'error' || ![call, call.leader].some((each) => each?.pinning.hasReceived504)) return
    // The option would not have helped in either case.
    const isClosed = (signal?.reason as { code?: unknown } | undefined)?.code === 'ERR_CLIENT_CLOSED'
    if (isClosed || timeLeftMs(signal) < TIMER_SLACK_MS) return
    warnOnce(session, settings.warn, 'pinTimeoutMs', MESSAGE)
  })
}
