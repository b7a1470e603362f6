import { describe, expect, test } from 'vitest'
import { compileRegexp, matchString } from './regexp.ts'

describe('patterns', () => {
  test('are rejected if they are too long, before or after expansion', () => {
    const error = 'error parsing regexp: expression too large'
    expect(compileRegexp('a'.repeat(200_000))).toEqual({ error })
    expect(compileRegexp('a{1000}'.repeat(10_000))).toEqual({ error })
  })

  test('with many states time out on long strings', async () => {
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
