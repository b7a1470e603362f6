import type { Clock } from '@freshread/core'
import { monotonicNow, startTimer } from '@freshread/core/apiserver'

/** A view of `clock` that cancels all its timers when `signal` aborts, and starts none afterwards. */
export function scopedClock(clock: Clock, signal: AbortSignal): Clock {
  const timers = new Map<unknown, () => void>()
  let lastId = 0
  const cancel = (id: unknown): void => {
    timers.get(id)?.()
    timers.delete(id)
  }
  signal.addEventListener('abort', () => {
    for (const id of timers.keys()) cancel(id)
  })
  return {
    now: () => clock.now(),
    monotonic: () => monotonicNow(clock),
    setTimeout(callback, ms) {
      const id = ++lastId
      const fire = (): void => {
        timers.delete(id)
        callback()
      }
      if (!signal.aborted) timers.set(id, startTimer(clock, fire, ms))
      return id
    },
    clearTimeout: cancel,
  }
}
