import { type Clock, monotonicNow, startTimer } from '../../lib/clock.ts'
import { abortable, inheritDeadline } from '../../lib/deadline.ts'
import { onAbort } from '../../lib/signal.ts'
import { doubled } from '../../retry/backoff.ts'

interface Waiter {
  isReached(): boolean
  resolve(): void
  reject(reason: Error): void
}

/** A wait counts as slow after this long. A change normally arrives through the watch sooner. */
const SLOW_MS = 200

/** Callers that are waiting for an informer to reach a state. */
export class Waiters {
  readonly #clock: Clock
  readonly #onWait: (() => void) | undefined
  readonly #waiters = new Set<Waiter>()

  /** @param onWait called whenever a caller has to wait */
  constructor(clock: Clock, onWait?: () => void) {
    this.#clock = clock
    this.#onWait = onWait
  }

  get isEmpty(): boolean {
    return this.#waiters.size === 0
  }

  /** Resolves once `isReached` returns true. Until then, calls `onSlow` at growing intervals. */
  async until(
    isReached: () => boolean,
    signal: AbortSignal | undefined,
    onSlow?: (waitedMs: number) => void,
  ): Promise<void> {
    signal?.throwIfAborted()
    if (isReached()) return
    let waiter!: Waiter
    const settled = new Promise<void>((resolve, reject) => (waiter = { isReached, resolve, reject }))
    const cancelTimer = onSlow && this.#repeat(onSlow)
    this.#waiters.add(waiter)
    this.#onWait?.()
    try {
      await abortable(settled, signal)
    } finally {
      cancelTimer?.()
      this.#waiters.delete(waiter)
    }
  }

  /** Like {@link until}, but also resolves after `ms`. */
  async untilTimeout(isReached: () => boolean, ms: number, signal: AbortSignal | undefined): Promise<void> {
    let cancelTimer!: () => void
    const timeout = new Promise<void>((resolve) => (cancelTimer = startTimer(this.#clock, resolve, ms)))
    await this.untilSettled(isReached, timeout, signal).finally(cancelTimer)
  }

  /** Like {@link until}, but also resolves or rejects as soon as `other` does. */
  async untilSettled(isReached: () => boolean, other: Promise<void>, signal: AbortSignal | undefined): Promise<void> {
    let isSettled = false
    const onSettled = (): void => {
      isSettled = true
      this.notify()
    }
    other.then(onSettled, onSettled)
    await this.until(() => isSettled || isReached(), signal)
    if (isSettled) await other
  }

  /** Resolves the waiters whose state has been reached. */
  notify(): void {
    for (const waiter of this.#waiters) if (waiter.isReached()) waiter.resolve()
  }

  rejectAll(reason: Error): void {
    for (const waiter of this.#waiters) waiter.reject(reason)
  }

  #repeat(callback: (waitedMs: number) => void): () => void {
    const startedAt = monotonicNow(this.#clock)
    let count = 0
    const tick = (): void => {
      cancel = startTimer(this.#clock, tick, doubled({ initialMs: SLOW_MS }, ++count))
      callback(monotonicNow(this.#clock) - startedAt)
    }
    let cancel = startTimer(this.#clock, tick, SLOW_MS)
    return () => cancel()
  }
}

/** Runs `wait`, but resolves as soon as `canSkip` holds. That is checked now, and whenever `observers` are called. */
export async function waitUnless(
  observers: Set<() => void>,
  canSkip: () => boolean,
  wait: (signal: AbortSignal) => Promise<void>,
  signal: AbortSignal | undefined,
): Promise<void> {
  if (canSkip()) return
  const ended = new AbortController()
  inheritDeadline(ended.signal, signal)
  const check = (): void => void (canSkip() && ended.abort())
  const removeAbortListener = onAbort(signal, () => ended.abort(signal?.reason))
  observers.add(check)
  try {
    await wait(ended.signal)
  } catch (error) {
    if (!ended.signal.aborted || signal?.aborted) throw error
  } finally {
    observers.delete(check)
    removeAbortListener()
  }
}
