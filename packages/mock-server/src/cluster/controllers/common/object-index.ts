import type { Informer } from '@freshread/client'
import type { ApiObject } from '../../framework/objects.ts'

/**
 * A secondary index over a shared informer, private to one controller. The index is filled by the informer's add,
 * update and delete handlers, so create the index before the informer starts.
 */
export class ObjectIndex<T extends ApiObject> {
  readonly #buckets = new Map<string, Map<string, T>>()
  readonly #valuesByUid = new Map<string, readonly string[]>()

  constructor(informer: Informer<T>, valuesOf: (object: T) => readonly string[]) {
    const update = (object: T): void => this.#set(object, valuesOf(object))
    informer
      .on('add', update)
      .on('update', update)
      .on('delete', (object) => this.#set(object, []))
  }

  get(value: string): T[] {
    return [...(this.#buckets.get(value)?.values() ?? [])]
  }

  count(value: string): number {
    return this.#buckets.get(value)?.size ?? 0
  }

  #set(object: T, values: readonly string[]): void {
    const { uid } = object.metadata
    for (const value of this.#valuesByUid.get(uid) ?? []) {
      const bucket = this.#buckets.get(value)
      if (!values.includes(value) && bucket?.delete(uid) && bucket.size === 0) this.#buckets.delete(value)
    }
    for (const value of values) this.#buckets.getOrInsertComputed(value, () => new Map()).set(uid, object)
    if (values.length > 0) this.#valuesByUid.set(uid, values)
    else this.#valuesByUid.delete(uid)
  }
}
