import { expect, it } from 'vitest'
import { identityKey } from './identity-key.ts'

class Agent {
  readonly port = 1
}
const nested = (depth: number, wrap: (value: unknown) => unknown): unknown =>
  depth ? wrap(nested(depth - 1, wrap)) : 1
const inArray = (value: unknown) => [value]
const inObject = (value: unknown) => ({ value })
const agent = new Agent()

it.each<[string, unknown, unknown, boolean]>([
  ['a string and a number', '1', 1, false],
  ['strings that contain the separator', ['a,b'], ['a', 'b'], false],
  ['null and undefined', [null], [undefined], false],
  ['an omitted and an undefined property', { a: undefined }, {}, true],
  ['objects with and without a prototype', Object.assign(Object.create(null), { a: 1 }), { a: 1 }, true],
  ['equal bytes', Uint8Array.of(0, 1).subarray(1), Uint8Array.of(1), true],
  ['different bytes', Uint8Array.of(1), Uint8Array.of(2), false],
  ['equal URLs', new URL('http://a.test'), new URL('http://a.test'), true],
  ['different URLs', new URL('http://a.test'), new URL('http://b.test'), false],
  ['functions with the same source', () => 1, () => 1, false],
  ['two instances of a class', new Agent(), new Agent(), false],
  ['one instance', agent, agent, true],
  ['seven levels', nested(7, inArray), nested(7, inArray), true],
  ['eight levels of arrays', nested(8, inArray), nested(8, inArray), false],
  ['eight levels of objects', nested(8, inObject), nested(8, inObject), false],
])('compares %s', (_, a, b, isEqual) => {
  expect(identityKey(a) === identityKey(b)).toBe(isEqual)
})
