const encoder = new TextEncoder()

/**
 * The 64-bit FNV hash (Go: `hash/fnv`). The state is two 32-bit halves, because a JavaScript `number` cannot hold 64
 * bits.
 */
export class Fnv64 {
  readonly #xorFirst: boolean
  #high = 0xcbf29ce4
  #low = 0x84222325

  /** @param variant `1` for FNV-1 (`fnv.New64`), or `1a` for FNV-1a (`fnv.New64a`) */
  constructor(variant: '1' | '1a' = '1') {
    this.#xorFirst = variant === '1a'
  }

  write(text: string): void {
    let high = this.#high
    let low = this.#low
    for (const byte of encoder.encode(text)) {
      if (this.#xorFirst) low = (low ^ byte) >>> 0
      // Multiply by the FNV prime, 2^40 + 0x1b3, modulo 2^64.
      const product = low * 0x1b3
      high = (high * 0x1b3 + Math.floor(product / 0x1_0000_0000) + low * 0x100) % 0x1_0000_0000
      low = product % 0x1_0000_0000
      if (!this.#xorFirst) low = (low ^ byte) >>> 0
    }
    this.#high = high
    this.#low = low
  }

  /** Returns the hash in hexadecimal, without leading zeros. */
  toString(): string {
    if (this.#high === 0) return this.#low.toString(16)
    return this.#high.toString(16) + this.#low.toString(16).padStart(8, '0')
  }
}
