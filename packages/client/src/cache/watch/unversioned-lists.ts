import { type Clock, monotonicNow } from '../../lib/clock.ts'
import { digest } from '../../lib/digest.ts'
import type { KubeList, KubeObject } from '../../protocol/kube-types.ts'
import { isComparable, isNewer, newerOf } from '../../protocol/resource-version.ts'
import { storeKey } from '../store/object-key.ts'
import type { ReadonlyStore, StoreEvent } from '../store/store.ts'

/** OpenShift's list of Projects can be a second old. The rest is a margin. */
const MAX_LIST_AGE_MS = 1200

/** Compares lists that have no version with a store that has its version from watch events. */
export class UnversionedLists<T extends KubeObject> {
  readonly #store: ReadonlyStore<T>
  readonly #clock: Clock
  #lastEventAt = -Infinity
  #wasDeletion = false
  #firstDigest: string | undefined
  #hasChanged = false

  constructor(store: ReadonlyStore<T>, clock: Clock) {
    this.#store = store
    this.#clock = clock
  }

  onList({ items }: KubeList<T>): void {
    const versions = items.map((item) => `${storeKey(item)} ${item.metadata?.resourceVersion}`)
    const listed = digest(versions.sort().join())
    this.#firstDigest ??= listed
    this.#hasChanged ||= listed !== this.#firstDigest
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
    return {
      metadata: { resourceVersion: newerOf(kept, newestVersion(items)) ?? kept },
      // A test stub may always return the same list, and deliver its changes only as events.
      items: this.#hasChanged ? items : this.#store.list(),
    }
  }
}

export function newestVersion(objects: readonly KubeObject[]): string | undefined {
  return objects.reduce<string | undefined>(
    (newest, { metadata }) => newerOf(newest, metadata?.resourceVersion),
    undefined,
  )
}
