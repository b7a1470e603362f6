import { digest } from '../../lib/digest.ts'
import { copyJson } from '../../protocol/json.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { isOlder } from '../../protocol/resource-version.ts'
import { MAX_PENDING_OBJECTS } from './pending-facts.ts'
import { storeKey, subjectOf } from '../store/object-key.ts'
import type { Store } from '../store/store.ts'

/**
 * Finds objects that the session wrote or read, but that never entered the store. For example, an object may be created
 * and deleted between two relists. The controller that created the object must still learn that it is gone.
 */
export class MissedObjects {
  /** The listeners receive each missed object as the session saw it. Without a listener, nothing is tracked. */
  readonly listeners: Set<(object: KubeObject) => void> = new Set()
  readonly #store: Store<KubeObject>
  readonly #prepare: (object: KubeObject) => KubeObject
  /** The objects that the watch should deliver, in the order seen, which is roughly the order of their versions. */
  readonly #expected = new Map<string, KubeObject>()

  /** @param prepare copies an object, and applies the informer's `transform` and `metadataOnly` options */
  constructor(store: Store<KubeObject>, prepare: (object: KubeObject) => KubeObject) {
    this.#store = store
    this.#prepare = prepare
  }

  /** Tracks an object that matches the informer's selectors, and that the watch should therefore deliver. */
  expect(object: KubeObject): void {
    this.#expected.delete(storeKey(object))
    // Copy the object, because the caller that received it may change it.
    this.#expected.set(storeKey(object), copyJson(object))
  }

  /** Reports the expected objects that were never delivered, although the store has reached their versions. */
  check(): void {
    for (const [key, object] of this.#expected) {
      // Over the limit, report the oldest objects early. At worst, that causes an unnecessary reconcile.
      const isOverLimit = this.#expected.size > MAX_PENDING_OBJECTS
      if (!isOverLimit && !this.#store.hasReached(object.metadata?.resourceVersion)) return
      this.#expected.delete(key)
      if (this.#wasDelivered(object)) continue
      for (const listener of this.listeners) listener(this.#prepare(object))
    }
  }

  /** Reports all expected objects after a storage restore, because the watch may never reach their versions. */
  reportAll(): void {
    for (const object of this.#expected.values()) for (const listener of this.listeners) listener(this.#prepare(object))
    this.#expected.clear()
  }

  #wasDelivered(object: KubeObject): boolean {
    const { uid = '', resourceVersion } = object.metadata ?? {}
    if (this.#store.find(subjectOf(object))?.metadata?.uid === uid) return true
    const removed = this.#store.removedVersion(digest(uid))
    return removed !== undefined && !isOlder(removed, resourceVersion)
  }
}
