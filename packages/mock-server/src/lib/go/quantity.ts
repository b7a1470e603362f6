import { memoize } from '../memoize.ts'

/** Which suffixes a quantity was written with, and is printed with. */
export type QuantityFormat = 'DecimalSI' | 'BinarySI' | 'DecimalExponent'

const NANO = 1_000_000_000n
/** Binary amounts are capped here, on both sides of zero (`apimachinery: pkg/api/resource/amount.go: maxAllowed`). */
const MAX = ((1n << 63n) - 1n) * NANO
const DECIMAL: Readonly<Record<string, number>> = { n: -9, u: -6, m: -3, '': 0, k: 3, M: 6, G: 9, T: 12, P: 15, E: 18 }
const BINARY: Readonly<Record<string, number>> = { Ki: 10, Mi: 20, Gi: 30, Ti: 40, Pi: 50, Ei: 60 }
/** Powers of ten beyond this are taken for this one: the real server is busy for minutes with them. */
const MOST_ZEROS = 1000
const DECIMAL_SUFFIX: ReadonlyMap<number, string> = new Map(
  Object.entries(DECIMAL).map(([suffix, exponent]) => [exponent, suffix]),
)

/** Characters of a quantity; to read and print many more digits takes longer than their number says. */
const MOST_CHARACTERS = 100_000

/** Why a text is no quantity, in the server's words (`apimachinery: pkg/api/resource/quantity.go`). */
export class QuantityError extends Error {
  override readonly name: string = 'QuantityError'
}

const WRONG_FORMAT = "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"

/** An amount such as `500m`, `1Gi` or `1e3` (`apimachinery: pkg/api/resource: Quantity`), exact to the nano. */
export class Quantity {
  /** In billionths. */
  readonly nano: bigint
  readonly format: QuantityFormat
  #text: string | undefined
  readonly #isScaled: boolean

  /**
   * @param text how it is printed, where that is known
   * @param isScaled upstream keeps it as an int64 and a power of ten (`int64Amount`)
   */
  constructor(nano: bigint, format: QuantityFormat, text?: string, isScaled = false) {
    this.nano = nano
    this.format = format
    this.#text = text
    this.#isScaled = isScaled
  }

  /** Parses; throws a {@link QuantityError} that says what is wrong. More precise amounts are rounded up, away from zero. */
  static parse(text: string): Quantity {
    return Quantity.#parsed(text)
  }

  // The same few amounts are in every pod, and are looked at several times in each.
  static readonly #parsed = memoize((text) => Quantity.#read(text), { most: 500, longest: 12 })

  static #read(text: string): Quantity {
    if (text.length > MOST_CHARACTERS) throw new QuantityError(`it has more than ${MOST_CHARACTERS} characters`)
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
      // What looks as if it were canonical stays as it was written.
      const kept = binary ? (value & 7n) !== 0n : scale % 3 === 0 && !digits.endsWith('000') && !digits.startsWith('0')
      const nano = binary ? (value << BigInt(exponent)) * NANO : value * tenTo(scale + 9)
      return new Quantity(signed(nano), format, kept ? text : undefined, true)
    }
    const numerator = (binary ? value << BigInt(exponent) : value) * NANO * tenTo(Math.max(0, scale))
    const nano = ceilDivide(numerator, tenTo(Math.max(0, -scale)))
    if (!binary) return new Quantity(signed(nano), format)
    // Fractions are told as such.
    return new Quantity(signed(nano > MAX ? MAX : nano), nano < NANO && nano > 0n ? 'DecimalSI' : format)
  }

  /** Parses, or gives `undefined` where the text is no quantity. */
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

  /**
   * The whole value, rounded up, away from zero. As upstream, what 64 bits do not hold is 0 where the amount was written in
   * few digits, and has its lower bits otherwise.
   */
  get value(): bigint {
    return this.#in(NANO)
  }

  /** The value in thousandths, likewise. */
  get milliValue(): bigint {
    return this.#in(NANO / 1000n)
  }

  #in(unit: bigint): bigint {
    const whole = this.nano < 0n ? -ceilDivide(-this.nano, unit) : ceilDivide(this.nano, unit)
    const kept = BigInt.asIntN(64, whole)
    return kept !== whole && this.#isScaled ? 0n : kept
  }

  /** The one way this amount is printed: no fraction, the largest suffix that needs none. */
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
    // There is no suffix beyond `E`, and upstream tells of none.
    return `${sign}${mantissa}${DECIMAL_SUFFIX.get(exponent) ?? ''}`
  }
}

/** What stands behind the digits, as a power of ten or of two. */
function readSuffix(suffix: string): { readonly format: QuantityFormat; readonly exponent: number } {
  if (Object.hasOwn(DECIMAL, suffix)) return { format: 'DecimalSI', exponent: DECIMAL[suffix]! }
  if (Object.hasOwn(BINARY, suffix)) return { format: 'BinarySI', exponent: BINARY[suffix]! }
  const power = /^[eE]([-+]?[0-9]+)$/.exec(suffix)
  if (power === null || BigInt.asIntN(64, BigInt(power[1]!.replace('+', ''))) !== BigInt(power[1]!.replace('+', ''))) {
    throw new QuantityError("unable to parse quantity's suffix")
  }
  return { format: 'DecimalExponent', exponent: Math.max(-MOST_ZEROS, Math.min(MOST_ZEROS, Number(power[1]))) }
}

function tenTo(exponent: number): bigint {
  return 10n ** BigInt(exponent)
}

function ceilDivide(a: bigint, b: bigint): bigint {
  return (a + b - 1n) / b
}
