import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it } from 'vitest'
import { type Scripted, configMap, scriptedFetch } from '../../../test/support/stubs/scripted.ts'
import { BASE, LIST, OBJECT, setup, write } from '../../../test/support/stubs/scripted-session.ts'
import { KubeClient } from '../../api/kube-client.ts'
import { FreshReadSession } from '../fresh-read-session.ts'

const throttled = (seconds: number): Scripted => ({ status: 429, headers: { 'retry-after': String(seconds) } })
const OK = configMap('a', '7')

describe('a long Retry-After', () => {
  it.each([
    ['a read', OBJECT, {}],
    ['a write', LIST, write],
  ])('is waited out by %s while it ends within 105 s', async (_, url, init) => {
    const { fetch, clock, times } = setup([throttled(32)], { random: () => 0.999 })
    const response = fetch(url, init)
    await clock.step(200_000)
    expect((await response).status).toBe(429)
    expect(times()).toEqual([0, 47_984, 95_968])
  })

  it.each([25, 28, 30, 32, 60])('of %d seconds is retried by each of many reads', async (seconds) => {
    const { fetch, clock } = setup([(): Scripted => (clock.now() === 0 ? throttled(seconds) : { ...OK, after: 10 })], {
      random: () => 0.999,
    })
    const responses = Promise.all(Array.from({ length: 20 }, (_, index) => fetch(`${OBJECT}${index}`)))
    await clock.step(200_000)
    expect((await responses).map(({ status }) => status)).toEqual(Array(20).fill(200))
  })

  it('is waited out after a shorter one', async () => {
    const { fetch, clock, times } = setup([throttled(1), throttled(32), OK])
    const response = fetch(OBJECT)
    await clock.step(200_000)
    await response
    expect(times()).toEqual([0, 1000, 33_000])
  })

  it.each([
    ["the session's limit", 32, { maxWaitMs: 30_000 }, {}],
    ["the request's limit", 32, {}, { maxWaitMs: 30_000 }],
    ['a delay of more than 105 s', 106, {}, {}],
  ])('is returned at once with %s', async (_, seconds, options, freshRead) => {
    const { fetch } = setup([throttled(seconds), OK], options)
    expect((await fetch(OBJECT, { freshRead })).status).toBe(429)
  })

  it.each([
    [undefined, 'ok'],
    [40_000, 'ok'],
    [31_000, 429],
    [5000, 429],
  ])("with a client's timeoutMs of %s ends with %s", async (timeoutMs, expected) => {
    const clock = new FakeClock(0)
    const session = new FreshReadSession({ clock, random: () => 0.999 })
    const { fetch } = scriptedFetch(clock, [throttled(32), OK])
    const kube = new KubeClient({ baseURL: BASE, fetch, session, ...(timeoutMs && { timeoutMs }) })
    const outcome = kube
      .resource('v1', 'configmaps', { namespace: 'default' })
      .get('a')
      .then(
        () => 'ok',
        ({ code }) => code,
      )
    await clock.step(60_000)
    expect(await outcome).toBe(expected)
  })
})
