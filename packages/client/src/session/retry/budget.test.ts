import { describe, expect, it } from 'vitest'
import { type Scripted, configMap } from '../../../test/support/stubs/scripted.ts'
import { LIST, OBJECT, after, setup, write } from '../../../test/support/stubs/scripted-session.ts'
import { RetryBudget } from './budget.ts'

const DOWN: Scripted = { status: 503, body: '' }
const THROTTLED: Scripted = { status: 429, body: '', headers: { 'retry-after': '1' } }
const urls = (count: number) => Array.from({ length: count }, (_, i) => `${LIST}/item-${i}`)

describe('the retry budget, with waitForServerMs: 0', () => {
  it('limits 1,000 GETs during an outage to 1,100 requests, and reports why', async () => {
    const { fetch, clock, queries, session } = setup([DOWN], { waitForServerMs: 0 })
    const reasons = new Set()
    session.on('give-up', ({ reason }) => reasons.add(reason))
    await after(clock, 5000, Promise.all(urls(1000).map((url) => fetch(url))))
    expect(queries()).toHaveLength(1100)
    expect([...reasons]).toEqual(['retry-budget'])
  })

  it('is shared by sessions, separate per cluster, and refilled by successes up to its capacity', async () => {
    const retryBudget = new RetryBudget({ capacity: 1, refillPerSuccess: 0.5 })
    const attempts = async (response: Scripted, url = OBJECT) => {
      const { fetch, clock, queries } = setup([response], { retryBudget, waitForServerMs: 0 })
      await after(clock, 5000, fetch(url))
      return queries().length
    }
    expect([await attempts(DOWN), await attempts(DOWN)]).toEqual([2, 1])
    expect(await attempts(DOWN, 'https://other/api/v1/pods')).toBe(2)
    for (let i = 0; i < 6; i++) await attempts(configMap('a', '7'))
    expect(await attempts(DOWN)).toBe(2)
  })
})

describe('Retry-After', () => {
  it('is honoured for 105 s, even with an empty budget', async () => {
    const { fetch, clock, times, session } = setup([THROTTLED], { retryBudget: { capacity: 0 } })
    const gaveUp = new Promise((resolve) => session.on('give-up', resolve))
    expect((await after(clock, 105_000, fetch(LIST, write))).status).toBe(429)
    expect(times()).toEqual(Array.from({ length: 106 }, (_, i) => i * 1000))
    expect(await gaveUp).toMatchObject({ reason: 'deadline' })
  })

  it('of 0 retries at once, and then backs off', async () => {
    const { fetch, clock, times } = setup([{ ...THROTTLED, headers: { 'retry-after': '0' } }], { maxWaitMs: 5000 })
    await after(clock, 5000, fetch(LIST, write))
    expect(times()).toEqual([0, 0, 1000, 3000])
  })

  it('sends a few probes while the server throttles, and then ramps up', async () => {
    const { fetch, clock, times } = setup([
      (): Scripted => (clock.now() < 3000 ? THROTTLED : { ...configMap('a', '7'), after: 10 }),
    ])
    const responses = await after(clock, 3100, Promise.all(urls(60).map((url) => fetch(url))))
    expect(responses.filter(({ ok }) => ok)).toHaveLength(60)
    const sentAt = (time: number) => times().filter((sent) => sent === time).length
    expect([0, 1000, 2000, 3000, 3010, 3020, 3030].map(sentAt)).toEqual([60, 4, 4, 4, 8, 16, 32])
  })

  it('releases queued retries at their deadline or on abort, leaving no timer', async () => {
    const { fetch, clock } = setup([THROTTLED], { maxWaitMs: 1500 })
    const controller = new AbortController()
    const reads = Promise.all(urls(10).map((url) => fetch(url)))
    const aborted = fetch(OBJECT, { signal: controller.signal })
    await clock.step(1200)
    controller.abort(new Error('stop'))
    await expect(aborted).rejects.toThrow('stop')
    expect((await after(clock, 300, reads)).map(({ status }) => status)).toEqual(Array(10).fill(429))
  })

  it('gives a read that joined late its own deadline', async () => {
    const { fetch, clock } = setup([(): Scripted => (clock.now() < 4000 ? THROTTLED : configMap('a', '7'))], {
      maxWaitMs: 3000,
    })
    const first = fetch(OBJECT)
    await clock.step(2500)
    const responses = await after(clock, 2000, Promise.all([first, fetch(OBJECT)]))
    expect(responses.map(({ status }) => status)).toEqual([429, 200])
  })
})
