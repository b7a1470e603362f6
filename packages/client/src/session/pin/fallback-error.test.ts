import { describe, expect, it } from 'vitest'
import { startLagging } from '../../../test/support/clusters/lagging-cluster.ts'
import { CACHED_OBJECT, LIST, PINNED_GET, after, setup, write } from '../../../test/support/stubs/scripted-session.ts'
import { NOT_YET, STORAGE_BEHIND, configMap } from '../../../test/support/stubs/scripted.ts'
import { triesOf } from '../../failures/history.ts'
import type { RequestOptions } from '../options.ts'

const ERROR = { fallback: 'error' } as const
const CACHED = { resourceVersion: '0' }
const FROZEN = 3_600_000

/** A session with `fallback: 'error'` that has created `a`. */
async function start(lagMs: number) {
  const cluster = await startLagging(lagMs, { session: ERROR })
  const { maps, session } = cluster
  const { metadata } = await maps.create({ metadata: { name: 'a' } })
  const pins = new Set<string | undefined>()
  const reasons: string[] = []
  session.on('response', ({ method, pin }) => method === 'GET' && pins.add(pin))
  session.on('give-up', ({ reason }) => reasons.push(reason))
  return {
    ...cluster,
    reasons,
    get: (options?: RequestOptions): Promise<unknown> => maps.get('a', { ...CACHED, ...options }),
    list: (options?: RequestOptions): Promise<unknown> => maps.list({ ...CACHED, ...options }).all(),
    expectOnlyPinnedReads(): void {
      expect([...pins]).toEqual([metadata.resourceVersion])
      expect(session.stats().unpin).toBe(0)
      expect(cluster.warnings).toEqual([])
    },
  }
}

describe.each(['get', 'list'] as const)("with fallback: 'error', a %s", (verb) => {
  it.each([
    [26_000, {}],
    [50_000, { maxWaitMs: 60_000 }],
    [14_000, { timeoutMs: 16_000 }],
    [4500, { timeoutMs: 5000 }],
    [1500, { timeoutMs: 2000 }],
  ])('outlasts a lag of %d ms with %j', async (lagMs, options) => {
    const cluster = await start(lagMs)
    expect(await cluster.timed(cluster[verb](options))).toEqual({ value: expect.anything(), ms: lagMs })
    cluster.expectOnlyPinnedReads()
  })

  it.each([
    [{}, 107_000],
    [{ maxWaitMs: 30_000 }, 31_000],
    [{ maxWaitMs: 7000 }, 7000],
    [{ maxWaitMs: 0 }, 3000],
    [{ timeoutMs: 3500 }, 3000],
    [{ timeoutMs: 7500 }, 7000],
    [{ timeoutMs: 10_000 }, 7000],
    [{ timeoutMs: 62_000 }, 55_000],
  ])('fails with the 504 of a frozen cache with %j, after %d ms', async (options, ms) => {
    const cluster = await start(FROZEN)
    expect(await cluster.timed(cluster[verb](options))).toMatchObject({ error: { code: 504 }, ms })
    expect(cluster.reasons).toEqual(['deadline'])
    cluster.expectOnlyPinnedReads()
  })

  it('has the 504 as its cause if a short timeout ends its retry', async () => {
    const cluster = await start(FROZEN)
    const { error } = await cluster.timed(cluster[verb]({ timeoutMs: 5000 }))
    expect(error).toMatchObject({ name: 'TimeoutError', cause: { code: 504 } })
    cluster.expectOnlyPinnedReads()
  })

  it('fails at its first 504 once the pin is expired', async () => {
    const cluster = await start(FROZEN)
    await cluster.timed(cluster[verb]())
    await cluster.clock.step(5000)
    expect(await cluster.timed(cluster[verb]())).toMatchObject({ error: { code: 504 }, ms: 3000 })
    cluster.expectOnlyPinnedReads()
  })
})

describe("with fallback: 'error', lists in the line", () => {
  /** Starts ten different lists after a first one has got its 504. */
  async function lineUp(lagMs: number, options?: RequestOptions) {
    const cluster = await start(lagMs)
    const { maps, session, timed } = cluster
    const queues: unknown[] = []
    session.on('wait', ({ queue }) => queues.push(queue))
    await timed(cluster.list({ maxWaitMs: 0 }))
    const lists = Array.from({ length: 10 }, (_, index) =>
      maps.list({ ...CACHED, ...options, labelSelector: `app!=a${index}` }).all(),
    )
    const { value, ms } = await timed(Promise.allSettled(lists))
    expect(queues).toContain('list')
    cluster.expectOnlyPinnedReads()
    return { results: value!, ms }
  }

  it('succeed when the cache catches up', async () => {
    const { results } = await lineUp(20_000)
    expect(results).toMatchObject(
      Array.from({ length: 10 }, () => ({ value: { items: [{ metadata: { name: 'a' } }] } })),
    )
  })

  it.each([
    [{}, 108_000],
    [{ maxWaitMs: 10_000 }, 13_000],
    [{ timeoutMs: 20_000 }, 20_000],
  ])('each fail with a 504 with %j, within %d ms', async (options, maxMs) => {
    const { results, ms } = await lineUp(FROZEN, options)
    expect(results).toMatchObject(Array.from({ length: 10 }, () => ({ reason: { code: 504 } })))
    expect(ms).toBeLessThanOrEqual(maxMs)
  })
})

it.each([
  ['error', 'wait'],
  ['wait', 'error'],
] as const)('a read with fallback: %s does not share its request with one with fallback: %s', async (...fallbacks) => {
  const { get, timed } = await start(FROZEN)
  const { value } = await timed(Promise.allSettled(fallbacks.map((fallback) => get({ fallback }))))
  expect(value![fallbacks.indexOf('wait')]).toMatchObject({ status: 'fulfilled' })
  expect(value![fallbacks.indexOf('error')]).toMatchObject({ reason: { code: 504 } })
})

describe("with fallback: 'error', an adapter", () => {
  it('returns the last 504, with every attempt in triesOf()', async () => {
    const { fetch, clock } = setup([configMap('a', '7'), NOT_YET], ERROR)
    await fetch(LIST, write)
    const response = await after(clock, 107_000, fetch(CACHED_OBJECT))
    expect(triesOf(response)).toMatchObject(Array.from({ length: 27 }, () => ({ status: 504, resourceVersion: '7' })))
    expect(await response.json()).toMatchObject({ kind: 'Status', code: 504 })
  })

  it('retries quick 504s throughout a short timeout', async () => {
    const quick = { ...NOT_YET, after: 0 }
    const { fetch, clock } = setup([configMap('a', '7'), quick, quick, quick, configMap('a', '7')], ERROR)
    await fetch(LIST, write)
    expect((await after(clock, 3000, fetch(CACHED_OBJECT, { freshRead: { timeoutMs: 5000 } }))).status).toBe(200)
  })

  it('fails at once if storage has not reached the pin either', async () => {
    const { fetch, queries } = setup([configMap('a', '7'), STORAGE_BEHIND], ERROR)
    await fetch(LIST, write)
    expect((await fetch(CACHED_OBJECT)).status).toBe(504)
    expect(queries().slice(1)).toEqual([PINNED_GET])
  })

  it('still drops a pin that the server rejects', async () => {
    const { fetch, queries } = setup([configMap('a', '7'), { status: 400 }, configMap('a', '7')], ERROR)
    await fetch(LIST, write)
    expect((await fetch(CACHED_OBJECT)).status).toBe(200)
    expect(queries().slice(1)).toEqual([PINNED_GET, ''])
  })
})
