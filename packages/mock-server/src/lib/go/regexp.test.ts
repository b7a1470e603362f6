import { describe, expect, test } from 'vitest'
import { compileRegexp, matchString } from './regexp.ts'

describe('patterns', () => {
  test('that are too long, or would become so, are refused', () => {
    const error = 'error parsing regexp: expression too large'
    expect(compileRegexp('a'.repeat(200_000))).toEqual({ error })
    expect(compileRegexp('a{1000}'.repeat(10_000))).toEqual({ error })
  })

  test('with many states are not held against long texts', async () => {
    const compiled = compileRegexp('^(.*a){100}.{200}$')
    if ('error' in compiled) throw new Error(compiled.error)
    const { pattern } = compiled
    expect(() => matchString(pattern, 'ab'.repeat(500_000))).toThrow(
      'request did not complete within requested timeout',
    )
    // What follows is another request's.
    await Promise.resolve()
    expect(matchString(pattern, 'ab')).toBe(false)
  })
})
