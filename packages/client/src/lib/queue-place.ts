import { Fifo } from './fifo.ts'

/** Unfinished writes or actions, by key. An empty queue is removed. */
export type Queues<Write> = Map<string, Fifo<QueuePlace<Write>>>

/** The place of a write or an action in the queue of one key. */
export class QueuePlace<Write> {
  readonly write: Write
  readonly #queues: Queues<Write>
  readonly #key: string
  /** Receives the write that has just left. */
  #wake: ((previous: Write | undefined) => void) | undefined

  constructor(write: Write, queues: Queues<Write>, key: string) {
    this.write = write
    this.#queues = queues
    this.#key = key
    const queue = queues.getOrInsertComputed(key, () => new Fifo())
    queue.add(this)
  }

  get first(): QueuePlace<Write> | undefined {
    return this.#queues.get(this.#key)?.first
  }

  /** Resolves to the write that was ahead of this one, if any. */
  untilFirst(): Promise<Write | undefined> {
    return new Promise((resolve) => {
      if (this.first === this) resolve(undefined)
      else this.#wake = resolve
    })
  }

  /** Returns the write whose turn it is now. A second call has no effect. */
  leave(): Write | undefined {
    const wasFirst = this.first === this
    this.#queues.get(this.#key)?.delete(this)
    const next = this.first
    if (!next) this.#queues.delete(this.#key)
    else if (wasFirst) next.#wake?.(this.write)
    return wasFirst ? next?.write : undefined
  }
}
