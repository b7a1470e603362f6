import { onAbort } from './signal.ts'

/** A handle returned by {@link Clock.setTimeout}. */
export type TimerHandle = unknown

/** The source of time and timers. Tests inject a fake clock instead of sleeping. */
export interface Clock {
  /** Wall-clock time in milliseconds since the Unix epoch. */
  now(): number
  /**
   * Returns the milliseconds since a fixed origin, unaffected by changes to the wall clock. If this method is omitted,
   * `now()` is used instead.
   */
  monotonic?(): number
  /** Calls `callback` once, `ms` milliseconds from now; never synchronously. */
  setTimeout(callback: () => void, ms: number): TimerHandle
  /** Cancels a timer. Does nothing if it has already fired or been cancelled. */
  clearTimeout(handle: TimerHandle): void
}

/** Returns the clock's monotonic time, for measuring durations. Use `clock.now()` only for timestamps. */
export function monotonicNow(clock: Clock): number {
  return clock.monotonic ? clock.monotonic() : clock.now()
}

/** The longest delay that `setTimeout` supports (24.8 days). A longer delay overflows, and the timer fires immediately. */
export const MAX_TIMER_MS: number = 2 ** 31 - 1

/** Starts a timer for background work. If the platform supports `unref()`, the timer does not keep the process alive. */
export function setBackgroundTimer(clock: Clock, callback: () => void, ms: number): TimerHandle {
  const handle = clock.setTimeout(callback, ms) as { unref?(): void } | undefined
  handle?.unref?.()
  return handle
}

/**
 * `setTimeout` for any duration: zero or less fires in a later task, and `Infinity` never fires.
 *
 * @returns a function that cancels the timer
 */
export function startTimer(clock: Clock, callback: () => void, ms: number): () => void {
  if (ms === Infinity) return () => {}
  let handle: unknown
  const schedule = (remainingMs: number): void => {
    handle =
      remainingMs > MAX_TIMER_MS
        ? clock.setTimeout(() => schedule(remainingMs - MAX_TIMER_MS), MAX_TIMER_MS)
        : clock.setTimeout(callback, remainingMs)
  }
  schedule(ms > 0 ? ms : 0)
  return () => clock.clearTimeout(handle)
}

/** Waits `ms` milliseconds, or rejects with the signal's reason when it aborts. Leaves no timer or listener behind. */
export async function delay(clock: Clock, ms: number, signal?: AbortSignal | null): Promise<void> {
  signal?.throwIfAborted()
  await new Promise<void>((resolve) => {
    const finish = (): void => {
      cancelTimer()
      removeAbortListener()
      resolve()
    }
    const cancelTimer = startTimer(clock, finish, ms)
    const removeAbortListener = onAbort(signal, finish)
  })
  signal?.throwIfAborted()
}

/**
 * Like {@link delay}, but an abort resolves the promise instead of rejecting it. If `ms` is 0 or less, it resolves
 * without starting a timer.
 */
export async function pause(clock: Clock, ms: number, signal?: AbortSignal): Promise<void> {
  if (ms > 0) await delay(clock, ms, signal).catch(() => undefined)
}
