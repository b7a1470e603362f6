import { int64, JSONNumber } from '@freshread/core/apiserver'

/** Whether a value is a JSON number: a `number`, a `bigint` or a {@link JSONNumber}. */
export function isJsonNumber(value: unknown): value is number | bigint | JSONNumber {
  return typeof value === 'number' || typeof value === 'bigint' || value instanceof JSONNumber
}

/**
 * Converts a JSON number to a Go integer of `bits` bits. Returns `undefined` if the number is out of range, or is not
 * written as an integer. Like Go, this rejects `1e3` and `1.0`. If `bits` is 8, the type is `uint8`.
 */
export function integerOf(value: number | bigint | JSONNumber, bits: number): number | bigint | undefined {
  const exact =
    value instanceof JSONNumber ? (/^-?\d+$/.test(value.text) ? int64(BigInt(value.text)) : undefined) : value
  if (typeof exact !== 'number') return bits === 64 ? exact : undefined
  if (!Number.isSafeInteger(exact)) return undefined
  if (bits === 8) return exact >= 0 && exact <= 255 ? exact : undefined
  return bits === 64 || exact === (exact | 0) ? exact : undefined
}
