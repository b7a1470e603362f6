import { type Clock, delay } from '../lib/clock.ts'
import { SingleFlight } from '../lib/single-flight.ts'
import { Transitions } from './transitions.ts'

/** Synchronizes a replica's attempts to acquire Leases, so that it gets all free shards at about the same time. */
export class Rounds {
  /** The attempts to acquire a Lease that are in flight. */
  readonly attempts: Transitions = new Transitions()
  readonly #clock: Clock
  readonly #delays = new SingleFlight<undefined, void>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Waits for the next round of attempts. The first caller schedules it `ms` from now, and later callers join it. */
  next(ms: number, signal: AbortSignal | undefined): Promise<void> {
    const round =
      this.#delays.find('') ?? this.#delays.start('', undefined, (all) => delay(this.#clock, ms, all.signal))
    return round.join(signal)
  }
}
