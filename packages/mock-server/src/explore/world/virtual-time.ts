import FakeTimers, { type Clock as InstalledClock, type TimerId } from '@sinonjs/fake-timers'
import type { Clock } from '@freshread/core'
import { yieldMacrotask } from '@freshread/core/apiserver'
import { isBackgroundWork } from './async-context.ts'
import { CodeTimers } from './code-timers.ts'
import { observeCryptoWork } from './crypto-work.ts'
import { seedCrypto } from './seeded-crypto.ts'
import { randomFrom } from '../../lib/random.ts'

/** The virtual time at which every run begins. */
const start = Date.UTC(2026, 0, 1)

/** After this many event loop turns without a request, the code under test is assumed to be waiting for a timer. */
const quietTurns = 4

/**
 * For code with real I/O (`outsideMs`), virtual time advances in steps of this many milliseconds. Each step takes about
 * one real millisecond.
 */
const outsideStep = 10

/**
 * In the initial runs without faults, wait this many real milliseconds before advancing virtual time. This lets work
 * such as module loading finish.
 */
const patienceMs = 10

// Save the real functions when this module is loaded, before an exploration replaces the globals.
const realTimeout = globalThis.setTimeout
const realRandom = Math.random
const realMillisecond = (): Promise<void> => new Promise((resolve) => void realTimeout(resolve, 1))

/** Replaces timers, `Date` and random numbers process-wide, so that runs are repeatable. */
export class VirtualTime {
  /** The virtual clock for the mock server. Its timers are not cleared between runs. */
  readonly clock: Clock
  /** Whether one of the mock server's timers fired in this run. If so, the server must restart before the next run. */
  fired = false
  /**
   * If true, {@link settle} waits at least `patienceMs` of real time before it treats the code under test as idle. Only
   * the initial runs without faults need this, because they may load modules.
   */
  patient = true
  /**
   * Aborting this signal immediately restores the real timers and other globals. That cannot wait for the code under
   * test to stop, because the next test may start first.
   */
  readonly signal: AbortSignal
  readonly #clock: InstalledClock
  readonly #seed: number
  readonly #outsideMs: number
  #random: () => number = Math.random
  #seeded: (() => number) | undefined
  /** The number of nested `until` calls that are in progress. */
  #waiting = 0
  /** The virtual time at which the random number generator was last seeded. */
  #seededAt = Number.NaN
  readonly timers: CodeTimers
  readonly #setTimeout: InstalledClock['setTimeout']
  #waited = 0
  /** How many milliseconds {@link stepDate} has moved `Date` ahead of the server's clock. */
  #skew = 0
  readonly #cryptoWork = new Set<Promise<unknown>>()
  readonly #undo: (() => void)[] = []

  /** @param outsideMs how many real milliseconds code with real I/O may take between two requests */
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

  /**
   * Switches all random numbers to a separate generator that is seeded with `seed`. The returned function switches
   * back.
   */
  useSeed(seed: number): () => void {
    const before = this.#seeded
    this.#seeded = randomFrom(Math.imul(this.#seed, 0x9e3779b1) ^ seed)
    return () => (this.#seeded = before)
  }

  /**
   * Returns a random number. The generator is reseeded whenever virtual time changes. Drawing extra numbers at one
   * instant therefore does not change the numbers at later instants.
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

  /** Lets pending tasks and crypto operations finish, without advancing virtual time. */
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

  /**
   * Lets pending tasks run without advancing virtual time. Resolves when `done` returns true, or the code under test
   * appears to be idle. Throws if the exploration is aborted.
   */
  async settle(done: () => boolean): Promise<void> {
    await this.#runTasks(done)
    // Give I/O up to `patience` milliseconds of real time to finish. If the code under test is still idle afterwards, it
    // is assumed to be waiting for a timer.
    const patience = Math.max(this.patient ? patienceMs : 0, this.#outsideMs)
    for (; !done() && this.#waited < patience; this.#waited++) await realMillisecond()
    if (!done() && this.#outsideMs > 0) await realMillisecond()
    this.signal.throwIfAborted()
    if (done()) this.#waited = 0
  }

  /** Whether `outsideMs` is set, which means that the code under test does real I/O or runs in another process. */
  get isOutside(): boolean {
    return this.#outsideMs > 0
  }

  /**
   * Advances virtual time to the next timer and fires that timer. With `outsideMs`, it advances by a small step
   * instead.
   */
  pass(): void {
    if (this.isOutside) this.#clock.tick(outsideStep)
    else if (!this.timers.fireLate()) this.#clock.next()
  }

  /**
   * Sets a timer for the explorer's own use, and returns a function that cancels it. It is not tracked as a timer of the
   * server or of the code under test.
   */
  after(ms: number, callback: () => void): () => void {
    const timer = this.#setTimeout(callback, ms)
    return () => this.clock.clearTimeout(timer)
  }

  /** Awaits `work`, and advances virtual time whenever `work` cannot continue without a timer. */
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

/**
 * Updates named imports of Node's built-in modules, so that they refer to the functions that were just patched or
 * restored.
 */
function syncImports(): void {
  const { process } = globalThis as { process?: { getBuiltinModule?: (name: string) => unknown } }
  const modules = process?.getBuiltinModule?.('node:module') as { syncBuiltinESMExports(): void } | undefined
  modules?.syncBuiltinESMExports()
}
