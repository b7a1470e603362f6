import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { JSONNumber } from '@freshread/core/apiserver'
import { jsonValue } from '../../../../../test/support/json-value.ts'
import { duplicateFields, parseGoJson, readGoJson } from './json.ts'

/** Invalid inputs, with the error messages of Go's `json.Unmarshal`. */
const errors: readonly [text: string, message: string][] = [
  ['', 'unexpected end of JSON input'],
  ['{"a":', 'unexpected end of JSON input'],
  ['[1', 'unexpected end of JSON input'],
  ['"abc', 'unexpected end of JSON input'],
  ['x', "invalid character 'x' looking for beginning of value"],
  ["{'a':1}", "invalid character '\\'' looking for beginning of object key string"],
  ['{"a" 1}', "invalid character '1' after object key"],
  ['{"a":1 "b"}', `invalid character '"' after object key:value pair`],
  ['[1 2]', "invalid character '2' after array element"],
  ['{} x', "invalid character 'x' after top-level value"],
  ['{"a":tru}', "invalid character '}' in literal true (expecting 'e')"],
  ['{"a":01}', "invalid character '1' after object key:value pair"],
  ['-x', "invalid character 'x' in numeric literal"],
  ['1.x', "invalid character 'x' in numeric literal"],
  ['1ex', "invalid character 'x' in numeric literal"],
  ['"\\x"', 'invalid escape sequence `\\x` in string'],
  ['"\\u00g0"', 'invalid escape sequence `\\u00g0` in string'],
  ['"a\nb"', "invalid character '\\n' in string"],
  ['é', "invalid character 'é' looking for beginning of value"],
]

describe('invalid JSON', () => {
  test.each(errors)("%j is rejected with Go's message", (text, message) => {
    expect(() => parseGoJson(text)).toThrow(new SyntaxError(message))
  })

  test('is rejected at any nesting depth', () => {
    expect(() => parseGoJson('['.repeat(100_000))).toThrow('exceeded max depth')
  })

  test('is detected by the Go-style parser and JSON.parse alike', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: fc.constantFrom(...'{}[]",:1e-.+tfn\\u0 ') }), (text) => {
        const attempt = (parse: (text: string) => unknown): unknown => {
          try {
            return { value: parse(text) }
          } catch {
            return 'refused'
          }
        }
        // An integer has no minus zero.
        const parse = (json: string): unknown => JSON.parse(json, (_, value: unknown) => (value === 0 ? 0 : value))
        expect(attempt(parseGoJson)).toEqual(attempt(parse))
      }),
    )
  })
})

describe('duplicate fields', () => {
  test('are reported with their paths', () => {
    expect(duplicateFields('{"a":1,"b":{"c":[{"d":1,"d":2}]},"a":2}')).toEqual([
      'duplicate field "b.c[0].d"',
      'duplicate field "a"',
    ])
  })

  test("are not reported if a key's name recurs only in a string value or in another object", () => {
    expect(duplicateFields('{"a":"a","b":["a","a"],"c":{"a":1},"d":{"a":"\\"a\\":1"}}')).toEqual([])
  })

  test('are merged in typed decoding if they are objects, and otherwise the last value wins', () => {
    const text = '{"a":{"x":1,"y":{"p":1}},"b":[1],"a":{"y":{"q":2},"z":3},"b":[2],"c":1,"c":null}'
    expect(readGoJson(text, 'types')).toEqual({
      value: { a: { x: 1, y: { p: 1, q: 2 }, z: 3 }, b: [2], c: null },
      hasDuplicates: true,
    })
    expect(readGoJson(text, 'raw').value).toEqual(JSON.parse(text))
    const { value } = readGoJson('{"__proto__":{"a":1},"__proto__":{"b":2}}', 'types')
    expect(Object.entries(value as object)).toEqual([['__proto__', { a: 1, b: 2 }]])
  })

  test('are never found in the output of JSON.stringify', async () => {
    await fc.assert(
      fc.property(jsonValue(), fc.nat(3), (value, indent) => {
        const text = JSON.stringify(value, null, indent)
        expect(duplicateFields(text)).toEqual([])
        expect(readGoJson(text, 'types').hasDuplicates).toBe(false)
      }),
    )
  })
})

describe('numbers', () => {
  const literals = [
    '9007199254740993',
    '-9223372036854775808',
    '1e3',
    '1.50',
    '18446744073709551616',
    '1e400',
    '0.5',
    '-0',
  ]

  test('keep their literal form in typed and raw JSON if conversion could change them', () => {
    const text = `{"list":[${literals.join(', ')}],"in text":"1e3"}`
    const list = [
      9007199254740993n,
      -(2n ** 63n),
      ...['1e3', '1.50', '18446744073709551616', '1e400'].map((literal) => new JSONNumber(literal)),
      0.5,
      new JSONNumber('-0'),
    ]
    for (const purpose of ['types', 'raw'] as const) {
      expect(readGoJson(text, purpose).value).toEqual({ list, 'in text': '1e3' })
    }
  })

  test('are decoded as int64 or float64 if there is no target Go type', () => {
    expect(parseGoJson('[9007199254740993, 1e3, 18446744073709551616, 10000000000000000.0]')).toEqual([
      9007199254740993n,
      1000,
      2 ** 64,
      10n ** 16n,
    ])
    expect(() => parseGoJson('[1e400]')).toThrow('json: cannot unmarshal number 1e400 into Go value of type float64')
  })
})
