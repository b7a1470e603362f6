import FakeTimers, { type Clock as InstalledClock, type TimerId } from '@sinonjs/fake-timers'
import type { Clock } from '@freshread/core'
import { yieldMacrotask } from '@freshread/core/apiserver'
import { isBackgroundWork } from './async-context.ts'
import { CodeTimers } from './code-timers.ts'
import { observeCryptoWork } from './crypto-work.ts'
import { seedCrypto } from './seeded-crypto.ts'
import { randomFrom } from '../lib/random.ts'

/** The virtual time at which every run begins. */
const start = Date.UTC(2026, 0, 1)

/** After this many event loop turns without a request, the code is assumed to wait for a timer. */
const quietTurns = 4

/** Virtual milliseconds per real millisecond, for code in another process. */
const outsideStep = 10

/** How long a warm-up run waits for real work, such as loading modules, before virtual time advances. In real milliseconds. */
const patienceMs = 10

// Saved when the module is loaded, before the globals are replaced.
const realTimeout = globalThis.setTimeout
const realRandom = Math.random
const realMillisecond = (): Promise<void> => new Promise((resolve) => void realTimeout(resolve, 1))

/** Replaces timers, `Date` and random numbers process-wide, so that runs are repeatable. */
export class VirtualTime {
  /** The server's view of the virtual time. Timers on this clock outlive a run. */
  readonly clock: Clock
  /** Whether a server timer fired in this run, in which case the server needs a restart. */
  fired = false
  /** Whether to wait for real I/O before advancing time. */
  patient = true
  /** When this signal aborts, the globals are restored at once, because the next test may start before the run has ended. */
  readonly signal: AbortSignal
  readonly #clock: InstalledClock
  readonly #seed: number
  readonly #outsideMs: number
  #random: () => number = Math.random
  #seeded: (() => number) | undefined
  /** The nesting depth of `until`. */
  #waiting = 0
  /** The virtual time at which the random number generator was last seeded. */
  #seededAt = Number.NaN
  readonly timers: CodeTimers
  readonly #setTimeout: InstalledClock['setTimeout']
  #waited = 0
  /** How far `Date` is ahead of the timers and the server. */
  #skew = 0
  readonly #cryptoWork = new Set<Promise<unknown>>()
  readonly #undo: (() => void)[] = []

  /** @param outsideMs how long code outside this process may take between two requests */
  constructor(seed: number, outsideMs: number, signal: AbortSignal) {
    if ('clock' in globalThis.setTimeout || 'isFake' in Date) {
      throw new Error('explore: fake timers are installed, but it needs its own. Call useRealTimers() first.')
    }
    signal.throwIfAborted()
    this.signal = signal
    signal.addEventListener('abort', () => this.end())
    this.#outsideMs = outsideMs
    this.#seed = seed
    const clock = FakeTimers.install({
      now: start,
      toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date'],
    })
    this.#clock = clock
    // Save the fake timer functions for the server before CodeTimers wraps them to track the timers of the code under test.
    const { setTimeout, clearTimeout } = clock
    this.#setTimeout = setTimeout
    this.clock = {
      now: () => start + this.elapsed,
      setTimeout: (callback, ms) =>
        setTimeout(() => {
          this.fired = true
          callback()
        }, ms),
      clearTimeout: (handle) => clearTimeout(handle as TimerId),
    }
    this.timers = new CodeTimers(clock)
    this.#replace(AbortSignal, 'timeout', (ms: number) => {
      const controller = new AbortController()
      const error = new DOMException('The operation was aborted due to timeout', 'TimeoutError')
      clock.setTimeout(() => controller.abort(error), ms)
      return controller.signal
    })
    this.#replace(performance, 'now', () => this.elapsed)
    this.#replace(Math, 'random', () => this.#draw())
    const replace = this.#replace.bind(this)
    seedCrypto(replace, () => this.#draw())
    observeCryptoWork(replace, (work) => {
      const forget = (): void => void this.#cryptoWork.delete(work)
      this.#cryptoWork.add(work)
      work.then(forget, forget)
    })
    // Apply the replacements to named imports too, such as `import { randomBytes } from 'node:crypto'`.
    syncImports()
  }

  /** Milliseconds since the run began. */
  get elapsed(): number {
    return this.#clock.now - start - this.#skew
  }

  /** Advances `Date` without changing the time that remains on any timer. */
  stepDate(ms: number): void {
    if (ms === 0) return
    this.#skew += ms
    this.#clock.setSystemTime(this.#clock.now + ms)
    this.timers.shift(ms)
  }

  /** Prepares the next run: resets the time to `start`, and clears the previous run's timers. */
  rewind(): void {
    this.timers.clear()
    this.stepDate(-this.#skew)
    // Do not use `setSystemTime`, which would move the server's timers too.
    this.#clock.now = start
    this.fired = false
  }

  reseed(): void {
    this.#seededAt = Number.NaN
  }

  /** Draws random numbers from `seed` until the returned function is called. */
  useSeed(seed: number): () => void {
    const before = this.#seeded
    this.#seeded = randomFrom(Math.imul(this.#seed, 0x9e3779b1) ^ seed)
    return () => (this.#seeded = before)
  }

  /**
   * Returns a random number. The generator is reseeded whenever virtual time changes, so that the number of values
   * drawn at one time does not affect the values at later times.
   */
  #draw(): number {
    if (isBackgroundWork()) return realRandom()
    if (this.#seeded !== undefined) return this.#seeded()
    if (this.elapsed !== this.#seededAt) {
      this.#seededAt = this.elapsed
      this.#random = randomFrom(this.#seed + this.elapsed)
    }
    return this.#random()
  }

  /** Waits for background work that needs no timer. */
  async rest(): Promise<void> {
    await this.#runTasks(() => false)
  }

  async #runTasks(done: () => boolean): Promise<void> {
    for (;;) {
      for (let turn = 0; turn < quietTurns && !done(); turn++) await yieldMacrotask()
      if (done() || this.#cryptoWork.size === 0) return
      await Promise.allSettled(this.#cryptoWork)
    }
  }

  /** Lets pending tasks run without advancing time, until `done` returns true. Throws if the exploration is aborted. */
  async settle(done: () => boolean): Promise<void> {
    await this.#runTasks(done)
    // The real time to wait for I/O. Code that is still idle afterwards is assumed to be waiting for a timer.
    const patience = Math.max(this.patient ? patienceMs : 0, this.#outsideMs)
    for (; !done() && this.#waited < patience; this.#waited++) await realMillisecond()
    if (!done() && this.#outsideMs > 0) await realMillisecond()
    this.signal.throwIfAborted()
    if (done()) this.#waited = 0
  }

  /** Whether the code runs in another process, in real time. */
  get isOutside(): boolean {
    return this.#outsideMs > 0
  }

  /** Advances to the next timer, or by a small step for code in another process. */
  pass(): void {
    if (this.isOutside) this.#clock.tick(outsideStep)
    else if (!this.timers.fireLate()) this.#clock.next()
  }

  /** Sets a timer that belongs to neither the server nor the code. */
  after(ms: number, callback: () => void): void {
    this.#setTimeout(callback, ms)
  }

  /** Awaits `work`, advancing time whenever it is blocked. */
  async until<T>(work: Promise<T>): Promise<T> {
    let over = false
    const end = (): void => void (over = true)
    work.then(end, end)
    const depth = ++this.#waiting
    try {
      for (;;) {
        await this.settle(() => over)
        if (over) return await work
        // Calls of `until` can be nested. Only the innermost one advances time.
        if (depth === this.#waiting) this.pass()
      }
    } finally {
      this.#waiting--
    }
  }

  /** Restores the globals. Idempotent. */
  end(): void {
    if (this.#undo.length === 0) return
    for (const undo of this.#undo.splice(0).toReversed()) undo()
    this.timers.end()
    this.#clock.uninstall()
    syncImports()
  }

  #replace(owner: object, name: string, value: unknown): void {
    const before = Object.getOwnPropertyDescriptor(owner, name)
    Object.defineProperty(owner, name, { value, configurable: true, writable: true })
    this.#undo.push(() => {
      if (before === undefined) Reflect.deleteProperty(owner, name)
      else Object.defineProperty(owner, name, before)
    })
  }
}

/** Updates named imports of Node's built-in modules. */
function syncImports(): void {
  const { process } = globalThis as { process?: { getBuiltinModule?: (name: string) => unknown } }
  const modules = process?.getBuiltinModule?.('node:module') as { syncBuiltinESMExports(): void } | undefined
  modules?.syncBuiltinESMExports()
}
