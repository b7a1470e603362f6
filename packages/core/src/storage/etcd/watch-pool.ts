import type { Clock } from '../../lib/timers.ts'
import type { KVWatchOptions } from '../kv.ts'
import { WatchStream, type WatchConnection } from './watch-stream.ts'

/**
 * Assigns watches to gRPC streams.
 *
 * A consistent list from the watch cache waits for a progress notification from etcd. But etcd ignores a progress
 * request while any watch on the same stream is catching up or starts at a future revision. To keep such watches from
 * blocking lists, the pool uses separate streams:
 * - The watches of the watch caches share one stream.
 * - The watches of API clients share a second stream.
 * - Each watch that may start at a future revision gets its own stream.
 */
export class WatchPool {
  readonly #createStream: () => WatchStream
  readonly #caches: WatchStream
  readonly #clients: WatchStream
  readonly #streams: Set<WatchStream>
  #closed = false

  constructor(connection: WatchConnection, clock: Clock) {
    this.#createStream = () => new WatchStream(connection, clock)
    this.#caches = this.#createStream()
    this.#clients = this.#createStream()
    this.#streams = new Set([this.#caches, this.#clients])
  }

  /**
   * Starts a watch and returns the function that cancels it.
   *
   * @param knownRevision a revision that etcd is known to have reached
   */
  watch(options: KVWatchOptions, knownRevision: number): () => void {
    if (options.startRevision > knownRevision + 1 && !this.#closed) return this.#watchAlone(options)
    return (options.progressNotify === true ? this.#caches : this.#clients).watch(options)
  }

  requestProgress(): void {
    for (const stream of this.#streams) stream.requestProgress()
  }

  close(): void {
    this.#closed = true
    for (const stream of this.#streams) stream.close()
  }

  #watchAlone(options: KVWatchOptions): () => void {
    const stream = this.#createStream()
    this.#streams.add(stream)
    const cancel = stream.watch({
      ...options,
      onResponse: (response) => {
        if (response.type === 'compacted' || response.type === 'error') this.#streams.delete(stream)
        options.onResponse(response)
      },
    })
    return () => {
      this.#streams.delete(stream)
      cancel()
    }
  }
}
