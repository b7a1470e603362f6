/** A first-in, first-out queue of unique keys with values. `add`, `remove` and `shift` take constant time. */
export class KeyQueue<Value> {
  readonly #entries = new Map<string, Value>()
  /**
   * The iterator that `shift` reuses, because a new iterator would rescan deleted entries. `shift` never reads past the
   * end, so the iterator stays live and also yields keys that are added later.
   */
  readonly #cursor = this.#entries.entries()

  get size(): number {
    return this.#entries.size
  }

  /** Appends a key. A key that is already queued keeps its position. */
  add(key: string, value: Value): void {
    this.#entries.set(key, value)
  }

  /** Removes a key, and returns its value if it was queued. */
  remove(key: string): Value | undefined {
    const value = this.#entries.get(key)
    this.#entries.delete(key)
    return value
  }

  shift(): [key: string, value: Value] | undefined {
    if (this.#entries.size === 0) return undefined
    const first = this.#cursor.next().value!
    this.#entries.delete(first[0])
    return first
  }

  clear(): void {
    this.#entries.clear()
  }
}
