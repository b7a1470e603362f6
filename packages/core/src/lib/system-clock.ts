import { isFakeTimer } from './real-time.ts'
import { type Clock, MAX_TIMER_MS, type TimerHandle } from './timers.ts'

/** How many milliseconds early a real timer can fire, because the platform rounds the timer's start time. */
const TIMER_PRECISION_MS = 2

type TimeSource = Pick<Clock, 'now'>

/**
 * Returns the object whose `now()` advances in step with the global `setTimeout`. This can be the real `performance`, a
 * fake `performance` or a fake `Date`, because a test can fake each of these globals independently of the timers.
 */
function timerTimeSource(): TimeSource {
  if (!isFakeTimer(setTimeout)) return performance
  const { clock } = setTimeout as { clock?: { performance?: TimeSource } }
  return clock?.performance ?? (String(Date.now).includes('[native code]') ? performance : Date)
}

/**
 * A monotonic clock that counts whole milliseconds. It advances with the global timers, whether they are real or fake.
 * It does not jump when a test switches between real and fake timers.
 */
class TimerTime {
  #source: TimeSource | undefined
  #lastReading = 0
  #elapsed = 0

  now(): number {
    const source = timerTimeSource()
    const reading = Math.floor(source.now())
    if (source === this.#source) this.#elapsed += Math.max(0, reading - this.#lastReading)
    this.#source = source
    this.#lastReading = reading
    return this.#elapsed
  }

  /**
   * Wraps a timer's callback so that `now()` has advanced by `ms` when the callback runs. This matters when a test
   * advances fake timers without advancing `Date` or `performance`.
   */
  follow(callback: () => void, ms: number): () => void {
    if (ms > MAX_TIMER_MS) return callback
    const due = this.now() + Math.ceil(ms)
    const source = this.#source
    return () => {
      if (due - this.now() > TIMER_PRECISION_MS && source === this.#source) this.#elapsed = due
      callback()
    }
  }
}

const timerTime = new TimerTime()

/**
 * The system clock. It looks up `Date` and `setTimeout` on each call, so it also works with fake timers that a test
 * installs later.
 */
export const systemClock: Clock = {
  now: () => Date.now(),
  setTimeout(callback, ms) {
    const handle: TimerHandle = globalThis.setTimeout(timerTime.follow(callback, ms), ms)
    if (typeof handle === 'object' && handle !== null) clearFunctions.set(handle, globalThis.clearTimeout)
    return handle
  },
  clearTimeout(handle) {
    const current = globalThis.clearTimeout
    const clear = (clearFunctions.get(handle as object) ?? current) === current ? current : realClearTimeout
    clear(handle as number)
  },
}
// Define `monotonic` as non-enumerable, so that a copy such as `{ ...systemClock, now: myNow }` does not include it.
// The copy then measures durations with `myNow`, as its author expects.
Object.defineProperty(systemClock, 'monotonic', { value: () => timerTime.now(), writable: true, configurable: true })

/**
 * Maps each timer to the global `clearTimeout` that was installed when the timer was created. A test may switch between
 * real and fake timers, and a fake `clearTimeout` cannot cancel a real timer.
 */
const clearFunctions = new WeakMap<object, (handle: number) => void>()
const realClearTimeout = globalThis.clearTimeout
