import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { Quantity } from './quantity.ts'

const suffixes = ['', 'n', 'u', 'm', 'k', 'M', 'G', 'T', 'Ki', 'Mi', 'Gi', 'Ti', 'e3', 'E-2']
const quantities = fc
  .tuple(fc.integer({ min: -100_000, max: 100_000 }), fc.integer({ min: 0, max: 999 }), fc.constantFrom(...suffixes))
  .map(([whole, fraction, suffix]) => `${whole}.${fraction}${suffix}`)

describe('Quantity', () => {
  it.each([
    ['1000m', '1'],
    ['0.5', '500m'],
    ['1.5Gi', '1536Mi'],
    ['1024', '1024'],
    ['1024Ki', '1Mi'],
    ['1e3', '1e3'],
    ['1500e-3', '1500e-3'],
    ['100k', '100k'],
    ['1000k', '1M'],
    ['-1', '-1'],
    ['+1', '+1'],
    ['01', '01'],
    ['.5', '500m'],
    ['1.', '1.'],
    ['1.0', '1'],
    ['1.234', '1.234'],
    ['0.125', '125m'],
    ['0100.5', '100500m'],
    ['1e4', '10e3'],
    ['1000000e-3', '1e3'],
    ['1E3', '1E3'],
    ['1000', '1k'],
    ['1Ei', '1Ei'],
    ['9Ei', '9223372036854775807'],
    ['1e21', '1e21'],
    ['1000000000000000000000', '1e21'],
    ['8888888888888888888888888888888', '8888888888888888888888888888888'],
    ['-', '0'],
    ['Gi', '0'],
    ['0', '0'],
    ['1e2000', '10e999'],
    ['0.000000000123', '1n'],
    ['0.1Ki', '102400m'],
    ['0.1Gi', '107374182400m'],
  ])('writes %s as %s', (text, canonical) => {
    expect(Quantity.parse(text).toString()).toBe(canonical)
  })

  it('refuses an amount of too many digits', () => {
    expect(() => Quantity.parse('9'.repeat(100_001))).toThrow('more than 100000 characters')
  })

  it.each(['', 'x', '1x', '1 Gi', '1.2.3', '--1', 'e', '1KiB', '1e99999999999999999999'])('refuses %j', (text) => {
    expect(() => Quantity.parse(text)).toThrow(/quantit|suffix/)
    expect(Quantity.tryParse(text)).toBeUndefined()
  })

  it.each([
    ['1e16', 10n ** 16n, 2n ** 63n - 1n],
    ['-350e36', -(2n ** 63n), -(2n ** 63n)],
    ['9223372036854775808', 2n ** 63n - 1n, 2n ** 63n - 1n],
    ['1.5', 2n, 1500n],
  ])('converts %s to the same int64 values as upstream', (text, value, milliValue) => {
    const quantity = Quantity.parse(text)
    expect([quantity.value, quantity.milliValue]).toEqual([value, milliValue])
  })

  it('keeps its value and string form when its string form is parsed again', async () => {
    await fc.assert(
      fc.property(quantities, (text) => {
        const once = Quantity.parse(text)
        const again = Quantity.parse(once.toString())
        expect(again.toString()).toBe(once.toString())
        expect(again.nano).toBe(once.nano)
      }),
    )
  })

  it('adds and compares like numbers', async () => {
    await fc.assert(
      fc.property(quantities, quantities, (left, right) => {
        const [a, b] = [Quantity.parse(left), Quantity.parse(right)]
        expect(a.add(b).subtract(b).compare(a)).toBe(0)
        expect(a.compare(b)).toBe(-b.compare(a) + 0)
      }),
    )
  })
})
