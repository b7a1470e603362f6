/** A handle returned by {@link Clock.setTimeout}. */
export type TimerHandle = unknown

/** The source of time and timers. Tests inject a fake clock instead of sleeping. */
export interface Clock {
  /** Milliseconds since the Unix epoch. */
  now(): number
  /** Calls `callback` once, `ms` milliseconds from now; never synchronously. */
  setTimeout(callback: () => void, ms: number): TimerHandle
  /** Cancels a timer. Does nothing if it has already fired or been cancelled. */
  clearTimeout(handle: TimerHandle): void
}

/** The system clock. It reads the globals on each call, so it follows fake timers installed later. */
export const systemClock: Clock = {
  now: () => Date.now(),
  setTimeout(callback, ms) {
    const handle: TimerHandle = globalThis.setTimeout(callback, ms)
    if (typeof handle === 'object' && handle !== null) clearFunctions.set(handle, globalThis.clearTimeout)
    return handle
  },
  clearTimeout(handle) {
    const current = globalThis.clearTimeout
    const clear = (clearFunctions.get(handle as object) ?? current) === current ? current : realClearTimeout
    clear(handle as number)
  },
}

/** A test may switch between real and fake timers while a timer runs, and a fake clock can clear only its own. */
const clearFunctions = new WeakMap<object, (handle: number) => void>()
const realClearTimeout = globalThis.clearTimeout

/**
 * Waits `ms` milliseconds on `clock`. Rejects with the signal's reason as soon as it aborts, and
 * leaves no timer behind.
 */
export function delay(clock: Clock, ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) return reject(signal.reason as Error)
    const onAbort = (): void => {
      clock.clearTimeout(timer)
      reject(signal!.reason as Error)
    }
    const timer = clock.setTimeout(() => {
      signal?.removeEventListener('abort', onAbort)
      resolve()
    }, ms)
    signal?.addEventListener('abort', onAbort, { once: true })
  })
}
