// Examples in which a pin must not make a read fail, or outlast its cause. The stall checker combines such cases.
import { create } from 'axios'
import { describe, expect, it, onTestFinished } from 'vitest'
import { CONFIG_MAPS, settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import {
  BASE,
  CACHED_LIST,
  CACHED_OBJECT,
  LIST,
  OBJECT,
  PINNED_GET,
  setup,
  write,
} from '../../../test/support/stubs/scripted-session.ts'
import { NOT_YET, type Scripted, configMap, configMapList } from '../../../test/support/stubs/scripted.ts'
import { attachFreshRead } from '../../adapters/axios/axios.ts'
import { wrapFetch } from '../../adapters/fetch/fetch.ts'
import { KubeClient } from '../../api/kube-client.ts'
import { freshReadToken } from '../../integrations/middleware/token-middleware.ts'
import { type Clock, delay } from '../../lib/clock.ts'
import { withDeadline } from '../../lib/deadline.ts'
import { triesOf } from '../../failures/history.ts'
import { FreshReadSession } from '../fresh-read-session.ts'

const OK = configMap('a', '7')
const retryAfter = (status: number, seconds: number) => ({ status, headers: { 'retry-after': String(seconds) } })
const INITIALIZING = { ...retryAfter(429, 30), body: { kind: 'Status', message: 'storage is (re)initializing' } }

function timeoutSignal(clock: Clock, ms: number) {
  const controller = new AbortController()
  clock.setTimeout(() => controller.abort(new DOMException('Timed out', 'TimeoutError')), ms)
  return controller.signal
}

/** A session that has just written version 7. `read` returns a read's status or error, and its duration. */
async function start(...[script, options]: Parameters<typeof setup>) {
  const context = setup([OK, ...script], { warn() {}, ...options })
  const { clock, fetch } = context
  await fetch(LIST, write)
  const read = (url: string, limits: { timeoutMs?: number; signal?: AbortSignal } = {}) => {
    const startedAt = clock.now()
    const outcome = withDeadline(clock, limits, (signal) => fetch(url, { signal: signal ?? null }))
      .then(
        ({ status }) => status,
        ({ name }) => name,
      )
      .then((result) => `${result} after ${clock.now() - startedAt}`)
    return settle(clock, outcome)
  }
  return { ...context, read }
}

async function startMock(emulatedVersion = '1.37') {
  const cluster = await startCluster({ emulatedVersion })
  onTestFinished(cluster.close)
  const fetch = (url: string | URL | Request, init?: RequestInit) => cluster.fetch(new Request(url, init))
  const mapsOf = (session: FreshReadSession) =>
    new KubeClient({ baseURL: BASE, fetch, session }).resource('v1', 'configmaps', { namespace: 'default' })
  const poll = (session: FreshReadSession) =>
    settle(
      cluster.clock,
      wrapFetch(fetch, session)(CACHED_LIST).then((response) => response.json()),
    )
  return { ...cluster, mapsOf, poll }
}

describe('a pinned read still succeeds', () => {
  it.each<[string, Scripted[], string]>([
    ['a 504', [NOT_YET], '200 after 4000'],
    ['a rejection', [{ status: 400 }], '200 after 1000'],
  ])('if the consistent read after %s needs a retry', async (_, before, expected) => {
    const { read } = await start([...before, retryAfter(503, 1), OK])
    expect(await read(CACHED_OBJECT, { timeoutMs: 9000 })).toBe(expected)
  })

  it('if the consistent read after an abandoned attempt is throttled', async () => {
    const { read } = await start([NOT_YET, retryAfter(429, 1), { ...configMapList('7'), after: 3000 }])
    expect(await read(CACHED_LIST, { timeoutMs: 7000 })).toBe('200 after 4250')
  })

  it("and an abandoned attempt's response is not shared with a read that follows a later write", async () => {
    const { fetch, clock } = await start([{ ...OK, after: 1500 }, retryAfter(429, 3), configMap('a', '8')])
    void withDeadline(clock, { timeoutMs: 7000 }, (signal) => fetch(CACHED_OBJECT, { signal: signal! }))
    await clock.step(1000)
    await fetch(LIST, write)
    const response = await settle(clock, fetch(CACHED_OBJECT))
    expect(await response.json()).toMatchObject({ metadata: { resourceVersion: '8' } })
  })

  it.each(['wait', 'unpin', 'error'] as const)(
    'if an initializing cache accepts only lists with a limit, with fallback: %s',
    async (fallback) => {
      const respond = ({ searchParams }: URL) => (searchParams.has('limit') ? configMapList('7') : INITIALIZING)
      const { read } = await start([respond], { fallback })
      expect(await read(`${CACHED_LIST}&limit=500`)).toBe('200 after 0')
    },
  )

  it('if a gateway returns 502 while the retry budget is empty', async () => {
    const { read } = await start([{ status: 502, after: 2000 }, OK], { retryBudget: { capacity: 0 } })
    expect(await read(CACHED_OBJECT)).toBe('200 after 2250')
  })

  it('if an initializing cache responds in YAML', async () => {
    const headers = { 'retry-after': '30', 'content-type': 'application/yaml' }
    const { read } = await start([{ status: 429, headers, body: 'kind: Status' }, configMapList('7')])
    expect(await read(`${CACHED_LIST}&limit=500`)).toBe('200 after 0')
  })

  it('if an initializing cache returns 429 only for pinned lists', async () => {
    const { read } = await start([({ search }) => (search ? { ...INITIALIZING, after: 5 } : configMapList('7'))])
    expect(await read(CACHED_LIST)).toBe('200 after 30005')
  })

  it("with fallback: 'unpin' if one replica is healthy, and another is still stalled", async () => {
    const { read, clock } = await start([NOT_YET, OK, OK, NOT_YET, OK], { fallback: 'unpin' })
    for (const expected of ['200 after 250', '200 after 0', '200 after 250'])
      expect(await read(CACHED_OBJECT, { signal: timeoutSignal(clock, 2000) })).toBe(expected)
  })
})

describe('the sessions of freshReadToken()', () => {
  async function startService() {
    const mock = await startMock()
    const { clock, mapsOf } = mock
    const middleware = freshReadToken({ session: () => new FreshReadSession({ clock, fallback: 'unpin' }) })
    const createAndGet = (headers = {}) => {
      const response = middleware(new Request(BASE, { headers }), async (session) => {
        const maps = mapsOf(session)
        const { metadata } = await maps.create({ metadata: { generateName: 'a-' } })
        return Response.json(
          await maps.get(metadata!.name!, { resourceVersion: '0', signal: timeoutSignal(clock, 2000) }),
        )
      })
      return settle(clock, response).then(
        ({ status }) => status,
        ({ name }) => name,
      )
    }
    return { ...mock, createAndGet }
  }

  it("never time out during a stall with fallback: 'unpin'", async () => {
    const { kube, createAndGet } = await startService()
    kube.control.freeze()
    const outcomes = []
    for (let i = 0; i < 12; i++) outcomes.push(await createAndGet())
    expect(outcomes).toEqual(Array(12).fill(200))
  })

  it("each retry until the cache catches up with fallback: 'error'", async () => {
    const { kube, clock, mapsOf } = await startMock()
    kube.control.lag(4000)
    for (const name of ['a', 'b', 'c', 'd']) {
      const maps = mapsOf(new FreshReadSession({ clock, fallback: 'error' }))
      await maps.create({ metadata: { name } })
      expect(await settle(clock, maps.get(name, { resourceVersion: '0' }))).toMatchObject({ metadata: { name } })
    }
  })

  it('are not affected by a token that claims a write from the future', async () => {
    const { createAndGet, sent, clock } = await startService()
    const pins = { servers: { [BASE]: { configmaps: '999999' } }, version: 1 } as const
    const token = new FreshReadSession({ clock }).importPins(pins).toToken()
    expect(await createAndGet({ 'freshread-token': token })).toBe(200)
    await createAndGet()
    expect(sent.at(-1)).toContain('resourceVersion=')
  })
})

describe('pinning resumes', () => {
  it.each([30, 2000])('after a stall, if lists take %d ms', async (after) => {
    let version = 7
    const respond = ({ pathname }: URL) =>
      pathname.endsWith('/a') ? configMap('a', String(++version)) : { ...configMapList(String(version)), after }
    const { read, fetch, clock, queries } = await start([NOT_YET, respond])
    await read(CACHED_LIST, { signal: timeoutSignal(clock, 2000) })
    for (let i = 0; i < 35; i++) {
      await fetch(OBJECT, { ...write, method: 'PATCH' })
      await clock.step(2000)
      await read(CACHED_LIST)
    }
    expect(queries().slice(-6)).not.toContain('')
  })

  it('a minute after a transient 500', async () => {
    const { read, clock, queries } = await start([{ status: 500 }, OK])
    await read(CACHED_OBJECT)
    await clock.step(61_000)
    await read(CACHED_OBJECT)
    expect(queries().slice(1)).toEqual([PINNED_GET, '', PINNED_GET])
  })

  it("after a stalled cache has missed a list's version", async () => {
    const { clock, kube, mapsOf, poll, sent } = await startMock()
    const session = new FreshReadSession({ clock, warn() {} })
    await mapsOf(session).create({ metadata: { name: 'a' } })
    kube.control.freeze()
    await mapsOf(session).delete('a')
    for (let i = 0; i < 3; i++) await poll(session)
    kube.control.thaw()
    await clock.step(61_000)
    await poll(session)
    expect(sent.at(-1)).toContain('NotOlderThan')
  })

  it.each([
    ['wait', 33_000],
    ['unpin', 300],
  ] as const)(
    'and polls of an idle cache before Kubernetes 1.31 succeed with fallback: %s within %d ms',
    async (fallback, maxMs) => {
      const { clock, kube, mapsOf, poll } = await startMock('1.30')
      const session = new FreshReadSession({ clock, fallback, random: () => 0, warn() {} })
      await mapsOf(session).create({ metadata: { name: 'a' } })
      await mapsOf(session).delete('a')
      await kube.load({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'other', namespace: 'default' } })
      for (let i = 0; i < 5; i++) {
        const startedAt = clock.now()
        expect(await poll(session)).toMatchObject({ items: [] })
        expect(clock.now() - startedAt).toBeLessThanOrEqual(maxMs)
        await clock.step(40_000)
      }
    },
  )

  it.each([500, 5000])('and is not paused by a slow response body, with a signal of %d ms', async (timeoutMs) => {
    const { clock, session } = await start([])
    const fetch = wrapFetch(async (_, init) => {
      const gate = new TransformStream({ start: () => delay(clock, 1000, init?.signal) })
      const response = Response.json(OK.body)
      return new Response(response.body!.pipeThrough(gate), response)
    }, session)
    for (let i = 0; i < 3; i++)
      await settle(clock, fetch(CACHED_OBJECT, { signal: timeoutSignal(clock, timeoutMs) })).catch(() => {})
    expect(session.stats()).toMatchObject({ pinned: 3, unpin: 0 })
  })
})

describe('a Retry-After', () => {
  it('leaves time for its attempt, whatever the jitter', async () => {
    const { read } = await start([retryAfter(429, 8), { ...OK, after: 1200 }], { random: () => 0.999 })
    expect(await read(OBJECT, { timeoutMs: 10_000 })).toBe('200 after 9400')
  })

  it.each(['wait', 'unpin'] as const)('of an initializing cache is waited out with fallback: %s', async (fallback) => {
    const { read } = await start([{ ...INITIALIZING, after: 5 }, configMapList('7')], { fallback })
    expect(await read(`${CACHED_LIST}&limit=5&labelSelector=a`)).toBe('200 after 30005')
  })

  it('that grows slowly does not extend a call', async () => {
    const { read } = await start(Array.from({ length: 60 }, (_, index) => retryAfter(429, index + 1)))
    expect(await read(CACHED_OBJECT)).toBe('429 after 105000')
  })
})

describe('the error of a timeout', () => {
  const statusesOf = (error: unknown) => triesOf(error)?.map(({ status }) => status)

  it.each([
    ['between attempts', 500, [429]],
    ['during a later attempt', 1500, [429, 0]],
  ])('%s lists the attempts in triesOf()', async (_, ms, expected) => {
    const { fetch, clock } = setup([retryAfter(429, 1), { after: 5000 }])
    const result = fetch(LIST, { ...write, signal: timeoutSignal(clock, ms) }).catch(statusesOf)
    expect(await settle(clock, result)).toEqual(expected)
  })

  it('lists the attempts with axios, which replaces the error', async () => {
    const { session, clock } = setup([])
    const http = create({
      baseURL: BASE,
      adapter: async (config) => ({ ...retryAfter(429, 1), statusText: '', data: '', config }),
    })
    attachFreshRead(http, session)
    const result = http.post(CONFIG_MAPS, {}, { signal: timeoutSignal(clock, 500) }).catch(statusesOf)
    expect(await settle(clock, result)).toEqual([429])
  })

  it('lists the attempts of every call that shares the signal', async () => {
    const { fetch, clock } = setup([retryAfter(429, 1)])
    const init = { ...write, signal: timeoutSignal(clock, 500) }
    expect(await settle(clock, Promise.all([fetch(LIST, init), fetch(LIST, init)]).catch(statusesOf))).toEqual([
      429, 429,
    ])
  })

  it('lists no attempts if the signal also aborted a write whose outcome is unknown', async () => {
    const { fetch, clock } = setup([{ after: 5000 }, retryAfter(429, 1)])
    const init = { ...write, signal: timeoutSignal(clock, 500) }
    const results = Promise.all([1, 2].map(() => fetch(LIST, init).catch(statusesOf)))
    expect(await settle(clock, results)).toEqual([undefined, undefined])
  })
})
