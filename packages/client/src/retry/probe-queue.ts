import { type Clock, monotonicNow, startTimer } from '../lib/clock.ts'
import { onAbort } from '../lib/signal.ts'

const PROBES_PER_SECOND = 4
/** Two for one doubles the rate with each round trip, like TCP slow start. */
const RELEASES_PER_SUCCESS = 2
/**
 * Those releases die out if most requests fail. Each successful probe therefore earns this many for the next round. A
 * server that limits concurrency accepts only a few probes of a round, so it does not get more and more.
 */
const PROBES_PER_SUCCESS = 8

/** How a retry was admitted: as one of a round's probes, or because another had succeeded. */
export type Turn = 'probe' | 'release'

/** Paces retries whose delay has passed: a few probes a second while the server fails, then a ramp-up. */
export class ProbeQueue {
  readonly #clock: Clock
  readonly #roundMs: number
  /** Callbacks that admit the waiting retries, oldest first. Lanes take turns, so one cannot starve the others. */
  readonly #lanes = new Map<string, Set<(turn: Turn) => void>>()
  #permits: Record<Turn, number> = { probe: 0, release: 0 }
  #earnedProbes = 0
  #roundEndsAt = -Infinity
  #cancelNextRound: (() => void) | undefined

  constructor(clock: Clock, roundMs = 1000) {
    this.#clock = clock
    this.#roundMs = roundMs
  }

  /** Resolves when the retry may be sent, or to false on timeout. Rejects when `signal` aborts. */
  async waitForTurn(timeoutMs: number, signal?: AbortSignal | null, laneName = ''): Promise<Turn | false> {
    signal?.throwIfAborted()
    const turn = await new Promise<Turn | false>((resolve) => {
      const lane = this.#lanes.get(laneName) ?? new Set()
      const finish = (result: Turn | false): void => {
        cancelTimeout()
        removeAbortListener()
        lane.delete(finish)
        if (lane.size === 0) this.#lanes.delete(laneName)
        if (this.#lanes.size === 0) this.#cancelNextRound?.()
        resolve(result)
      }
      const leave = (): void => finish(false)
      const cancelTimeout = startTimer(this.#clock, leave, timeoutMs)
      const removeAbortListener = onAbort(signal, leave)
      this.#lanes.set(laneName, lane.add(finish))
      this.#admitWaiting()
    })
    signal?.throwIfAborted()
    return turn
  }

  /** Records that the server accepted an admitted retry. */
  recordSuccess(turn: Turn | false = 'release'): void {
    this.#admitWaiting(RELEASES_PER_SUCCESS)
    if (turn === 'probe') this.#earnedProbes += PROBES_PER_SUCCESS
  }

  #admitWaiting(releases = 0): void {
    const now = monotonicNow(this.#clock)
    if (now >= this.#roundEndsAt) this.#startRound(now)
    this.#permits.release += releases
    for (const [name, lane] of this.#lanes) {
      const turn = this.#permits.probe > 0 ? 'probe' : 'release'
      if (this.#permits[turn] === 0) break
      this.#permits[turn]--
      // Moving the lane to the end also makes this loop visit it again.
      this.#lanes.delete(name)
      this.#lanes.set(name, lane)
      const [admit] = lane
      admit!(turn)
    }
    this.#cancelNextRound?.()
    if (this.#lanes.size === 0) return
    this.#cancelNextRound = startTimer(this.#clock, () => this.#admitWaiting(), this.#roundEndsAt - now)
  }

  #startRound(now: number): void {
    // The successes before a pause say nothing about the present.
    const earned = now < this.#roundEndsAt + this.#roundMs ? this.#earnedProbes : 0
    this.#permits = { probe: Math.max(earned, (PROBES_PER_SECOND * this.#roundMs) / 1000), release: 0 }
    this.#earnedProbes = 0
    this.#roundEndsAt = now + this.#roundMs
  }
}
