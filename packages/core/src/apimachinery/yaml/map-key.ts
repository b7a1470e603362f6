import type { Resolved } from './resolve.ts'

const MAX_INT64 = 2n ** 63n - 1n

/** A key of a YAML map. Unlike a JSON key, it can also be a number, a boolean or null. */
export interface MapKey {
  /** The key as a JSON string. */
  readonly name: string
  readonly isText: boolean
  /**
   * The description of the key for Go's "unsupported map key" error. It is set only if JSON cannot represent the key,
   * which is the case for null and for an integer above the int64 range.
   */
  readonly unsupported?: string
}

/** Converts a scalar to a JSON key (`sigs.k8s.io/yaml: convertToJSONableObject`). */
export function mapKey({ type, value }: Resolved): MapKey {
  if (typeof value === 'string') return { name: value, isText: true }
  const name = type === 'float' ? float32Text(value as number) : String(value)
  if (value === null) return { name, isText: false, unsupported: '%!s(<nil>), key: <nil>' }
  if (typeof value === 'bigint' && value > MAX_INT64) {
    return { name, isText: false, unsupported: `uint64, key: 0x${value.toString(16)}` }
  }
  return { name, isText: false }
}

/** Formats a float like Go's `strconv.FormatFloat(value, 'g', -1, 32)`, with YAML's names for NaN and infinity. */
function float32Text(value: number): string {
  const float = Math.fround(value)
  if (Number.isNaN(float)) return '.nan'
  if (!Number.isFinite(float)) return float > 0 ? '.inf' : '-.inf'
  let digits = 1
  while (digits < 9 && Math.fround(Number(float.toPrecision(digits))) !== float) digits++
  const [mantissa, exponent] = float.toExponential(digits - 1).split('e') as [string, string]
  const power = Number(exponent)
  if (power >= -4 && power < 6) return String(Number(float.toPrecision(digits)))
  return `${mantissa}e${power < 0 ? '-' : '+'}${String(Math.abs(power)).padStart(2, '0')}`
}
