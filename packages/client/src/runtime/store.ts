import type { KubeList, KubeObject, WatchEvent } from '../protocol/kube-types.ts'
import { compareResourceVersions, isOlder } from '../protocol/resource-version.ts'

/** Values by which objects of an index are found. */
export type IndexFunction<T> = (object: T) => readonly string[]

/** A local copy of a collection. Objects are shared: copy before changing. */
export interface ReadonlyStore<T> {
  /** What the copy reflects: everything up to here. `''` before the first list. */
  readonly resourceVersion: string
  readonly size: number
  get(name: string, namespace?: string): T | undefined
  list(): T[]
  /** Objects for which the index `index` gave `value`. Throws a TypeError for an index that does not exist. */
  byIndex(index: string, value: string): T[]
}

/** `namespace/name`. */
export function storeKey(object: KubeObject): string {
  return `${object.metadata?.namespace ?? ''}/${object.metadata?.name ?? ''}`
}

/** Told of each change, in order. Answers whether to go on. */
export type TellChange<T> = (
  ...change: [event: 'add', object: T] | [event: 'update', object: T, before: T] | [event: 'delete', object: T]
) => boolean

/** A local copy by namespace and name, with indexes; takes lists and events, and tells what they change. */
export class Store<T extends KubeObject> implements ReadonlyStore<T> {
  #resourceVersion = ''
  readonly #tell: TellChange<T>
  readonly #objects = new Map<string, T>()
  readonly #indexes = new Map<string, { readonly of: IndexFunction<T>; readonly keys: Map<string, Set<string>> }>()

  constructor(indexes: Readonly<Record<string, IndexFunction<T>>>, tell: TellChange<T>) {
    for (const [name, of] of Object.entries(indexes)) this.#indexes.set(name, { of, keys: new Map() })
    this.#tell = tell
  }

  get resourceVersion(): string {
    return this.#resourceVersion
  }

  get size(): number {
    return this.#objects.size
  }

  get(name: string, namespace = ''): T | undefined {
    return this.#objects.get(`${namespace}/${name}`)
  }

  /** Whether there is an object with that {@link storeKey}. */
  has(key: string): boolean {
    return this.#objects.has(key)
  }

  list(): T[] {
    return [...this.#objects.values()]
  }

  byIndex(index: string, value: string): T[] {
    const found = this.#indexes.get(index)
    if (!found) throw new TypeError(`index: ${index} does not exist`)
    return [...(found.keys.get(value) ?? [])].map((key) => this.#objects.get(key)!)
  }

  /** Takes in an event of a watch that goes on where the copy is. */
  apply(event: WatchEvent<T> & { type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' }): void {
    const { resourceVersion = '' } = event.object.metadata ?? {}
    if (event.type !== 'BOOKMARK') {
      const key = storeKey(event.object)
      const before = this.#objects.get(key)
      // Told already, by the list or by a watch that was answered twice. Without an order, another version is newer.
      const stored = before?.metadata?.resourceVersion
      const order = compareResourceVersions(resourceVersion, stored) ?? (resourceVersion === stored ? 0 : 1)
      if (before && (order < 0 || (order === 0 && event.type !== 'DELETED'))) return
      this.#change(key, before, event.type === 'DELETED' ? undefined : event.object, event.object)
    }
    if (resourceVersion && !isOlder(resourceVersion, this.#resourceVersion)) this.#resourceVersion = resourceVersion
  }

  /** Makes the copy hold exactly what a list holds, telling the differences; false when it was not to go on. */
  replace({ metadata, items }: Pick<KubeList<T>, 'metadata' | 'items'>): boolean {
    const objects = new Map(items.map((object) => [storeKey(object), object]))
    for (const [key, before] of this.#objects) {
      if (!objects.has(key) && !this.#change(key, before, undefined)) return false
    }
    for (const [key, object] of objects) {
      const before = this.#objects.get(key)
      const same =
        before?.metadata?.uid === object.metadata?.uid &&
        before?.metadata?.resourceVersion === object.metadata?.resourceVersion
      if (!(before && same) && !this.#change(key, before, object)) return false
    }
    this.#resourceVersion = metadata.resourceVersion ?? ''
    return true
  }

  #change(key: string, before: T | undefined, after: T | undefined, last: T | undefined = before): boolean {
    if (before && after && before.metadata?.uid !== after.metadata?.uid) {
      // Deleted and created again while nobody looked.
      return this.#change(key, before, undefined) && this.#change(key, undefined, after)
    }
    this.#put(key, before, after)
    if (!after) return !before || this.#tell('delete', last!)
    return before ? this.#tell('update', after, before) : this.#tell('add', after)
  }

  /** Sets an object, or takes it out. */
  #put(key: string, before: T | undefined, object: T | undefined): void {
    for (const { of, keys } of this.#indexes.values()) {
      for (const value of before ? of(before) : []) {
        const found = keys.get(value)
        if (found?.delete(key) && !found.size) keys.delete(value)
      }
      for (const value of object ? of(object) : []) {
        const found = keys.get(value)
        if (found) found.add(key)
        else keys.set(value, new Set([key]))
      }
    }
    if (object) this.#objects.set(key, object)
    else this.#objects.delete(key)
  }
}
