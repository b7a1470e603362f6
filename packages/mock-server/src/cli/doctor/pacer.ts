// Sends the doctor's lists one after another, because a burst would fill a small priority level. A slow list delays the
// next one only briefly: all resources must see the same write on a quiet cluster, and must fit into one time limit.
import type { Reader } from './reader.ts'

/** A healthy server needs less time than this for a list. */
const MAX_GAP_MS = 10
/** About how long one turn of every resource may take. More would hide more of a quiet cluster's lag. */
const PASS_MS = 100

export class Pacer {
  readonly #reader: Reader
  readonly #gapMs: number
  #nextTurn: Promise<unknown> = Promise.resolve()

  constructor(reader: Reader, resourceCount: number) {
    this.#reader = reader
    this.#gapMs = Math.min(MAX_GAP_MS, Math.ceil(PASS_MS / resourceCount))
  }

  /** Calls `send` when the previous call has ended, or has used up its gap. */
  run<T>(send: () => Promise<T>): Promise<T> {
    const turn = this.#nextTurn
    const result = turn.then(send)
    this.#nextTurn = turn.then(() => Promise.race([Promise.allSettled([result]), this.#reader.sleep(this.#gapMs)]))
    return result
  }
}
