/**
 * A source of time, so that tests step it instead of sleeping. The `Clock` and `FakeClock` of
 * `@freshread/core` fit.
 */
export interface Clock {
  /** Milliseconds since the Unix epoch. */
  now(): number
  /** Calls `callback` once, `ms` milliseconds from now; never synchronously. */
  setTimeout(callback: () => void, ms: number): unknown
  /** Takes a timer back; one that has run already is no error. */
  clearTimeout(handle: unknown): void
}

/** The machine's clock. It reads the globals at each call, so that fake timers installed later are obeyed. */
export const systemClock: Clock = {
  now: () => Date.now(),
  setTimeout: (callback, ms) => setTimeout(callback, ms),
  clearTimeout: (handle) => clearTimeout(handle as number),
}

/** Longer than this a timer cannot be: it would fire at once. */
const MAX_TIMER_MS = 2 ** 31 - 1

/**
 * Waits `ms` milliseconds on `clock`. An abort rejects with the signal's reason at once.
 * No timer and no listener is left behind.
 */
export async function delay(clock: Clock, ms: number, signal?: AbortSignal | null): Promise<void> {
  signal?.throwIfAborted()
  await new Promise<void>((resolve) => {
    const end = (): void => {
      clock.clearTimeout(timer)
      signal?.removeEventListener('abort', end)
      resolve()
    }
    const timer = clock.setTimeout(end, Math.min(ms, MAX_TIMER_MS))
    signal?.addEventListener('abort', end)
  })
  signal?.throwIfAborted()
  if (ms > MAX_TIMER_MS) await delay(clock, ms - MAX_TIMER_MS, signal)
}
