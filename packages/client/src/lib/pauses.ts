// Detects that the process was frozen or its machine slept. The only sign of that is a frequent timer firing late.
import { type Clock, isDateFaked, nextTask, realClock, startWatchdog, systemClock } from './clock.ts'
import { type Instant, elapsedMs, instantNow } from './instant.ts'

const TICK_MS = 1000
const MIN_PAUSE_MS = 10_000
/** The threshold is higher in a hidden tab, which still receives data but may run timers only once a minute. */
const MIN_HIDDEN_PAUSE_MS = 120_000

type PauseListener = (pausedMs: number) => void

const detectors = /* @__PURE__ */ new WeakMap<Clock, PauseDetector>()

/**
 * Returns the clock's pause detector. Returns `undefined` for a clock without monotonic time, such as `FakeClock`,
 * because a test's jumps in time would look like pauses.
 */
export function pauseDetectorOf(clock: Clock): PauseDetector | undefined {
  if (!clock.monotonic) return undefined
  // A test's fake timers must neither stop nor count the detector's ticks.
  return detectors.getOrInsertComputed(clock, () => new PauseDetector(clock === systemClock ? realClock : clock))
}

/** Detects process pauses, including a blocked event loop. Its single timer runs only while it has listeners. */
export class PauseDetector {
  readonly #clock: Clock
  readonly #listeners = new Set<PauseListener>()
  #lastTick:
    | { readonly at: Instant; readonly wasHidden: boolean; readonly wasFaked: boolean; readonly cancelNext: () => void }
    | undefined

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /**
   * The length of a pause that has just ended but has not been reported to listeners, or 0. Code that wakes up before
   * the detector's timer can read this to learn of the pause.
   */
  get unreportedMs(): number {
    if (!this.#lastTick) return 0
    const ms = elapsedMs(this.#lastTick.at, instantNow(this.#clock))
    // Report no pause if fake timers are active now or were active at the last tick. When a test restores real timers,
    // the next tick is lost, and that gap would look like a pause.
    if (ms < MIN_PAUSE_MS || this.#lastTick.wasFaked || isDateFaked()) return 0
    return ms < MIN_HIDDEN_PAUSE_MS && (this.#lastTick.wasHidden || isHidden()) ? 0 : ms
  }

  /** Calls `listener` within a second after each pause. Returns a function that removes it. */
  subscribe(listener: PauseListener): () => void {
    // Report any earlier pause first, so that the new listener does not receive it.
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
   * Runs the next tick. After a pause, it waits one task first, so that pending network data is read before a listener
   * closes its connection. Otherwise, a program that often blocks the event loop would lose that data each time.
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

function isHidden(): boolean {
  return (globalThis as { document?: { hidden?: boolean } }).document?.hidden === true
}
