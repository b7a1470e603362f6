import { messageOf } from '../../lib/platform.ts'
import { describeSecret } from '../../lib/validate.ts'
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

/** A read stops retrying an index function after this many repeated failures, because exceptions are slow. */
const MAX_REPEATED_FAILURES = 10

interface Index<T extends KubeObject> {
  readonly valuesOf: IndexFunction<T>
  readonly keysByValue: Map<string, Set<string>>
  /** The stored objects for which the function has failed once, by key. */
  readonly failed: Map<string, T>
  /** The objects for which a retry has failed too, least recently retried first. */
  readonly failedAgain: Map<string, T>
  /** The values under which each object was indexed. They cannot be recomputed, as a handler may mutate the object. */
  readonly values: WeakMap<T, readonly string[]>
}

/** A store's custom indexes. A failed index function is reported, and called again when that index is read. */
export class Indexes<T extends KubeObject> {
  readonly #indexes = new Map<string, Index<T>>()
  readonly #onError: (error: Error) => void
  #isRetrying = false

  constructor(functions: Readonly<Record<string, IndexFunction<T>>>, onError: (error: Error) => void) {
    this.#onError = onError
    for (const [name, valuesOf] of Object.entries(functions)) {
      this.#indexes.set(name, {
        valuesOf,
        keysByValue: new Map(),
        failed: new Map(),
        failedAgain: new Map(),
        values: new WeakMap(),
      })
    }
  }

  /** Runs every index function on an object that is about to be stored. */
  evaluate(object: T): void {
    for (const [name, index] of this.#indexes) {
      const values = this.valuesOf(name, object)
      if (values) index.values.set(object, values)
    }
  }

  /** Runs one index function. If it fails, this reports the error and returns `undefined`. */
  valuesOf(name: string, object: T): readonly string[] | undefined {
    try {
      return callIndex(this.#find(name), object)
    } catch (cause) {
      const message = `Index "${name}" failed for ${displayName(object)}, which is left out of it: ${messageOf(cause)}`
      this.#onError(new Error(message, { cause }))
      return undefined
    }
  }

  /** Updates a key's entries in every index. Both objects must have been passed to `evaluate`. */
  update(key: string, before: T | undefined, after: T | undefined): void {
    for (const index of this.#indexes.values()) {
      index.failed.delete(key)
      index.failedAgain.delete(key)
      for (const value of (before && index.values.get(before)) ?? []) {
        const keys = index.keysByValue.get(value)
        if (keys?.delete(key) && keys.size === 0) index.keysByValue.delete(value)
      }
      if (after && !insert(index, key, after)) index.failed.set(key, after)
    }
  }

  /** Calls an index's function again for the objects that it has failed for. */
  retry(name: string, argumentFor: (object: T) => T): void {
    const index = this.#find(name)
    // Prevent recursion, because an index function may itself read the index.
    if (this.#isRetrying) return
    this.#isRetrying = true
    const succeeds = (key: string, object: T): boolean => {
      index.failed.delete(key)
      index.failedAgain.delete(key)
      try {
        index.values.set(object, callIndex(index, argumentFor(object)))
      } catch {
        // Do not report the error again. It was reported when the function first failed for this object.
        index.failedAgain.set(key, object)
      }
      return insert(index, key, object)
    }
    let remaining = index.failedAgain.size
    let failures = 0
    for (const [key, object] of index.failedAgain) {
      if (remaining-- === 0 || (!succeeds(key, object) && ++failures === MAX_REPEATED_FAILURES)) break
    }
    for (const [key, object] of index.failed) succeeds(key, object)
    this.#isRetrying = false
  }

  keys(name: string, value: string): Iterable<string> {
    return this.#find(name).keysByValue.get(value) ?? []
  }

  #find(name: string): Index<T> {
    const index = this.#indexes.get(name)
    if (!index) throw new TypeError(`Unknown index "${name}"; add it to the Informer's "indexes" option`)
    return index
  }
}

function callIndex<T extends KubeObject>({ valuesOf }: Index<T>, object: T): readonly string[] {
  const values: readonly string[] | string = valuesOf(object)
  // A function in plain JavaScript may return one string, which must not be indexed by its characters.
  if (typeof values === 'string') return [values]
  if (Symbol.iterator in Object(values)) return [...values]
  throw new TypeError(`expected an array of strings, got ${describeSecret(values)}`)
}

/** Adds an object to an index. Returns false if the index function failed for that object. */
function insert<T extends KubeObject>({ keysByValue, values }: Index<T>, key: string, object: T): boolean {
  const known = values.get(object)
  for (const value of known ?? []) keysByValue.getOrInsertComputed(value, () => new Set<string>()).add(key)
  return known !== undefined
}
