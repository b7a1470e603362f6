import { createServer, type RequestListener } from 'node:http'
import { FakeClock } from '@freshread/core/testing'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { item, manualServer } from '../../../test/support/stubs/manual-server.ts'
import { configMap, scriptedFetch } from '../../../test/support/stubs/scripted.ts'
import type { KubeClient } from '../../api/kube-client.ts'
import { wrapFetch } from '../../adapters/fetch/fetch.ts'
import { KubeCache } from '../../cache/views/kube-cache.ts'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import { freshReadToken } from './token-middleware.ts'
import { listenOnLoopback } from '../../../../../test/support/net/listen.ts'

const MAPS = 'https://h/api/v1/namespaces/default/configmaps'
const clock = new FakeClock(0)

/** What a service does: a POST writes, a GET reads. Answers the URL that the read was sent to. */
async function serve(session: FreshReadSession, method: string): Promise<Response> {
  const server = scriptedFetch(clock, [configMap('a', '7')])
  const fetch = wrapFetch(server.fetch, session)
  if (method === 'POST') await fetch(MAPS, { method, body: '{}' })
  else await fetch(`${MAPS}/a?resourceVersion=0`)
  return new Response(server.sent[0]!.url)
}

/** The same service, behind each kind of middleware. */
type Service = (method: string, headers?: Record<string, string>) => Promise<Response>
const services: readonly [string, () => Promise<Service>][] = [
  [
    'fetch',
    async () => {
      const token = freshReadToken({ session: () => new FreshReadSession({ clock, warn: () => {} }) })
      return (method, headers = {}) =>
        token(new Request('http://service/', { method, headers }), (session) => serve(session, method))
    },
  ],
  [
    'Node',
    async () => {
      const token = freshReadToken({ session: () => new FreshReadSession({ clock, warn: () => {} }) })
      const listener: RequestListener = (request, response) =>
        token(request, response, () => {
          const { freshRead } = request as unknown as { freshRead: FreshReadSession }
          response.setHeader('set-cookie', 'mine=1')
          void serve(freshRead, request.method!).then(async (answer) => response.end(await answer.text()))
        })
      const server = createServer(listener)
      const port = await listenOnLoopback(server)
      open.push(() => server.close())
      return (method, headers = {}) => fetch(`http://127.0.0.1:${port}/`, { method, headers })
    },
  ],
]
const open: (() => void)[] = []
afterEach(() => {
  for (const close of open.splice(0)) close()
})

it('leaves an answer as it is when the session knows nothing', async () => {
  const answer = new Response('hello')
  const token = freshReadToken()
  expect(await token(new Request('http://service/'), () => answer)).toBe(answer)
})

describe.each(services)('freshReadToken on %s', (name, start) => {
  it('has the page after a write read it, in another process', async () => {
    const [one, other] = [await start(), await start()]
    const written = await one('POST')
    const cookies = written.headers.getSetCookie()
    expect(cookies).toHaveLength(name === 'Node' ? 2 : 1)
    expect(cookies.at(-1)).toMatch(/^freshread=[\w+/=]+; Path=\/; HttpOnly/)
    const cookie = `theme=dark; ${cookies.at(-1)!.split(';')[0]!}`
    expect(await (await other('GET', { cookie })).text()).toBe(`${MAPS}/a?resourceVersion=7`)
    expect(await (await other('GET')).text()).toBe(`${MAPS}/a?resourceVersion=0`)
  })

  it('hands it on between services by a header', async () => {
    const [one, other] = [await start(), await start()]
    const token = (await one('POST')).headers.get('freshread-token')!
    const read = await other('GET', { 'freshread-token': token })
    expect(await read.text()).toBe(`${MAPS}/a?resourceVersion=7`)
    expect(read.headers.getSetCookie().filter((cookie) => cookie.startsWith('freshread'))).toEqual([])
  })

  it('ignores what is no token', async () => {
    const service = await start()
    expect(await (await service('GET', { 'freshread-token': 'xx!' })).text()).toBe(`${MAPS}/a?resourceVersion=0`)
  })
})

it.each([
  [[{ 'Set-Cookie': ['a=1', 'b=2'] }]],
  [['Created', ['set-cookie', 'a=1', 'Set-Cookie', 'b=2']]],
  [
    [
      undefined,
      [
        ['set-cookie', 'a=1'],
        ['set-cookie', 'b=2'],
      ],
    ],
  ],
])('keeps its cookie beside those given to writeHead(201, ...%j)', async (args) => {
  const server = createServer((request, response) =>
    freshReadToken()(request, response, async () => {
      await serve((request as unknown as Express.Request).freshRead, 'POST')
      response.writeHead(201, ...(args as [])).end()
    }),
  )
  const port = await listenOnLoopback(server)
  open.push(() => server.close())
  const { headers } = await fetch(`http://127.0.0.1:${port}/`)
  expect(headers.getSetCookie()).toEqual(['a=1', 'b=2', expect.stringMatching(/^freshread=v2_/)])
})

it('merges repeated, quoted and percent-encoded tokens, and warns once about invalid ones', async () => {
  const warn = vi.fn()
  const middleware = freshReadToken({ session: () => new FreshReadSession({ warn }) })
  const token = (resource: string) => btoa(JSON.stringify({ h: { [resource]: '7' } }))
  const headers = {
    'freshread-token': `bad!, ${token('a')}, %`,
    cookie: `freshread="${token('b')}"; freshread=${encodeURIComponent(token('cc'))}`,
  }
  const response = await middleware(new Request('http://service/', { headers }), (session) =>
    Response.json(session.exportPins().servers),
  )
  expect(await response.json()).toEqual({ h: { a: '7', b: '7', cc: '7' } })
  expect(warn).toHaveBeenCalledOnce()
})

it.each([
  ['PUT', 409, true],
  ['DELETE', 404, true],
  ['GET', 404, false],
])('after a %s that returned %i, sets the cookie: %s', async (method, status, isSet) => {
  const refuse = async () => Response.json({ kind: 'Status', code: status }, { status })
  const response = await freshReadToken()(new Request('http://app.test/'), (session) =>
    wrapFetch(refuse, session)('https://kube.test/api/v1/namespaces/default/configmaps/a', { method }),
  )
  expect(response.headers.has('set-cookie')).toBe(isSet)
})

/** Sends a write through the middleware as a browser would, and returns the response's headers. */
async function writeWithCookie(previous: Headers | undefined, name: string, version: number): Promise<Headers> {
  const cookie = previous?.get('set-cookie')?.split(';')[0] ?? ''
  const server = scriptedFetch(clock, [configMap(name, String(version))])
  const response = await freshReadToken()(new Request('http://service/', { headers: { cookie } }), async (session) => {
    await wrapFetch(server.fetch, session)(MAPS, { method: 'POST', body: '{}' })
    return new Response()
  })
  return response.headers
}

it("leaves almost half of a proxy's 4 kB for other response headers", async () => {
  let headers: Headers | undefined
  const sizes: number[] = []
  for (let version = 1; version <= 100; version++) {
    headers = await writeWithCookie(headers, `map-${version}`, version)
    sizes.push([...headers].join('\r\n').length)
  }
  expect(Math.max(...sizes)).toBeLessThan(2200)
})

it('renews the cookie after a write that leaves the token unchanged', async () => {
  const servers = { ['x'.repeat(2000)]: { pods: '7' } }
  const token = new FreshReadSession().importPins({ version: 1, servers }).toToken()
  const collection = async () => Response.json({ kind: 'Status', status: 'Success' })
  const request = new Request('http://service/', { headers: { cookie: `freshread=${token}` } })
  const response = await freshReadToken()(request, (session) =>
    wrapFetch(collection, session)(`https://${'x'.repeat(2000)}/api/v1/namespaces/a/pods`, { method: 'DELETE' }),
  )
  expect(response.headers.get('set-cookie')).toContain(`freshread=${token};`)
})

describe('a request with many tokens', () => {
  async function tokensOfWrites(count: number): Promise<string[]> {
    const writes = Array.from({ length: count }, (_, index) => writeWithCookie(undefined, 'a', index + 1))
    return (await Promise.all(writes)).map((headers) => headers.get('freshread-token')!)
  }

  function read(tokens: readonly string[], cookie = ''): Promise<Response> {
    const headers = { 'freshread-token': tokens.join(), cookie }
    return freshReadToken()(new Request('http://service/', { headers }), (session) => serve(session, 'GET'))
  }

  it('is pinned by eight, however often they are repeated', async () => {
    const tokens = await tokensOfWrites(8)
    expect(await (await read(tokens, `freshread=${tokens[0]}`)).text()).toBe(`${MAPS}/a?resourceVersion=8`)
  })

  it('reads consistently with nine', async () => {
    expect(await (await read(await tokensOfWrites(9))).text()).toBe(`${MAPS}/a`)
  })

  const invalidTokens = (count: number): string[] => Array.from({ length: count }, (_, index) => `invalid${index}`)

  it('stays pinned if the further tokens are invalid', async () => {
    const tokens = [...(await tokensOfWrites(8)), ...invalidTokens(9)]
    expect(await (await read(tokens)).text()).toBe(`${MAPS}/a?resourceVersion=8`)
  })

  it('reads consistently if there are too many to check', async () => {
    expect(await (await read([...(await tokensOfWrites(8)), ...invalidTokens(33)])).text()).toBe(`${MAPS}/a`)
  })

  it('reads consistently if the ninth is its cookie', async () => {
    const tokens = await tokensOfWrites(9)
    expect(await (await read(tokens.slice(0, 8), `freshread=${tokens[8]}`)).text()).toBe(`${MAPS}/a`)
  })

  it('returns a token that keeps the next request consistent', async () => {
    const { headers } = await read(await tokensOfWrites(9))
    expect(await (await read([headers.get('freshread-token')!])).text()).toBe(`${MAPS}/a`)
  })

  it('does not get a stale object from a KubeCache', async () => {
    const { maps, overrides } = manualServer()
    const cache = new KubeCache()
    onTestFinished(() => cache.close())
    overrides.set('list', () => Response.json({ metadata: { resourceVersion: '10' }, items: [item('a', 5)] }))
    const view = cache.of(maps, { watchList: false })
    await view.list()
    for (const verb of ['get', 'write'] as const) overrides.set(verb, () => Response.json(item('a', 11)))
    const writer = new FreshReadSession()
    await (maps.client as KubeClient)
      .with({ session: writer })
      .resource('v1', 'configmaps', { namespace: 'default' })
      .patch('a', {})
    const others = Array.from({ length: 8 }, (_, index) =>
      new FreshReadSession()
        .importPins({
          version: 1,
          servers: { [Object.keys(writer.exportPins().servers)[0]!]: { pods: `${index + 1}` } },
        })
        .toToken(),
    )
    const headers = { 'freshread-token': [...others, writer.toToken()].join() }
    const response = await freshReadToken()(new Request('http://service/', { headers }), async (session) =>
      Response.json(await view.get('a', { session })),
    )
    expect(await response.json()).toMatchObject({ metadata: { resourceVersion: '11' } })
  })
})
