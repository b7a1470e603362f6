import type { Clock } from '@freshread/core'

/** Platform timers overflow beyond this (24.8 days) and fire immediately. */
const MAX_TIMER_MS = 2 ** 31 - 1

/** A view of `clock` that cancels all its timers when `signal` aborts, and starts none afterwards. */
export function scopedClock(clock: Clock, signal: AbortSignal): Clock {
  const timers = new Map<unknown, unknown>()
  let lastId = 0
  const schedule = (id: number, callback: () => void, ms: number): void => {
    const fire = (): void => {
      if (ms > MAX_TIMER_MS) return schedule(id, callback, ms - MAX_TIMER_MS)
      timers.delete(id)
      callback()
    }
    timers.set(id, clock.setTimeout(fire, Math.min(ms, MAX_TIMER_MS)))
  }
  const cancel = (id: unknown): void => {
    if (timers.has(id)) clock.clearTimeout(timers.get(id))
    timers.delete(id)
  }
  signal.addEventListener('abort', () => {
    for (const id of timers.keys()) cancel(id)
  })
  return {
    now: () => clock.now(),
    setTimeout(callback, ms) {
      lastId++
      if (!signal.aborted) schedule(lastId, callback, ms)
      return lastId
    },
    clearTimeout: cancel,
  }
}
