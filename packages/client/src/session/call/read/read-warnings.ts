// Warns when a pin has delayed a read or made it fail.
import { deadlineOf } from '../../../lib/deadline.ts'
import { warnOnce } from '../../../lib/warnings.ts'
import { fieldsOf } from '../../../lib/thrown.ts'
import { isTimeout } from '../../../failures/classify.ts'
import type { AdapterResponse } from '../../exchange.ts'
import { type Plan, pinOf } from '../../pin/read-planner.ts'
import type { Read } from './read.ts'

/** A timer can fire slightly before its time. */
const TIMER_SLACK_MS = 5
/** A read that drops its pin sooner than this has a short time limit, and may have met only a brief stall. */
const LASTING_STALL_MS = 15_000

const TIMED_OUT =
  'a read timed out while it waited for the watch cache to reach its pin. ' +
  'Give it a timeout that outlasts the lag, or read from etcd with "consistent": true, ' +
  'for which a list needs a timeout well above three seconds'

/** Records an aborted or timed-out read, and warns once if its pin has made it time out. */
export function reportTimeout(call: Read<AdapterResponse>, reason: unknown): void {
  if (fieldsOf(reason).code === 'ERR_CLIENT_CLOSED') return
  const { session, settings, signal, pin, leader = call } = call
  const wasSilent = leader.inFlight && leader.pin.afterSilence(leader.inFlight, reason)
  const isDueToPin = wasSilent || leader.pin.hasReceived504 || pin.hasReceived504
  // The session has already shortened the pin's wait to fit a deadline that it knew.
  const wasPlanned = (deadlineOf(signal)?.remainingMs() ?? Infinity) < TIMER_SLACK_MS
  // With `fallback: 'error'`, the caller has chosen to fail.
  if (!pin.waits || settings.fallback === 'error') return
  // An abort is no timeout, as pages routinely abort a waiting read that a newer one has superseded.
  if (isDueToPin && isTimeout(reason) && !wasPlanned) warnOnce(session, 'pin', TIMED_OUT, 'timeout')
}

/** Warns once if a waiting read has just dropped the pin of `plan`, after a long wait. */
export function reportLastingStall({ session, request, settings, pin, time }: Read<AdapterResponse>, plan: Plan): void {
  const version = pinOf(plan)
  if (!version || settings.fallback !== 'wait' || pin.dropReason !== 'missed' || time.elapsedMs < LASTING_STALL_MS)
    return
  const message =
    `the watch cache of ${request.resource} did not reach the version ${version} within ` +
    `${Math.round(time.elapsedMs / 1000)} s, so a consistent read follows. To check the cache, run "freshread doctor". ` +
    'To read from etcd sooner, pass "fallback": "unpin"'
  warnOnce(session, 'pin', message, 'lasting stall')
}
