import { stringifyJSON } from '../apimachinery/json.ts'
import type { KubeObject } from '../apimachinery/types.ts'

/**
 * Limits the derived values that one StoredObject caches, so that a caller that keeps using new keys cannot exhaust
 * memory.
 */
const maxForms = 64

/**
 * Caches the results of StoredObject's deprecated getters. They are kept in a WeakMap rather than in fields, so that
 * instances that never use those getters need no extra memory.
 */
const deprecatedValues = new WeakMap<object, Map<string, unknown>>()

function deprecatedValue<V>(owner: object, name: string, create: () => V): V {
  const values = deprecatedValues.get(owner) ?? new Map<string, unknown>()
  deprecatedValues.set(owner, values)
  if (!values.has(name)) values.set(name, create())
  return values.get(name) as V
}

/**
 * One version of an object, with its storage key and resource version. All readers share the same instance and its
 * cached encodings, so copy `object` before changing it.
 */
export class StoredObject<T extends KubeObject = KubeObject> {
  readonly key: string
  readonly resourceVersion: number
  readonly object: T
  /**
   * `keepForm` stores its first entry in `#formKey` and `#form`, and further entries in `#otherForms`. Most objects
   * cache only one value, so this avoids allocating a Map for them.
   */
  #formKey: unknown
  #form: unknown
  #otherForms: Map<unknown, unknown> | undefined

  constructor(key: string, resourceVersion: number, object: T) {
    this.key = key
    this.resourceVersion = resourceVersion
    this.object = object
  }

  /**
   * Creates a StoredObject from a shallow copy of `object`, with `metadata.resourceVersion` set to `resourceVersion`.
   */
  static at<T extends KubeObject>(key: string, resourceVersion: number, object: T): StoredObject<T> {
    return new StoredObject(key, resourceVersion, {
      ...object,
      metadata: { ...object.metadata, resourceVersion: String(resourceVersion) },
    })
  }

  /**
   * Returns a copy with a different resource version. A delete uses this to return the object at the deletion's
   * revision.
   */
  withResourceVersion(resourceVersion: number): StoredObject<T> {
    return StoredObject.at(this.key, resourceVersion, this.object)
  }

  /**
   * Returns the value that {@link StoredObject.keepForm} cached under `key`, such as an encoding of this object.
   * Callers cache values here because it is cheaper than keeping their own WeakMap.
   */
  form(key: unknown): unknown {
    return this.#formKey === key ? this.#form : this.#otherForms?.get(key)
  }

  /** Caches a value for {@link StoredObject.form}. */
  keepForm(key: unknown, form: unknown): void {
    if (this.#formKey === key || (this.#formKey === undefined && this.#otherForms?.has(key) !== true)) {
      this.#formKey = key
      this.#form = form
      return
    }
    const others = (this.#otherForms ??= new Map())
    if (others.size >= maxForms) others.clear()
    others.set(key, form)
  }

  /** Removes a value cached by {@link StoredObject.keepForm}. */
  dropForm(key: unknown): void {
    if (this.#formKey === key) {
      this.#formKey = undefined
      this.#form = undefined
      return
    }
    this.#otherForms?.delete(key)
    if (this.#otherForms?.size === 0) this.#otherForms = undefined
  }

  /** @deprecated Encode `object` yourself, and cache the result with {@link StoredObject.keepForm}. */
  get json(): Uint8Array {
    return deprecatedValue(this, 'json', () => this.jsonLine.subarray(0, -1))
  }

  /** @deprecated Encode `object` yourself, and cache the result with {@link StoredObject.keepForm}. */
  get jsonLine(): Uint8Array {
    return deprecatedValue(this, 'jsonLine', () => new TextEncoder().encode(`${stringifyJSON(this.object)}\n`))
  }

  /** @deprecated Use {@link StoredObject.form} and {@link StoredObject.keepForm}. */
  get forms(): Map<unknown, unknown> {
    return deprecatedValue(this, 'forms', () => new Map())
  }
}
