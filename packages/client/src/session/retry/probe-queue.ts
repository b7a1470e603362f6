import { type Clock, monotonicNow, startTimer } from '../../lib/clock.ts'
import { onAbort } from '../../lib/signal.ts'

const PROBES_PER_SECOND = 4
/** Each success releases two more retries, which doubles the rate with each round trip, like TCP slow start. */
const RELEASES_PER_SUCCESS = 2
/**
 * If a probe succeeds after an earlier probe in the same round failed, the next round gets this many more probes.
 *
 * A success after a failure suggests that the server rejects requests at random. A server at its rate limit would
 * accept the first probes and reject the rest. If most requests fail at random, `RELEASES_PER_SUCCESS` alone would
 * never raise the rate.
 */
const PROBES_PER_SUCCESS = 10

/** The queue's permission to send one retry. */
export interface Turn {
  /** A `probe` is one of the few retries that each round allows. A `release` is earned by another retry's success. */
  readonly kind: 'probe' | 'release'
  readonly order: number
}

/**
 * Rate-limits retries after their delay. It admits a few per second while the server fails, and more as they succeed.
 */
export class ProbeQueue {
  readonly #clock: Clock
  readonly #roundMs: number
  /** Callbacks that admit the waiting retries, oldest first. Flows take turns, so one cannot starve the others. */
  readonly #flows = new Map<string, Map<(turn: Turn) => void, string | undefined>>()
  #permits: Record<Turn['kind'], number> = { probe: 0, release: 0 }
  #admitted = 0
  /** The `Turn.order` of the earliest probe that has failed in this round. */
  #firstFailure = Infinity
  #earnedProbes = 0
  #roundEndsAt = -Infinity
  #cancelNextRound: (() => void) | undefined

  constructor(clock: Clock, roundMs = 1000) {
    this.#clock = clock
    this.#roundMs = roundMs
  }

  /**
   * Resolves to true when the retry may be sent, or to false on timeout. Rejects when `signal` aborts.
   *
   * @param user identifies the caller, so that different users within one flow also take turns
   */
  async waitForTurn(
    timeoutMs: number,
    signal?: AbortSignal | null,
    flowName = '',
    onTurn?: (turn: Turn) => void,
    user?: string,
  ): Promise<boolean> {
    signal?.throwIfAborted()
    const turn = await new Promise<Turn | false>((resolve) => {
      const flow = this.#flows.get(flowName) ?? new Map()
      const finish = (result: Turn | false): void => {
        cancelTimeout()
        removeAbortListener()
        flow.delete(finish)
        if (flow.size === 0) this.#flows.delete(flowName)
        if (this.#flows.size === 0) this.#cancelNextRound?.()
        resolve(result)
      }
      const leave = (): void => finish(false)
      const cancelTimeout = startTimer(this.#clock, leave, timeoutMs)
      const removeAbortListener = onAbort(signal, leave)
      this.#flows.set(flowName, flow.set(finish, user))
      this.#admitWaiting()
    })
    signal?.throwIfAborted()
    if (turn) onTurn?.(turn)
    return turn !== false
  }

  /** Records that the server accepted an admitted retry. */
  recordSuccess(turn?: Turn): void {
    const followsFailure = turn?.kind === 'probe' && turn.order > this.#firstFailure
    this.#admitWaiting(RELEASES_PER_SUCCESS)
    if (followsFailure) this.#earnedProbes += PROBES_PER_SUCCESS
  }

  recordFailure({ kind, order }: Turn): void {
    if (kind === 'probe') this.#firstFailure = Math.min(this.#firstFailure, order)
  }

  #admitWaiting(releases = 0): void {
    const now = monotonicNow(this.#clock)
    // The clock steps back when a test installs or removes fake timers.
    const hasSteppedBack = now + this.#roundMs < this.#roundEndsAt
    if (now >= this.#roundEndsAt || hasSteppedBack) this.#startRound(now)
    this.#permits.release += releases
    for (const [name, flow] of this.#flows) {
      const kind = this.#permits.probe > 0 ? 'probe' : 'release'
      if (this.#permits[kind] === 0) break
      this.#permits[kind]--
      // Moving the flow to the end also makes this loop visit it again.
      this.#flows.delete(name)
      this.#flows.set(name, flow)
      const [admit, user] = flow.entries().next().value!
      admit({ kind, order: ++this.#admitted })
      if (user !== undefined) moveToEnd(flow, user)
    }
    this.#cancelNextRound?.()
    if (this.#flows.size === 0) return
    this.#cancelNextRound = startTimer(this.#clock, () => this.#admitWaiting(), this.#roundEndsAt - now)
  }

  #startRound(now: number): void {
    // Discard the earned probes if the queue has been idle for a round, because those successes are outdated.
    const earned = now < this.#roundEndsAt + this.#roundMs ? this.#earnedProbes : 0
    this.#permits = { probe: Math.max(earned, (PROBES_PER_SECOND * this.#roundMs) / 1000), release: 0 }
    this.#earnedProbes = 0
    this.#firstFailure = Infinity
    this.#roundEndsAt = now + this.#roundMs
  }
}

function moveToEnd<Key, Value>(map: Map<Key, Value>, value: Value): void {
  for (const [key] of [...map].filter((entry) => entry[1] === value)) {
    map.delete(key)
    map.set(key, value)
  }
}
