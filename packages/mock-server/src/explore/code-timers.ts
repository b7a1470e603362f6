import type { Clock, TimerId } from '@sinonjs/fake-timers'

/** The longest time for which a busy program can delay a timer that is due. */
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
 * The timers of the code under test. To simulate a busy program, a timer can overtake (fire before) another that was
 * due earlier. It never overtakes a timer that was set earlier with an equal or shorter delay. That is the only order
 * that the HTML standard and Node guarantee.
 */
export class CodeTimers {
  /** Decides whether a due timer is overtaken by another one. */
  isLate: () => boolean = () => false
  readonly #clock: Clock
  /** The clock's original functions. */
  readonly #original: Pick<Clock, 'setTimeout' | 'setInterval' | 'clearTimeout' | 'clearInterval'>
  readonly #timers = new Map<TimerId, Timer>()
  #createdCount = 0
  /** Timers that are due, but have not fired because the program is busy. */
  #late: Timer[] = []
  #wasOvertaken = false

  /** Timers set on `clock` from now on belong to the code under test. */
  constructor(clock: Clock) {
    this.#clock = clock
    const { setTimeout, setInterval, clearTimeout, clearInterval } = clock
    this.#original = { setTimeout, setInterval, clearTimeout, clearInterval }
    clock.setTimeout = (callback: (...args: unknown[]) => void, ms?: number, ...args: unknown[]) => {
      // Drop the client's watchdog timer. It detects a stuck proxy, which no schedule simulates, and tracking one more
      // timer would change the meaning of stored schedules.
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
      this.#timers.set(id, timer)
      return id
    }
    clock.setInterval = (callback: (...args: unknown[]) => void, ms?: number, ...args: unknown[]) => {
      const timer = this.#newTimer(ms, () => callback(...args))
      const id = setInterval(() => {
        this.#fire(timer)
        this.#begin(timer)
      }, ms)
      this.#timers.set(id, timer)
      return id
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

  /** Fires the first delayed timer, unless another timer still has to overtake it. Returns whether a timer fired. */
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
  }

  /** Restores the clock's functions. */
  end(): void {
    this.clear()
    Object.assign(this.#clock, this.#original)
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

  /** Whether another timer could overtake this one, which is due. */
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
