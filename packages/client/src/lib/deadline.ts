import { type Clock, monotonicNow, startTimer, startWatchdog } from './clock.ts'
import { sharedState } from './shared-state.ts'
import { onAbort, checkedSignal } from './signal.ts'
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
  /** A signal that already follows `signal`. The timeout aborts this signal, which saves creating another. */
  readonly linkedSignal?: LinkedSignal | undefined
  /**
   * The call returns a stream, so keep listening to `signal` after it resolves. Each such call needs its own signal.
   */
  readonly isStream?: boolean
  /**
   * The call runs tasks in parallel, so abort the remaining tasks if it fails. The caller could not abort them later,
   * because `signal` is disconnected when the call ends.
   */
  readonly isParallel?: boolean
  /** Restarts the timeout whenever the call reports progress. Retries are still limited by the original deadline. */
  readonly countsSilence?: boolean | undefined
  /**
   * Returns an error to mention in the timeout error, such as the last failure of an informer that the call waits for.
   * A `RetryLoop` does not need this, because it adds its own last error.
   */
  readonly lastFailure?: () => unknown
}

/** When a signal will abort. */
export interface Deadline {
  /** The total length of the timeout. */
  readonly timeoutMs: number
  remainingMs(): number
}

/** Deadlines are stored by signal, so that every request that receives the signal can look up its deadline. */
const deadlines = /* @__PURE__ */ sharedState('deadlines', () => new WeakMap<object, Deadline>())

/**
 * Marks a signal whose timeout, if it has one, is recorded in `deadlines`. An unmarked signal could time out at any
 * moment. The symbol is global, because the mock server's `explore()` marks its signal too.
 */
const OWN_SIGNAL = /* @__PURE__ */ Symbol.for('freshread.ownSignal')

/** Whether `signal` may have a timeout that we cannot see. True if it derives from an application's signal. */
export function hasHiddenDeadline(signal: object | null | undefined): boolean {
  return !!signal && !Reflect.has(Object(signal) as object, OWN_SIGNAL)
}

/** Marks `signal` as having no hidden timeout, such as an application's `AbortSignal.timeout()`. Returns the signal. */
export function ownSignal(signal: AbortSignal): AbortSignal {
  Reflect.defineProperty(signal, OWN_SIGNAL, { value: true })
  return signal
}

/** Returns the signal's deadline if this package set it. The deadline of an `AbortSignal.timeout()` cannot be read. */
export function deadlineOf(signal: object | null | undefined): Deadline | undefined {
  return signal ? deadlines.get(signal) : undefined
}

/** Copies the deadline of `parent` to `signal`, which must abort whenever `parent` does. */
export function inheritDeadline(signal: AbortSignal, parent: object | null | undefined): void {
  const deadline = deadlineOf(parent)
  if (deadline) deadlines.set(signal, deadline)
  if (!hasHiddenDeadline(parent)) ownSignal(signal)
}

/** Records the deadline of `signal`: `timeoutMs` from now, or the deadline of `parent` if that is sooner. */
export function recordDeadline(signal: AbortSignal, clock: Clock, timeoutMs: number, parent?: AbortSignal): void {
  const inherited = deadlineOf(parent)
  const endsAt = monotonicNow(clock) + timeoutMs
  const own = { timeoutMs, remainingMs: (): number => endsAt - monotonicNow(clock) }
  deadlines.set(signal, inherited && inherited.remainingMs() < timeoutMs ? inherited : own)
  if (!hasHiddenDeadline(parent)) ownSignal(signal)
}

/** A timer that is later than this shows that the process was suspended. */
const MAX_TIMER_DELAY_MS = 1000

/** The deadline of one call. */
export interface CallDeadline {
  readonly timeoutMs: number
  /**
   * - `call`: whatever the call is doing. Its signal shows the deadline to every request that receives it.
   * - `attempts`: only an attempt in flight. Its timer keeps no process alive.
   * - `nothing`: the length only limits the call's waits.
   */
  readonly interrupts: 'call' | 'attempts' | 'nothing'
  readonly clock: Clock
}

interface Expiry {
  createError(): Error
  /** Must abort the call's signal. */
  interrupt(error: Error): void
}

/** Owns the timer of a deadline, for clients and adapters alike. */
export class DeadlineEnforcer {
  readonly deadline: CallDeadline
  /** It is set once the deadline has passed. */
  error: Error | undefined
  readonly #signal: AbortSignal
  readonly #expiry: Expiry
  #cancelTimer: (() => void) | undefined

  /** @param signal is the call's, and aborts whenever `parent` does */
  constructor(deadline: CallDeadline, signal: AbortSignal, parent: AbortSignal | undefined, expiry: Expiry) {
    this.deadline = deadline
    this.#signal = signal
    this.#expiry = expiry
    if (deadline.interrupts === 'call') {
      this.#cancelTimer = startTimer(deadline.clock, this.expire, deadline.timeoutMs)
      recordDeadline(signal, deadline.clock, deadline.timeoutMs, parent)
    } else {
      inheritDeadline(signal, parent)
    }
  }

  /** Ends the call now. */
  readonly expire = (): void => this.#expiry.interrupt((this.error ??= this.#expiry.createError()))

  /** Grants the call its whole time again, because it has made progress. */
  restart(): void {
    this.#cancelTimer?.()
    // A custom fetch may ignore the abort, and keep delivering data.
    if (!this.#signal.aborted) this.#cancelTimer = startTimer(this.deadline.clock, this.expire, this.deadline.timeoutMs)
  }

  /** Gives an attempt `ms`, and `graceMs` more if the process was suspended meanwhile. */
  startAttempt(ms: number, graceMs: number): void {
    const { interrupts, clock } = this.deadline
    if (interrupts !== 'attempts') return
    const latest = clock.now() + ms + MAX_TIMER_DELAY_MS
    const onTimer = (): void => {
      if (clock.now() <= latest) return this.expire()
      // A process that wakes up fires its timers before it reads its sockets, where the response may be waiting.
      this.#cancelTimer = startWatchdog(clock, this.expire, graceMs)
    }
    this.#cancelTimer = startWatchdog(clock, onTimer, ms)
  }

  endAttempt(): void {
    if (this.deadline.interrupts === 'attempts') this.#cancelTimer?.()
  }

  /** The attempt of a shared read can outlast its caller, and keeps its timer. */
  endCall(): void {
    if (this.deadline.interrupts === 'call') this.#cancelTimer?.()
  }
}

/**
 * Runs `call` with a signal that aborts on timeout, or when the caller's signal aborts. Leaves no timer or listener
 * behind.
 *
 * @param waitingFor completes the message "Timed out after 500 ms waiting for …"
 */
export async function withDeadline<T>(
  clock: Clock,
  { signal: given, linkedSignal, timeoutMs, isStream, isParallel, countsSilence, lastFailure }: DeadlineLimits,
  call: (signal: AbortSignal | undefined, onProgress?: () => void) => Promise<T>,
  waitingFor?: () => string,
): Promise<T> {
  const signal = linkedSignal?.signal ?? checkedSignal(given)
  if (timeoutMs === undefined || (timeoutMs === Infinity && signal)) return call(signal)
  // Accept a negative timeout, which results when a caller computes it from a deadline that has passed.
  checkOption('FreshRead', 'timeoutMs', timeoutMs < 0 ? 0 : timeoutMs, duration)
  const { signal: limited, abort, release } = linkedSignal ?? anySignal([signal])
  const enforcer = new DeadlineEnforcer({ timeoutMs, interrupts: 'call', clock }, limited, signal, {
    createError: () => withLastFailure(timeoutError(timeoutMs, waitingFor?.()), lastFailure?.()),
    interrupt: abort,
  })
  try {
    return await call(limited, countsSilence ? () => enforcer.restart() : undefined)
  } catch (error) {
    if (isParallel && signal) abort(undefined)
    throw error
  } finally {
    enforcer.endCall()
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
