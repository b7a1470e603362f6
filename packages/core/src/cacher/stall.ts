import { newResourceExpired } from '../apimachinery/api-errors.ts'
import type { KubeObject } from '../apimachinery/types.ts'
import type { WatchCacheEvent } from './event.ts'
import type { WatchCacheHistory } from './history.ts'

/**
 * The position of a slow watcher that is catching up from the event history after its queues overflowed (feature gate
 * `WatchCacheStallResume`). kube-apiserver sends the missed events to such a watcher in the background. Here, the
 * watcher reads the next missed event whenever its client frees space in the queue.
 */
export class Stall<T extends KubeObject> {
  readonly #history: WatchCacheHistory<WatchCacheEvent<T>>
  #index: number
  #resourceVersion: number

  constructor(history: WatchCacheHistory<WatchCacheEvent<T>>, firstMissed: WatchCacheEvent<T>) {
    this.#history = history
    this.#index = firstMissed.index
    this.#resourceVersion = firstMissed.resourceVersion - 1
  }

  /**
   * Returns the next event that the watcher missed, or `undefined` if the watcher has caught up. Throws 410 if that event is
   * no longer in the history.
   */
  next(): WatchCacheEvent<T> | undefined {
    const { startIndex, endIndex, oldest } = this.#history
    if (this.#index === endIndex) return undefined
    if (this.#index < startIndex) {
      throw newResourceExpired(`too old resource version: ${this.#resourceVersion} (${oldest!.resourceVersion - 1})`)
    }
    const event = this.#history.at(this.#index++)
    this.#resourceVersion = event.resourceVersion
    return event
  }
}
