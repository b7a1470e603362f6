import { type Clock, monotonicNow } from '../../lib/clock.ts'
import type { KubeList, KubeObject } from '../../protocol/kube-types.ts'
import { isComparable, isNewer, newerOf } from '../../protocol/resource-version.ts'
import type { ReadonlyStore, StoreEvent } from '../store/store.ts'

/** OpenShift's list of Projects can be a second old. The rest is a margin. */
const MAX_LIST_AGE_MS = 1200

/**
 * Compares lists that have no version with a store that has its version from watch events. If a list may lack the last
 * event, the reflector repeats it after `lagMs`. These limits remain:
 *
 * - A change that neither the list nor the new watch includes is missing until the next list.
 * - If the server replays events after the list, a deleted object can reappear briefly.
 * - After a load or a resync, the store has no version until the next event. Meanwhile, a view reads from the server,
 *   and `waitForSession()` cannot wait for a write.
 */
export class UnversionedLists<T extends KubeObject> {
  readonly #store: ReadonlyStore<T>
  readonly #clock: Clock
  #lastEventAt = -Infinity
  #wasDeletion = false

  constructor(store: ReadonlyStore<T>, clock: Clock) {
    this.#store = store
    this.#clock = clock
  }

  onEvent({ type }: StoreEvent<T>): void {
    this.#lastEventAt = monotonicNow(this.#clock)
    this.#wasDeletion = type === 'DELETED'
  }

  /** How long from now a list may still lack the last event. */
  get lagMs(): number {
    return Math.max(0, this.#lastEventAt + MAX_LIST_AGE_MS - monotonicNow(this.#clock))
  }

  /** Whether no item shows that the list reflects the last event. A deletion may not have advanced the store's version. */
  mayBeBehind({ metadata, items }: KubeList<T>): boolean {
    const { resourceVersion } = this.#store
    if (metadata.resourceVersion || !isComparable(resourceVersion)) return false
    const newest = newestVersion(items)
    return this.#wasDeletion ? !isNewer(newest, resourceVersion) : isNewer(resourceVersion, newest)
  }

  /** Returns the state from which a watch resumes. It has a version, which `waitForSession()` compares with writes. */
  toResume({ items }: KubeList<T>): KubeList<T> {
    const kept = this.#store.resourceVersion
    return { metadata: { resourceVersion: newerOf(kept, newestVersion(items)) ?? kept }, items }
  }
}

export function newestVersion(objects: readonly KubeObject[]): string | undefined {
  return objects.reduce<string | undefined>(
    (newest, { metadata }) => newerOf(newest, metadata?.resourceVersion),
    undefined,
  )
}
