// Orders the held writes of one cluster, and spreads their release. Times are monotonic.

/** This many writes leave at once, and twice as many after each step. No step waits for a response. */
const FIRST_BATCH = 32
const STEP_MS = 100
/** After this long without a release, the next backlog starts a new ramp. */
const RAMP_RESET_MS = 1000

export interface QueuedWrite {
  /** The writes of one flow leave in the order of their `sequence`. */
  readonly flow: string
  readonly sequence: number
  readonly collection: string
  /** No doubt holds the write any more. */
  readonly isReady: boolean
  /** Makes the write check again whether it may leave. */
  wake(): void
  /** Makes the write ready despite the doubt. */
  release(): void
  /** Returns whether the write agrees to be sent as a trial, although `scope` is in doubt. */
  offerTrial(scope: object): boolean
}

export class WriteQueue {
  readonly #flows = new Map<string, QueuedWrite[]>()
  #ramp = { startedAt: -Infinity, lastAt: -Infinity, released: 0 }

  get isEmpty(): boolean {
    return this.#flows.size === 0
  }

  /** The write whose turn it is. One that was released alone passes those that are still in doubt. */
  nextOf(flow: string): QueuedWrite | undefined {
    return this.#flows.get(flow)?.find((write) => write.isReady)
  }

  /** A write whose first attempt was refused arrives after later calls. */
  add(write: QueuedWrite): void {
    const writes = this.#flows.get(write.flow) ?? []
    writes.splice(writes.findLastIndex(({ sequence }) => sequence < write.sequence) + 1, 0, write)
    this.#flows.set(write.flow, writes)
  }

  remove(write: QueuedWrite): void {
    const writes = this.#flows.get(write.flow)!
    writes.splice(writes.indexOf(write), 1)
    if (writes.length === 0) this.#flows.delete(write.flow)
    else if (write.isReady) this.nextOf(write.flow)?.wake()
  }

  /** Releases one write after a probe that neither failed nor ended the doubt: the oldest that has the same probe. */
  releaseOne({ flow, collection }: QueuedWrite): void {
    this.#flows
      .get(flow)!
      .find((write) => write.collection === collection && !write.isReady)
      ?.release()
  }

  /** Offers a trial to the first write of each flow, oldest first. Returns whether one has accepted. */
  startTrial(scope: object): boolean {
    const firsts = [...this.#flows.values()].map((writes) => writes[0]!)
    return firsts.sort((a, b) => a.sequence - b.sequence).some((write) => write.offerTrial(scope))
  }

  /** Reserves the next place on the ramp, and returns the time until then. */
  reserve(now: number): number {
    if (now - this.#ramp.lastAt > RAMP_RESET_MS) this.#ramp = { startedAt: now, lastAt: now, released: 0 }
    const ramp = this.#ramp
    const step = Math.floor(Math.log2(1 + ramp.released++ / FIRST_BATCH))
    ramp.lastAt = ramp.startedAt + step * STEP_MS
    return ramp.lastAt - now
  }
}
