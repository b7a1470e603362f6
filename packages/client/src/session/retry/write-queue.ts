// Keeps one cluster's held writes in order, and releases them in growing batches. Times are monotonic.

/** The size of the first batch of released writes. It doubles every `STEP_MS`, without waiting for responses. */
const FIRST_BATCH = 32
const STEP_MS = 100
/** After this long without a release, the batch size returns to `FIRST_BATCH`. */
const RAMP_RESET_MS = 1000

export interface QueuedWrite {
  /** Identifies the write's API group and user. The writes of one flow are sent in `sequence` order. */
  readonly flow: string
  readonly sequence: number
  readonly collection: string
  /** The write no longer waits for the server, although it may still wait for its turn. */
  readonly isReady: boolean
  /** Makes the write check again whether it may be sent. */
  wake(): void
  /** Lets the write be sent although the server may still be down. */
  release(): void
  /**
   * Offers to send this write as a test of whether `scope`, a cluster or API group, has recovered. Returns whether the
   * write accepts.
   */
  offerTrial(scope: object): boolean
}

export class WriteQueue {
  readonly #flows = new Map<string, QueuedWrite[]>()
  #ramp = { startedAt: -Infinity, lastAt: -Infinity, released: 0 }

  get isEmpty(): boolean {
    return this.#flows.size === 0
  }

  /** Returns a flow's first write that is ready to send. It may overtake earlier writes that are still held. */
  nextOf(flow: string): QueuedWrite | undefined {
    return this.#flows.get(flow)?.find((write) => write.isReady)
  }

  /** Inserts a write in call order. It cannot simply be appended, because a retried write arrives after later calls. */
  add(write: QueuedWrite): void {
    const writes = this.#flows.getOrInsertComputed(write.flow, () => [])
    writes.splice(writes.findLastIndex(({ sequence }) => sequence < write.sequence) + 1, 0, write)
  }

  remove(write: QueuedWrite): void {
    const writes = this.#flows.get(write.flow)!
    writes.splice(writes.indexOf(write), 1)
    if (writes.length === 0) this.#flows.delete(write.flow)
    else if (write.isReady) this.nextOf(write.flow)?.wake()
  }

  /** Releases the oldest held write of the same flow and collection, after an inconclusive probe such as a 403. */
  releaseOne({ flow, collection }: QueuedWrite): void {
    this.#flows
      .get(flow)!
      .find((write) => write.collection === collection && !write.isReady)
      ?.release()
  }

  /**
   * Asks each flow's first write, oldest first, to test whether the server is back. Returns whether one has accepted.
   */
  startTrial(scope: object): boolean {
    const firsts = [...this.#flows.values()].map((writes) => writes[0]!)
    return firsts.sort((a, b) => a.sequence - b.sequence).some((write) => write.offerTrial(scope))
  }

  /** Reserves a place in the next batch that has room, and returns the delay until that batch is sent. */
  reserve(now: number): number {
    // The clock steps back when a test installs or removes fake timers.
    const hasSteppedBack = now < this.#ramp.startedAt
    if (now - this.#ramp.lastAt > RAMP_RESET_MS || hasSteppedBack)
      this.#ramp = { startedAt: now, lastAt: now, released: 0 }
    const ramp = this.#ramp
    const step = Math.floor(Math.log2(1 + ramp.released++ / FIRST_BATCH))
    ramp.lastAt = ramp.startedAt + step * STEP_MS
    return ramp.lastAt - now
  }
}
