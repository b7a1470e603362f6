import { memoize } from '../memoize.ts'

/**
 * The style of a quantity's suffix, as in `1M`, `1Mi` or `1e6`. A quantity is printed in the style that it was parsed
 * from.
 */
export type QuantityFormat = 'DecimalSI' | 'BinarySI' | 'DecimalExponent'

const NANO = 1_000_000_000n
/**
 * A quantity with a binary suffix such as `Ei` is capped at this magnitude
 * (`apimachinery: pkg/api/resource/amount.go: maxAllowed`).
 */
const MAX = ((1n << 63n) - 1n) * NANO
const DECIMAL: Readonly<Record<string, number>> = { n: -9, u: -6, m: -3, '': 0, k: 3, M: 6, G: 9, T: 12, P: 15, E: 18 }
const BINARY: Readonly<Record<string, number>> = { Ki: 10, Mi: 20, Gi: 30, Ti: 40, Pi: 50, Ei: 60 }
/**
 * The maximum exponent in a quantity such as `1e3`. Larger exponents are clamped to this value. kube-apiserver has no
 * such limit, and can take minutes to process a huge exponent.
 */
const MAX_EXPONENT = 1000
const DECIMAL_SUFFIX: ReadonlyMap<number, string> = new Map(
  Object.entries(DECIMAL).map(([suffix, exponent]) => [exponent, suffix]),
)

/**
 * The maximum length of a quantity string. Longer input is rejected, because the time to parse and print a quantity
 * grows faster than its length.
 */
const MAX_LENGTH = 100_000

/** Thrown for an invalid quantity, with upstream's message (`apimachinery: pkg/api/resource/quantity.go`). */
export class QuantityError extends Error {
  override readonly name: string = 'QuantityError'
}

const WRONG_FORMAT = "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"

/** A quantity such as `500m`, `1Gi` or `1e3`, with a precision of 10^-9 (`apimachinery: pkg/api/resource: Quantity`). */
export class Quantity {
  /** The value in units of 10^-9. */
  readonly nano: bigint
  readonly format: QuantityFormat
  #text: string | undefined

  /**
   * @param text the result of `toString()`, if it is already known
   */
  constructor(nano: bigint, format: QuantityFormat, text?: string) {
    this.nano = nano
    this.format = format
    this.#text = text
  }

  /** Parses a quantity, and rounds excess precision away from zero. Throws a {@link QuantityError} if it is invalid. */
  static parse(text: string): Quantity {
    return Quantity.#parsed(text)
  }

  // Cache parsed quantities, because most pods use the same few quantities, and each is parsed several times.
  static readonly #parsed = memoize((text) => Quantity.#read(text), { most: 500, longest: 12 })

  static #read(text: string): Quantity {
    if (text.length > MAX_LENGTH) throw new QuantityError(`it has more than ${MAX_LENGTH} characters`)
    const match = /^([+-]?)([0-9]*)(?:\.([0-9]*))?([eEinumkKMGTP]*[-+]?[0-9]*)$/.exec(text)
    if (text === '' || match === null) throw new QuantityError(WRONG_FORMAT)
    const [, sign, whole = '', fraction = '', suffix = ''] = match
    const digits = `${whole.replace(/^0+/, '') || '0'}${fraction}`
    const { format, exponent } = readSuffix(suffix)
    const binary = format === 'BinarySI'
    const scale = (binary ? 0 : exponent) - fraction.length
    const digitsLeft = binary
      ? fraction === ''
        ? 14 - digits.length - Math.trunc((exponent * 3) / 10)
        : -1
      : 18 - digits.length
    const value = BigInt(digits)
    const signed = (nano: bigint): bigint => (sign === '-' ? -nano : nano)
    if (digitsLeft >= 0 && scale >= -9) {
      // Like upstream, reuse the input as the result of `toString()` if a quick check suggests that it is already
      // canonical.
      const kept = binary ? (value & 7n) !== 0n : scale % 3 === 0 && !digits.endsWith('000') && !digits.startsWith('0')
      const nano = binary ? (value << BigInt(exponent)) * NANO : value * tenTo(scale + 9)
      return new Quantity(signed(nano), format, kept ? text : undefined)
    }
    const numerator = (binary ? value << BigInt(exponent) : value) * NANO * tenTo(Math.max(0, scale))
    const nano = ceilDivide(numerator, tenTo(Math.max(0, -scale)))
    if (!binary) return new Quantity(signed(nano), format)
    // A value between 0 and 1 switches to DecimalSI, because no binary suffix can represent it.
    return new Quantity(signed(nano > MAX ? MAX : nano), nano < NANO && nano > 0n ? 'DecimalSI' : format)
  }

  /** Like {@link parse}, but returns `undefined` for an invalid quantity. */
  static tryParse(text: string): Quantity | undefined {
    try {
      return Quantity.parse(text)
    } catch {
      return undefined
    }
  }

  static zero(format: QuantityFormat = 'DecimalSI'): Quantity {
    return new Quantity(0n, format)
  }

  add(other: Quantity): Quantity {
    return new Quantity(this.nano + other.nano, this.nano === 0n ? other.format : this.format)
  }

  subtract(other: Quantity): Quantity {
    return new Quantity(this.nano - other.nano, this.nano === 0n ? other.format : this.format)
  }

  compare(other: Quantity): number {
    return this.nano < other.nano ? -1 : this.nano > other.nano ? 1 : 0
  }

  get isInteger(): boolean {
    return this.nano % NANO === 0n
  }

  /** The integer value, rounded away from zero and clamped to the range of an int64. */
  get value(): bigint {
    return this.#in(NANO)
  }

  /** Like {@link value}, in thousandths. */
  get milliValue(): bigint {
    return this.#in(NANO / 1000n)
  }

  #in(unit: bigint): bigint {
    const whole = this.nano < 0n ? -ceilDivide(-this.nano, unit) : ceilDivide(this.nano, unit)
    if (BigInt.asIntN(64, whole) === whole) return whole
    return whole < 0n ? -(1n << 63n) : (1n << 63n) - 1n
  }

  /** Returns the canonical form, which uses the largest suffix that needs no fraction. */
  toString(): string {
    return (this.#text ??= this.#print())
  }

  #print(): string {
    if (this.nano === 0n) return '0'
    const sign = this.nano < 0n ? '-' : ''
    const amount = this.nano < 0n ? -this.nano : this.nano
    if (this.format === 'BinarySI' && amount >= 1024n * NANO && amount % NANO === 0n) {
      let mantissa = amount / NANO
      let suffix = ''
      for (const next of Object.keys(BINARY)) {
        if ((mantissa & 1023n) !== 0n) break
        mantissa >>= 10n
        suffix = next
      }
      return `${sign}${mantissa}${suffix}`
    }
    let mantissa = amount
    let exponent = -9
    while (mantissa % 1000n === 0n) {
      mantissa /= 1000n
      exponent += 3
    }
    if (this.format === 'DecimalExponent') return `${sign}${mantissa}${exponent === 0 ? '' : `e${exponent}`}`
    // `E` is the largest suffix.
    return `${sign}${mantissa}${DECIMAL_SUFFIX.get(exponent) ?? `e${exponent}`}`
  }
}

/** Parses a suffix into its format and its base-10 or base-2 exponent. */
function readSuffix(suffix: string): { readonly format: QuantityFormat; readonly exponent: number } {
  if (Object.hasOwn(DECIMAL, suffix)) return { format: 'DecimalSI', exponent: DECIMAL[suffix]! }
  if (Object.hasOwn(BINARY, suffix)) return { format: 'BinarySI', exponent: BINARY[suffix]! }
  const power = /^[eE]([-+]?[0-9]+)$/.exec(suffix)
  if (power === null || BigInt.asIntN(64, BigInt(power[1]!.replace('+', ''))) !== BigInt(power[1]!.replace('+', ''))) {
    throw new QuantityError("unable to parse quantity's suffix")
  }
  return { format: 'DecimalExponent', exponent: Math.max(-MAX_EXPONENT, Math.min(MAX_EXPONENT, Number(power[1]))) }
}

function tenTo(exponent: number): bigint {
  return 10n ** BigInt(exponent)
}

function ceilDivide(a: bigint, b: bigint): bigint {
  return (a + b - 1n) / b
}
