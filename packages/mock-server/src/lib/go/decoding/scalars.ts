import { normalizeBase64 } from '../base64.ts'
import type { GoType } from '../types.ts'
import { integerOf, isJsonNumber } from './numbers.ts'
import type { Decode, Progress } from './progress.ts'

/** Returns the decoder for a string, bool, number or `[]byte`. */
export function scalarDecoder({ kind, name, bits }: GoType): Decode {
  const mismatch = (value: unknown, at: Progress, zero: unknown): unknown => {
    at.noteMismatch(value, name)
    return zero
  }
  switch (kind) {
    case 'string':
      return (value, at) => (typeof value === 'string' ? value : value === null ? '' : mismatch(value, at, ''))
    case 'bool':
      return (value, at) => (typeof value === 'boolean' ? value : value === null ? false : mismatch(value, at, false))
    case 'float':
      return (value, at) => {
        if (value === null) return 0
        if (!isJsonNumber(value)) return mismatch(value, at, 0)
        const float = Number(value)
        if (Number.isFinite(float)) return float
        at.error ??= at.mismatch(`number ${String(value)}`, name)
        return 0
      }
    case 'int':
      return (value, at) => decodeInteger(value, at, name, bits)
    default:
      return (value, at) => {
        if (value === null) return null
        // Go also accepts an array of numbers for `[]byte`.
        if (Array.isArray(value)) {
          return Uint8Array.from(value, (item) => Number(decodeInteger(item, at, 'uint8', 8))).toBase64()
        }
        if (typeof value !== 'string') return mismatch(value, at, null)
        // Only the first error is reported. If there already is one, skip the base64 check, which would be slow if it
        // threw for many values.
        if (at.error !== undefined) return ''
        try {
          return normalizeBase64(value)
        } catch (error) {
          at.error ??= (error as Error).message
          return ''
        }
      }
  }
}

function decodeInteger(value: unknown, at: Progress, name: string, bits: number): number | bigint {
  if (value === null) return 0
  if (!isJsonNumber(value)) {
    at.noteMismatch(value, name)
    return 0
  }
  const integer = integerOf(value, bits)
  if (integer === undefined) at.error ??= at.mismatch(`number ${String(value)}`, name)
  return integer ?? 0
}

/**
 * Returns the JavaScript `typeof` for values of a simple Go type, such as `'boolean'` for `bool` or `*bool`.
 * {@link needsNoDecoding} uses the result to skip decoding. Returns `''` if values of the type must always be decoded.
 */
export function plainKind({ kind, bits, element }: GoType): string {
  if (kind === 'pointer') return plainKind(element!)
  if (kind === 'int' && bits >= 32) return 'number'
  return kind === 'bool' ? 'boolean' : kind === 'string' ? 'string' : ''
}

/**
 * Whether the decoder can skip a value, because decoding would not change it. This is true for a non-zero scalar whose
 * `typeof` equals `plain`, the result of {@link plainKind}.
 */
export function needsNoDecoding(value: unknown, plain: string): boolean {
  // oxlint-disable-next-line valid-typeof
  if (typeof value !== plain) return false
  return plain === 'number' ? value !== 0 && value === ((value as number) | 0) : value !== '' && value !== false
}
