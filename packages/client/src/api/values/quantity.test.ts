import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { formatQuantity, parseQuantity } from './quantity.ts'
import recorded from '../../../test/fixtures/recorded-quantities.json' with { type: 'json' }

const FORMATS = ['DecimalSI', 'BinarySI', 'DecimalExponent'] as const

describe('as apimachinery does', () => {
  const valid = recorded.filter(({ error }) => !error)
  // Above 2^53, a number cannot hold every digit.
  const exact = valid.filter(({ value }) => value!.replaceAll(/^[-0.]+|\.|[.0]+$/g, '').length <= 15)
  // apimachinery drops the exponent of a value that has no decimal suffix.
  const printable = exact.filter(({ value }) => Math.abs(Number(value)) < 1e18)

  it.each(valid)('parses $text', ({ text, value }) => {
    expect(parseQuantity(text)).toBe(Number(value))
  })

  it.each(recorded.filter(({ error }) => error))('rejects $text', ({ text }) => {
    expect(() => parseQuantity(text)).toThrow('parseQuantity: expected a quantity')
  })

  it.each(printable)('formats $value', ({ value, canonical }) => {
    const formatted = FORMATS.map((format) => [format, formatQuantity(Number(value), format)])
    // The server parses a quantity before it prints it, and reads one without a suffix as decimal.
    const BinarySI = canonical!.BinarySI.endsWith('i') ? canonical!.BinarySI : canonical!.DecimalSI
    expect(Object.fromEntries(formatted)).toEqual({ ...canonical, BinarySI })
  })
})

it('a formatted number is parsed to the same number', async () => {
  const numbers = fc.oneof(
    fc.maxSafeInteger(),
    fc.maxSafeInteger().map((nanos) => Number(`${nanos}e-9`)),
    fc.tuple(fc.integer(), fc.nat(70)).map(([mantissa, power]) => mantissa * 2 ** power),
    fc.tuple(fc.integer(), fc.nat(290)).map(([mantissa, power]) => Number(`${mantissa}e${power}`)),
  )
  const property = fc.property(numbers, fc.constantFrom(...FORMATS), (value, format) => {
    expect(parseQuantity(formatQuantity(value, format))).toBe(value)
  })
  await fc.assert(property, { numRuns: 2000 })
})

it.each([
  [0.5, 0.5],
  [1e21, 1e21],
  ['1e-999999999', 1e-9],
  ['0e999999999', 0],
])('parses %j', (quantity, value) => {
  expect(parseQuantity(quantity)).toBe(value)
})

it.each([undefined, null, Number.NaN, Infinity, ['1']])('does not parse %s', (quantity) => {
  expect(() => parseQuantity(quantity as never)).toThrow('parseQuantity: expected a quantity')
})

it.each(['1e309', '-1e999999999', `1e${'9'.repeat(30)}`])('reports that %s does not fit in a number', (quantity) => {
  expect(() => parseQuantity(quantity)).toThrow('is too large for a number')
})

it.each<[number, (typeof FORMATS)[number], string]>([
  [0.1 + 0.2, 'DecimalSI', '300m'],
  [0.3 - 0.1 - 0.2, 'DecimalSI', '0'],
  [1 / 3, 'DecimalSI', '333333334n'],
  [-1e-10, 'DecimalSI', '-1n'],
  [2e18, 'DecimalSI', '2E'],
  [1e21, 'DecimalSI', '1e21'],
  [2 ** 62, 'BinarySI', '4Ei'],
  [5e8, 'BinarySI', '500M'],
  [-2000, 'BinarySI', '-2k'],
  [1025, 'BinarySI', '1025'],
  [128e6, 'BinarySI', '125000Ki'],
  [2 ** 63, 'BinarySI', '9223372036854775807'],
  [-(2 ** 63), 'BinarySI', '-9223372036854775807'],
])('formats %d in %s as %s', (value, format, quantity) => {
  expect(formatQuantity(value, format)).toBe(quantity)
})

it.each([Number.NaN, Infinity, '1', undefined])('does not format %s', (value) => {
  expect(() => formatQuantity(value as number)).toThrow('formatQuantity: expected a finite number')
})

it('names the formats if it is given another', () => {
  expect(() => formatQuantity(1, 'Mi' as never)).toThrow('one of DecimalSI, BinarySI, DecimalExponent, got "Mi"')
})
