// Reads that do not wait for the server's 504: those with `fallback: 'unpin'`, or with a timeout below eight seconds.
import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it, vi } from 'vitest'
import {
  LIST_NOT_YET,
  NOT_YET,
  type Scripted,
  configMap,
  configMapList,
  scriptedFetch,
} from '../../../../test/support/stubs/scripted.ts'
import { BASE, CACHED_OBJECT, LIST, setup, write } from '../../../../test/support/stubs/scripted-session.ts'
import { KubeClient } from '../../../api/kube-client.ts'
import { Reconciles } from '../../../controller/reconciles.ts'
import { FreshReadSession } from '../../fresh-read-session.ts'
import type { RequestOptions, SessionOptions } from '../../options.ts'

type CallOptions = RequestOptions & { readonly signal?: AbortSignal }

const CACHED = { resourceVersion: '0' }
const UNPIN = { fallback: 'unpin' } as const

const isPinned = (url: URL) => url.searchParams.has('resourceVersion')
const resultOf = (url: URL, after = 0): Scripted => ({
  ...(url.pathname.endsWith('/a') ? configMap('a', '7') : configMapList('7')),
  after,
})
/** A consistent list waits for the cache before it reads etcd. */
const frozen = (url: URL): Scripted => (isPinned(url) ? NOT_YET : resultOf(url, url.pathname.endsWith('/a') ? 0 : 3000))

function abortAfter(clock: FakeClock, ms: number) {
  const controller = new AbortController()
  clock.setTimeout(() => controller.abort(), ms)
  return { signal: controller.signal }
}

/** A client that has just written the ConfigMap `a`. */
async function start(script: readonly (Scripted | typeof frozen)[], options: SessionOptions = {}) {
  const clock = new FakeClock(0)
  const warn = vi.fn()
  const session = new FreshReadSession({ clock, random: () => 0, share: true, warn, ...options })
  const server = scriptedFetch(clock, [configMap('a', '7'), ...script])
  const kube = new KubeClient({ baseURL: BASE, fetch: server.fetch, session })
  const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
  await maps.create({ metadata: { name: 'a' } })
  return {
    clock,
    warn,
    kube,
    maps,
    get: (call: CallOptions = {}) => maps.get('a', { ...CACHED, ...call }),
    list: (call: CallOptions = {}) => maps.list({ ...CACHED, ...call }).all(),
    /** Each attempt and its time, without the check for a rewind. */
    attempts: () =>
      server.sent
        .filter(({ method, url }) => method === 'GET' && !url.includes('limit=1'))
        .map(({ url, at }) => `${isPinned(new URL(url)) ? 'pinned' : 'plain'} ${at}`),
    /** Runs the clock, and returns how and when each call ended. */
    async outcomes(...calls: Promise<unknown>[]) {
      const ended = calls.map((call) =>
        call.then(
          () => `ok ${clock.now()}`,
          (error) => `${error.name === 'KubeError' ? error.code : error.name} ${clock.now()}`,
        ),
      )
      await clock.step(120_000)
      return Promise.all(ended)
    },
  }
}

describe('timeoutMs', () => {
  it.each([
    ['get', 300, ['pinned 0', 'plain 150']],
    ['get', 1000, ['pinned 0', 'plain 250']],
    ['get', 3001, ['pinned 0', 'plain 250']],
    ['get', 7900, ['pinned 0', 'plain 250']],
    ['get', 8000, ['pinned 0', 'plain 3000']],
    ['get', 12_000, ['pinned 0', 'pinned 4000', 'plain 7000']],
    ['list', 3300, ['pinned 0', 'plain 150']],
    ['list', 4000, ['pinned 0', 'plain 250']],
    ['list', 7900, ['pinned 0', 'plain 250']],
    ['list', 8000, ['pinned 0', 'plain 3000']],
    ['list', 16_000, ['pinned 0', 'pinned 4000', 'pinned 8000', 'plain 11000']],
  ] as const)(
    'ends the pinned attempts of a %s with %d ms in time, without a warning',
    async (verb, timeoutMs, expected) => {
      const client = await start([frozen])
      expect(await client.outcomes(client[verb]({ timeoutMs }))).toEqual([expect.stringMatching(/^ok/)])
      expect(client.attempts()).toEqual(expected)
      expect(client.warn).not.toHaveBeenCalled()
    },
  )

  it.each([
    [2500, 3100, 2550],
    [4700, 5000, 4950],
    [9900, 10_000, 9900],
  ])('lets a list succeed on a server that needs %d of %d ms', async (latencyMs, timeoutMs, endMs) => {
    const { list, clock, outcomes } = await start([(url) => resultOf(url, latencyMs)])
    const result = list({ timeoutMs }).then(() => expect(clock.pendingTimers).toBe(0))
    expect(await outcomes(result)).toEqual([`ok ${endMs}`])
  })

  it('abandons a pinned attempt that never ends', async () => {
    const { get, outcomes } = await start([(url) => resultOf(url, isPinned(url) ? 1e9 : 0)])
    expect(await outcomes(get({ timeoutMs: 5000 }))).toEqual(['ok 250'])
  })

  it('retries the consistent read that replaces an abandoned attempt', async () => {
    const { get, attempts, outcomes } = await start([NOT_YET, { status: 503 }, frozen])
    await outcomes(get({ timeoutMs: 5000 }))
    expect(attempts()).toEqual(['pinned 0', 'plain 250', 'plain 500'])
  })

  it('of a reconcile applies to a read that has its signal', async () => {
    const { list, clock, outcomes } = await start([frozen])
    const reconciles = new Reconciles(async (_, { signal }) => void (await list({ signal })), clock)
    const result = reconciles.attempt('a', { signal: new AbortController().signal, failures: 0 }, 5000)
    expect(await outcomes(result)).toEqual(['ok 3250'])
    expect(await result).toMatchObject({ ending: 'success' })
  })
})

describe("fallback: 'unpin'", () => {
  it.each(['get', 'list'] as const)('gives the pin of a %s 250 ms, for a session or a call', async (verb) => {
    for (const [session, call] of [
      [UNPIN, {}],
      [{}, UNPIN],
    ]) {
      const client = await start([frozen], session)
      await client.outcomes(client[verb](call))
      expect(client.attempts()).toEqual(['pinned 0', 'plain 250'])
    }
  })

  it('keeps the result of a pinned attempt that responds in time', async () => {
    const { get, attempts, outcomes } = await start([(url) => resultOf(url, 249)], UNPIN)
    expect(await outcomes(get())).toEqual(['ok 249'])
    expect(attempts()).toEqual(['pinned 0'])
  })

  it('tries the pin of each read during a stall', async () => {
    const { get, attempts, outcomes } = await start([frozen], UNPIN)
    await outcomes(get().then(() => get()))
    expect(attempts()).toEqual(['pinned 0', 'plain 250', 'pinned 250', 'plain 500'])
  })

  it('drops the pin at a 504 that arrives sooner', async () => {
    const { get, attempts, outcomes } = await start([{ ...NOT_YET, after: 20 }, frozen], UNPIN)
    await outcomes(get())
    expect(attempts()).toEqual(['pinned 0', 'plain 20'])
  })

  it('sends no consistent read after an abort', async () => {
    const { get, clock, attempts, outcomes } = await start([frozen], UNPIN)
    expect(await outcomes(get(abortAfter(clock, 100)))).toEqual(['AbortError 100'])
    expect(attempts()).toEqual(['pinned 0'])
  })

  it('reports the abandoned attempt, and leaves no timer', async () => {
    const { fetch, clock, session, events } = setup([configMap('a', '7'), frozen], UNPIN)
    await fetch(LIST, write)
    const onResponse = vi.fn()
    session.once('response', onResponse)
    const read = fetch(CACHED_OBJECT)
    await clock.step(250)
    expect((await read).status).toBe(200)
    expect(onResponse.mock.lastCall![0]).toMatchObject({ status: 0, error: { name: 'TimeoutError' } })
    expect(events).toEqual(['pin', 'unpin', 'retry'])
    expect(clock.pendingTimers).toBe(0)
  })

  it('discards the late response of a transport that ignores the signal', async () => {
    const clock = new FakeClock(0)
    const server = scriptedFetch(clock, [configMap('a', '7'), frozen])
    const responses: Response[] = []
    const fetch = (url: string, { method = 'GET' }: RequestInit) =>
      server.fetch(url, { method }).then((response) => (responses.push(response), response))
    const kube = new KubeClient({ baseURL: BASE, fetch, session: new FreshReadSession({ clock, ...UNPIN }) })
    const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
    await maps.create({ metadata: { name: 'a' } })
    const read = maps.get('a', CACHED)
    await clock.step(250)
    expect(await read).toMatchObject({ metadata: { name: 'a' } })
    await clock.step(3000)
    expect(responses.at(-1)).toMatchObject({ status: 504, bodyUsed: true })
  })
})

describe('a 429', () => {
  const throttled = (seconds: number): Scripted => ({ status: 429, headers: { 'retry-after': String(seconds) } })
  const behind = (seconds: number): Scripted => ({ ...LIST_NOT_YET, after: 0, headers: throttled(seconds).headers! })

  it.each([
    ['load', UNPIN, throttled(2)],
    ['load', { timeoutMs: 5000 }, throttled(2)],
    ['a lagging cache', UNPIN, behind(2)],
    ['a lagging cache', { timeoutMs: 5000 }, behind(2)],
  ])('for %s delays the consistent read with %j', async (_, options, response) => {
    const { get, attempts, outcomes } = await start([response, frozen])
    await outcomes(get(options))
    expect(attempts()).toEqual(['pinned 0', 'plain 2000'])
  })

  it("to a waiting read's last pinned attempt delays the consistent read", async () => {
    const { get, attempts, outcomes } = await start([behind(2), behind(2), frozen])
    await outcomes(get({ timeoutMs: 11_000 }))
    expect(attempts()).toEqual(['pinned 0', 'pinned 2000', 'plain 4000'])
  })

  it('is returned if its delay would exceed an explicit maxWaitMs', async () => {
    const { get, outcomes } = await start([behind(1), frozen])
    expect(await outcomes(get({ timeoutMs: 10_000, maxWaitMs: 0 }))).toEqual(['429 0'])
  })

  it('is returned if its delay would end after the deadline', async () => {
    const { get, outcomes } = await start([behind(6), frozen])
    expect(await outcomes(get({ timeoutMs: 5000 }))).toEqual(['429 0'])
  })
})

describe('shared reads', () => {
  it.each([
    [60_000, /^ok/],
    [undefined, /^ok/],
    [3500, /^ok/],
    [2500, /^TimeoutError/],
  ])("succeed within the second caller's timeoutMs if the first caller's is %s", async (timeoutMs, expected) => {
    const { list, outcomes } = await start([frozen])
    const lists = [timeoutMs, 5000].map((limit) => list({ timeoutMs: limit, maxWaitMs: 30_000 }))
    expect(await outcomes(...lists)).toEqual([expect.stringMatching(expected), expect.stringMatching(/^ok/)])
  })

  it.each([2000, 3000])('do not join a list of %d ms that would drop its pin too late', async (timeoutMs) => {
    const { list, outcomes } = await start([frozen])
    const lists = [timeoutMs, 3200].map((limit) => list({ timeoutMs: limit, maxWaitMs: 30_000 }))
    expect((await outcomes(...lists))[1]).toBe('ok 3100')
  })

  it('outlive a first caller that aborts, and end with the last caller', async () => {
    const { list, clock, attempts, outcomes } = await start([frozen], UNPIN)
    const listFor = (ms: number) => list(abortAfter(clock, ms))
    expect(await outcomes(listFor(2000), listFor(4000))).toEqual(['AbortError 2000', 'ok 3250'])
    expect(attempts()).toEqual(['pinned 0', 'plain 250'])

    const abandoned = Promise.allSettled([listFor(1000), listFor(2000)])
    await clock.step(2000)
    await abandoned
    expect(clock.pendingTimers).toBe(0)
  })

  it('keep the delay of a 429 when the first caller aborts', async () => {
    const { get, clock, attempts, outcomes } = await start([{ status: 429, headers: { 'retry-after': '2' } }, frozen])
    await outcomes(get({ timeoutMs: 5000, ...abortAfter(clock, 500) }), get({ timeoutMs: 5000 }))
    expect(attempts()).toEqual(['pinned 0', 'plain 2000'])
  })

  it('with equal timeoutMs drop their pin together', async () => {
    const { list, attempts, outcomes } = await start([frozen])
    const lists = [1, 2, 3].map(() => list({ timeoutMs: 5000 }))
    expect(await outcomes(...lists)).toEqual(['ok 3250', 'ok 3250', 'ok 3250'])
    expect(attempts()).toEqual(['pinned 0', 'plain 250'])
  })
})

it('a deadline that the session knew causes no warning', async () => {
  const { list, warn, outcomes } = await start([NOT_YET, LIST_NOT_YET])
  expect(await outcomes(list({ timeoutMs: 9000 }))).toEqual(['TimeoutError 9000'])
  expect(warn).not.toHaveBeenCalled()
})

it("the error for a call's readTimeoutMs suggests timeoutMs", async () => {
  const { kube } = await start([])
  await expect(kube.version({ readTimeoutMs: 5000 } as never)).rejects.toThrow('did you mean "timeoutMs"?')
})
