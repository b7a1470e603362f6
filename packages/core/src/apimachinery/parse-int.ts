import { goQuote } from './go-text.ts'

const minInt64 = -(2n ** 63n)
const maxInt64 = 2n ** 63n - 1n
const maxUint64 = 2n ** 64n - 1n

/** Parses a decimal int64 like Go's `strconv.ParseInt`. Throws a SyntaxError with Go's message. */
export function parseInt64(text: string): bigint {
  const fail = (why: string): SyntaxError => new SyntaxError(`strconv.ParseInt: parsing ${goQuote(text)}: ${why}`)
  if (!/^[+-]?[0-9]+$/.test(text)) throw fail('invalid syntax')
  const value = integerWithin(text, minInt64, maxInt64)
  if (value === undefined) throw fail('value out of range')
  return value
}

/** Parses a decimal uint64 like Go's `strconv.ParseUint`. Throws a SyntaxError with Go's message. */
export function parseUint64(text: string): bigint {
  const fail = (why: string): SyntaxError => new SyntaxError(`strconv.ParseUint: parsing ${goQuote(text)}: ${why}`)
  if (!/^[0-9]+$/.test(text)) throw fail('invalid syntax')
  const value = integerWithin(text, 0n, maxUint64)
  if (value === undefined) throw fail('value out of range')
  return value
}

/**
 * An integer of up to this many digits fits exactly in a JavaScript `number`. Such integers are parsed as `number`
 * instead of bigint, for speed.
 */
const EXACT_DIGITS = 15

/**
 * Like {@link parseInt64}, but returns `undefined` instead of throwing. The result is a `number` instead of a bigint if
 * `text` has at most `EXACT_DIGITS` characters.
 */
export function tryParseInt64(text: string): number | bigint | undefined {
  if (!/^[+-]?[0-9]+$/.test(text)) return undefined
  return text.length <= EXACT_DIGITS ? Number(text) : integerWithin(text, minInt64, maxInt64)
}

/** The number of digits in the largest 64-bit integer. */
const MAX_DIGITS = 20

/** Parses a decimal integer. Returns `undefined` if it is less than `min` or greater than `max`. */
function integerWithin(text: string, min: bigint, max: bigint): bigint | undefined {
  // Reject input with too many digits before calling `BigInt`, which is very slow on a long string.
  if (text.length > MAX_DIGITS && text.replace(/^[+-]?0*/, '').length > MAX_DIGITS) return undefined
  const value = BigInt(text.startsWith('+') ? text.slice(1) : text)
  return value < min || value > max ? undefined : value
}
