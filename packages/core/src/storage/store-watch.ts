import type { KubeObject } from '../apimachinery/types.ts'
import type { Watch, WatchEvent } from './storage.ts'

/**
 * Converts a queued item to a watch event, or returns `undefined` to skip the item. If it throws, the watch ends with
 * that error.
 */
export type ReceivedTransform<R, T extends KubeObject> = (received: R) => WatchEvent<T> | undefined

/**
 * The minimum number of consumed slots before the queue is trimmed. They must also make up at least half of the array.
 */
const maxConsumedSlots = 1024

/**
 * A watch that is served from storage rather than from the watch cache. It queues the items from the KV, and converts
 * each item to a watch event when the reader polls. The queue is unbounded, so a slow reader loses no events and blocks
 * no other reader.
 *
 * Upstream's watch is effectively unbounded too. Its own buffers hold 100 events each (`pkg/storage/etcd3/watcher.go`),
 * but the etcd client queues any further events without a limit.
 */
export class StoreWatch<R, T extends KubeObject> implements Watch<T> {
  onReadable: (() => void) | undefined
  readonly #transform: ReceivedTransform<R, T>
  readonly #toError: (error: unknown) => WatchEvent<T>
  readonly #onStop: () => void
  #queue: (R | undefined)[] = []
  #head = 0
  /** An error to deliver after the queued items. */
  #failure: { readonly error: unknown } | undefined
  #closed = false
  #polling = false

  /**
   * @param toError converts an error to an event
   * @param onStop is called once when the watch ends, for any reason
   */
  constructor(transform: ReceivedTransform<R, T>, toError: (error: unknown) => WatchEvent<T>, onStop: () => void) {
    this.#transform = transform
    this.#toError = toError
    this.#onStop = onStop
  }

  /** Queues a received item. */
  push(received: R): void {
    if (this.#closed) return
    this.#queue.push(received)
    this.#wake()
  }

  /** Ends the watch with an error, which is delivered after the queued items. */
  fail(error: unknown): void {
    if (this.#closed) return
    this.#failure = { error }
    this.#close()
  }

  /** Ends the watch after the queued items are delivered. */
  end(): void {
    this.#close()
  }

  #close(): void {
    if (this.#closed) return
    this.#closed = true
    this.#onStop()
    this.#wake()
  }

  #wake(): void {
    if (!this.#polling) this.onReadable?.()
  }

  poll(): WatchEvent<T> | undefined {
    this.#polling = true
    try {
      return this.#next()
    } finally {
      this.#polling = false
    }
  }

  #next(): WatchEvent<T> | undefined {
    while (this.#head < this.#queue.length) {
      const received = this.#shift()
      try {
        const event = this.#transform(received)
        if (event !== undefined) return event
      } catch (error) {
        this.#clear()
        this.#failure = { error }
        this.#close()
      }
    }
    if (this.#failure === undefined) return undefined
    const { error } = this.#failure
    this.#failure = undefined
    return this.#toError(error)
  }

  #shift(): R {
    const received = this.#queue[this.#head]!
    // Clear the slot, so that the item can be garbage collected.
    this.#queue[this.#head++] = undefined
    if (this.#head === this.#queue.length) this.#clear()
    else if (this.#head >= maxConsumedSlots && this.#head * 2 >= this.#queue.length) {
      this.#queue = this.#queue.slice(this.#head)
      this.#head = 0
    }
    return received
  }

  #clear(): void {
    this.#queue = []
    this.#head = 0
  }

  /** Whether the watch has stopped accepting new items. The queue may still hold unread items. */
  get closed(): boolean {
    return this.#closed
  }

  get ended(): boolean {
    return this.#closed && this.#head === this.#queue.length && this.#failure === undefined
  }

  stop(): void {
    this.#clear()
    this.#failure = undefined
    this.#close()
  }

  [Symbol.asyncIterator](): AsyncIterator<WatchEvent<T>> {
    return iterateWatch(this)
  }
}

/** Iterates over a watch's events. Leaving the loop stops the watch. */
export async function* iterateWatch<T extends KubeObject>(watch: Watch<T>): AsyncGenerator<WatchEvent<T>, void> {
  let wake: (() => void) | undefined
  watch.onReadable = () => wake?.()
  try {
    for (;;) {
      const event = watch.poll()
      if (event !== undefined) yield event
      else if (watch.ended) return
      else await new Promise<void>((resolve) => (wake = resolve))
    }
  } finally {
    watch.onReadable = undefined
    watch.stop()
  }
}
