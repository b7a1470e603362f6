const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_'

/**
 * A 48-bit hash as eight base64url characters, or `''` for an empty string. It is not cryptographic, because the
 * platform's hashes are asynchronous. Tokens store its results, so it must never change.
 */
export function digest(text: string): string {
  if (!text) return ''
  let low = 0x811c9dc5
  let high = 0x9e3779b9
  for (let index = 0; index < text.length; index++) {
    low = mix(low ^ text.charCodeAt(index))
    high = mix(high + low)
  }
  return fourCharacters(high) + fourCharacters(low)
}

function mix(value: number): number {
  const product = Math.imul(value ^ (value >>> 16), 0x45d9f3b)
  return product ^ (product >>> 15)
}

function fourCharacters(bits: number): string {
  return ALPHABET[bits & 63]! + ALPHABET[(bits >> 6) & 63] + ALPHABET[(bits >> 12) & 63] + ALPHABET[(bits >> 18) & 63]
}
