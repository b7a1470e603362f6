import type { LabelSelector } from '../apimachinery/label-selector.ts'
import type { KubeObject } from '../apimachinery/types.ts'
import { OrderedMap, type Owner } from '../storage/ordered-map.ts'
import type { StoreElement } from './event.ts'
import type { Snapshot } from './snapshots.ts'

/** Maps each value of one label to its elements, in key order. */
type LabelIndex<T extends KubeObject> = Map<string, Snapshot<T>>

/** Below this many objects, a scan is as fast as an index lookup. */
const MIN_OBJECTS = 250
/** An index is used only if it reduces the number of objects to scan by at least this factor. */
const MIN_REDUCTION_FACTOR = 2
/** The number of indexes is limited because each one slows down every write. */
const MAX_INDEXES = 8
/**
 * The limit on two counts: the labels that are remembered as candidates for an index, and the selector requirements
 * that one call of `find` examines.
 */
const MAX_CANDIDATES = 100

/** The elements that have a given value for `label`. */
export interface LabelMatches<T extends KubeObject> {
  readonly label: string
  readonly elements: Snapshot<T>
}

/**
 * Label indexes over the cache's current state. They are built on demand: a label gets an index the second time that a
 * request selects an exact value of it, such as `app=web`. Requests that would scan fewer than `MIN_OBJECTS` objects
 * are ignored. Once an index exists, every write updates it.
 */
export class LabelIndexes<T extends KubeObject = KubeObject> {
  readonly #indexes = new Map<string, LabelIndex<T>>()
  readonly #candidates = new Set<string>()
  /**
   * While this token stays the same, writes modify the index's maps in place. `find` replaces the token when it returns
   * a map, so that later writes copy that map and the caller's view does not change.
   */
  #owner: Owner = {}

  /**
   * Uses an index to find the elements that may match the selector. The caller must still filter them. Returns
   * `undefined` if there is no index that is faster than a scan.
   *
   * @param prefix the key prefix that a scan would cover
   * @param latest the current state, used to build a new index
   */
  find(selector: LabelSelector, prefix: string, latest: Snapshot<T>): LabelMatches<T> | undefined {
    const count = latest.count(prefix)
    if (count < MIN_OBJECTS) return undefined
    for (const { key: label } of selector.requirements.slice(0, MAX_CANDIDATES)) {
      const value = selector.requiresExactMatch(label)
      if (value === undefined) continue
      const index = this.#indexes.get(label) ?? this.#buildOnSecondUse(label, latest)
      if (index === undefined) continue
      const elements = index.get(value) ?? OrderedMap.empty()
      if (elements.count(prefix) * MIN_REDUCTION_FACTOR > count) continue
      this.#owner = {}
      return { label, elements }
    }
    return undefined
  }

  /**
   * Updates the indexes for one change. For a create, `previous` is `undefined`. For a delete, `element` is
   * `undefined`.
   */
  update(previous: StoreElement<T> | undefined, element: StoreElement<T> | undefined): void {
    for (const [label, index] of this.#indexes) {
      const before = valueOf(previous, label)
      const after = valueOf(element, label)
      if (before !== undefined && before !== after) {
        const left = index.get(before)?.delete(previous!.key, this.#owner)
        if (left === undefined || left.size === 0) index.delete(before)
        else index.set(before, left)
      }
      if (after !== undefined) this.#add(index, after, element!)
    }
  }

  /** Empties the indexes without removing them. */
  clear(): void {
    for (const index of this.#indexes.values()) index.clear()
  }

  #add(index: LabelIndex<T>, value: string, element: StoreElement<T>): void {
    index.set(value, (index.get(value) ?? OrderedMap.empty<StoreElement<T>>()).set(element, this.#owner))
  }

  #buildOnSecondUse(label: string, latest: Snapshot<T>): LabelIndex<T> | undefined {
    if (this.#indexes.size >= MAX_INDEXES) return undefined
    if (!this.#candidates.has(label)) {
      if (this.#candidates.size >= MAX_CANDIDATES) this.#candidates.clear()
      this.#candidates.add(label)
      return undefined
    }
    const index: LabelIndex<T> = new Map()
    latest.visit('', '', (element) => {
      const value = valueOf(element, label)
      if (value !== undefined) this.#add(index, value, element)
      return true
    })
    this.#indexes.set(label, index)
    return index
  }
}

function valueOf(element: StoreElement | undefined, label: string): string | undefined {
  const labels = element?.labels
  return labels !== undefined && Object.hasOwn(labels, label) ? labels[label] : undefined
}
