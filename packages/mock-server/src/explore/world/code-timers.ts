import type { Clock, TimerId } from '@sinonjs/fake-timers'

/** The longest delay, in milliseconds, that is added to a timer to simulate a busy event loop. */
const busyMs = 1_000

interface Timer {
  readonly ms: number
  readonly run: () => void
  /** The timer's position in creation order. */
  order: number
  due: number
  over: boolean
}

/**
 * Tracks the timers of the code under test. To simulate a busy program, a timer can overtake (fire before) another
 * timer that was due earlier.
 *
 * The HTML standard and Node guarantee only one ordering rule, which this class keeps: a timer never overtakes one that
 * was set earlier with an equal or shorter delay.
 */
export class CodeTimers {
  /** Called when a timer is due and another timer could overtake it. Returning true delays the due timer. */
  isLate: () => boolean = () => false
  readonly #clock: Clock
  /** The clock's original functions. */
  readonly #original: Pick<Clock, 'setTimeout' | 'setInterval' | 'clearTimeout' | 'clearInterval'>
  /** The fake that the clock has installed globally. It calls `clock.setTimeout`. */
  readonly #globalSetTimeout = globalThis.setTimeout
  readonly #timers = new Map<TimerId, Timer>()
  #createdCount = 0
  /** Timers that are due, but are held back to simulate a busy event loop. */
  #late: Timer[] = []
  #wasOvertaken = false
  /** A cancelled run can still call `clear()` after the real timers have been restored. */
  #hasEnded = false

  /** Wraps the timer functions of `clock`. Every timer set from now on is attributed to the code under test. */
  constructor(clock: Clock) {
    this.#clock = clock
    const { setTimeout, setInterval, clearTimeout, clearInterval } = clock
    this.#original = { setTimeout, setInterval, clearTimeout, clearInterval }
    clock.setTimeout = (callback: (...args: unknown[]) => void, ms?: number, ...args: unknown[]) => {
      // Cancel the client's watchdog timer at once. It detects a stuck proxy, which `explore` never simulates, and
      // schedules number only the program's timers.
      if (Symbol.for('freshread.watchdog') in Object(callback)) {
        const unused = setTimeout(callback, ms)
        clearTimeout(unused)
        return unused
      }
      const timer = this.#newTimer(ms, () => {
        this.#timers.delete(id)
        callback(...args)
      })
      const id = setTimeout(() => this.#fire(timer), ms)
      return this.#track(id, timer, () => clock.clearTimeout(id))
    }
    clock.setInterval = (callback: (...args: unknown[]) => void, ms?: number, ...args: unknown[]) => {
      const timer = this.#newTimer(ms, () => callback(...args))
      const id = setInterval(() => {
        this.#fire(timer)
        this.#begin(timer)
      }, ms)
      return this.#track(id, timer, () => clock.clearInterval(id))
    }
    const cleared =
      (clear: Clock['clearTimeout']): Clock['clearTimeout'] =>
      (id) => {
        if (id === undefined) return
        const timer = this.#timers.get(id)
        if (timer !== undefined) timer.over = true
        this.#timers.delete(id)
        clear(id)
      }
    clock.clearTimeout = cleared(clearTimeout)
    clock.clearInterval = cleared(clearInterval)
  }

  /** The number of pending timers. */
  get size(): number {
    return this.#timers.size
  }

  /** Milliseconds until the next timer is due, or `undefined` if there is none. */
  get next(): number | undefined {
    if (this.size === 0) return undefined
    return Math.max(0, Math.min(...[...this.#timers.values()].map(({ due }) => due)) - this.#clock.now)
  }

  /** Preserves each timer's remaining time when the clock is set forward or back. */
  shift(ms: number): void {
    for (const timer of this.#timers.values()) timer.due += ms
  }

  /**
   * Fires the first timer that was held back, and returns true. Returns false if there is none, or if another timer
   * should fire before it.
   */
  fireLate(): boolean {
    this.#late = this.#late.filter(({ over }) => !over)
    const [first] = this.#late
    if (first === undefined || (!this.#wasOvertaken && this.#canBeOvertaken(first))) return false
    this.#late.shift()
    first.run()
    return true
  }

  clear(): void {
    for (const id of this.#timers.keys()) this.#original.clearTimeout(id)
    this.#timers.clear()
    this.#late = []
    // The client keeps the turns of `retryOnConflict` by this function. With a new one, the dropped calls hold no turns.
    if (!this.#hasEnded) globalThis.setTimeout = new Proxy(this.#globalSetTimeout, {})
  }

  /** Cancels all tracked timers, and restores the clock's original functions. */
  end(): void {
    this.#hasEnded = true
    this.clear()
    Object.assign(this.#clock, this.#original)
  }

  #track(id: TimerId, timer: Timer, clear: () => void): TimerId {
    this.#timers.set(id, timer)
    // In Node, `using` cancels a timer. The clock's own method for that would bypass this class.
    return typeof id === 'object' ? Object.assign(id, { [Symbol.dispose]: clear }) : id
  }

  #newTimer(ms: unknown, run: () => void): Timer {
    const timer: Timer = { ms: Number(ms) || 0, run, order: 0, due: 0, over: false }
    this.#begin(timer)
    return timer
  }

  #begin(timer: Timer): void {
    timer.order = ++this.#createdCount
    timer.due = this.#clock.now + timer.ms
  }

  #fire(timer: Timer): void {
    const isBehind = this.#late.some((late) => !mayOvertake(timer, late))
    if (isBehind || (this.#late.length === 0 && this.#canBeOvertaken(timer) && this.isLate())) {
      this.#late.push(timer)
      this.#wasOvertaken = false
    } else {
      this.#wasOvertaken = true
      timer.run()
    }
  }

  /** Whether another pending timer could fire before `timer`, which is already due. */
  #canBeOvertaken(timer: Timer): boolean {
    for (const other of this.#timers.values()) {
      if (other === timer || this.#late.includes(other) || other.due > timer.due + busyMs) continue
      if (mayOvertake(other, timer)) return true
    }
    return false
  }
}

function mayOvertake(timer: Timer, other: Timer): boolean {
  return timer.order < other.order || timer.ms < other.ms
}
