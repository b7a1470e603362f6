import type { KubeObject } from '../../protocol/kube-types.ts'
import { type LabelRequirement, labelValue } from '../../protocol/label-selector.ts'
import { inServerOrder } from './object-key.ts'
import { type Range, SortedMap, concat } from './sorted-map.ts'

/** Selectors may come from user input, and each index costs memory and a step in every change. */
export const MAX_LABEL_INDEXES = 16
/** Fewer than that, so that one selector never evicts its own indexes. */
const MAX_INDEXED_TERMS = 8

const EQUALITY_OPERATORS: ReadonlySet<string> = new Set(['=', '==', 'in'])

/** The objects with each value of one label. */
type LabelIndex<T> = Map<string, SortedMap<T>>

/** A store's objects in the server's order, by namespace and by label, so that a read costs what it returns. */
export class Catalog<T extends KubeObject> {
  readonly #objects: ReadonlyMap<string, T>
  /** Keys start with the namespace, so each namespace is one range. */
  readonly #sorted = new SortedMap<T>()
  /** By label, from the least recently used on. */
  readonly #labelIndexes = new Map<string, LabelIndex<T>>()

  /** @param objects by `namespace/name`. Its owner calls {@link update} after each change */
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

  /** The objects of a namespace, or of all, that meet the most selective equality among `requirements`. */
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
  if (!index.has(value)) index.set(value, new SortedMap())
  index.get(value)!.set(key, after!)
}

function sizeOf(ranges: readonly Range<unknown>[]): number {
  return ranges.reduce((sum, { size }) => sum + size, 0)
}
