import { describe, expect, it } from 'vitest'
import {
  DELETED,
  LIST_NOT_YET,
  NOT_YET,
  type Scripted,
  configMap,
  configMapList,
} from '../../test/support/stubs/scripted.ts'
import { BASE, CACHED_OBJECT, LIST, OBJECT, after, setup, write } from '../../test/support/stubs/scripted-session.ts'
import { triesOf } from '../failures/history.ts'
import type { FreshReadSession } from './fresh-read-session.ts'
import type { SessionEvents } from './session-events.ts'

function payloads(session: FreshReadSession, name: keyof SessionEvents): unknown[] {
  const received: unknown[] = []
  session.on(name, (event: unknown) => void received.push(event))
  return received
}

const SECRETS = `${BASE}/api/v1/secrets`

describe('events', () => {
  it('emit response for each attempt, and write for each write', async () => {
    const { fetch, session, clock } = setup([{ ...configMap('a', '7'), after: 30 }, configMap('a', '7'), DELETED])
    const [responses, writes] = [payloads(session, 'response'), payloads(session, 'write')]
    await clock.step(1000)
    await after(clock, 30, fetch(LIST, { ...write, method: 'post' }))
    await Promise.all([fetch(CACHED_OBJECT), fetch(CACHED_OBJECT)])
    await fetch(OBJECT, { method: 'DELETE' })
    expect(responses.slice(0, 2)).toMatchObject([
      { method: 'POST', url: LIST, attempt: 1, status: 200, durationMs: 30, pin: undefined },
      { method: 'GET', pin: '7' },
    ])
    expect(writes).toMatchObject([{ request: { verb: 'create' }, resourceVersion: '7' }, { resourceVersion: '' }])
    expect(session.stats()).toMatchObject({ sent: 3, pinned: 1, shared: 1 })
  })

  it.each([
    [LIST_NOT_YET, true],
    [{ status: 429, headers: { 'retry-after': '1' } }, false],
  ])('include in throttled whether the 429 came from a lagging cache', async (response, behind) => {
    const { fetch, session, clock } = setup([response, configMapList('7')])
    const throttled = payloads(session, 'throttled')
    await after(clock, 5000, fetch(LIST))
    expect(throttled).toMatchObject([{ attempt: 1, outcome: { retryAfterMs: 1000, behind } }])
  })

  it.each([
    ['policy', { waitForServerMs: 0 }, 4],
    ['deadline', { maxWaitMs: 300 }, 2],
    ['deadline', { waitForServerMs: 3000 }, 6],
    ['retry-budget', { waitForServerMs: 0, retryBudget: { capacity: 0 } }, 1],
  ])('emit give-up with the reason %s for the options %j', async (reason, options, attempt) => {
    const { fetch, session, clock } = setup([{ status: 503 }], options)
    const givenUp = payloads(session, 'give-up')
    const response = await after(clock, 5000, fetch(OBJECT))
    expect([givenUp, triesOf(response)?.length]).toMatchObject([[{ reason, attempt }], attempt])
  })

  it('emit unpin for a read that drops its pin', async () => {
    const { fetch, session, clock } = setup([configMap('a', '7'), NOT_YET, configMap('a', '7')], { fallback: 'unpin' })
    const unpinned = payloads(session, 'unpin')
    await fetch(LIST, write)
    await after(clock, 250, fetch(CACHED_OBJECT))
    expect(unpinned).toMatchObject([{ attempt: 1, reason: 'behind', delayMs: 0 }])
  })
})

it('triesOf() returns undefined for a 403 that was not retried', async () => {
  expect(triesOf(await setup([{ status: 403 }]).fetch(OBJECT))).toBeUndefined()
})

it.each<[Scripted, number]>([
  [{ status: 404 }, 2],
  [{ status: 429 }, 1],
  [{ status: 500 }, 1],
  [{ broken: true }, 1],
])('refills the retry budget only if the server is healthy: %j', async (response, attempts) => {
  const outage = { status: 503 }
  const { fetch, clock, queries } = setup([outage, outage, response, outage], {
    retryBudget: { capacity: 1, refillPerSuccess: 1 },
    waitForServerMs: 0,
  })
  await after(clock, 5000, fetch(OBJECT))
  await Promise.allSettled([fetch(LIST, write)])
  await after(clock, 5000, fetch(OBJECT))
  expect(queries().slice(3)).toHaveLength(attempts)
})

describe('retries after a 503, with waitForServerMs: 0,', () => {
  const overloaded = { status: 503, headers: { 'retry-after': '1' } }
  /** Every read's retry takes ten seconds. */
  async function retryTimes(first: Scripted, urls: string[], options = {}) {
    const { fetch, clock, times, session } = setup([...urls.map(() => first), { after: 10_000 }], {
      share: false,
      waitForServerMs: 0,
      ...options,
    })
    const givenUp = payloads(session, 'give-up')
    await clock.step(5000)
    await after(clock, 20_000, Promise.all(urls.map((url) => fetch(url))))
    return {
      times: times()
        .slice(urls.length)
        .map((time) => time - 5000),
      givenUp,
    }
  }
  const five = Array<string>(5).fill(OBJECT)

  it('with Retry-After are paced at four a second for each resource', async () => {
    expect((await retryTimes(overloaded, [...five, SECRETS])).times).toEqual([1000, 1000, 1000, 1000, 1000, 2000])
  })

  it('without it are not paced', async () => {
    expect((await retryTimes({ status: 503 }, five)).times).toEqual([250, 250, 250, 250, 250])
  })

  it('are sent ahead of the pacing if maxWaitMs would otherwise end first', async () => {
    expect(await retryTimes(overloaded, five, { maxWaitMs: 1500 })).toEqual({
      times: [1000, 1000, 1000, 1000, 1500],
      givenUp: [],
    })
  })
})
