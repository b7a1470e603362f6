// Converts between numbers and apimachinery's `resource.Quantity`. Calculations use whole billionths, the smallest unit
// of a quantity. Only the final result is rounded to a float.
import { describeValue } from '../../lib/validate.ts'

const SYNTAX = /^([+-]?)(\d*)(?:\.(\d*))?(?:([numkMGTPE])|([KMGTPE]i)|[eE]([+-]?\d+))?$/
/** The suffixes for successive powers of 1000, starting at one billionth. */
const DECIMAL_SUFFIXES = ['n', 'u', 'm', '', 'k', 'M', 'G', 'T', 'P', 'E']
/** The suffixes for successive powers of 1024. */
const BINARY_SUFFIXES = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei']
const FORMATS = ['DecimalSI', 'BinarySI', 'DecimalExponent']

const NANO_DIGITS = 9
const NANOS_PER_UNIT = 1_000_000_000n
/** Kubernetes caps a quantity with a binary suffix at the largest int64, which rounds to this. */
const MAX_BINARY = 9_223_372_036_854_775_808
/** Digits beyond this decimal place are ignored as floating-point error. */
const TRUSTED_DECIMALS = 11

/**
 * Returns the value of a Kubernetes quantity in its base unit: cores for CPU, and bytes for memory.
 *
 * It accepts what the API server accepts. Like the server, it rounds away from zero to a billionth, and caps a value
 * with a binary suffix at 8Ei. The result is the closest `number`, so integers are exact up to 2^53.
 *
 * @throws TypeError if the input is not a quantity; RangeError if it is too large for a `number`
 * @example
 * parseQuantity('250m') // 0.25
 * parseQuantity('1.5Gi') // 1610612736
 */
export function parseQuantity(quantity: string | number): number {
  const value = Number(`${toNanos(quantity)}e-${NANO_DIGITS}`)
  return String(quantity).endsWith('i') ? Math.max(-MAX_BINARY, Math.min(value, MAX_BINARY)) : value
}

/**
 * Returns the canonical quantity for a number, which is the form in which the API server prints it.
 *
 * A quantity has no fraction, so it uses the largest suffix that leaves an integer: 1.5 is `1500m`. The value is rounded
 * away from zero to a billionth, but digits after the eleventh decimal place are ignored: `0.1 + 0.2` is `300m`.
 *
 * @param format `DecimalSI` (`k`, `M`, `G`) is the default. `BinarySI` (`Ki`, `Mi`, `Gi`) applies to multiples of 1024
 * below 8Ei, and other values are decimal: 5e8 is `500M`. `DecimalExponent` writes `12e6`
 * @example
 * formatQuantity(0.25) // '250m'
 * formatQuantity(1.5 * 2 ** 30, 'BinarySI') // '1536Mi'
 */
export function formatQuantity(
  value: number,
  format: 'DecimalSI' | 'BinarySI' | 'DecimalExponent' = 'DecimalSI',
): string {
  if (!Number.isFinite(value)) {
    throw new TypeError(`formatQuantity: expected a finite number, got ${describeValue(value)}`)
  }
  if (!FORMATS.includes(format)) {
    throw new TypeError(`formatQuantity: format must be one of ${FORMATS.join(', ')}, got ${describeValue(format)}`)
  }
  const nanos = toNanos(Number(value.toFixed(TRUSTED_DECIMALS)))
  if (nanos === 0n) return '0'
  if (format === 'BinarySI' && nanos % NANOS_PER_UNIT === 0n && Math.abs(value) <= MAX_BINARY) {
    if (Math.abs(value) === MAX_BINARY) return `${value < 0 ? '-' : ''}${BigInt(MAX_BINARY) - 1n}`
    // Start from `value`, because `nanos` comes from its decimal string, which is inexact above 2^53.
    const [mantissa, power] = factorOut(BigInt(Math.round(value)), 1024n)
    // If no binary suffix fits, fall through to the decimal format, as the server does for a bare number.
    if (power > 0) return `${mantissa}${BINARY_SUFFIXES[power]}`
  }
  const [mantissa, power] = factorOut(nanos, 1000n)
  const exponent = 3 * power - NANO_DIGITS
  const suffix = format === 'DecimalExponent' && exponent !== 0 ? undefined : DECIMAL_SUFFIXES[power]
  return `${mantissa}${suffix ?? `e${exponent}`}`
}

function toNanos(quantity: string | number): bigint {
  const text = typeof quantity === 'string' || typeof quantity === 'number' ? String(quantity) : ''
  const [match, sign, whole = '', fraction = '', decimal = '', binary = '', exponentText] = SYNTAX.exec(text) ?? []
  const exponent = exponentText ? Number(exponentText) : 3 * DECIMAL_SUFFIXES.indexOf(decimal) - NANO_DIGITS
  const digits = whole + fraction
  // Kubernetes reads a suffix without digits, such as "Mi", as 0. It rejects a bare "Pi", "Ei" or exponent below -9,
  // because those go through its arbitrary-precision parser.
  if (!match || (!digits && (binary === 'Pi' || binary === 'Ei' || exponent < -NANO_DIGITS))) {
    throw new TypeError(
      `parseQuantity: expected a quantity such as "250m", "2" or "64Mi", got ${describeValue(quantity)}`,
    )
  }
  const mantissa = BigInt(digits) * 1024n ** BigInt(BINARY_SUFFIXES.indexOf(binary))
  if (mantissa === 0n) return 0n
  if (!binary && Number(`${whole}.${fraction}e${exponentText ?? exponent}`) === Infinity) {
    throw new RangeError(`parseQuantity: ${describeValue(quantity)} is too large for a number`)
  }
  const nanos = shiftRoundingUp(mantissa, exponent - fraction.length + NANO_DIGITS)
  return sign === '-' ? -nanos : nanos
}

/** Multiplies a positive integer by `10 ** exponent`. */
function shiftRoundingUp(amount: bigint, exponent: number): bigint {
  if (exponent >= 0) return amount * 10n ** BigInt(exponent)
  // Cap the divisor. A larger one gives the same result, and would take minutes for `1e-999999999`.
  const divisor = 10n ** BigInt(Math.min(-exponent, String(amount).length))
  return (amount + divisor - 1n) / divisor
}

/** Splits a non-zero amount into `mantissa * base ** power`, with the largest possible power. */
function factorOut(amount: bigint, base: bigint): [mantissa: bigint, power: number] {
  let power = 0
  for (; amount % base === 0n; power++) amount /= base
  return [amount, power]
}
