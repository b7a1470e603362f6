import { type Clock, monotonicNow, startTimer } from './clock.ts'
import { sharedState } from './shared-state.ts'
import { onAbort, standardSignal } from './signal.ts'
import { checkOption, duration } from './validate.ts'
import { type LinkedSignal, anySignal } from './any-signal.ts'
import { timeoutError, withLastFailure } from './timeout-error.ts'

/** Ways to end a call early. */
export interface CallLimits {
  /** Aborts the call, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined
  /** Milliseconds until the call rejects with a TimeoutError. Default: no limit. */
  readonly timeoutMs?: number | undefined
}

interface DeadlineLimits extends CallLimits {
  /** Replaces `signal` if the call already has its own signal that follows it. The timeout then aborts that one. */
  readonly linkedSignal?: LinkedSignal | undefined
  /** The result keeps following `signal` after the call. That signal must belong to this call alone. */
  readonly isStream?: boolean
  /** Parts of the call may outlive its failure. They are aborted then, because they can no longer follow `signal`. */
  readonly isParallel?: boolean
  /** The timeout restarts whenever the call reports progress. The recorded deadline, which limits retries, does not. */
  readonly countsSilence?: boolean | undefined
  /** For a call that waits for another loop, such as an informer's. A `RetryLoop` adds its own failure to the timeout. */
  readonly lastFailure?: () => unknown
}

/** When a signal will abort. */
export interface Deadline {
  /** The whole time that was allowed. */
  readonly timeoutMs: number
  remainingMs(): number
}

/** A deadline belongs to its signal, so it reaches every request that the signal is passed to. */
const deadlines = /* @__PURE__ */ sharedState('deadlines', () => new WeakMap<object, Deadline>())

/**
 * Marks a signal that aborts only at its recorded deadline, or because its work is no longer wanted. The symbol is
 * registered, because the mock server's `explore()` marks its signal too.
 */
const OWN_SIGNAL = /* @__PURE__ */ Symbol.for('freshread.ownSignal')

/** Whether `signal` comes from the application, or follows one that does. A timer may then abort it at any time. */
export function hasHiddenDeadline(signal: object | null | undefined): boolean {
  return !!signal && !Reflect.has(Object(signal) as object, OWN_SIGNAL)
}

/** Records that `signal` has no deadline besides the recorded one, and returns it. */
export function ownSignal(signal: AbortSignal): AbortSignal {
  Reflect.defineProperty(signal, OWN_SIGNAL, { value: true })
  return signal
}

/** Returns `undefined` unless this package set the signal's timeout. `AbortSignal.timeout()` does not reveal its own. */
export function deadlineOf(signal: object | null | undefined): Deadline | undefined {
  return signal ? deadlines.get(signal) : undefined
}

/** Records that `signal` aborts whenever `parent` does. */
export function inheritDeadline(signal: AbortSignal, parent: object | null | undefined): void {
  const deadline = deadlineOf(parent)
  if (deadline) deadlines.set(signal, deadline)
  if (!hasHiddenDeadline(parent)) ownSignal(signal)
}

/** Records that `signal` aborts after `timeoutMs`, or with `parent` if that is sooner. */
export function recordDeadline(signal: AbortSignal, clock: Clock, timeoutMs: number, parent?: AbortSignal): void {
  const inherited = deadlineOf(parent)
  const endsAt = monotonicNow(clock) + timeoutMs
  const own = { timeoutMs, remainingMs: (): number => endsAt - monotonicNow(clock) }
  deadlines.set(signal, inherited && inherited.remainingMs() < timeoutMs ? inherited : own)
  if (!hasHiddenDeadline(parent)) ownSignal(signal)
}

/**
 * Runs `call` with a signal that aborts with the caller's or on timeout. Leaves no timer or listener behind.
 *
 * @param waitingFor completes the message "Timed out after 500 ms waiting for …"
 */
export async function withDeadline<T>(
  clock: Clock,
  { signal: given, linkedSignal, timeoutMs, isStream, isParallel, countsSilence, lastFailure }: DeadlineLimits,
  call: (signal: AbortSignal | undefined, onProgress?: () => void) => Promise<T>,
  waitingFor?: () => string,
): Promise<T> {
  const signal = linkedSignal?.signal ?? standardSignal(given)
  if (timeoutMs === undefined || (timeoutMs === Infinity && signal)) return call(signal)
  // A negative value is a computed deadline that has already passed.
  checkOption('FreshRead', 'timeoutMs', timeoutMs < 0 ? 0 : timeoutMs, duration)
  const { signal: limited, abort, release } = linkedSignal ?? anySignal([signal])
  const onTimeout = (): void => abort(withLastFailure(timeoutError(timeoutMs, waitingFor?.()), lastFailure?.()))
  let cancelTimer = startTimer(clock, onTimeout, timeoutMs)
  const restart = (): void => {
    cancelTimer()
    // A custom fetch may ignore the abort, and keep delivering data.
    if (!limited.aborted) cancelTimer = startTimer(clock, onTimeout, timeoutMs)
  }
  try {
    recordDeadline(limited, clock, timeoutMs, signal)
    return await call(limited, countsSilence ? restart : undefined)
  } catch (error) {
    if (isParallel && signal) abort(undefined)
    throw error
  } finally {
    cancelTimer()
    if (!isStream) release()
  }
}

/** Settles like `promise`, or rejects with the signal's reason when it aborts. Leaves no listener behind. */
export function abortable<T>(promise: Promise<T>, signal: AbortSignal | null | undefined): Promise<T> {
  if (!signal) return promise
  return new Promise((resolve, reject) => {
    const removeAbortListener = onAbort(signal, () => reject(signal.reason as Error))
    promise.finally(removeAbortListener).then(resolve, reject)
  })
}
