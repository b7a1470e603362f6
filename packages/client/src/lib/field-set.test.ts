import { expect, it } from 'vitest'
import { isMember } from './field-set.ts'

it.each([
  [{}, true],
  [{ '.': {}, 'f:a': {} }, true],
  [{ 'f:a': {} }, false],
  [undefined, false],
])('isMember(%j) is %s', (set, expected) => {
  expect(isMember(set)).toBe(expected)
})
