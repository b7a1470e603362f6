/** Keys in order of arrival. Adding, removing and taking the first one all take constant time. */
export class KeyLine<Value> {
  readonly #entries = new Map<string, Value>()
  /** A new iterator would have to skip every deleted entry. This one never reaches the end, so it sees later keys. */
  readonly #cursor = this.#entries.entries()

  get size(): number {
    return this.#entries.size
  }

  /** A key that is already in line keeps its place. */
  add(key: string, value: Value): void {
    this.#entries.set(key, value)
  }

  /** Returns the key's value, if it was in line. */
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
