import { digest } from '../../lib/digest.ts'
import { copyJson } from '../../protocol/json.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { isOlder } from '../../protocol/resource-version.ts'
import { MAX_PENDING_OBJECTS } from './pending-facts.ts'
import { storeKey, subjectOf } from '../store/object-key.ts'
import type { Store } from '../store/store.ts'

/**
 * Finds the objects that the session wrote or read but that never entered the store. A reload, a skip or an exclusion
 * drops both events of a short-lived object, and the controller that created it must still learn that it is gone.
 */
export class MissedObjects {
  /** Each receives the object as the session saw it. Nothing is tracked without one. */
  readonly listeners: Set<(object: KubeObject) => void> = new Set()
  readonly #store: Store<KubeObject>
  readonly #prepare: (object: KubeObject) => KubeObject
  /** In the order in which they were seen, which is nearly that of their versions. */
  readonly #expected = new Map<string, KubeObject>()

  /** @param prepare returns a copy in the form in which the store would have kept it */
  constructor(store: Store<KubeObject>, prepare: (object: KubeObject) => KubeObject) {
    this.#store = store
    this.#prepare = prepare
  }

  /** @param object a selected version, which the watch should deliver */
  expect(object: KubeObject): void {
    this.#expected.delete(storeKey(object))
    // The request's caller has the object too, and may change it.
    this.#expected.set(storeKey(object), copyJson(object))
  }

  /** Reports the expected objects that the watch has passed without delivering them. */
  check(): void {
    for (const [key, object] of this.#expected) {
      // Beyond the limit, an early report only costs a reconcile.
      const isOverLimit = this.#expected.size > MAX_PENDING_OBJECTS
      if (!isOverLimit && !this.#store.hasReached(object.metadata?.resourceVersion)) return
      this.#expected.delete(key)
      if (this.#wasDelivered(object)) continue
      for (const listener of this.listeners) listener(this.#prepare(object))
    }
  }

  /** Reports every expected object at once, because its version may never come after a restore. */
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
