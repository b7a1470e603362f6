import { quoteTime } from './time.ts'

const UNITS: Readonly<Record<string, bigint>> = {
  ns: 1n,
  us: 1_000n,
  µs: 1_000n,
  μs: 1_000n,
  ms: 1_000_000n,
  s: 1_000_000_000n,
  m: 60_000_000_000n,
  h: 3_600_000_000_000n,
}
const MAX = (1n << 63n) - 1n
/**
 * The maximum number of digits to parse on each side of the decimal point. A longer integer part overflows an int64, and
 * further fractional digits amount to less than a nanosecond.
 */
const MAX_DIGITS = 19

/** Parses a duration such as `1h2m3.5s` into nanoseconds (`time.ParseDuration`). Throws with Go's error message. */
export function parseGoDuration(text: string): bigint {
  const invalid = (): Error => new Error(`time: invalid duration ${quoteTime(text)}`)
  const negative = text.startsWith('-')
  let at = /^[+-]/.test(text) ? 1 : 0
  if (text.slice(at) === '0') return 0n
  if (at === text.length) throw invalid()
  const part = /(\d*)(\.\d*)?([^.\d]*)/y
  let total = 0n
  while (at < text.length) {
    part.lastIndex = at
    const [all, whole = '', point = '', unit = ''] = part.exec(text)!
    if (whole === '' && point.length < 2) throw invalid()
    if (unit === '') throw new Error(`time: missing unit in duration ${quoteTime(text)}`)
    const factor = Object.hasOwn(UNITS, unit) ? UNITS[unit] : undefined
    if (factor === undefined) throw new Error(`time: unknown unit ${quoteTime(unit)} in duration ${quoteTime(text)}`)
    const digits = whole.replace(/^0+/, '')
    if (digits.length > MAX_DIGITS) throw invalid()
    const places = point.slice(1, 1 + MAX_DIGITS)
    total += BigInt(digits || '0') * factor + (BigInt(places || '0') * factor) / 10n ** BigInt(places.length)
    // Allow MAX + 1 for now, because the duration may be negative, and -(MAX + 1) fits an int64.
    if (total > MAX + 1n) throw invalid()
    at += all.length
  }
  if (negative) return -total
  if (total > MAX) throw invalid()
  return total
}

/** Like {@link parseGoDuration}, but returns `undefined` for an invalid duration. */
export function parseDuration(text: string): bigint | undefined {
  try {
    return parseGoDuration(text)
  } catch {
    return undefined
  }
}
