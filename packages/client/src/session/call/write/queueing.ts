// The rules that are shared by the queues in which a write can wait before it is sent.
import { type Clock, delay } from '../../../lib/clock.ts'
import { deadlineOf, withDeadline } from '../../../lib/deadline.ts'
import { type RequestInfo, isUnstoredSubresource } from '../../../protocol/request-path.ts'
import type { AdapterResponse, OwnExchange } from '../../exchange.ts'
import type { AttemptInput } from '../attempt.ts'
import { isForAnotherRequest } from '../nested-requests.ts'
import { isReview } from './dry-run.ts'

/** A write that has waited is not sent this close to its timeout. */
const MIN_TIME_LEFT_MS = 50

/**
 * Whether a write must never wait for other writes. Reads wait for reviews and tokens, and streams need no seat. A
 * request for another request would wait for the place that the other one holds.
 */
export function mustNotQueue(request: RequestInfo): boolean {
  return isReview(request) || isUnstoredSubresource(request) || isForAnotherRequest()
}

/** Whether a write's page may be closing, so that it would never be sent after a wait. */
export function mayOutlivePage({ keepalive }: OwnExchange<AdapterResponse>): boolean {
  return !!keepalive && 'document' in globalThis
}

/**
 * The writes of a burst time out together, and each timeout admits the next write. Without this margin, the whole queue
 * would be sent and aborted in that instant, and every write would be in doubt.
 */
export function isAboutToTimeOut(signal: AbortSignal | undefined): boolean {
  return (deadlineOf(signal)?.remainingMs() ?? Infinity) < MIN_TIME_LEFT_MS
}

/**
 * Runs `wait` until `limitMs` from the call's start, and resolves to `undefined` if that time comes first. Rejects when
 * `ended` aborts.
 */
export async function waitUntil<T>(
  { settings, time }: AttemptInput<AdapterResponse>,
  limitMs: number,
  ended: AbortSignal | undefined,
  wait: (limited: AbortSignal | undefined) => Promise<T>,
): Promise<T | undefined> {
  // If the caller's timeout ends the wait, it also supplies the error.
  const timeoutMs = limitMs < time.limits.timeoutMs ? limitMs - time.elapsedMs : undefined
  try {
    return await withDeadline(settings.clock, { signal: ended, timeoutMs }, wait)
  } catch {
    ended?.throwIfAborted()
    return undefined
  }
}

/** Rejects at the imminent timeout. Resolves if that no longer applies, as with the signal of a finished reconcile. */
export function awaitTimeout(clock: Clock, signal: AbortSignal | undefined): Promise<void> {
  return delay(clock, 2 * MIN_TIME_LEFT_MS, signal)
}
