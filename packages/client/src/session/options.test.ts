import { describe, expect, it } from 'vitest'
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
})
