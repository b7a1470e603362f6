import { goJSON, parseJSON } from '../apimachinery/json.ts'
import type { KubeObject } from '../apimachinery/types.ts'

const encoder = new TextEncoder()
const decoder = new TextDecoder()

/**
 * A KV value, held as an object, as JSON text or both. Each form is computed lazily from the other. The object is
 * shared, so copy it before changing it.
 */
export class StoredValue {
  /** A slot in which the store caches the decoded object for all readers. The KV does not use it. */
  decoded?: unknown
  #object: KubeObject | undefined
  #text: string | undefined
  readonly #raw: Uint8Array | undefined

  private constructor(object: KubeObject | undefined, text: string | undefined, raw?: Uint8Array) {
    this.#object = object
    this.#text = text
    this.#raw = raw
  }

  /** The value of a deleted key. */
  static readonly empty: StoredValue = new StoredValue(undefined, '')

  static fromObject(object: KubeObject): StoredValue {
    return new StoredValue(object, undefined)
  }

  static fromText(text: string): StoredValue {
    return new StoredValue(undefined, text)
  }

  /** Wraps bytes from an external KV, which need not be JSON. */
  static fromBytes(bytes: Uint8Array): StoredValue {
    return new StoredValue(undefined, undefined, bytes)
  }

  /** The decoded object. Throws a SyntaxError when the text is not JSON. */
  get object(): KubeObject {
    return (this.#object ??= parseJSON(this.#text ?? decoder.decode(this.#raw)) as KubeObject)
  }

  get text(): string {
    return (this.#text ??= this.#raw === undefined ? goJSON(this.#object) : decoder.decode(this.#raw))
  }

  get bytes(): Uint8Array {
    return this.#raw ?? encoder.encode(this.text)
  }

  /** The bytes as they were read from an external KV, or `undefined` for a value created in this process. */
  get raw(): Uint8Array | undefined {
    return this.#raw
  }

  /**
   * Returns the encoded size in bytes if it exceeds `limit`, and otherwise `undefined`. A value that clearly fits is
   * not encoded.
   */
  byteLengthAbove(limit: number): number | undefined {
    if (this.#raw === undefined && this.#fitsInto(limit)) return undefined
    const { length } = this.bytes
    return length > limit ? length : undefined
  }

  /** Estimates the length of the JSON text without serializing the object. */
  get estimatedBytes(): number {
    return this.#raw?.length ?? this.#text?.length ?? estimateBytes(this.#object)
  }

  #fitsInto(limit: number): boolean {
    return this.#text === undefined ? fitsInto(limit, this.#object) : this.#text.length * 3 <= limit
  }
}

/** Whether a value's JSON is certainly at most `limit` bytes. False if the estimate is inconclusive. */
export function fitsInto(limit: number, value: unknown): boolean {
  return sizeUpTo(limit, value, upperBounds) <= limit
}

/** Whether a value's JSON certainly exceeds `limit` bytes. False if the estimate is inconclusive. */
export function exceeds(limit: number, value: unknown): boolean {
  return sizeUpTo(limit, value, lowerBounds) > limit
}

/** A lower bound of the length of a value's JSON. */
export function estimateBytes(value: unknown): number {
  return sizeUpTo(Infinity, value, lowerBounds)
}

/** The assumed sizes of the parts of a JSON value, in bytes. */
interface Sizes {
  /** The size of one UTF-16 code unit of a string. */
  readonly unit: number
  /** The size of a string's quotes and separator. */
  readonly text: number
  readonly key: number
  readonly container: number
  /** The size of a number, a boolean or null. */
  readonly scalar: number
}

const upperBounds: Sizes = {
  // The longest escape is `\u0000`.
  unit: 6,
  text: 3,
  key: 3,
  container: 3,
  // The longest number has 26 characters with its comma, such as `-0.0000012345678901234567,`.
  scalar: 26,
}
const lowerBounds: Sizes = { unit: 1, text: 2, key: 3, container: 1, scalar: 1 }

/**
 * Whether a string is long and needs no JSON escapes, like base64 data, so it takes one byte per character. This
 * tighter bound often avoids serializing the whole object to measure it.
 */
function isLongAndUnescaped(text: string): boolean {
  return text.length > 4096 && /^[\w +/=.,:-]*$/.test(text)
}

/** Estimates the size of a value's JSON, and stops early once the estimate exceeds `limit`. */
function sizeUpTo(limit: number, value: unknown, sizes: Sizes): number {
  let size = 0
  /** The lists and maps that remain to be measured. */
  const left: object[] = []
  const add = (part: unknown): void => {
    if (typeof part === 'string')
      size += part.length * (sizes.unit > 1 && isLongAndUnescaped(part) ? 1 : sizes.unit) + sizes.text
    else if (typeof part !== 'object' || part === null) size += sizes.scalar
    else {
      size += sizes.container
      left.push(part)
    }
  }
  add(value)
  for (let next = left.pop(); next !== undefined && size <= limit; next = left.pop()) {
    if (Array.isArray(next)) for (const item of next) add(item)
    else {
      for (const key in next) {
        size += key.length * sizes.unit + sizes.key
        add((next as Record<string, unknown>)[key])
      }
    }
  }
  return size
}
