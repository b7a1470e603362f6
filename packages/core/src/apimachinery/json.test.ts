import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { jsonValue } from '../../../../test/support/json-value.ts'
import {
  copyJSON,
  goJSON,
  indentJSON,
  int64,
  JSONNumber,
  parseJSON,
  printJSON,
  readJSON,
  stringifyJSON,
  untypedNumber,
} from './json.ts'

const int64s = fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }).map((value) => int64(value)!)
/** Arbitrary values that Go's decoder can produce, including keys that JavaScript treats specially. */
const values = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 4 },
    int64s,
    fc.string({ unit: 'binary' }),
    fc.boolean(),
    fc.constant(null),
    fc.array(tie('value'), { maxLength: 10, size: 'max' }),
    fc.dictionary(
      fc.oneof(fc.string(), fc.constantFrom('__proto__', 'constructor', 'toString', '10', '9')),
      tie('value'),
      { maxKeys: 10, size: 'max' },
    ),
  ),
})).value

describe('JSON with 64-bit integers', () => {
  it('survives a round trip', async () => {
    await fc.assert(
      fc.property(values, (value) => {
        expect(parseJSON(goJSON(value))).toEqual(value)
      }),
    )
  })

  it('parses safe integers as numbers, and larger integers as bigints', () => {
    expect(parseJSON('[9007199254740991,9007199254740992,-9223372036854775808]')).toEqual([
      9007199254740991,
      9007199254740992n,
      -(2n ** 63n),
    ])
  })

  it.each([
    ['9223372036854775808', 9223372036854775808],
    ['1e3', 1000],
    ['1e18', 10n ** 18n],
    ['1.5', 1.5],
    ['-0', 0],
    ['1e400', undefined],
  ])('decodes the untyped number %s as Go does', (literal, value) => {
    expect(untypedNumber(literal)).toBe(value)
  })

  it('is printed as JSON.stringify prints it', async () => {
    await fc.assert(
      fc.property(jsonValue(), (value) => {
        expect(printJSON(value)).toBe(JSON.stringify(value))
      }),
    )
  })

  it('is parsed as JSON.parse parses it', async () => {
    await fc.assert(
      fc.property(jsonValue(), fc.nat(3), (value, indent) => {
        const text = JSON.stringify(value, null, indent)
        expect(readJSON(text, Number)).toEqual(JSON.parse(text))
      }),
    )
  })

  it('is indented as JSON.stringify indents it', async () => {
    await fc.assert(
      fc.property(jsonValue(), (value) => {
        expect(indentJSON(JSON.stringify(value))).toBe(JSON.stringify(value, null, 2))
      }),
    )
  })

  it('has the same depth limit as in Go', () => {
    const text = `${'['.repeat(9_990)}9007199254740993${']'.repeat(9_990)}`
    expect(goJSON(parseJSON(text))).toBe(text)
  })

  it('escapes characters that are unsafe in HTML', () => {
    expect(goJSON({ b: '<&>\u2028', a: [1, null, true] })).toBe(
      '{"b":"\\u003c\\u0026\\u003e\\u2028","a":[1,null,true]}',
    )
    expect(goJSON(undefined)).toBe('null')
    expect(goJSON([new JSONNumber('1.50'), undefined])).toBe('[1.50,null]')
  })
})

describe('copyJSON', () => {
  it('returns the same copy as structuredClone', async () => {
    await fc.assert(
      fc.property(values, (value) => {
        const copy = copyJSON(value)
        expect(copy).toEqual(value)
        if (typeof value === 'object' && value !== null) expect(copy).not.toBe(value)
      }),
    )
  })

  it("copies values that are nested up to Go's depth limit", () => {
    const text = '{"a":[1,'.repeat(5000) + '2' + ']}'.repeat(5000)
    expect(stringifyJSON(copyJSON(parseJSON(text)))).toBe(text)
  })
})
