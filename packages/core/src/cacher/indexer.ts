import type { KubeObject } from '../apimachinery/types.ts'
import type { StoreElement } from './event.ts'

/** Returns the values under which an object is indexed. */
export type IndexFunction<T extends KubeObject = KubeObject> = (object: T) => readonly string[]

/** Index functions by index name. A field index is named like `f:spec.nodeName`, and a label index like `l:app`. */
export type Indexers<T extends KubeObject = KubeObject> = Readonly<Record<string, IndexFunction<T>>>

type Bucket<T extends KubeObject> = Map<string, StoreElement<T>>

/** Indexes the currently cached objects by index name and value (`pkg/storage/cacher/store/store.go: indexer`). */
export class Indexer<T extends KubeObject = KubeObject> {
  readonly #functions: ReadonlyMap<string, IndexFunction<T>>
  readonly #indexes = new Map<string, Map<string, Bucket<T>>>()

  constructor(indexers: Indexers<T> = {}) {
    this.#functions = new Map(Object.entries(indexers))
    this.clear()
  }

  has(name: string): boolean {
    return this.#functions.has(name)
  }

  /** Returns the elements indexed under `value`, unordered. Throws if the index does not exist. */
  byIndex(name: string, value: string): StoreElement<T>[] {
    const index = this.#indexes.get(name)
    if (index === undefined) throw new Error(`index with name ${name} does not exist`)
    const bucket = index.get(value)
    return bucket === undefined ? [] : [...bucket.values()]
  }

  /**
   * Updates the indexes for one change. For a create, `previous` is `undefined`. For a delete, `element` is
   * `undefined`.
   */
  update(previous: StoreElement<T> | undefined, element: StoreElement<T> | undefined): void {
    for (const [name, values] of this.#functions) {
      const index = this.#indexes.get(name)!
      const before = previous === undefined ? none : values(previous.object.object)
      const after = element === undefined ? none : values(element.object.object)
      for (const value of before) {
        if (after.includes(value)) continue
        const bucket = index.get(value)
        bucket?.delete(previous!.key)
        if (bucket?.size === 0) index.delete(value)
      }
      for (const value of after) {
        const bucket = index.getOrInsertComputed(value, () => new Map())
        bucket.set(element!.key, element!)
      }
    }
  }

  clear(): void {
    for (const name of this.#functions.keys()) this.#indexes.set(name, new Map())
  }
}

const none: readonly string[] = []
