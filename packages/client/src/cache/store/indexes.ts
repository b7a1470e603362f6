import { messageOf } from '../../lib/platform.ts'
import { describeValue } from '../../lib/validate.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'

/** Returns the values under which an object is indexed. */
export type IndexFunction<T> = {
  // Declared as a method, so that an Informer<Pod> is assignable to an Informer<KubeObject>.
  index(object: T): readonly string[]
}['index']

/** Names an object in an error message. */
export function displayName({ metadata }: KubeObject): string {
  return [metadata?.namespace, metadata?.name].filter(Boolean).join('/')
}

/** The `indexes` of one store. An object for which a function fails is reported, and left out of that index. */
export class Indexes<T extends KubeObject> {
  readonly #functions: ReadonlyMap<string, IndexFunction<T>>
  readonly #onError: (error: Error) => void
  readonly #keysByValue = new Map<string, Map<string, Set<string>>>()
  /** In the order of the indexes. Kept so that an entry can be removed even if a handler has mutated the object. */
  readonly #values = new WeakMap<T, readonly (readonly string[])[]>()

  constructor(functions: Readonly<Record<string, IndexFunction<T>>>, onError: (error: Error) => void) {
    this.#functions = new Map(Object.entries(functions))
    this.#onError = onError
    for (const name of this.#functions.keys()) this.#keysByValue.set(name, new Map())
  }

  /** Runs every index function on an object that is about to be stored. */
  evaluate(object: T): void {
    if (this.#functions.size === 0) return
    const values = Array.from(this.#functions.keys(), (name) => this.valuesOf(name, object))
    this.#values.set(object, values)
  }

  valuesOf(name: string, object: T): readonly string[] {
    try {
      const values: readonly string[] | string = this.#functions.get(name)!(object)
      // A function in plain JavaScript may return one string, which must not be indexed by its characters.
      if (typeof values === 'string') return [values]
      if (Symbol.iterator in Object(values)) return [...values]
      throw new TypeError(`expected an array of strings, got ${describeValue(values)}`)
    } catch (cause) {
      const message = `Index "${name}" failed for ${displayName(object)}, which is left out of it: ${messageOf(cause)}`
      this.#onError(new Error(message, { cause }))
      return []
    }
  }

  /** Moves a key from the values of one evaluated object to those of another. */
  update(key: string, before: T | undefined, after: T | undefined): void {
    const oldValues = before && this.#values.get(before)
    const values = after && this.#values.get(after)
    let position = 0
    for (const index of this.#keysByValue.values()) {
      for (const value of oldValues?.[position] ?? []) {
        const keys = index.get(value)
        if (keys?.delete(key) && keys.size === 0) index.delete(value)
      }
      for (const value of values?.[position] ?? []) index.set(value, (index.get(value) ?? new Set<string>()).add(key))
      position++
    }
  }

  keys(name: string, value: string): Iterable<string> {
    const index = this.#keysByValue.get(name)
    if (!index) throw new TypeError(`Unknown index "${name}"; add it to the Informer's "indexes" option`)
    return index.get(value) ?? []
  }
}
