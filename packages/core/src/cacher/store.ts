import { newResourceExpired } from '../apimachinery/api-errors.ts'
import type { KubeObject } from '../apimachinery/types.ts'
import { labelIndex, type SelectionPredicate } from '../storage/selection-predicate.ts'
import type { ChangeType, StoreElement } from './event.ts'
import { Indexer, type Indexers } from './indexer.ts'
import { LabelIndexes } from './label-indexes.ts'
import { OrderedMap, type Owner } from '../storage/ordered-map.ts'
import { Snapshots, type Snapshot } from './snapshots.ts'

/** Options of {@link WatchCacheStorage}. */
export interface WatchCacheStorageOptions<T extends KubeObject> {
  readonly indexers?: Indexers<T>
  /** Enables snapshots (feature gate ListFromCacheSnapshot). */
  readonly snapshots: boolean
}

/** The result of an index lookup. */
export interface IndexedElements<T extends KubeObject> {
  readonly index: string
  /** The elements in key order. The caller must still filter them by key prefix. */
  readonly elements: Snapshot<T>
}

/**
 * The cache's objects: the current state with its indexes, and snapshots of past states
 * (`pkg/storage/cacher/store/watch_cache_storage.go: WatchCacheStorage`).
 */
export class WatchCacheStorage<T extends KubeObject = KubeObject> {
  readonly #indexer: Indexer<T>
  readonly #labels = new LabelIndexes<T>()
  readonly #snapshots: Snapshots<T> | undefined
  #latest: Snapshot<T> = OrderedMap.empty()
  /**
   * While this token stays the same, writes modify `#latest` in place. The `latest` getter replaces the token, so that
   * later writes copy the nodes that they change, and the returned snapshot does not change.
   */
  #owner: Owner = {}
  #snapshottingEnabled: boolean
  #listResourceVersion = 0

  constructor(options: WatchCacheStorageOptions<T>) {
    this.#indexer = new Indexer(options.indexers)
    this.#snapshots = options.snapshots ? new Snapshots() : undefined
    this.#snapshottingEnabled = options.snapshots
  }

  /** An immutable snapshot of the current state. */
  get latest(): Snapshot<T> {
    this.#owner = {}
    return this.#latest
  }

  /** The number of cached objects. */
  get size(): number {
    return this.#latest.size
  }

  get(key: string): StoreElement<T> | undefined {
    return this.#latest.get(key)
  }

  /** The resourceVersion of the list that last filled the cache, or 0 if the cache was never filled. */
  get listResourceVersion(): number {
    return this.#listResourceVersion
  }

  get snapshottingEnabled(): boolean {
    return this.#snapshottingEnabled
  }

  get snapshotCount(): number {
    return this.#snapshots?.length ?? 0
  }

  /** Applies one change, and returns the previous element. */
  update(type: ChangeType, element: StoreElement<T>, resourceVersion: number): StoreElement<T> | undefined {
    const previous = this.#latest.get(element.key)
    if (type === 'DELETED') {
      this.#latest = this.#latest.delete(element.key, this.#owner)
      this.#indexer.update(previous, undefined)
      this.#labels.update(previous, undefined)
    } else {
      this.#latest = this.#latest.set(element, this.#owner)
      this.#indexer.update(previous, element)
      this.#labels.update(previous, element)
    }
    if (this.#snapshottingEnabled)
      this.#snapshots?.add(resourceVersion, type === 'DELETED' ? element.key : element, () => this.latest)
    return previous
  }

  /** Replaces the cache's contents with `elements`. */
  replace(elements: readonly StoreElement<T>[], resourceVersion: number): void {
    this.#latest = OrderedMap.from(elements)
    this.#indexer.clear()
    this.#labels.clear()
    for (const element of elements) {
      this.#indexer.update(undefined, element)
      this.#labels.update(undefined, element)
    }
    if (this.#snapshottingEnabled) this.#snapshots?.reset(resourceVersion, this.latest)
    else this.#snapshots?.clear()
    this.#listResourceVersion = resourceVersion
  }

  /**
   * Uses an index to find the current elements that may match `prefix` and the predicate. The caller must still filter
   * them. Returns `undefined` if no index applies.
   */
  indexed(prefix: string, predicate: SelectionPredicate): IndexedElements<T> | undefined {
    for (const { indexName: index, value } of predicate.matcherIndex()) {
      if (this.#indexer.has(index)) return { index, elements: OrderedMap.from(this.#indexer.byIndex(index, value)) }
    }
    if (predicate.label.empty) return undefined
    const found = this.#labels.find(predicate.label, prefix, this.#latest)
    return found && { index: labelIndex(found.label), elements: found.elements }
  }

  /** Returns the current elements indexed under `value`, unordered. */
  byIndex(name: string, value: string): StoreElement<T>[] {
    return this.#indexer.byIndex(name, value)
  }

  /**
   * Returns the snapshot at `resourceVersion`, or throws 410 Expired if that snapshot has been dropped. The caller must
   * first check that the cache has reached the version.
   */
  exact(resourceVersion: bigint | number): Snapshot<T> {
    const snapshot = this.#snapshots?.getLessOrEqual(resourceVersion)
    if (snapshot === undefined) throw newResourceExpired(`too old resource version: ${resourceVersion}`)
    return snapshot
  }

  /** Whether {@link WatchCacheStorage.exact} would succeed. */
  canServeExact(resourceVersion: bigint | number): boolean {
    return this.#snapshots?.has(resourceVersion) === true
  }

  /** Drops the snapshots below `oldestResourceVersion`, which is the version of the oldest event in the history. */
  dropBelow(oldestResourceVersion: number): void {
    if (this.#snapshottingEnabled) this.#snapshots?.removeLess(oldestResourceVersion)
  }

  /** Drops the snapshots below `resourceVersion` after a storage compaction. */
  compact(resourceVersion: number): void {
    this.#snapshots?.removeLess(resourceVersion)
  }

  /** Clears and disables snapshots after a failed consistency check, and enables them again after a successful one. */
  markConsistent(consistent: boolean): void {
    if (this.#snapshots === undefined) return
    this.#snapshottingEnabled = consistent
    if (!consistent) this.#snapshots.clear()
  }
}
