import type { LabelSelector } from '../apimachinery/label-selector.ts'
import type { KubeObject } from '../apimachinery/types.ts'
import { OrderedMap, type Owner } from '../storage/ordered-map.ts'
import type { StoreElement } from './event.ts'
import type { Snapshot } from './snapshots.ts'

/** Maps each value of one label to its elements, in key order. */
type LabelIndex<T extends KubeObject> = Map<string, Snapshot<T>>

/** Below this many objects, a scan is as fast as an index lookup. */
const MIN_OBJECTS = 250
/** An index is used only if it excludes at least half of the objects. */
const MIN_REDUCTION_FACTOR = 2
/** The number of indexes is limited because each one slows down every write. */
const MAX_INDEXES = 8
/** The maximum size of `#candidates`, and also the maximum number of selector requirements that `find` examines. */
const MAX_CANDIDATES = 100

/** The elements that have a given value for `label`. */
export interface LabelMatches<T extends KubeObject> {
  readonly label: string
  readonly elements: Snapshot<T>
}

/**
 * Label indexes over the cache's current state. A label is indexed the second time that a selector requires an exact
 * value for it in a range of at least `MIN_OBJECTS` objects. From then on, every write updates the index.
 */
export class LabelIndexes<T extends KubeObject = KubeObject> {
  readonly #indexes = new Map<string, LabelIndex<T>>()
  readonly #candidates = new Set<string>()
  /** The copy-on-write token. `find` replaces it, so that later writes copy the returned map instead of modifying it. */
  #owner: Owner = {}

  /**
   * Returns a superset of the elements that match the selector, or `undefined` if a scan is as cheap.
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

  /** Replaces `previous` with `element`. Either may be `undefined`, for a create or a delete. */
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
