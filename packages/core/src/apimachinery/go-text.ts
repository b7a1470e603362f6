/*
 * These functions format values as Go does. The results appear in error messages that clients may compare, so they must
 * match Go's output exactly.
 */

/** The characters that `%q` escapes. */
const escaped = /[^\p{L}\p{M}\p{N}\p{P}\p{S} ]|["\\]/gu

const shortEscapes: Readonly<Record<string, string>> = {
  '\x07': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\v': '\\v',
  '\\': '\\\\',
  '"': '\\"',
}

/** Matches printable ASCII without quotes or backslashes, which needs no escapes. */
const plain = /^[ !#-[\]-~]*$/
/**
 * Matches strings that Go and JSON escape in the same way. Such a string is quoted with `JSON.stringify`, which is much
 * faster.
 */
const asInJSON = /^[\b\t\n\f\r -~]*$/

/** Quotes a string as Go's `%q` does (`strconv.Quote`). */
export function goQuote(text: string): string {
  if (plain.test(text)) return `"${text}"`
  if (asInJSON.test(text)) return JSON.stringify(text)
  return `"${text.replace(escaped, (char) => shortEscapes[char] ?? escapeRune(char.codePointAt(0)!))}"`
}

function escapeRune(rune: number): string {
  if (rune < 0x80) return '\\x' + rune.toString(16).padStart(2, '0')
  // Print a lone surrogate as U+FFFD. UTF-8 cannot encode it, so a Go server would have received U+FFFD in its place.
  if (rune >= 0xd800 && rune <= 0xdfff) return '\ufffd'
  if (rune < 0x10000) return '\\u' + rune.toString(16).padStart(4, '0')
  return '\\U' + rune.toString(16).padStart(8, '0')
}

/**
 * Formats a JSON number like Go's `%v`. A bigint or a safe integer is printed as an int64, and any other value as a
 * float64 (see {@link goFloat}).
 */
export function goNumber(value: number | bigint): string {
  return typeof value === 'bigint' || Number.isSafeInteger(value) ? String(value) : goFloat(value)
}

/**
 * Formats a float64 like Go's `%v`. If the absolute value is below 1e-4 or at least 1e6, the result has an exponent of
 * at least two digits, as in `1e+06`.
 */
export function goFloat(value: number): string {
  if (Number.isNaN(value)) return 'NaN'
  if (!Number.isFinite(value)) return value > 0 ? '+Inf' : '-Inf'
  const size = Math.abs(value)
  const text = size !== 0 && (size < 1e-4 || size >= 1e6) ? value.toExponential() : String(value)
  return text.replace(/e([+-])(\d)$/, 'e$10$2')
}
