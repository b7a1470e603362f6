import { int64, JSONNumber } from '@freshread/core/apiserver'

/** A number of JSON: most are plain, see {@link JSONNumber}. */
export function isJsonNumber(value: unknown): value is number | bigint | JSONNumber {
  return typeof value === 'number' || typeof value === 'bigint' || value instanceof JSONNumber
}

/** What Go takes for an integer of so many bits; `1e3` and `1.0` are none. Those of 8 bits have no sign. */
export function integerOf(value: number | bigint | JSONNumber, bits: number): number | bigint | undefined {
  const exact =
    value instanceof JSONNumber ? (/^-?\d+$/.test(value.text) ? int64(BigInt(value.text)) : undefined) : value
  if (typeof exact !== 'number') return bits === 64 ? exact : undefined
  if (!Number.isSafeInteger(exact)) return undefined
  if (bits === 8) return exact >= 0 && exact <= 255 ? exact : undefined
  return bits === 64 || exact === (exact | 0) ? exact : undefined
}
