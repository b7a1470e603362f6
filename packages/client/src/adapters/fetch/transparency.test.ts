import { Readable } from 'node:stream'
import * as undici from 'undici'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import {
  POD,
  PODS,
  POD_LIST,
  type RecordingServer,
  type Reply,
  gzipped,
  record,
  reply,
  startRecordingServer,
  throttled,
  truncated,
  instantSession,
  pinnedSession,
} from '../../../test/support/stubs/recording-server.ts'
import type { FreshReadSession } from '../../session/fresh-read-session.ts'
import { wrapFetch } from './fetch.ts'
import { freshReadInterceptor } from '../undici/undici.ts'

let server: RecordingServer
beforeEach(async () => {
  server = await startRecordingServer()
  return server.close
})

type Platform = Pick<typeof globalThis, 'fetch' | 'Request' | 'Response'>
type Call = (platform: Platform, url: string) => Promise<Response>

const ofUndici = undici as unknown as Platform
const intercepted = (session: FreshReadSession) => new undici.Agent().compose(freshReadInterceptor(session))
const post = (body: unknown) => ({ method: 'POST', body, duplex: 'half' }) as RequestInit
const get: Call = ({ fetch }, url) => fetch(`${url}/a`)
const redirect = reply(302, '', { location: '/login' })

const cases: [string, Call, ...Reply[]][] = [
  ['a URL object', ({ fetch }, url) => fetch(new URL(`${url}?labelSelector=a%3Db+c`))],
  ['null options', ({ fetch }, url) => fetch(url, null as never)],
  ['inherited options', ({ fetch }, url) => fetch(`${url}/a`, Object.create({ method: 'DELETE' }))],
  ['a Request as options', ({ fetch, Request }, url) => fetch(url, new Request(url, { headers: { a: '1' } }))],
  ['a Request', ({ fetch, Request }, url) => fetch(new Request(url, { headers: { a: '1' }, cache: 'no-store' }))],
  ['a Request with a referrer', ({ fetch, Request }, url) => fetch(new Request(url, { referrer: url }))],
  ['a Request with a body', ({ fetch, Request }, url) => fetch(new Request(url, post('{}')))],
  [
    'a cleared signal',
    ({ fetch, Request }, url) => fetch(new Request(url, { signal: AbortSignal.abort() }), { signal: null }),
  ],
  ['an aborted signal', ({ fetch }, url) => fetch(url, { signal: AbortSignal.abort(new RangeError('stop')) })],
  ['headers from an iterator', ({ fetch }, url) => fetch(url, { headers: new Map([['a', '1']]).entries() as never })],
  [
    'headers changed after the call',
    ({ fetch }, url) => {
      const headers = { authorization: 'alice' }
      const response = fetch(url, { headers })
      headers.authorization = 'bob'
      return response
    },
  ],
  ['a Blob body', ({ fetch }, url) => fetch(url, post(new Blob(['a: 1'], { type: 'application/yaml' })))],
  [
    'a streamed body, which is never resent',
    ({ fetch }, url) => fetch(url, post(Readable.from([Buffer.from('{}')]))),
    throttled,
  ],
  ['a GET with a body', ({ fetch }, url) => fetch(url, { ...post('{}'), method: 'GET' })],
  ['HEAD', ({ fetch }, url) => fetch(url, { method: 'HEAD' })],
  ['a redirect', get, redirect],
  ['a manual redirect', ({ fetch }, url) => fetch(url, { redirect: 'manual' }), redirect],
  ['a forbidden redirect', ({ fetch }, url) => fetch(url, { redirect: 'error' }), redirect],
  ['a failed integrity check', ({ fetch }, url) => fetch(url, { integrity: 'sha256-AAAA' })],
  ['a compressed object', get, gzipped(POD)],
  ['a compressed list', ({ fetch }, url) => fetch(url), gzipped(POD_LIST)],
  ['corrupt compression', ({ fetch }, url) => fetch(url), reply(200, 'not gzip', { 'content-encoding': 'gzip' })],
  ['a large list', ({ fetch }, url) => fetch(url), reply(200, { ...POD_LIST, padding: 'x'.repeat(500_000) })],
  ['several cookies', get, reply(200, POD, { 'set-cookie': ['a=1', 'b=2'] })],
  ...[204, 304, 403, 404].map((status): [string, Call, Reply] => [`status ${status}`, get, reply(status)]),
  ['status 999 for a write, which is not retried', ({ fetch }, url) => fetch(url, post('{}')), reply(999)],
]

describe.each<[string, Platform, (session: FreshReadSession) => typeof fetch]>([
  ['session.fetch', globalThis, (session) => session.fetch],
  ["wrapFetch with undici's fetch", ofUndici, (session) => wrapFetch(ofUndici.fetch, session)],
  [
    'the undici interceptor',
    ofUndici,
    (session) => (input, init) =>
      ofUndici.fetch(new ofUndici.Request(input, init), { dispatcher: intercepted(session) } as RequestInit),
  ],
])('%s', (adapter, platform, connect) => {
  const isInterceptor = adapter.includes('interceptor')
  // Passing the dispatcher as an option is what resets the referrer.
  const applicable = cases.filter(([name]) => !isInterceptor || !name.includes('referrer'))

  it.each(applicable)('behaves like plain fetch for %s', async (_, call, ...replies) => {
    const { Request, Response } = platform
    const run = (fetch: Platform['fetch']) =>
      record(server, replies, async () => {
        const response = await call({ fetch, Request, Response }, server.url + PODS)
        const { status, statusText, ok, type, redirected, url, headers, bodyUsed } = response.clone()
        expect(response.constructor).toBe(Response)
        return [
          status,
          statusText,
          ok,
          type,
          redirected,
          url.split('?')[0],
          [...headers],
          bodyUsed,
          await response.text(),
        ]
      })
    expect(await run(connect(await pinnedSession(server)))).toEqual(await run(platform.fetch))
  })

  it('pins a Request with resourceVersion=0', async () => {
    const fetch = connect(await pinnedSession(server))
    await fetch(new platform.Request(`${server.url}${PODS}/a?resourceVersion=0`, { headers: { a: '1' } }))
    expect(server.requests).toMatchObject([{ url: `${PODS}/a?resourceVersion=7`, headers: { a: '1' } }])
  })

  it.each([
    [`${PODS}/a`, POD],
    [PODS, POD_LIST],
  ])('learns the version from a compressed response to %s', async (path, body) => {
    const fetch = connect(instantSession())
    server.replies.push(gzipped(body))
    await (await fetch(server.url + path)).text()
    await fetch(`${server.url}${path}?resourceVersion=0`)
    expect(server.requests[1]!.url).toContain('resourceVersion=7')
  })

  it('resends a throttled write with its body', async () => {
    server.replies.push(throttled)
    await connect(instantSession())(server.url + PODS, post('{"a":1}'))
    expect(server.requests.map(({ body }) => body)).toEqual(['{"a":1}', '{"a":1}'])
  })

  it('retries a truncated object', async () => {
    server.replies.push(truncated)
    expect(await (await connect(instantSession())(`${server.url}${PODS}/a`)).json()).toEqual(POD)
  })

  it.each([
    ['GET', '/api/v1/events'],
    ['GET', '/api/v1/chats/1'],
    ['POST', '/api/v1/chats'],
  ])('streams server-sent events from %s %s, and disconnects on cancel', async (method, path) => {
    const closed = Promise.withResolvers()
    server.replies.push((response) =>
      response.on('close', closed.resolve).writeHead(200, { 'content-type': 'text/event-stream' }).write('data: 1\n\n'),
    )
    const { body } = await connect(instantSession())(server.url + path, { method })
    const reader = body!.getReader({ mode: 'byob' })
    expect(new TextDecoder().decode((await reader.read(new Uint8Array(64))).value)).toBe('data: 1\n\n')
    await reader.cancel()
    await closed.promise
  })

  it('keeps the pins of clusters apart that a header selects', async () => {
    const fetch = connect(instantSession())
    const cluster = (name: string) => ({ headers: { 'Backstage-Kubernetes-Cluster': name } })
    await fetch(server.url + PODS, { ...post('{}'), ...cluster('one') })
    for (const name of ['two', 'one']) await fetch(`${server.url}${PODS}/a?resourceVersion=0`, cluster(name))
    expect(server.requests.map(({ url }) => url)).toEqual([
      PODS,
      `${PODS}/a?resourceVersion=0`,
      `${PODS}/a?resourceVersion=7`,
    ])
  })
})

it("keeps a Request's dispatcher after a write, also for retries", async () => {
  const dispatcher = new undici.Agent()
  const dispatch = vi.spyOn(dispatcher, 'dispatch')
  const fetch = wrapFetch(undici.fetch, await pinnedSession(server))
  for (const init of [{}, { method: 'POST', body: '{}' }]) {
    server.replies.push(throttled)
    await fetch(new undici.Request(server.url + PODS, { ...init, dispatcher }))
  }
  expect(dispatch).toHaveBeenCalledTimes(4)
})

it('shares reads through a custom fetch only on request', async () => {
  const custom: typeof fetch = (input, init) => fetch(input, init)
  const count = async (fetch: typeof custom) => {
    await Promise.all([fetch(server.url + PODS), fetch(server.url + PODS)])
    return server.requests.splice(0).length
  }
  expect(await count(wrapFetch(fetch, instantSession()))).toBe(1)
  expect(await count(wrapFetch(custom, instantSession()))).toBe(2)
  expect(await count(wrapFetch(custom, instantSession({ share: true })))).toBe(1)
})

describe('undici.request', () => {
  it.each<object>([
    { query: { labelSelector: 'a=b c', limit: 5 } },
    { headers: ['a', '1', 'a', '2'] },
    { headers: new Map([['a', ['1', '2']]]) },
    { method: 'POST', body: Buffer.from('{}') },
    { responseHeaders: 'raw' },
    { headers: { 'bad name': '1' } },
  ])('behaves the same with the interceptor for %o', async (options) => {
    const run = (dispatcher: undici.Dispatcher) =>
      record(server, [], async () => {
        const { statusCode, headers, body } = await undici.request(server.url + PODS, { ...options, dispatcher })
        return [statusCode, headers, await body.text()]
      })
    expect(await run(intercepted(await pinnedSession(server)))).toEqual(await run(new undici.Agent()))
  })

  it('pins through a Pool, whose requests have no origin', async () => {
    const pool = new undici.Pool(server.url).compose(freshReadInterceptor(await pinnedSession(server)))
    await pool.request({ method: 'GET', path: `${PODS}/a`, query: { resourceVersion: 0 } })
    expect(server.requests).toMatchObject([{ url: `${PODS}/a?resourceVersion=7` }])
  })

  it('names the required version if undici composes it without an origin', () => {
    expect(() => freshReadInterceptor(instantSession())(() => true)).toThrow('undici 8.10.2 or later')
  })
})
