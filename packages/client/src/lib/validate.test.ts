import { expect, it } from 'vitest'
import { describeValue } from './validate.ts'

it.each([
  [['secret'], 'an array'],
  [{ token: 'secret' }, 'an object'],
  ['{"token":"secret"}', '<JSON or YAML text>'],
  [() => 'secret', 'a function'],
])('describeValue hides the contents of %o', (value, expected) => {
  expect(describeValue(value)).toBe(expected)
})
