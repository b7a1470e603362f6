import { expect, it } from 'vitest'
import { mayHaveBeenApplied, rememberDoubt } from './write-outcome.ts'

it.each([
  ['TypeError', false],
  ['NetworkError', false],
  ['Error', true],
])('mayHaveBeenApplied of a %s that wraps an unsent write is %s', (name, expected) => {
  const cause = new Error('refused')
  rememberDoubt(cause, false)
  expect(mayHaveBeenApplied(Object.assign(new Error('failed', { cause }), { name }))).toBe(expected)
})
