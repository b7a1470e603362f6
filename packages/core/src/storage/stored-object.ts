import type { KubeObject } from '../apimachinery/types.ts'

/**
 * Limits the derived values that one StoredObject caches, so that a caller that keeps using new keys cannot exhaust
 * memory.
 */
const maxForms = 64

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
}
