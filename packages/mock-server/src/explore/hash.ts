/** Order-sensitive 53-bit hash. */
export class Hash {
  #a = 0xdeadbeef
  #b = 0x41c6ce57

  add(part: string | Uint8Array): this {
    const length = part.length
    let a = this.#a ^ length
    let b = this.#b ^ length
    const text = typeof part === 'string'
    for (let i = 0; i < length; i++) {
      const unit = text ? part.charCodeAt(i) : part[i]!
      a = Math.imul(a ^ unit, 0x9e3779b1)
      b = Math.imul(b ^ unit, 0x5f356495)
    }
    this.#mix(a, b)
    return this
  }

  /** Mixes integers, such as the values of other hashes, into this hash. */
  count(...numbers: readonly number[]): this {
    for (const number of numbers) {
      const low = this.#a ^ number
      const high = this.#b ^ (number / 0x1_0000_0000)
      this.#mix(Math.imul(low, 0x9e3779b1) ^ high, Math.imul(high, 0x5f356495) ^ low)
    }
    return this
  }

  /** The hash value, which is never 0. */
  get value(): number {
    return (this.#b >>> 11) * 0x1_0000_0000 + (this.#a >>> 0) || 1
  }

  #mix(a: number, b: number): void {
    this.#a = Math.imul(a ^ (a >>> 16), 0x85ebca6b) ^ (b >>> 13)
    this.#b = Math.imul(b ^ (b >>> 16), 0xc2b2ae35) ^ (a >>> 13)
  }
}
