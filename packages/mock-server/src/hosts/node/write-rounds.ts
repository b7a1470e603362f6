import type { Socket } from 'node:net'

/** What {@link WriteRounds} needs of time. */
export interface RoundTiming {
  /** Milliseconds since any moment. */
  readonly now: () => number
  /** Runs at the end of the turn. */
  readonly soon: (run: () => void) => void
  readonly later: (run: () => void, ms: number) => void
}

/** Taken at import: fake timers installed by a test must not hold writes back. */
const { setImmediate, setTimeout, performance } = globalThis
const realTiming: RoundTiming = {
  now: performance.now.bind(performance),
  soon: setImmediate,
  later: setTimeout,
}

/** Milliseconds that a round may take without a pause after it. */
const SHORT_ROUND_MS = 1
/** Most milliseconds of a pause: so much later may an event come when very many are told of each. */
const LONGEST_PAUSE_MS = 20

/**
 * Has what is written to many connections leave in rounds. All that was written to one since the last round leaves at
 * once: a burst of events costs one system call, and one encryption, a connection, not one an event. A round that took
 * long is followed by a pause of twice that time, in which the next events gather.
 */
export class WriteRounds {
  readonly #timing: RoundTiming
  readonly #corked = new Set<Pick<Socket, 'cork' | 'uncork'>>()
  /** The next round has its time. */
  #isDue = false

  constructor(timing: RoundTiming = realTiming) {
    this.#timing = timing
  }

  /** Keeps what is written to a socket for the next round. */
  hold(socket: Pick<Socket, 'cork' | 'uncork'>): void {
    if (this.#corked.has(socket)) return
    this.#corked.add(socket)
    socket.cork()
    if (this.#isDue) return
    this.#isDue = true
    this.#timing.soon(() => this.#run())
  }

  /** Sends what was kept, now. */
  release(socket: Pick<Socket, 'cork' | 'uncork'>): void {
    if (this.#corked.delete(socket)) socket.uncork()
  }

  #run(): void {
    this.#isDue = false
    const began = this.#timing.now()
    for (const socket of this.#corked) this.release(socket)
    const took = this.#timing.now() - began
    if (took <= SHORT_ROUND_MS) return
    this.#isDue = true
    this.#timing.later(() => this.#run(), Math.min(2 * took, LONGEST_PAUSE_MS))
  }
}
