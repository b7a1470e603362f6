import { array, assert, constantFrom, letrec, oneof, property, tuple, uniqueArray } from 'fast-check'
import { expect, it } from 'vitest'
import { parseJson, stringifyJson } from '../../protocol/json.ts'
import { expose, protectAdditions, shareParts } from './sharing.ts'

/** JSON with so few keys and values that many parts are equal, or nearly so. */
const { object: objectText } = letrec<{ object: string; value: string }>((tie) => ({
  object: uniqueArray(tuple(constantFrom('a', 'b', '__proto__', 'constructor', 'length'), tie('value')), {
    maxLength: 3,
    size: 'max',
    selector: ([key]) => key,
  }).map((members) => `{${members.map(([key, value]) => `"${key}":${value}`).join()}}`),
  value: oneof(
    { maxDepth: 3 },
    constantFrom('0', '"x"', 'null', '{}', '[]', '9007199254740992', '9007199254740993'),
    tie('object'),
    array(tie('value'), { maxLength: 2, size: 'max' }).map((items) => `[${items.join()}]`),
  ),
}))

it('changes neither the content of an object nor the order of its keys', async () => {
  const keepsText = property(array(objectText, { minLength: 20, maxLength: 30 }), (texts) => {
    const objects: object[] = []
    for (const text of texts) {
      const object = parseJson(text) as object
      shareParts(object, objects.at(-1), objects.at(-2))
      objects.push(expose(object))
    }
    expect(objects.map((object) => stringifyJson(object).text)).toEqual(texts)
  })
  await assert(keepsText, { numRuns: 300 })
})

it.each([
  ['{"a":1,"b":1}', '{"b":1,"a":1}'],
  ['[9007199254740992]', '[9007199254740993]'],
  ['{"__proto__":{}}', '{"a":{}}'],
  ['[0]', '[-0]'],
  ['[1]', '[1,1]'],
  ['[]', '{"length":0}'],
])('does not treat %s and %s as equal', (...texts) => {
  for (const [first, second] of [texts, texts.toReversed()]) {
    const [object, other] = [first, second].map((text) => parseJson(`{"part":${text}}`) as { part: object })
    const { part } = object!
    const members = Object.values(part)
    shareParts(object!, other, other)
    expect(object!.part).toBe(part)
    Object.values(part).forEach((member, index) => expect(member).toBe(members[index]))
  }
})

it('reuses each equal part from either of the two other objects', () => {
  const first = { a: { list: [1] }, b: { list: [2], n: 1 } }
  const second = { a: { list: [3] }, b: { list: [4], n: 2 } }
  const object = { a: { list: [1] }, b: { list: [4], n: 3 } }
  shareParts(object, first, second)
  expect(object.a).toBe(first.a)
  expect(object.b.list).toBe(second.b.list)
})

it('does not throw for 50,000 levels of nesting', () => {
  const [object, other] = [0, 1].map(() => JSON.parse(`${'['.repeat(50_000)}${']'.repeat(50_000)}`) as object)
  expect(() => shareParts(object!, other, undefined)).not.toThrow()
})

type Sample = { spec: Record<string | symbol, unknown>; status: object; added?: unknown }

it.each<[string, (object: Sample) => unknown]>([
  ['a Date', (object) => (object.added = new Date(0))],
  ['plain data that it may still use', (object) => (object.added = { members: [] })],
  ['a symbol', ({ spec }) => (spec[Symbol.for('id')] = 1)],
  ['a getter', ({ spec }) => Object.defineProperty(spec, 'name', { get: () => 'x', enumerable: true })],
  ['a hidden member', ({ spec }) => Object.defineProperty(spec, 'name', { value: 'x', writable: true })],
  ['a prototype', ({ spec }) => Object.setPrototypeOf(spec, Date.prototype)],
  ['a cycle', ({ spec }) => Object.assign(spec, { left: spec, right: spec })],
  ['a frozen part', ({ spec }) => Object.freeze(spec)],
])('leaves %s from a transform as it is, and shares the rest', (_, change) => {
  const transformed = (): Sample => {
    const received = { spec: { image: 'web' }, status: { phase: 'Running' } }
    return protectAdditions<Sample>(received, () => (change(received), { ...received }))
  }
  const [object, other] = [transformed(), transformed()]
  const key = object.added ? 'added' : 'spec'
  const part = object[key]
  const untransformed = { spec: { image: 'web' }, added: { members: [] } }
  shareParts(object, other, untransformed)
  shareParts(untransformed, other, undefined)
  expect(object[key]).toBe(part)
  expect(untransformed[key]).not.toBe(other[key])
  expect(object.status).toBe(other.status)
})
