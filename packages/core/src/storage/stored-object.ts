import { stringifyJSON } from '../apimachinery/json.ts'
import type { KubeObject } from '../apimachinery/types.ts'

/** So many forms of a version are kept: whoever asks under keys that are always new must not fill the memory. */
const mostForms = 64

/** Values of the deprecated getters. Kept outside the instances, so only their callers pay for the memory. */
const deprecatedValues = new WeakMap<object, Map<string, unknown>>()

function deprecatedValue<V>(owner: object, name: string, create: () => V): V {
  const values = deprecatedValues.get(owner) ?? new Map<string, unknown>()
  deprecatedValues.set(owner, values)
  if (!values.has(name)) values.set(name, create())
  return values.get(name) as V
}

/**
 * One version of one object: its key, its revision, and the object with `metadata.resourceVersion` set.
 * Lists, watchers and reads of the same version share one of these, and with it what they make of it.
 * `object` is frozen by agreement: copy before changing.
 */
export class StoredObject<T extends KubeObject = KubeObject> {
  readonly key: string
  readonly resourceVersion: number
  readonly object: T
  /** Most versions have one form: a map for each would take more than what is in it. */
  #formKey: unknown
  #form: unknown
  #otherForms: Map<unknown, unknown> | undefined

  constructor(key: string, resourceVersion: number, object: T) {
    this.key = key
    this.resourceVersion = resourceVersion
    this.object = object
  }

  /** From an object that carries no resourceVersion (as the storage keeps it), or another one. */
  static at<T extends KubeObject>(key: string, resourceVersion: number, object: T): StoredObject<T> {
    return new StoredObject(key, resourceVersion, {
      ...object,
      metadata: { ...object.metadata, resourceVersion: String(resourceVersion) },
    })
  }

  /** The same object under another resource version, as a deletion shows it. */
  withResourceVersion(resourceVersion: number): StoredObject<T> {
    return StoredObject.at(this.key, resourceVersion, this.object)
  }

  /**
   * What a reader has made of this version, under a key of its own; kept with it so that all share it. A WeakMap would do
   * the same, at several times the cost to those who read and to the garbage collector.
   */
  form(key: unknown): unknown {
    return this.#formKey === key ? this.#form : this.#otherForms?.get(key)
  }

  /** Keeps what {@link StoredObject.form} gives. */
  keepForm(key: unknown, form: unknown): void {
    if (this.#formKey === key || (this.#formKey === undefined && this.#otherForms?.has(key) !== true)) {
      this.#formKey = key
      this.#form = form
      return
    }
    const others = (this.#otherForms ??= new Map())
    if (others.size >= mostForms) others.clear()
    others.set(key, form)
  }

  /** Lets go of what {@link StoredObject.keepForm} has kept. */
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
