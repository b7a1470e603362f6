import { array, assert, bigInt, integer, property, string } from 'fast-check'
import { expect, it, onTestFinished, vi } from 'vitest'
import { jsonValue } from '../../../../test/support/json-value.ts'
import { cloneValue, copyJson, isEqualJson, parseJson, stringifyJson, toJsonText } from './json.ts'

it('round-trips any int64, directly and through a clone', async () => {
  const int64 = bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n })
  await assert(
    property(array(int64), int64, string(), (list, one, prefix) => {
      const text = `{"s":${JSON.stringify(`${prefix}:${one},`)},"list":[${list.join()}],"__proto__":{"n":${one}},"f":0.12345678901234568}`
      const value = parseJson(text)
      expect(JSON.stringify(value)).toBe(JSON.stringify(JSON.parse(text)))
      expect(stringifyJson(value)).toEqual({ text, mayBeRounded: false })
      expect(stringifyJson(structuredClone(value), value).text).toBe(text)
    }),
  )
})

it.for([
  '{"a":0.30000000000000004}',
  '{"a":1700000000000000}',
  '{"a":123456789012345678901234}',
  '{"a":1e-9007199254740993}',
  String.raw`{"a":"{\"ratio\":0.30000000000000004}"}`,
  String.raw`{"\\":"\\\"","k:{\"id\":9007199254740993}":"[9007199254740993]"}`,
])('parses %s once, as it is', (text) => {
  const parse = vi.spyOn(JSON, 'parse')
  onTestFinished(() => parse.mockRestore())
  parseJson(text)
  expect(parse.mock.calls).toEqual([[text]])
})

it('finds large integers after escapes and between spaces', () => {
  const text = String.raw`{"\\": [ -9007199254740993 , "\"" ], "k:{\"id\":9007199254740993}": 9007199254740995 }`
  expect(stringifyJson(parseJson(text)).text).toBe(text.replaceAll(' ', ''))
})

it.for(['[09007199254740993]', '{"a":1,9007199254740993}', '[9007199254740993,', '[--9007199254740993]'])(
  'rejects %s',
  (text) => expect(() => parseJson(text)).toThrow(SyntaxError),
)

it('writes changed numbers and bigints as they are', () => {
  const original = parseJson('{"a":9007199254740993,"b":9007199254740993}') as object
  const edited = Object.assign(structuredClone(original), { a: 1, c: 2 ** 53, d: 9007199254740995n })
  expect(stringifyJson(edited, original).text).toBe(
    '{"a":1,"b":9007199254740993,"c":9007199254740992,"d":9007199254740995}',
  )
  expect(stringifyJson(Object.assign(original, { a: 2 ** 54 })).text).toContain('"a":18014398509481984')
})

it('follows items that moved in an array', () => {
  const items = parseJson('[{"id":9007199254740993},{"id":9007199254740997}]') as object[]
  expect(stringifyJson(structuredClone(items).slice(1), items).text).toBe('[{"id":9007199254740997}]')
})

it('copies, compares and writes any value at any depth as the built-in functions would', async () => {
  await assert(
    property(jsonValue(), integer({ min: 0, max: 9000 }), (inner, depth) => {
      const text = `${'[0,{"a":'.repeat(depth / 2)}${JSON.stringify(inner)}${',"b":[]}]'.repeat(depth / 2)}`
      const value = JSON.parse(text)
      expect(toJsonText(cloneValue(value))).toBe(text)
      expect(stringifyJson(copyJson(value)).text).toBe(text)
      expect(isEqualJson(value, JSON.parse(text))).toBe(true)
      expect(isEqualJson(value, JSON.parse(`[${text}]`))).toBe(false)
    }),
    { numRuns: 20 },
  )
})

it('refuses to copy a cycle', () => {
  const cyclic: object[] = []
  cyclic.push(cyclic, cyclic)
  expect(() => copyJson(cyclic)).toThrow('contains itself; remove the cycle')
})
