import { describe, expect, it, vi } from 'vitest'
import { BASE } from '../../test/support/stubs/scripted-session.ts'
import { FreshReadSession } from './fresh-read-session.ts'

describe('options', () => {
  it('accepts its own resolved options', () => {
    const { options } = new FreshReadSession({ maxWaitMs: 5, servers: [`${BASE}//`] })
    expect(options.share).toBe(true)
    expect([...options.servers!.keys()]).toEqual([BASE])
    const copy = new FreshReadSession({ ...options, servers: [], share: false }).options
    expect(copy.retryBudget).toBe(options.retryBudget)
    expect(copy).toMatchObject({ maxWaitMs: 5, share: false })
  })

  it.each(['timeout', 'timeOut', 'timeoutMS', 'readTimeoutMs'])('suggests timeoutMs for %s', (name) => {
    expect(() => new FreshReadSession({ [name]: 5000 })).toThrow('; did you mean "timeoutMs"?')
  })

  it.each([
    [2000, 0],
    [250, 1],
  ])("with fallback: 'unpin', a timeout of %d ms causes %d warnings", (timeoutMs, count) => {
    const warn = vi.fn()
    new FreshReadSession({ warn, fallback: 'unpin' }).checkTimeout(timeoutMs)
    expect(warn).toHaveBeenCalledTimes(count)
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

it.each([
  ['pinTimeoutMs', "use fallback: 'unpin'"],
  ['resilient', 'the options are'],
])('suggests no option with another meaning for %s', (name, remedy) => {
  expect(() => new FreshReadSession({ [name]: 250 })).toThrow(remedy)
})
