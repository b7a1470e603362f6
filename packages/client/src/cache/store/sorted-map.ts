interface Chunk<V> {
  readonly keys: string[]
  readonly values: V[]
}

/** The entries whose keys start with a given prefix. A range is valid until the map changes. */
export interface Range<V> {
  readonly size: number
  values(): V[]
}

/** A map sorted by key. It is split into chunks, so that an insert or delete shifts only one chunk's entries. */
export class SortedMap<V> {
  /** The chunks in key order. No chunk is ever empty. */
  #chunks: Chunk<V>[] = []
  readonly #chunkSize: number

  constructor(chunkSize = 512) {
    this.#chunkSize = chunkSize
  }

  get isEmpty(): boolean {
    return this.#chunks.length === 0
  }

  set(key: string, value: V): void {
    if (this.isEmpty) {
      // Array literals allocate no spare capacity. That saves memory, because a label index can have many one-entry
      // maps.
      this.#chunks = [{ keys: [key], values: [value] }]
      return
    }
    const [position, index] = this.#locate(key)
    const { keys, values } = this.#chunks[position]!
    if (keys[index] === key) {
      values[index] = value
      return
    }
    keys.splice(index, 0, key)
    values.splice(index, 0, value)
    if (keys.length <= this.#chunkSize) return
    const half = keys.length >> 1
    this.#chunks.splice(position + 1, 0, { keys: keys.splice(half), values: values.splice(half) })
  }

  delete(key: string): void {
    const [position, index] = this.#locate(key)
    const chunk = this.#chunks[position]
    if (chunk?.keys[index] !== key) return
    chunk.keys.splice(index, 1)
    chunk.values.splice(index, 1)
    if (chunk.keys.length === 0) this.#chunks.splice(position, 1)
  }

  /** Returns the values of the last entry before `key`, and of the first entry at or after it. */
  around(key: string): [V | undefined, V | undefined] {
    const [position, index] = this.#locate(key)
    const values = this.#chunks[position]?.values
    return [index > 0 ? values![index - 1] : this.#chunks[position - 1]?.values.at(-1), values?.[index]]
  }

  range(prefix: string): Range<V> {
    const [first, start] = this.#locate(prefix)
    const [last, end] = this.#locate(`${prefix}\uffff`)
    const parts = this.#chunks.slice(first, last + 1).map(({ values }) => values)
    if (parts.length > 0) {
      parts[last - first] = parts[last - first]!.slice(0, end)
      parts[0] = parts[0]!.slice(start)
    }
    return { size: parts.reduce((sum, { length }) => sum + length, 0), values: () => concat(parts) }
  }

  /** Returns the chunk and index of the first entry at or after `key`, or else the end of the last chunk. */
  #locate(key: string): [position: number, index: number] {
    const chunks = this.#chunks
    const position = search(chunks.length - 1, (each) => chunks[each]!.keys.at(-1)! < key)
    const keys = chunks[position]?.keys ?? []
    return [position, search(keys.length, (each) => keys[each]! < key)]
  }
}

/** The most arrays to spread into one call, because engines limit the number of arguments. */
const MAX_ARGUMENTS = 10_000

/** Concatenates arrays, many times faster than `flat()`. */
export function concat<V>(parts: readonly (readonly V[])[]): V[] {
  let all: V[] = []
  for (let start = 0; start < parts.length; start += MAX_ARGUMENTS) {
    all = all.concat(...parts.slice(start, start + MAX_ARGUMENTS))
  }
  return all
}

/** Binary search: returns the first index for which `isBefore` is false, or `length` if there is none. */
function search(length: number, isBefore: (index: number) => boolean): number {
  let low = 0
  for (let high = length; low < high;) {
    const middle = (low + high) >> 1
    if (isBefore(middle)) low = middle + 1
    else high = middle
  }
  return low
}
