/** A map that evicts its least recently used entry beyond `capacity`. */
export class LruMap<Value> {
  readonly #entries = new Map<string, Value>()
  readonly #capacity: number

  constructor(capacity: number) {
    this.#capacity = capacity
  }

  get(key: string): Value | undefined {
    const value = this.#entries.get(key)
    return value === undefined ? undefined : this.set(key, value)
  }

  getOrInsertComputed(key: string, create: () => Value): Value {
    return this.get(key) ?? this.set(key, create())
  }

  get size(): number {
    return this.#entries.size
  }

  values(): Iterable<Value> {
    return this.#entries.values()
  }

  entries(): Iterable<[string, Value]> {
    return this.#entries.entries()
  }

  delete(key: string): void {
    this.#entries.delete(key)
  }

  /** Stores and returns `value`. */
  set(key: string, value: Value): Value {
    this.#entries.delete(key)
    this.#entries.set(key, value)
    if (this.#entries.size > this.#capacity) this.#entries.delete(this.#entries.keys().next().value!)
    return value
  }
}
