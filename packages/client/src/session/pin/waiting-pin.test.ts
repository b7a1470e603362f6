import { describe, expect, it } from 'vitest'
import { GATE, GENERATED, startLagging } from '../../../test/support/clusters/lagging-cluster.ts'
import { listAll } from '../../cache/watch/list-watch.ts'
import { KubeClient, wrapFetch } from '../../index.ts'
import { delay } from '../../lib/clock.ts'
import { withDeadline } from '../../lib/deadline.ts'

const CACHED = { resourceVersion: '0' }
const FROZEN = 3_600_000
const A = { metadata: { name: 'a' } }

async function start(...args: Parameters<typeof startLagging>) {
  const cluster = await startLagging(...args)
  const { clock, server, maps, session } = cluster
  const pins: (string | undefined)[] = []
  session.on('response', ({ method, pin }) => method === 'GET' && pins.push(pin))
  return {
    ...cluster,
    pins,
    list: (options = {}) => maps.list({ ...CACHED, ...options }).all(),
    scans: () => server.journal.reads().filter(({ verb, source }) => verb === 'list' && source === 'storage').length,
    signalAfter(ms: number, name = 'TimeoutError') {
      const controller = new AbortController()
      clock.setTimeout(() => controller.abort(new DOMException('Ended', name)), ms)
      return controller.signal
    },
  }
}

it.each([{}, { fallback: 'error' } as const])('twenty overlapping lists outlast a stall with %j', async (session) => {
  const { clock, maps, list, scans, timed } = await start(8000, { session })
  const users = Array.from({ length: 20 }, async (_, index) => {
    await delay(clock, index * 50)
    const created = await maps.create(GENERATED)
    expect((await list()).items).toContainEqual(created)
  })
  expect((await timed(Promise.all(users))).error).toBeUndefined()
  expect(scans()).toBe(0)
})

describe('by default', () => {
  it.each([{}, GATE])("a busy session's list takes as long as the lag on %j", async (server) => {
    const { maps, list, pins, timed, keepWriting } = await start(26_000, { server })
    const created = await keepWriting(maps)
    expect(await timed(list())).toMatchObject({ value: { items: [created] }, ms: 26_000 })
    expect(new Set(pins)).toEqual(new Set([created.metadata.resourceVersion]))
  })

  it.each(['get', 'list'])("a busy session's %ss keep their pins through a minute of steady lag", async (verb) => {
    const { clock, maps, list, pins, timed } = await start(6000)
    const users = Array.from({ length: 60 }, async (_, index) => {
      await delay(clock, index * 1000)
      const { metadata } = await maps.create(GENERATED)
      await (verb === 'get' ? maps.get(metadata.name!, CACHED) : list())
    })
    expect((await timed(Promise.all(users))).error).toBeUndefined()
    expect(pins).not.toContain(undefined)
  })

  it('gets keep their pins during a lag under 30 seconds, even with a shorter maxWaitMs', async () => {
    const { maps, pins, timed } = await start(28_000, { session: { maxWaitMs: 10_000 } })
    const { metadata } = await maps.create(A)
    const get = () => timed(maps.get('a', CACHED))
    // Each of these gets waits for 11 seconds, and then reads from etcd.
    await get()
    await get()
    pins.length = 0
    await get()
    expect(pins).toEqual([metadata.resourceVersion, metadata.resourceVersion])
  })

  it("a watch drops its pin as it does with fallback: 'unpin'", async () => {
    const pinsWith = async (fallback: 'wait' | 'unpin') => {
      const { maps, pins, server, timed, ...cluster } = await start(0, { session: { fallback } })
      await maps.create(A)
      server.control.fail({ status: 504, cause: 'ResourceVersionTooLarge', retryAfterSeconds: 1 })
      const query = 'watch=1&sendInitialEvents=true&resourceVersion=0&resourceVersionMatch=NotOlderThan'
      const url = `${maps.client.server}/api/v1/namespaces/default/configmaps?${query}`
      await timed(wrapFetch(server.fetch, cluster.session)(url))
      return pins
    }
    const unpinning = await pinsWith('unpin')
    expect(unpinning).toContain(undefined)
    expect(await pinsWith('wait')).toEqual(unpinning)
  })

  it('repeated lists scan etcd only once after a delete', async () => {
    const { maps, others, list, scans, timed, keepWriting, warnings } = await start(6000)
    await keepWriting(others)
    await maps.create(A)
    await timed(maps.delete('a'))
    for (let poll = 0; poll < 6; poll++) expect((await timed(list())).error).toBeUndefined()
    expect(scans()).toBe(1)
    expect(warnings).toEqual([])
  })

  it('neither a signal nor an earlier timeout drops a pin', async () => {
    const { maps, list, scans, timed, signalAfter } = await start(10_000)
    await maps.create(A)
    await timed(list({ signal: signalAfter(3500) }))
    expect(await timed(list({ signal: signalAfter(60_000) }))).toMatchObject({ value: { items: [A] } })
    expect(scans()).toBe(0)
  })

  it.each([
    [{}, 8, 34_000],
    [{ maxWaitMs: 0 }, 1, 6000],
    [{ maxWaitMs: 60_000 }, 16, 66_000],
    [{ timeoutMs: 8000 }, 1, 6000],
    [{ timeoutMs: 20_000 }, 4, 18_000],
  ])('a frozen cache ends the wait with one consistent list with %j', async (options, attempts, ms) => {
    const { maps, list, pins, timed } = await start(FROZEN)
    const { metadata } = await maps.create(A)
    expect(await timed(list(options))).toMatchObject({ value: { items: [A] }, ms })
    expect(pins).toEqual([...Array(attempts).fill(metadata.resourceVersion), undefined])
  })

  it.each([1000, 5000, 7900])(
    "a get with a timeoutMs of %d takes as long as with fallback: 'unpin'",
    async (timeoutMs) => {
      const timeWith = async (fallback: string) => {
        const { maps, timed } = await start(FROZEN)
        await maps.create(A)
        return (await timed(maps.get('a', { ...CACHED, timeoutMs, fallback: fallback as never }))).ms
      }
      expect(await timeWith('wait')).toBe(await timeWith('unpin'))
    },
  )

  it.each([1000, 5000])('polls with a signal of %d ms notice a restore', async (ms) => {
    const { maps, list, server, timed, signalAfter } = await start(0)
    const backup = server.control.snapshot()
    for (let count = 0; count < 20; count++) await maps.create(GENERATED)
    await timed(Promise.resolve(server.control.restore(await backup)))
    const poll = (left: number): Promise<unknown> =>
      list({ signal: signalAfter(ms) }).catch(() => left > 0 && poll(left - 1))
    const result = await timed(poll(50))
    expect(result.value).toMatchObject({ items: [] })
    expect(result.ms).toBeGreaterThan(30_000)
    expect(result.ms).toBeLessThan(40_000)
  })
})

describe('a waiting read', () => {
  it("can be requested for one call with fallback: 'wait', in a session with fallback: 'unpin'", async () => {
    const { maps, list, timed } = await start(10_000, { session: { fallback: 'unpin' } })
    await maps.create(A)
    expect((await timed(list({ fallback: 'wait' }))).ms).toBe(10_000)
  })

  it.each([{}, { ...CACHED, consistent: true }, { ...CACHED, pin: false }])('has no pin with %j', async (options) => {
    const { maps, pins, timed } = await start(10_000)
    await maps.create(A)
    await timed(maps.get('a', options))
    expect(pins).toEqual([undefined])
  })

  it('forgets its pin after clear()', async () => {
    const { maps, list, session, timed } = await start(FROZEN)
    await maps.create(A)
    session.once('wait', () => session.clear())
    expect(await timed(list())).toMatchObject({ value: { items: [] }, ms: 4000 })
  })

  it('keeps its pin if its connection breaks', async () => {
    const { clock, maps, list, pins, server, timed } = await start(10_000)
    await maps.create(A)
    clock.setTimeout(() => void delay(clock, 1000).then(server.control.outage()), 2000)
    expect((await timed(list())).value).toMatchObject({ items: [A] })
    expect(pins).not.toContain(undefined)
  })

  it('keeps its pin and outlasts the lag after 40 seconds of 502s', async () => {
    const { clock, maps, list, pins, server, timed } = await start(50_000)
    await maps.create(A)
    clock.setTimeout(server.control.fail({ status: 502 }), 40_000)
    expect((await timed(list())).value).toMatchObject({ items: [A] })
    expect(pins).not.toContain(undefined)
  })

  it("is pinned although another list's body is unread", async () => {
    const { maps, list, pins, server, session, timed } = await start(5000)
    await maps.create(A)
    const url = `${maps.client.server}/api/v1/namespaces/default/configmaps?resourceVersion=0`
    const unread = await timed(wrapFetch(server.fetch, session)(url))
    await timed(list())
    expect(pins).not.toContain(undefined)
    expect(await unread.value!.json()).toMatchObject({ items: [A] })
  })

  it("falls back after a gateway's timeout", async () => {
    const { clock, server, session, timed } = await start(FROZEN)
    const timeout = () => delay(clock, 2000).then(() => new Response('Gateway Timeout', { status: 504 }))
    const fetch = (url: string, init: RequestInit) => Promise.race([server.fetch(url, init), timeout()])
    const namespaces = new KubeClient({ baseURL: 'https://gateway.test', session, fetch }).resource('v1', 'namespaces')
    await namespaces.create(A)
    expect(await timed(namespaces.get('a', CACHED))).toMatchObject({ value: A, ms: 2000 })
  })

  it('stops pinning for a while after a rejected pin', async () => {
    const { maps, list, pins, server, timed } = await start(0)
    const { metadata } = await maps.create(A)
    server.control.failNext({ status: 400 })
    await timed(list().then(() => list()))
    expect(pins).toEqual([metadata.resourceVersion, undefined, undefined])
  })

  it('drops its pin if throttling has used up its time', async () => {
    const { maps, list, server, timed } = await start(FROZEN)
    await maps.create(A)
    server.control.failNext({ status: 429, retryAfterSeconds: 6 })
    expect(await timed(list({ timeoutMs: 10_000 }))).toMatchObject({ value: { items: [A] }, ms: 9000 })
  })

  it('returns to the cache after a long stall', async () => {
    const { maps, pins, server, timed, signalAfter } = await start(0)
    server.control.freeze()
    const { metadata } = await maps.create(A)
    const get = () => timed(maps.get('a', { ...CACHED, signal: signalAfter(2000) }))
    for (let poll = 0; poll < 20; poll++) await get()
    server.control.thaw()
    await get()
    await get()
    expect(pins.at(-1)).toBe(metadata.resourceVersion)
  })

  it('keeps its pin on a 504 a minute after an earlier stall has ended', async () => {
    const { clock, maps, list, pins, server, timed } = await start(5000)
    await maps.create(A)
    await timed(list())
    await clock.step(60_000)
    server.control.failNext({ status: 504, cause: 'ResourceVersionTooLarge', retryAfterSeconds: 1 })
    await timed(list())
    expect(pins).not.toContain(undefined)
  })

  it.each([5000, 12_000])('is not joined by a read with a deadline of %d ms', async (timeoutMs) => {
    const { clock, maps, list, timed } = await start(FROZEN)
    await maps.create(A)
    const both = Promise.all([list(), withDeadline(clock, { timeoutMs }, (signal) => list({ signal }))])
    expect((await timed(both)).error).toBeUndefined()
  })

  it('shares its attempts with identical reads', async () => {
    const { maps, list, pins, timed } = await start(6000)
    await maps.create(A)
    await timed(Promise.all([list(), list(), list()]))
    expect(pins).toHaveLength(2)
  })

  it.each([
    ['TimeoutError', [expect.stringMatching(/outlasts the lag/)]],
    ['AbortError', []],
  ])('warns after a timeout, but not after a cancellation: %s', async (name, expected) => {
    const { maps, list, timed, signalAfter, warnings } = await start(FROZEN)
    await maps.create(A)
    await timed(list({ signal: signalAfter(5000, name) }))
    expect(warnings).toEqual(expected)
  })

  it("is not used for a cache's later pages", async () => {
    const { maps, others, timed } = await start(FROZEN)
    await Promise.all([others.create(GENERATED), others.create(GENERATED)])
    expect(await timed(listAll(maps, {}, 1))).toMatchObject({ value: {}, ms: 25_000 })
  })
})

it('the error for a misplaced fallback says where it applies', () => {
  expect(() => new KubeClient({ baseURL: 'https://cluster.test', fallback: 'wait' } as never)).toThrow(
    'new FreshReadSession()',
  )
})
