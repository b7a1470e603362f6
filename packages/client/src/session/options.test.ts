import { describe, expect, it, vi } from 'vitest'
import { BASE } from '../../test/support/stubs/scripted-session.ts'
import { FreshReadSession } from './fresh-read-session.ts'

describe('options', () => {
  it('accepts its own resolved options, which also have their former names', () => {
    const { options } = new FreshReadSession({ deadlineMs: 5, maxOwnObjects: 6, servers: [`${BASE}//`] })
    expect([options.share, options.deadlineMs, options.maxOwnObjects, ...options.servers!.keys()]).toEqual([
      true,
      5,
      6,
      BASE,
    ])
    const copy = new FreshReadSession({ ...options, servers: [], share: false }).options
    expect([copy.retryBudget === options.retryBudget, copy.share]).toEqual([true, false])
  })

  it.each([
    [{ retryBudget: true }, 'FreshRead: option "retryBudget" must be a RetryBudget, its options or false'],
    [{ retryBudget: { capacity: -1 } }, 'RetryBudget: option "capacity" must be'],
    [{ servers: [BASE, 'http://['] }, 'must be an array or record of URLs'],
  ])('rejects %j', (options, message) => {
    expect(() => new FreshReadSession(options as never)).toThrow(message)
  })

  it('has no limit on retries with retryBudget: false', () => {
    const { retryBudget } = new FreshReadSession({ retryBudget: false }).options
    expect(Array.from({ length: 101 }, () => retryBudget.trySpend(BASE))).not.toContain(false)
  })

  it('warns once of a timeout of three seconds or less', () => {
    const warn = vi.fn()
    const session = new FreshReadSession({ warn })
    for (const timeoutMs of [0, -1, 3001, 3000, 1]) session.checkTimeout(timeoutMs)
    expect(warn.mock.calls).toEqual([
      [expect.stringMatching(/a timeout of 3000 ms aborts reads.*use more than 3000 ms/)],
    ])
  })
})
