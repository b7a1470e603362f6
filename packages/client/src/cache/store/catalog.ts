import type { KubeObject } from '../../protocol/kube-types.ts'
import { type LabelRequirement, labelValue } from '../../api/values/label-selector.ts'
import { inServerOrder } from './object-key.ts'
import { type Range, SortedMap, concat } from './sorted-map.ts'

/** Limits the label indexes, as selectors may come from user input. Each index uses memory and slows every change. */
export const MAX_LABEL_INDEXES = 16
/**
 * The most terms to index per selector. It is below `MAX_LABEL_INDEXES`, so that a selector's indexes all fit at once.
 */
const MAX_INDEXED_TERMS = 8

const EQUALITY_OPERATORS: ReadonlySet<string> = new Set(['=', '==', 'in'])

/** Maps each value of one label to the objects that have it. */
type LabelIndex<T> = Map<string, SortedMap<T>>

/** Keeps a store's objects sorted, and indexed by namespace and label, so that a read need not scan them all. */
export class Catalog<T extends KubeObject> {
  readonly #objects: ReadonlyMap<string, T>
  /** Keys start with the namespace, so each namespace is one range. */
  readonly #sorted = new SortedMap<T>()
  /** The indexes by label key, least recently used first. */
  readonly #labelIndexes = new Map<string, LabelIndex<T>>()

  /** @param objects the store's objects by `namespace/name`. The store calls {@link update} after each change */
  constructor(objects: ReadonlyMap<string, T>) {
    this.#objects = objects
    for (const [key, object] of objects) this.#sorted.set(key, object)
  }

  update(key: string, before: T | undefined, after: T | undefined): void {
    if (after) this.#sorted.set(key, after)
    else this.#sorted.delete(key)
    for (const [label, index] of this.#labelIndexes) reindex(index, label, key, before, after)
  }

  /** The object before a key, and the object at or after it. */
  around(key: string): [T | undefined, T | undefined] {
    return this.#sorted.around(key)
  }

  /** Returns the objects in `namespace` (`''` for all) that match the most selective `=` or `in` requirement. */
  candidates(namespace: string, requirements: readonly LabelRequirement[]): T[] {
    const prefix = namespace && `${namespace}/`
    const equalities = requirements.filter(({ operator }) => EQUALITY_OPERATORS.has(operator))
    if (equalities.length === 0) return this.#sorted.range(prefix).values()
    const matches = equalities.slice(0, MAX_INDEXED_TERMS).map(({ key, values }) => {
      const index = this.#labelIndex(key)
      return [...new Set(values)].flatMap((value) => index.get(value)?.range(prefix) ?? [])
    })
    const fewest = matches.reduce((best, ranges) => (sizeOf(ranges) < sizeOf(best) ? ranges : best))
    const objects = concat(fewest.map((range) => range.values()))
    return fewest.length > 1 ? inServerOrder(objects) : objects
  }

  #labelIndex(label: string): LabelIndex<T> {
    const indexes = this.#labelIndexes
    let index = indexes.get(label)
    if (!index) {
      index = new Map()
      for (const [key, object] of this.#objects) reindex(index, label, key, undefined, object)
    }
    indexes.delete(label)
    indexes.set(label, index)
    if (indexes.size > MAX_LABEL_INDEXES) indexes.delete(indexes.keys().next().value!)
    return index
  }
}

function reindex<T extends KubeObject>(
  index: LabelIndex<T>,
  label: string,
  key: string,
  before: T | undefined,
  after: T | undefined,
): void {
  const oldValue = labelValue(before?.metadata?.labels, label)
  const value = labelValue(after?.metadata?.labels, label)
  if (oldValue !== undefined && oldValue !== value) {
    const objects = index.get(oldValue)
    objects?.delete(key)
    if (objects?.isEmpty) index.delete(oldValue)
  }
  if (value === undefined) return
  index.getOrInsertComputed(value, () => new SortedMap()).set(key, after!)
}

function sizeOf(ranges: readonly Range<unknown>[]): number {
  return ranges.reduce((sum, { size }) => sum + size, 0)
}
