import { goJSON, parseJSON } from '../apimachinery/json.ts'
import type { KubeObject } from '../apimachinery/types.ts'

const encoder = new TextEncoder()
const decoder = new TextDecoder()

/**
 * A value in the KV. It holds an object, its JSON text or both, and computes the missing form on first use. All readers
 * share the object, so copy it before changing it.
 */
export class StoredValue {
  /**
   * The `StoredObject` that the store decoded from this value, cached for later reads. The KV does not use this field.
   */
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

  /** Wraps bytes that were read from an external KV such as etcd. The bytes may be in a format other than JSON. */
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
   * Returns the encoded size in bytes if it exceeds `limit`, and otherwise `undefined`. To save time, it skips the
   * encoding if an estimate shows that the value is within the limit.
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

/**
 * Checks that a value's JSON is at most `limit` bytes, without serializing it. It uses an upper bound of the size, so
 * it may return false for a value that fits.
 */
export function fitsInto(limit: number, value: unknown): boolean {
  return sizeUpTo(limit, value, upperBounds) <= limit
}

/** A lower bound of the length of a value's JSON. */
export function estimateBytes(value: unknown): number {
  return sizeUpTo(Infinity, value, lowerBounds)
}

/** The number of bytes that `sizeUpTo` counts for each part of a JSON value. */
interface Sizes {
  /** The size of one UTF-16 code unit of a string. */
  readonly unit: number
  /** The bytes added to each string value: two for the quotes, plus one for a comma in the upper bound. */
  readonly text: number
  readonly key: number
  readonly container: number
  /** The size of a number, a boolean or null. */
  readonly scalar: number
}

const upperBounds: Sizes = {
  // In the worst case, a code unit is written as a six-byte escape such as `\u0000`.
  unit: 6,
  text: 3,
  key: 3,
  container: 3,
  // The longest JSON number, such as `-0.0000012345678901234567`, has 25 characters, plus one for a comma.
  scalar: 26,
}
const lowerBounds: Sizes = { unit: 1, text: 2, key: 3, container: 1, scalar: 1 }

/**
 * Whether a string is long and contains only ASCII characters that JSON does not escape, as base64 data does. The upper
 * bound can count such a string at one byte per character instead of six. A large object then often passes the size
 * check without being serialized.
 */
function isLongAndUnescaped(text: string): boolean {
  return text.length > 4096 && /^[\w +/=.,:-]*$/.test(text)
}

/** Estimates the size of a value's JSON, and stops early once the estimate exceeds `limit`. */
function sizeUpTo(limit: number, value: unknown, sizes: Sizes): number {
  let size = 0
  /** The arrays and objects that have not been measured yet. */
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
