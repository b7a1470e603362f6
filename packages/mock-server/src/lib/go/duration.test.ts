import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { parseGoDuration } from './duration.ts'

describe('parseGoDuration', () => {
  it('matches the results and error messages of time.ParseDuration', () => {
    expect(parseGoDuration('1h2m3.5s')).toBe(3_723_500_000_000n)
    expect(parseGoDuration('-1.5ms')).toBe(-1_500_000n)
    expect(parseGoDuration('+.5s')).toBe(500_000_000n)
    expect(parseGoDuration('0')).toBe(0n)
    for (const [text, message] of [
      ['', 'time: invalid duration ""'],
      ['abc', 'time: invalid duration "abc"'],
      ['5', 'time: missing unit in duration "5"'],
      ['5x', 'time: unknown unit "x" in duration "5x"'],
      ['.s', 'time: invalid duration ".s"'],
      ['9999999h', 'time: invalid duration "9999999h"'],
      ['1\x07', 'time: unknown unit "\\x07" in duration "1\\x07"'],
      ['constructor', 'time: invalid duration "constructor"'],
    ] as const) {
      expect(() => parseGoDuration(text)).toThrow(new Error(message))
    }
  })

  it('supports the range of an int64', () => {
    expect(parseGoDuration('9223372036854775807ns')).toBe(2n ** 63n - 1n)
    expect(parseGoDuration('-9223372036854775808ns')).toBe(-(2n ** 63n))
    expect(() => parseGoDuration('9223372036854775808ns')).toThrow('invalid duration')
  })

  it('sums any sequence of components', async () => {
    const part = fc.tuple(
      fc.nat(1_000_000),
      fc.constantFrom(['ns', 1n], ['ms', 1_000_000n], ['s', 1_000_000_000n] as const),
    )
    await fc.assert(
      fc.property(fc.array(part, { minLength: 1, maxLength: 20 }), (parts) => {
        const text = parts.map(([count, [unit]]) => `${count}${unit}`).join('')
        expect(parseGoDuration(text)).toBe(parts.reduce((sum, [count, [, ns]]) => sum + BigInt(count) * BigInt(ns), 0n))
      }),
    )
  })
})
