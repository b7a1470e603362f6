// A process is not notified when it is frozen or its machine sleeps. It can only see that a frequent timer is late.
import { type Clock, nextTask, startWatchdog, systemClock } from './clock.ts'
import { type Instant, elapsedMs, instantNow } from './instant.ts'
import { nodeModule } from './platform.ts'

const TICK_MS = 1000
const MIN_PAUSE_MS = 10_000
/** A hidden tab still receives data, but its timers may run only once a minute. */
const MIN_HIDDEN_PAUSE_MS = 120_000

type PauseListener = (pausedMs: number) => void
type Timers = Pick<Clock, 'setTimeout' | 'clearTimeout'>

/** Captured on import, so that fake timers neither stop the ticks nor count them as the program's. */
const realClock = /* @__PURE__ */ captureClock()
const detectors = /* @__PURE__ */ new WeakMap<Clock, PauseDetector>()

/** Returns `undefined` for a clock without monotonic time, such as `FakeClock`, where a leap is a step of a test. */
export function pauseDetectorOf(clock: Clock): PauseDetector | undefined {
  if (!clock.monotonic) return undefined
  if (!detectors.has(clock)) detectors.set(clock, new PauseDetector(clock === systemClock ? realClock : clock))
  return detectors.get(clock)
}

/** Detects pauses while it has listeners, which share one timer. A blocked event loop counts as a pause too. */
export class PauseDetector {
  readonly #clock: Clock
  readonly #listeners = new Set<PauseListener>()
  #lastTick:
    | { readonly at: Instant; readonly wasHidden: boolean; readonly wasFaked: boolean; readonly cancelNext: () => void }
    | undefined

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** The length of a pause that has not been reported yet, or 0. After a pause, other code can run before any timer. */
  get unreportedMs(): number {
    if (!this.#lastTick) return 0
    const ms = elapsedMs(this.#lastTick.at, instantNow(this.#clock))
    // Restoring the real timers discards a tick that a custom clock has scheduled on fake ones.
    if (ms < MIN_PAUSE_MS || this.#lastTick.wasFaked || isDateFaked()) return 0
    return ms < MIN_HIDDEN_PAUSE_MS && (this.#lastTick.wasHidden || isHidden()) ? 0 : ms
  }

  /** Calls `listener` within a second after each pause. Returns a function that removes it. */
  subscribe(listener: PauseListener): () => void {
    // An earlier pause does not concern the new listener.
    if (this.unreportedMs > 0) this.#tick()
    this.#listeners.add(listener)
    if (!this.#lastTick) this.#tick()
    return () => {
      this.#listeners.delete(listener)
      if (this.#listeners.size > 0) return
      this.#lastTick?.cancelNext()
      this.#lastTick = undefined
    }
  }

  /**
   * Timers run before the network is read, and a listener may close its connection. Without the wait, a program that
   * keeps blocking the event loop would discard the events that arrived meanwhile each time.
   */
  #onTimer(): void {
    if (this.unreportedMs === 0) return this.#tick()
    nextTask(() => {
      if (this.#lastTick) this.#tick()
    })
  }

  #tick(): void {
    const pausedMs = this.unreportedMs
    this.#lastTick?.cancelNext()
    const cancelNext = startWatchdog(this.#clock, () => this.#onTimer(), TICK_MS)
    this.#lastTick = { at: instantNow(this.#clock), wasHidden: isHidden(), wasFaked: isDateFaked(), cancelNext }
    if (pausedMs === 0) return
    for (const listener of Array.from(this.#listeners)) if (this.#listeners.has(listener)) listener(pausedMs)
  }
}

/** The wall clock is enough, because it advances during every kind of pause. */
function captureClock(): Clock {
  const { setTimeout, clearTimeout } = nodeModule<Timers>('node:timers') ?? (globalThis as Timers)
  // Browsers reject these functions as methods of another object.
  return {
    now: Date.now,
    setTimeout: (callback, ms) => setTimeout(callback, ms),
    clearTimeout: (handle) => clearTimeout(handle),
  }
}

/** A test that controls the time expects the same requests on each run. Jest, Vitest and node:test mark their fakes. */
function isDateFaked(): boolean {
  return Date.now !== realClock.now || 'clock' in Date || 'isMock' in Date
}

function isHidden(): boolean {
  return (globalThis as { document?: { hidden?: boolean } }).document?.hidden === true
}
