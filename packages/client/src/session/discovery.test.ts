import { FakeClock } from '@freshread/core/testing'
import { create } from 'axios'
import ky from 'ky'
import { describe, expect, it } from 'vitest'
import { attachFreshRead } from '../adapters/axios/axios.ts'
import { wrapFetch } from '../adapters/fetch/fetch.ts'
import { KubeClient, type KubeClientOptions } from '../api/kube-client.ts'
import { triesOf } from '../failures/history.ts'
import { FreshReadSession } from './fresh-read-session.ts'
import type { RequestOptions, SessionOptions } from './options.ts'

const BASE = 'https://kube.test/k8s'

type Failure = () => Response
const refused: Failure = () => {
  throw new TypeError('fetch failed', { cause: Object.assign(new Error('refused'), { code: 'ECONNREFUSED' }) })
}
const status =
  (code: number, headers: HeadersInit = {}): Failure =>
  () =>
    new Response('no', { status: code, headers })
const throttled = status(429, { 'retry-after': '1', 'audit-id': '1' })

/** The server fails until `untilMs`. */
function start(failure: Failure, untilMs: number, options: SessionOptions = {}) {
  const clock = new FakeClock(0)
  const session = new FreshReadSession({ clock, random: () => 0, warn() {}, ...options })
  const times: number[] = []
  const fetch = async () => {
    times.push(clock.now())
    return clock.now() < untilMs ? failure() : Response.json({ kind: 'APIVersions' })
  }
  const client = (more?: KubeClientOptions) => new KubeClient({ baseURL: BASE, fetch, session, ...more })
  /** Resolves to the status, or to 0 without a response. */
  async function finish(call: Promise<object>) {
    let result: number | undefined
    void call.then(
      (response) => (result = Object(response).status ?? 200),
      (error) => (result = error.response?.status ?? 0),
    )
    while (result === undefined) await clock.step(250).then(() => new Promise(setImmediate))
    return result
  }
  return { clock, session, times, fetch, client, finish }
}

type Setup = ReturnType<typeof start>
type Get = (setup: Setup, path: string, freshRead?: RequestOptions) => Promise<object>

function attached(target: KubeClient | FreshReadSession, defaults = {}) {
  const http = create(defaults)
  attachFreshRead(http, target)
  return http
}

const ownAxios = ({ session, fetch }: Setup) => attached(session, { baseURL: BASE, adapter: 'fetch', env: { fetch } })

const THROUGH_CLIENT: Record<string, Get> = {
  'kube.fetch': ({ client }, path, freshRead = {}) => client().fetch(path, { freshRead }),
  "a derived session's kube.fetch": ({ client, session, clock }, path, freshRead = {}) =>
    client()
      .with({ session: new FreshReadSession({ clock, random: () => 0, warn: session.options.warn }) })
      .fetch(path, { freshRead }),
  axios: ({ client }, path, freshRead = {}) => attached(client({ waitForServerMs: 60_000 })).get(path, { freshRead }),
  ky: ({ client }, path, freshRead) => {
    const fetch = (request: RequestInfo | URL) => client().fetch(request, freshRead && { freshRead })
    return ky(BASE + path, { fetch, timeout: false, retry: 0 })
  },
}
const WITH_SESSION: Record<string, Get> = {
  fetch: ({ session, fetch }, path) => wrapFetch(fetch, session)(BASE + path),
  axios: (setup, path) => ownAxios(setup).get(path),
  "axios's child": (setup, path) => ownAxios(setup).create().get(path),
}
const typed: Get = ({ client }, path, options) => client().request({ method: 'GET', path }, options)

describe.each(Object.entries({ ...THROUGH_CLIENT, 'kube.request': typed }))('discovery through %s', (_, get) => {
  it.each(['/api', '/api/v1', '/apis/', '/apis/apps', '/apis/apps/v1?timeout=32s', '/openapi/v3/apis/apps/v1'])(
    'waits out an outage for %s',
    async (path) => {
      const setup = start(refused, 20_000)
      expect(await setup.finish(get(setup, path))).toBe(200)
    },
  )

  it('honours each Retry-After', async () => {
    const setup = start(status(429, { 'retry-after': '2' }), 5000)
    expect(await setup.finish(get(setup, '/apis'))).toBe(200)
    expect(setup.times.map((at) => at - setup.times[0]!)).toEqual([0, 2000, 4000, 6000])
  })

  it.each([
    ['ends halfway', () => new Response('{"kind', { headers: { 'content-type': 'application/json' } })],
    ['breaks', () => new Response(new ReadableStream({ pull: () => void refused() }))],
  ])('reads a body again if it %s', async (_name, failure) => {
    const setup = start(failure, 1)
    expect(await setup.finish(get(setup, '/apis'))).toBe(200)
    expect(setup.times).toHaveLength(2)
  })

  it('fails fast with waitForServerMs: 0', async () => {
    const setup = start(refused, Infinity)
    expect(await setup.finish(get(setup, '/api', { waitForServerMs: 0 }))).toBe(0)
    expect(setup.times.at(-1)).toBeLessThan(3000)
  })

  it.each(['/readyz', '/api/users', '/metrics'])('sends %s once', async (path) => {
    const setup = start(throttled, Infinity)
    expect(await setup.finish(get(setup, path))).toBe(429)
    expect(setup.times).toHaveLength(1)
  })
})

describe.each(Object.entries(THROUGH_CLIENT))('through %s', (_, get) => {
  it.each([refused, throttled])('/version gets at most five seconds', async (failure) => {
    const setup = start(failure, Infinity)
    await setup.finish(get(setup, '/version'))
    expect(setup.times.length).toBeGreaterThan(1)
    expect(setup.times.at(-1)! - setup.times[0]!).toBeLessThanOrEqual(5000)
  })

  it.each([{ waitForServerMs: 30_000 }, { maxWaitMs: 30_000 }])('/version waits with %o', async (options) => {
    const setup = start(refused, 20_000)
    expect(await setup.finish(get(setup, '/version', options))).toBe(200)
  })

  it.each([500, 503])("a dead aggregated API's %i is final", async (code) => {
    const setup = start(status(code), Infinity)
    expect(await setup.finish(get(setup, '/apis/metrics.k8s.io/v1beta1'))).toBe(code)
    expect(setup.times).toHaveLength(1)
  })

  it.each([
    ['/apis/apps/v1', {}],
    ['/apis/metrics.k8s.io/v1beta1', { 'retry-after': '1' }],
  ])('a 503 of %s with the headers %o is retried', async (path, headers) => {
    const setup = start(status(503, headers), 3000)
    expect(await setup.finish(get(setup, path))).toBe(200)
  })
})

it.each(['/version', '/apis/metrics.k8s.io/v1beta1'])('kube.request waits for %s', async (path) => {
  const setup = start(status(503), 20_000)
  expect(await setup.finish(typed(setup, path))).toBe(200)
})

describe.each(Object.entries(WITH_SESSION))('discovery through %s with only a session', (_, get) => {
  it.each([refused, status(503), status(429, { 'retry-after': '1' })])('may be for other software', async (failure) => {
    const setup = start(failure, 1000)
    expect(await setup.finish(get(setup, '/api'))).not.toBe(200)
    expect(setup.times).toHaveLength(1)
  })

  it("is retried after the API server's own 429", async () => {
    const setup = start(throttled, 3000)
    expect(await setup.finish(get(setup, '/api'))).toBe(200)
  })

  it('is retried for an entry of servers', async () => {
    const setup = start(refused, 20_000, { servers: [BASE] })
    expect(await setup.finish(get(setup, '/api'))).toBe(200)
  })

  it('is not retried for a server that servers omits', async () => {
    const setup = start(throttled, 3000, { servers: ['https://other.test'] })
    expect(await setup.finish(get(setup, '/api'))).toBe(429)
  })
})

it('is retried only by the outer of two adapters', async () => {
  const { session, fetch, times, finish, clock } = start(throttled, Infinity, { servers: [BASE], maxWaitMs: 3000 })
  const inner = wrapFetch(fetch, new FreshReadSession({ clock, servers: [BASE] }))
  await finish(wrapFetch((url) => inner(url), session)(`${BASE}/api`))
  expect(times).toEqual([0, 1000, 2000, 3000])
})

it("keeps its retries inside another request's headers function", async () => {
  const { client, finish } = start(throttled, 3000)
  const kube = client()
  const headers = async () => ({
    'x-kind': (await kube.request<{ kind: string }>({ method: 'GET', path: '/api' })).kind,
  })
  // A custom transport's first request starts the tracking of nested requests.
  await finish(kube.fetch('/readyz', { freshRead: false }))
  expect(await finish(client({ headers }).request({ method: 'GET', path: '/api' }))).toBe(200)
})

it('has a history, and ends when the session closes', async () => {
  const setup = start(throttled, Infinity, { servers: [BASE] })
  const failed = ownAxios(setup)
    .get('/api')
    .catch((error) => error)
  while (setup.times.length < 2) await setup.clock.step(500).then(() => new Promise(setImmediate))
  await setup.session.close()
  const error = await failed
  expect(error.isAxiosError).toBe(true)
  expect(triesOf(error)![0]).toMatchObject({ status: 429 })
  await expect(ownAxios(setup).get('/api')).rejects.toMatchObject({ code: 'ERR_CLIENT_CLOSED' })
})
