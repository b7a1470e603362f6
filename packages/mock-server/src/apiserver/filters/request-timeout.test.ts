import { describe, expect, it } from 'vitest'
import { parseQuery } from '../wire/query.ts'
import { requestTimeout } from './request-timeout.ts'

describe('requestTimeout', () => {
  it('lets the timeout parameter shorten the 60 s default, but not extend it', () => {
    expect(requestTimeout(parseQuery('timeout=5s'))).toBe(5000)
    for (const query of ['', 'timeout=', 'timeout=2m', 'timeout=0', 'timeout=-1s'])
      expect(requestTimeout(parseQuery(query))).toBe(60_000)
    expect(() => requestTimeout(parseQuery('timeout=abc'))).toThrow(
      'invalid timeout specified in the request URL - time: invalid duration "abc"',
    )
  })
})
