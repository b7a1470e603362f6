import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { jsonValue } from '../../../../test/support/json-value.ts'
import { deepEqual, withPartsOf } from './deep-equal.ts'
import { JSONNumber } from './json.ts'

describe('deepEqual', () => {
  it.each<[unknown, unknown, boolean]>([
    [{ a: 1, b: [2, { c: null }] }, { b: [2, { c: null }], a: 1 }, true],
    [{ a: undefined }, {}, true],
    [{ a: undefined }, { b: undefined }, true],
    [{ a: null }, {}, false],
    [{ a: undefined }, { a: null }, false],
    [{ a: 1, b: undefined }, { b: 1 }, false],
    [[], {}, false],
    [{}, [], false],
    [[1, 2], [1], false],
    [null, {}, false],
    ['1', 1, false],
    [new JSONNumber('1.0'), new JSONNumber('1.0'), true],
    [new JSONNumber('1.0'), new JSONNumber('1'), false],
    [new JSONNumber('1'), { text: '1' }, false],
    [JSON.parse('{"__proto__":{}}'), {}, false],
    [{}, JSON.parse('{"__proto__":{}}'), false],
  ])('for %o and %o returns %s', (a, b, same) => {
    expect(deepEqual(a, b)).toBe(same)
  })

  it('treats a value as equal to its copy, and unequal to different values', async () => {
    await fc.assert(
      fc.property(jsonValue(), jsonValue(), (a, b) => {
        expect(deepEqual(a, structuredClone(a))).toBe(true)
        expect(deepEqual(a, b)).toBe(deepEqual(b, a))
        if (JSON.stringify(a) === JSON.stringify(b)) expect(deepEqual(a, b)).toBe(true)
      }),
    )
  })
})

describe('withPartsOf', () => {
  it('returns an equal value that reuses the matching parts of the other value', async () => {
    const small = jsonValue({ maxDepth: 3 })
    await fc.assert(
      fc.property(small, small, small, (a, b, shared) => {
        const before = { a, shared, list: [shared, a] }
        const after = { b, shared, list: [shared, b] }
        const copy = structuredClone(after)
        const result = withPartsOf(copy, before) as typeof after
        expect(deepEqual(result, after)).toBe(true)
        expect(result.shared).toBe(before.shared)
        expect(result.list[0]).toBe(before.list[0])
        expect(withPartsOf(structuredClone(before), before)).toBe(before)
      }),
    )
  })

  it.each<[unknown, unknown]>([
    [JSON.parse('{"__proto__":{}}'), {}],
    [{ constructor: {} }, {}],
    [{ a: null }, {}],
    [[1], [1, 2]],
    [{}, []],
    [new JSONNumber('1.0'), new JSONNumber('1')],
  ])('returns %o unchanged, because it differs from %o', (value, other) => {
    expect(withPartsOf(value, other)).toBe(value)
  })
})

it('compares and shares values that are nested as deeply as the server allows', () => {
  const nested = (leaf: number): unknown => JSON.parse(`${'[{"a":'.repeat(5000)}${leaf}${'}]'.repeat(5000)}`)
  const one = nested(1)
  expect(deepEqual(one, nested(1))).toBe(true)
  expect(deepEqual(one, nested(2))).toBe(false)
  expect(withPartsOf(nested(1), one) === one).toBe(true)
  expect(withPartsOf(nested(2), one) === one).toBe(false)
})
