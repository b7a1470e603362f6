import { bytesToHex } from '@noble/hashes/utils.js'

export const BOOLEAN = 0x01
export const INTEGER = 0x02
export const BIT_STRING = 0x03
export const OCTET_STRING = 0x04
export const NULL = 0x05
export const OBJECT_IDENTIFIER = 0x06
export const UTC_TIME = 0x17
export const GENERALIZED_TIME = 0x18
export const SEQUENCE = 0x30
export const SET = 0x31

/** Returns the tag byte for an ASN.1 context-specific tag, such as `[0]` or `[3]`. */
export function contextual(number: number, constructed = true): number {
  return (constructed ? 0xa0 : 0x80) + number
}

/** Reads DER elements sequentially (`golang.org/x/crypto/cryptobyte`). */
export class DERReader {
  readonly #bytes: Uint8Array
  #at = 0

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
  }

  get isEmpty(): boolean {
    return this.#at >= this.#bytes.length
  }

  /** The unread bytes. */
  get rest(): Uint8Array {
    return this.#bytes.subarray(this.#at)
  }

  next(tag: number): boolean {
    return this.#bytes[this.#at] === tag
  }

  /**
   * Reads the contents of the next element. Returns `undefined` if there is no next element, or if its tag is not
   * `tag`.
   */
  bytes(tag: number): Uint8Array | undefined {
    return this.next(tag) ? this.any()?.contents : undefined
  }

  /** Like {@link bytes}, but returns a reader over the contents. */
  read(tag: number): DERReader | undefined {
    const contents = this.bytes(tag)
    return contents && new DERReader(contents)
  }

  /** Reads the next element, with any tag. */
  any(): { readonly tag: number; readonly contents: Uint8Array } | undefined {
    const [tag = 0x1f, first = 0] = this.rest
    let [start, length] = [this.#at + 2, first]
    if ((tag & 0x1f) === 0x1f || this.rest.length < 2) return undefined
    if (first >= 0x80) {
      const size = first & 0x7f
      if (size === 0 || size > 4 || this.rest.length < 2 + size) return undefined
      length = this.#bytes.subarray(start, start + size).reduce((sum, byte) => sum * 256 + byte, 0)
      // Reject a length that could have been encoded in fewer bytes, because DER requires the shortest encoding.
      if (length < 0x80 || this.#bytes[start] === 0) return undefined
      start += size
    }
    if (start + length > this.#bytes.length) return undefined
    this.#at = start + length
    return { tag, contents: this.#bytes.subarray(start, start + length) }
  }

  /** Like {@link bytes}, but returns a hexadecimal string for easy comparison. */
  hex(tag: number): string | undefined {
    const contents = this.bytes(tag)
    return contents && bytesToHex(contents)
  }

  /** Reads a BIT STRING and returns its data. The first content byte, which counts the unused bits, is dropped. */
  bits(): Uint8Array | undefined {
    const contents = this.bytes(BIT_STRING)
    return contents === undefined || contents.length === 0 || contents[0]! > 7 ? undefined : contents.subarray(1)
  }
}
