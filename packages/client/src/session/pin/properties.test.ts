// An example of each rule behind the properties in docs/internals/pin-states.md. The stall checker combines them.
import { create } from 'axios'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { CONFIG_MAPS, settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { BASE, LIST, OBJECT, PINNED_GET, setup, write } from '../../../test/support/stubs/scripted-session.ts'
import { NOT_YET, type Scripted, configMap, configMapList } from '../../../test/support/stubs/scripted.ts'
import { attachFreshRead } from '../../adapters/axios/axios.ts'
import { wrapFetch } from '../../adapters/fetch/fetch.ts'
import { KubeClient } from '../../api/kube-client.ts'
import { freshReadToken } from '../../integrations/middleware/token-middleware.ts'
import { type Clock, delay } from '../../lib/clock.ts'
import { withDeadline } from '../../lib/deadline.ts'
import { triesOf } from '../history.ts'
import { FreshReadSession } from '../fresh-read-session.ts'

const OK = configMap('a', '7')
const POLL = `${LIST}?resourceVersion=0`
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
      wrapFetch(fetch, session)(POLL).then((response) => response.json()),
    )
  return { ...cluster, mapsOf, poll }
}

describe('a pinned read still succeeds', () => {
  it.each<[string, Scripted[], string]>([
    ['two 504s', [NOT_YET, NOT_YET], '200 after 8000'],
    ['a rejection', [{ status: 400 }], '200 after 1000'],
  ])('if the consistent read after %s needs a retry', async (_, before, expected) => {
    const { read } = await start([...before, retryAfter(503, 1), OK])
    expect(await read(OBJECT)).toBe(expected)
  })

  it('if the consistent read is throttled while the abandoned attempt is silent', async () => {
    const { read } = await start([NOT_YET, retryAfter(429, 1), { ...configMapList('7'), after: 3000 }])
    expect(await read(LIST, { timeoutMs: 7000 })).toBe('200 after 4800')
  })

  it('if the abandoned attempt responds during a delay', async () => {
    const { read, clock } = await start([{ ...OK, after: 1500 }, retryAfter(429, 3)])
    expect(await read(OBJECT, { timeoutMs: 7000 })).toBe('200 after 1500')
    expect(clock.pendingTimers).toBe(0)
  })

  it("and an abandoned attempt's response is not shared with a read that follows a later write", async () => {
    const { fetch, clock } = await start([{ ...OK, after: 1500 }, retryAfter(429, 3), configMap('a', '8')])
    void withDeadline(clock, { timeoutMs: 7000 }, (signal) => fetch(OBJECT, { signal: signal! }))
    await clock.step(1000)
    await fetch(LIST, write)
    const response = await settle(clock, fetch(OBJECT))
    expect(await response.json()).toMatchObject({ metadata: { resourceVersion: '8' } })
  })

  it.each([Infinity, 0])(
    'if an initializing cache accepts only lists with a limit, with a pinTimeoutMs of %d',
    async (pinTimeoutMs) => {
      const respond = ({ searchParams }: URL) => (searchParams.has('limit') ? configMapList('7') : INITIALIZING)
      const { read } = await start([respond], { pinTimeoutMs })
      expect(await read(`${POLL}&limit=500`)).toBe('200 after 0')
    },
  )

  it("if a healthy cache's list outlasts the pin's time limit, and a list from etcd would time out", async () => {
    const { read } = await start([({ search }) => ({ ...configMapList('7'), after: search ? 900 : 2500 })])
    for (let i = 0; i < 3; i++) expect(await read(POLL, { timeoutMs: 2000 })).toBe('200 after 900')
  })

  it('if a hedged attempt is merely slow', async () => {
    const { read, clock } = await start([NOT_YET, { ...OK, after: 850 }])
    await read(OBJECT)
    expect(await read(OBJECT, { signal: timeoutSignal(clock, 1000) })).toBe('200 after 850')
  })

  it('if a gateway returns 502 while the retry budget is empty', async () => {
    const { read } = await start([{ status: 502, after: 2000 }, OK], { retryBudget: { capacity: 0 } })
    expect(await read(OBJECT)).toBe('200 after 2250')
  })

  it('if an initializing cache responds in YAML', async () => {
    const headers = { 'retry-after': '30', 'content-type': 'application/yaml' }
    const { read } = await start([{ status: 429, headers, body: 'kind: Status' }, configMapList('7')])
    expect(await read(`${POLL}&limit=500`)).toBe('200 after 0')
  })

  it('if an initializing cache returns 429 only for pinned lists', async () => {
    const { read } = await start([({ search }) => (search ? { ...INITIALIZING, after: 5 } : configMapList('7'))])
    expect(await read(LIST)).toBe('200 after 30005')
  })

  it('if a healthy replica has closed the breaker, and another is still stalled', async () => {
    const newer = configMap('a', '8')
    const { read, fetch, clock } = await start([NOT_YET, newer, newer, NOT_YET, newer])
    await read(OBJECT, { signal: timeoutSignal(clock, 2000) })
    await clock.step(5000)
    await fetch(LIST, write)
    await read(OBJECT)
    expect(await read(OBJECT, { signal: timeoutSignal(clock, 2000) })).toBe('200 after 250')
  })
})

describe('the sessions of freshReadToken()', () => {
  async function startService() {
    const mock = await startMock()
    const { clock, mapsOf } = mock
    const middleware = freshReadToken({ session: () => new FreshReadSession({ clock, warn() {} }) })
    const createAndGet = (headers = {}, query = {}) => {
      const response = middleware(new Request(BASE, { headers }), async (session) => {
        const maps = mapsOf(session)
        const { metadata } = await maps.create({ metadata: { generateName: 'a-' } })
        return Response.json(await maps.get(metadata!.name!, { ...query, signal: timeoutSignal(clock, 2000) }))
      })
      return settle(clock, response).then(
        ({ status }) => status,
        ({ name }) => name,
      )
    }
    return { ...mock, createAndGet }
  }

  it('time out only on the first read of a stall', async () => {
    const { kube, createAndGet } = await startService()
    kube.control.freeze()
    const outcomes = []
    for (let i = 0; i < 12; i++) outcomes.push(await createAndGet())
    expect(outcomes).toEqual(['TimeoutError', ...Array(11).fill(200)])
  })

  it("each retry until the cache catches up with fallback: 'error'", async () => {
    const { kube, clock, mapsOf } = await startMock()
    const shared = new FreshReadSession()
    kube.control.lag(4000)
    for (const name of ['a', 'b', 'c', 'd']) {
      const maps = mapsOf(new FreshReadSession({ clock, fallback: 'error' }).shareCapabilitiesWith(shared))
      await maps.create({ metadata: { name } })
      expect(await settle(clock, maps.get(name))).toMatchObject({ metadata: { name } })
    }
  })

  it('are not affected by a token that claims a write from the future', async () => {
    const { createAndGet, sent, clock } = await startService()
    const pins = { servers: { [BASE]: { configmaps: '999999' } }, version: 1 } as const
    const token = new FreshReadSession({ clock }).importPins(pins).toToken()
    expect(await createAndGet({ 'freshread-token': token }, { resourceVersion: '0' })).toBe(200)
    await createAndGet()
    expect(sent.at(-1)).toContain('resourceVersion=')
  })
})

describe('pinning resumes', () => {
  it.each([
    [30, POLL],
    [2000, POLL],
    [500, LIST],
  ])('after a stall, if lists take %d ms', async (after, url) => {
    let version = 7
    const respond = ({ pathname }: URL) =>
      pathname.endsWith('/a') ? configMap('a', String(++version)) : { ...configMapList(String(version)), after }
    const { read, fetch, clock, queries } = await start([NOT_YET, respond])
    await read(POLL, { signal: timeoutSignal(clock, 2000) })
    for (let i = 0; i < 35; i++) {
      await fetch(OBJECT, { ...write, method: 'PATCH' })
      await clock.step(2000)
      await read(url)
    }
    expect(queries().slice(-6)).not.toContain('')
  })

  it('if a probe responds just after the consistent read', async () => {
    const newer = configMap('a', '8')
    const { read, fetch, clock, queries } = await start([
      NOT_YET,
      newer,
      { ...newer, after: 60 },
      { ...newer, after: 40 },
      newer,
    ])
    await read(OBJECT, { signal: timeoutSignal(clock, 2000) })
    await clock.step(5000)
    await fetch(LIST, write)
    expect(await read(OBJECT)).toBe('200 after 50')
    await read(OBJECT)
    expect(queries().at(-1)).toBe('?resourceVersion=8')
  })

  it('a minute after a transient 500', async () => {
    const { read, clock, queries } = await start([{ status: 500 }, OK], { plainReads: 'pin' })
    await read(OBJECT)
    await clock.step(61_000)
    await read(OBJECT)
    expect(queries().slice(1)).toEqual([PINNED_GET, '', PINNED_GET])
  })

  it("after a stalled cache has missed a list's version, without a warning", async () => {
    const { clock, kube, mapsOf, poll, sent } = await startMock()
    const session = new FreshReadSession({ clock })
    await mapsOf(session).create({ metadata: { name: 'a' } })
    kube.control.freeze()
    await mapsOf(session).delete('a')
    for (let i = 0; i < 3; i++) await poll(session)
    kube.control.thaw()
    await clock.step(61_000)
    await poll(session)
    expect(sent.at(-1)).toContain('NotOlderThan')
  })

  it.each([Infinity, 250])(
    'or the session warns once that lists scan etcd if the cache is idle, with a pinTimeoutMs of %d',
    async (pinTimeoutMs) => {
      const { clock, kube, mapsOf, poll } = await startMock('1.30')
      const warn = vi.fn()
      const session = new FreshReadSession({ clock, warn, pinTimeoutMs })
      await mapsOf(session).create({ metadata: { name: 'a' } })
      await mapsOf(session).delete('a')
      await kube.load({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'other', namespace: 'default' } })
      for (let i = 0; i < 2; i++) await poll(session)
      for (let i = 0; i < 5; i++) {
        await clock.step(40_000)
        const startedAt = clock.now()
        await poll(session)
        expect(clock.now() - startedAt).toBeLessThanOrEqual(300)
      }
      expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('scans etcd'))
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
      await settle(clock, fetch(OBJECT, { signal: timeoutSignal(clock, timeoutMs) })).catch(() => {})
    expect(session.stats()).toMatchObject({ pinned: 3, unpin: 0 })
  })
})

describe('a Retry-After', () => {
  it('leaves time for its attempt, whatever the jitter', async () => {
    const { read } = await start([retryAfter(429, 8), { ...OK, after: 1200 }], { random: () => 0.999 })
    expect(await read(OBJECT, { timeoutMs: 10_000 })).toBe('200 after 9400')
  })

  it.each([Infinity, 250])('of an initializing cache is waited out with a pinTimeoutMs of %d', async (pinTimeoutMs) => {
    const { read } = await start([{ ...INITIALIZING, after: 5 }, configMapList('7')], { pinTimeoutMs })
    expect(await read(`${POLL}&limit=5&labelSelector=a`)).toBe('200 after 30005')
  })

  it('of an abandoned attempt applies to the next retry', async () => {
    const { read } = await start([{ ...retryAfter(429, 4), after: 900 }, { status: 503, after: 200 }, OK])
    expect(await read(OBJECT, { timeoutMs: 7000 })).toBe('200 after 4900')
  })

  it('of an abandoned attempt extends a delay that has already begun', async () => {
    const { read } = await start([{ ...retryAfter(429, 4), after: 900 }, { status: 503 }, OK])
    expect(await read(OBJECT, { timeoutMs: 7000 })).toBe('200 after 4900')
  })

  it('that grows slowly extends a call only during its first two minutes', async () => {
    const { read } = await start(Array.from({ length: 60 }, (_, index) => retryAfter(429, index + 1)))
    expect(await read(OBJECT)).toBe('429 after 136000')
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
