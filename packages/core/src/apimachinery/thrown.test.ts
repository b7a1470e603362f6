import { runInNewContext } from 'node:vm'
import { describe, expect, it } from 'vitest'
import { newNotFound } from './api-errors.ts'
import { isNotFound } from './guards.ts'
import { isError, isErrorNamed, messageOf, toError } from './thrown.ts'

const foreign = runInNewContext('new RangeError("too deep")') as Error

describe('an Error of another realm', () => {
  it('is recognized as an Error, and by its name', () => {
    expect(isError(foreign)).toBe(true)
    expect(isErrorNamed(foreign, 'RangeError')).toBe(true)
    expect(isErrorNamed(foreign, 'SyntaxError')).toBe(false)
  })

  it('passes through toError unchanged, and keeps its message', () => {
    expect(toError(foreign)).toBe(foreign)
    expect(messageOf(foreign)).toBe('too deep')
  })

  it('is matched by isNotFound if its cause is a NotFound StatusError', () => {
    foreign.cause = newNotFound({ group: '', resource: 'pods' }, 'a')
    expect(isNotFound(foreign)).toBe(true)
  })
})

it.each([undefined, null, 'gone', 7, {}])('wraps the thrown non-Error %j in an Error', (thrown) => {
  expect(isError(thrown)).toBe(false)
  expect(toError(thrown).message).toBe(String(thrown))
})
