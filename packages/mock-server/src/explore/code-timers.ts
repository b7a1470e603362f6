import type { Clock, TimerId } from '@sinonjs/fake-timers'

/** Milliseconds that a program may be busy, so that what is due meanwhile has to wait. */
const busyMs = 1_000

interface Timer {
  readonly ms: number
  readonly run: () => void
  /** How many were set before it. */
  order: number
  due: number
  over: boolean
}

/**
 * The timers of the code under test. They fire when they are due, unless the program is busy then: a timer may pass
 * another one that was due before it, but none that was set earlier with the same time or less. That is what the HTML
 * standard promises, and all that Node keeps.
 */
export class CodeTimers {
  /** Decides whether a due timer is overtaken by another one. */
  isLate: () => boolean = () => false
  readonly #clock: Clock
  /** The clock's original functions. */
  readonly #before: Pick<Clock, 'setTimeout' | 'setInterval' | 'clearTimeout' | 'clearInterval'>
  readonly #timers = new Map<TimerId, Timer>()
  #set = 0
  /** Due, and not fired since the program is busy. */
  #late: Timer[] = []
  #isPassed = false

  /** Timers set on `clock` from now on belong to the code under test. */
  constructor(clock: Clock) {
    this.#clock = clock
    const { setTimeout, setInterval, clearTimeout, clearInterval } = clock
    this.#before = { setTimeout, setInterval, clearTimeout, clearInterval }
    clock.setTimeout = (callback: (...args: unknown[]) => void, ms?: number, ...args: unknown[]) => {
      // It guards against a stuck proxy, which no schedule has. Counting it would also change stored schedules.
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

  /** How many are still to fire. */
  get size(): number {
    return this.#timers.size
  }

  /** Milliseconds until the next one is due; `undefined` when there is none. */
  get next(): number | undefined {
    if (this.size === 0) return undefined
    return Math.max(0, Math.min(...[...this.#timers.values()].map(({ due }) => due)) - this.#clock.now)
  }

  /** Keeps the remaining times when the clock is set forward or back. */
  shift(ms: number): void {
    for (const timer of this.#timers.values()) timer.due += ms
  }

  /** Fires a late timer, unless it is still waiting to be overtaken. */
  fireLate(): boolean {
    this.#late = this.#late.filter(({ over }) => !over)
    const [first] = this.#late
    if (first === undefined || (!this.#isPassed && this.#hasRival(first))) return false
    this.#late.shift()
    first.run()
    return true
  }

  clear(): void {
    for (const id of this.#timers.keys()) this.#before.clearTimeout(id)
    this.#timers.clear()
    this.#late = []
  }

  /** Restores the clock's functions. */
  end(): void {
    this.clear()
    Object.assign(this.#clock, this.#before)
  }

  #newTimer(ms: unknown, run: () => void): Timer {
    const timer: Timer = { ms: Number(ms) || 0, run, order: 0, due: 0, over: false }
    this.#begin(timer)
    return timer
  }

  #begin(timer: Timer): void {
    timer.order = ++this.#set
    timer.due = this.#clock.now + timer.ms
  }

  #fire(timer: Timer): void {
    const isBehind = this.#late.some((late) => !mayPass(timer, late))
    if (isBehind || (this.#late.length === 0 && this.#hasRival(timer) && this.isLate())) {
      this.#late.push(timer)
      this.#isPassed = false
    } else {
      this.#isPassed = true
      timer.run()
    }
  }

  /** Whether another one may fire before this one that is due. */
  #hasRival(timer: Timer): boolean {
    for (const other of this.#timers.values()) {
      if (other === timer || this.#late.includes(other) || other.due > timer.due + busyMs) continue
      if (mayPass(other, timer)) return true
    }
    return false
  }
}

function mayPass(timer: Timer, other: Timer): boolean {
  return timer.order < other.order || timer.ms < other.ms
}
