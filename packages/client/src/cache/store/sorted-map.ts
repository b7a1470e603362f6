interface Chunk<V> {
  readonly keys: string[]
  readonly values: V[]
}

/** The entries whose keys have one prefix. It is valid until the map changes. */
export interface Range<V> {
  readonly size: number
  values(): V[]
}

/** A map in the order of its keys. It is split into chunks, so that a change moves only the entries of one. */
export class SortedMap<V> {
  /** None is empty. */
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
      // Literals have no spare capacity, and a label index may have a map for each object.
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

  /** The value of the last key before `key`, and that of the first key from `key` on. */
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

  /** The chunk and the index in it of the first key from `key` on, or else the end of the last chunk. */
  #locate(key: string): [position: number, index: number] {
    const chunks = this.#chunks
    const position = search(chunks.length - 1, (each) => chunks[each]!.keys.at(-1)! < key)
    const keys = chunks[position]?.keys ?? []
    return [position, search(keys.length, (each) => keys[each]! < key)]
  }
}

/** A call accepts only so many arguments. */
const MAX_ARGUMENTS = 10_000

/** Copies whole arrays, which is many times faster than `flat()`. */
export function concat<V>(parts: readonly (readonly V[])[]): V[] {
  let all: V[] = []
  for (let start = 0; start < parts.length; start += MAX_ARGUMENTS) {
    all = all.concat(...parts.slice(start, start + MAX_ARGUMENTS))
  }
  return all
}

/** The first index below `length` that is not before the target, or `length`. */
function search(length: number, isBefore: (index: number) => boolean): number {
  let low = 0
  for (let high = length; low < high;) {
    const middle = (low + high) >> 1
    if (isBefore(middle)) low = middle + 1
    else high = middle
  }
  return low
}
