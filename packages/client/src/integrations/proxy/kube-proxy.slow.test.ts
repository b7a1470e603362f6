import { once } from 'node:events'
import { type IncomingMessage, type RequestListener, createServer, request as httpRequest } from 'node:http'
import { connect as connectHttp2, createServer as createHttp2Server } from 'node:http2'
import { registerHooks } from 'node:module'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { Readable } from 'node:stream'
import { createKubeServer } from '@freshread/mock-server'
import type { ErrorRequestHandler, Request as ExpressRequest, RequestHandler } from 'express'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { FreshReadSession, KubeCache, KubeClient, createKubeProxy } from '../../index.ts'

// Vitest adds the "import" condition to require(), which would give Express's router the wrong build of is-promise.
const hooks = registerHooks({
  resolve: (specifier, context, next) =>
    next(specifier, specifier === 'is-promise' ? { ...context, conditions: ['require'] } : context),
})
const { default: express } = await import('express')
hooks.deregister()

type Proxy = ReturnType<typeof createKubeProxy>
interface Init {
  readonly method?: string
  readonly headers?: Record<string, string>
  readonly body?: string
  readonly signal?: AbortSignal
}
/** Sends a request target to the proxy, unchanged where the host allows it. */
type Send = (target: string, init?: Init) => Promise<Response>

const SETTINGS = '/kube/api/v1/namespaces/default/configmaps'
const JANE = { cookie: 'user=jane' }
const AS_JSON = { ...JANE, 'content-type': 'application/json' }
const MIB = 2 ** 20

async function listen(listener: RequestListener): Promise<Send> {
  const server = createServer(listener).listen(0, '127.0.0.1')
  await once(server, 'listening')
  onTestFinished(() => void server.close().closeAllConnections())
  const { port } = server.address() as AddressInfo
  return async (path, { body, headers, ...init } = {}) => {
    const framing = body && !headers?.['content-length'] && { 'transfer-encoding': 'chunked' }
    const options = { host: '127.0.0.1', port, path, headers: { host: 'app.test', ...framing, ...headers }, ...init }
    const [response] = (await once(httpRequest(options).end(body), 'response')) as [IncomingMessage]
    const head = { status: response.statusCode!, headers: response.headers as Record<string, string> }
    return new Response(Readable.toWeb(response) as never, head)
  }
}

const HOSTS: Record<string, (proxy: Proxy) => Promise<Send>> = {
  // As in Next.js, which passes a second argument.
  fetch: async (proxy) => (target, init) =>
    Reflect.apply(proxy, undefined, [new Request(`http://app.test${target}`, init), { params: {} }]),
  Express: (proxy) => listen(express().use(proxy)),
  'node:http': (proxy) => listen(proxy),
}

async function setUp(
  host: (proxy: Proxy) => Promise<Send>,
  options: Partial<Parameters<typeof createKubeProxy>[0]> = {},
) {
  const server = createKubeServer({
    tokens: { 'jane-token': { username: 'jane', groups: [] }, 'joe-token': { username: 'joe', groups: [] } },
    authorize: ({ user, verb }) => user.username !== 'joe' || ['get', 'list', 'watch'].includes(verb) || 'read only',
  })
  await server.ready()
  onTestFinished(() => server.close())
  const upstream = vi.fn((url: string, init: RequestInit) => server.fetch(url, init))
  const warn = vi.fn()
  const kube = new KubeClient({ baseURL: 'http://kube.test', fetch: upstream, session: new FreshReadSession({ warn }) })
  const proxy = createKubeProxy({
    pathPrefix: '/kube',
    resources: ['configmaps', 'namespaces', 'pods/log', 'deployments.apps/scale'],
    client({ headers }) {
      const user = /user=(\w+)/.exec(headers.get('cookie') ?? '')?.[1]
      return user ? kube.with({ token: `${user}-token` }) : undefined
    },
    ...options,
  })
  const send = await host(proxy)
  const page = (user: string, session = new FreshReadSession()) => {
    const fetch = (url: string, init: RequestInit) => {
      const headers = { ...Object.fromEntries(new Headers(init.headers)), cookie: `user=${user}` }
      return send(url.replace('http://app.test', ''), { ...(init as Init), headers })
    }
    return new KubeClient({ baseURL: 'http://app.test/kube', namespace: 'default', fetch, session })
  }
  const watches = async () => (await server.control.state()).watches
  return { server, kube, upstream, warn, send, page, watches }
}

it("forwards the body of a Request that has no `body` property, like Firefox's", async () => {
  const { page } = await setUp(async (proxy) => (target, init) => {
    const request = Object.defineProperty(new Request(`http://app.test${target}`, init), 'body', { value: undefined })
    return proxy(request)
  })
  const settings = page('jane').resource('v1', 'configmaps', { namespace: 'default' })
  await settings.create({ metadata: { name: 'a' }, data: { level: 'debug' } })
  expect(await settings.get('a')).toMatchObject({ data: { level: 'debug' } })
})

describe.each(Object.entries(HOSTS))('from %s', (hostName, host) => {
  it("serves a page's client and cache, which read their own writes under lag", async () => {
    const { server, page, watches } = await setUp(host)
    const settings = await page('jane').kind('v1', 'ConfigMap')
    const cache = new KubeCache()
    const view = cache.of(settings)
    expect(await view.list()).toEqual([])
    await expect.poll(() => view.connection).toBe('live')
    server.control.lag(50)
    await settings.create({ metadata: { name: 'a' }, data: { text: 'é' } })
    expect((await settings.list({ resourceVersion: '0' }).all()).items).toHaveLength(1)
    await settings.patch('a', { data: { more: '1' } })
    expect((await view.get('a'))?.data).toEqual({ text: 'é', more: '1' })
    await settings.delete('a')
    expect(await view.list()).toEqual([])
    await cache.close()
    await expect.poll(watches).toBe(0)
  })

  it('lets the API server authorize each user, and responds 401 without one', async () => {
    const { page, send, upstream } = await setUp(host)
    const response = await send(SETTINGS)
    expect([response.status, await response.json()]).toMatchObject([401, { kind: 'Status', reason: 'Unauthorized' }])
    expect(upstream).not.toHaveBeenCalled()
    const create = (user: string) =>
      page(user)
        .resource('v1', 'configmaps', { namespace: 'default' })
        .create({ metadata: { name: user } })
    await expect(create('joe')).rejects.toMatchObject({ code: 403, message: expect.stringContaining('User "joe"') })
    await expect(create('unknown')).rejects.toMatchObject({ code: 401 })
    await expect(create('jane')).resolves.toMatchObject({ metadata: { name: 'jane' } })
  })

  it('passes Retry-After and versions through, and neither retries nor pins', async () => {
    const { server, send, upstream } = await setUp(host)
    await send(SETTINGS, { method: 'POST', headers: AS_JSON, body: '{"metadata":{"name":"a"}}' })
    server.control.failNext({ status: 429, retryAfterSeconds: 7 })
    const response = await send(`${SETTINGS}?resourceVersion=0&labelSelector=a%3Db`, { headers: JANE })
    expect([response.status, response.headers.get('retry-after')]).toEqual([429, '7'])
    expect(upstream.mock.calls.slice(1).map(([url]) => url)).toEqual([
      'http://kube.test/api/v1/namespaces/default/configmaps?resourceVersion=0&labelSelector=a%3Db',
    ])
  })

  it("lets a page's session recognize the 403 of a starting server", async () => {
    const { server, page } = await setUp(host)
    const settings = page('jane').resource('v1', 'configmaps', { namespace: 'default' })
    server.control.failNext({ status: 403, cause: 'ServerStarting' })
    expect(await settings.create({ metadata: { name: 'a' } })).toMatchObject({ metadata: { name: 'a' } })
  })

  it('forwards no other header in either direction', async () => {
    const { send, upstream } = await setUp(host)
    const secrets = { 'set-cookie': 'a=b', 'access-control-allow-origin': '*', 'content-encoding': 'gzip', via: 'lb' }
    upstream.mockResolvedValueOnce(new Response('{}', { headers: { ...secrets, warning: '299 - "old"' } }))
    const names = ['authorization', 'proxy-authorization', 'impersonate-user', 'impersonate-group', 'x-remote-user']
    const forged = [
      ...names,
      'impersonate-extra-a',
      'x-forwarded-host',
      'sec-websocket-protocol',
      'x-http-method-override',
    ]
    const headers = { ...Object.fromEntries(forged.map((name) => [name, 'admin'])), ...JANE, accept: 'a/b' }
    const response = await send(SETTINGS, { headers })
    expect(upstream.mock.calls[0]![1].headers).toEqual({ accept: 'a/b', authorization: 'Bearer jane-token' })
    expect(Object.keys(secrets).filter((name) => response.headers.has(name))).toEqual([])
    expect(Object.fromEntries(response.headers)).toMatchObject({
      warning: '299 - "old"',
      'cache-control': 'no-store, no-transform',
      'x-content-type-options': 'nosniff',
    })
  })

  it.each([
    [`${SETTINGS}?watch=1`, 'no-store, no-transform'],
    [`${SETTINGS}?labelSelector=a?b&watch`, 'no-store, no-transform'],
    [`${SETTINGS}?watch=false`, 'no-store'],
    ['/kube/api/v1/namespaces/default/pods/web/log?follow=true', 'no-store, no-transform'],
    ['/kube/api/v1/namespaces/default/pods/web/log', 'no-store'],
  ])('allows compression unless %s is a stream', async (target, cacheControl) => {
    const { send, upstream } = await setUp(host)
    upstream.mockResolvedValueOnce(target.includes('/log') ? new Response('a line') : Response.json({}))
    expect((await send(target, { headers: JANE })).headers.get('cache-control')).toBe(cacheControl)
  })

  it('serves the listed resources and their discovery documents', async () => {
    const { send, upstream } = await setUp(host)
    const paths = [
      '/api/v1',
      '/apis/apps/v1',
      '/api/v1/configmaps',
      '/api/v1/namespaces/default',
      '/api/v1/namespaces/secrets/configmaps/a%3Fb%23c%3B',
      '/api/v1/namespaces/default/pods/web/log',
      '/apis/apps/v1/namespaces/default/deployments/web/scale',
    ]
    for (const path of paths) await (await send(`/kube${path}`, { headers: JANE })).text()
    expect(upstream.mock.calls.map(([url]) => url)).toEqual(paths.map((path) => `http://kube.test${path}`))
  })

  it('cannot be led to another resource, path or host', async () => {
    const { send, upstream } = await setUp(host)
    const inDefault = [
      'secrets',
      'pods',
      'pods/web',
      'pods/web/exec',
      'pods/web/log/more',
      'configmaps/a/status',
      'status',
    ]
    const escapes = ['..', '%2e%2e', '.%2E', 'a/../..', '..%2f..', '%252e%252e', '..%5c', '..\\', '%00', '%zz', '/']
    const paths = [
      ...inDefault.map((path) => `/kube/api/v1/namespaces/default/${path}`),
      ...escapes.map((path) => `${SETTINGS}/${path}/secrets`),
      ...['a%2F..%2F..%2Fsecrets', '%252e%252e', 'a%0d%0a', '%ff', ''].map((name) => `${SETTINGS}/${name}`),
      '/kube/api/v1/namespaces/default/status/configmaps',
      '/kube/api/v1/namespaces/default%2Fsecrets%3F/configmaps',
      '/kube/api/v1/watch/secrets',
      '/kube/api/v1/proxy/namespaces/default/configmaps',
      '/kube/api/v1/deployments.apps/web/scale',
      '/kube/api/v1/secrets?/api/v1/configmaps',
      '/kube/apis/apps/v1/deployments',
      '/kube/apis/other.test/v1/configmaps',
      '/kube/apis//v1/configmaps',
      '/kube/apis/batch/v1',
      '/kube/logs/api/v1/configmaps',
      '/kube//other.test/api/v1/configmaps',
      '/kube/@other.test/api/v1/configmaps',
      '/kube/http://other.test/api/v1/configmaps',
      '/kubernetes/api/v1/configmaps',
      ...['', 'api', 'apis', 'metrics', '_freshread/state', '../api/v1/configmaps'].map((path) => `/kube/${path}`),
    ]
    if (hostName !== 'fetch') paths.push('http://other.test/kube/api/v1/secrets', '*')
    for (const path of paths) {
      const { status } = await send(path, { headers: JANE })
      expect(`${status} ${path}`).toMatch(/^40[034] /)
    }
    expect((await send('/kube/api/v1', { method: 'POST', headers: AS_JSON })).status).toBe(403)
    expect(upstream).not.toHaveBeenCalled()
  })

  it('refuses other methods and WebSockets', async () => {
    const { send, upstream } = await setUp(host)
    for (const method of ['OPTIONS', 'PROPFIND', ...(hostName === 'fetch' ? [] : ['TRACE'])]) {
      expect((await send(SETTINGS, { method, headers: JANE })).status).toBe(405)
    }
    const upgrade = await send(`${SETTINGS}?watch=true`, { headers: { ...JANE, upgrade: 'websocket' } })
    expect(await upgrade.json()).toMatchObject({ code: 400, message: expect.stringContaining('watchTransport') })
    expect(upstream).not.toHaveBeenCalled()
  })

  it('refuses writes from other origins', async () => {
    const { send, upstream } = await setUp(host)
    const write = (method: string, headers: object) =>
      send(`${SETTINGS}/a`, { method, headers: { ...AS_JSON, ...headers } })
    const foreign = [
      ...['cross-site', 'same-site', 'none'].map((site) => ({ 'sec-fetch-site': site })),
      ...['http://other.test', 'http://app.test:8080', 'http://app.test.other.test', 'null', ''].map((origin) => ({
        origin,
      })),
      { origin: 'http://other.test', 'x-forwarded-host': 'other.test' },
    ]
    for (const method of ['POST', 'PUT', 'PATCH', 'DELETE']) {
      for (const headers of foreign) expect((await write(method, headers)).status).toBe(403)
    }
    expect(upstream).not.toHaveBeenCalled()
    const own = [{}, { origin: 'https://app.test' }, { origin: 'https://public.test', 'sec-fetch-site': 'same-origin' }]
    for (const headers of own) await write('DELETE', headers)
    expect(upstream).toHaveBeenCalledTimes(own.length)
  })

  it('refuses a body over 3 MiB, with or without a declared length', async () => {
    const { send, upstream } = await setUp(host)
    const post = (size: number, headers: object) =>
      send(SETTINGS, { method: 'POST', headers: { ...AS_JSON, ...headers }, body: ' '.repeat(size) })
    for (const headers of [{ 'content-length': String(3 * MIB + 1) }, { 'transfer-encoding': 'chunked' }]) {
      expect(await (await post(3 * MIB + 1, headers)).json()).toMatchObject({ reason: 'RequestEntityTooLarge' })
    }
    expect(upstream).not.toHaveBeenCalled()
    upstream.mockResolvedValueOnce(Response.json({}))
    expect((await post(3 * MIB, {})).status).toBe(200)
  })

  it("reports a redirect or a network error as 502, and only logs the server's address", async () => {
    const { send, upstream, warn } = await setUp(host)
    upstream.mockResolvedValueOnce(Response.redirect('http://other.test/', 307))
    upstream.mockRejectedValueOnce(new TypeError('connect ECONNREFUSED kube.test'))
    for (const response of [await send(SETTINGS, { headers: JANE }), await send(SETTINGS, { headers: JANE })]) {
      expect([response.status, response.headers.get('location')]).toEqual([502, null])
      expect(await response.text()).not.toContain('.test')
    }
    expect(upstream.mock.calls.map(([, { redirect }]) => redirect)).toEqual(['manual', 'manual'])
    expect(warn.mock.calls.join()).toMatch(/responded with 307.*ECONNREFUSED/)
  })

  it('reads a log no faster than the page, and ends it when the page leaves', async () => {
    const { send, upstream } = await setUp(host)
    let chunks = 0
    const cancel = vi.fn()
    const pull = (output: ReadableStreamDefaultController) => output.enqueue((chunks++, new Uint8Array(MIB)))
    upstream.mockResolvedValueOnce(new Response(new ReadableStream({ pull, cancel })))
    const { body } = await send('/kube/api/v1/namespaces/default/pods/a/log?follow=true', { headers: JANE })
    // Each round trip gives a proxy without backpressure the time to read on.
    for (let count = 0; count < 30; count++) await (await send(SETTINGS)).text()
    expect(chunks).toBeLessThan(20)
    const reader = body!.getReader()
    for (let size = 0; size < 24 * MIB;) size += (await reader.read()).value!.byteLength
    await reader.cancel()
    await expect.poll(() => cancel.mock.calls.length).toBe(1)
  })

  it('cancels a request that has no response yet when the page leaves', async () => {
    const { send, upstream, warn } = await setUp(host)
    upstream.mockReturnValueOnce(new Promise(() => {}))
    const page = new AbortController()
    const sent = send(SETTINGS, { headers: JANE, signal: page.signal }).catch(() => {})
    await expect.poll(() => upstream.mock.calls.length).toBe(1)
    page.abort()
    await sent
    await expect.poll(() => upstream.mock.calls[0]![1].signal?.aborted).toBe(true)
    expect(warn).not.toHaveBeenCalled()
  })

  it('breaks the response if the connection to the server breaks', async () => {
    const { send, upstream } = await setUp(host)
    const { readable, writable } = new TransformStream()
    upstream.mockResolvedValueOnce(new Response(readable))
    const response = await send(`${SETTINGS}?watch=true`, { headers: JANE })
    await writable.abort(new TypeError('terminated'))
    await expect(response.text()).rejects.toThrow(/terminated|aborted/)
  })
})

describe('under Express', () => {
  it('defaults to the mount path, and passes its request and parsed body on', async () => {
    const signIn: RequestHandler = (request, _response, next) => (Object.assign(request, { user: 'jane' }), next())
    const { send, kube } = await setUp((proxy) => listen(express().use(express.json(), signIn).use('/kube', proxy)), {
      pathPrefix: undefined,
      client: (_, request?: ExpressRequest & { user?: string }): KubeClient =>
        kube.with({ token: `${request?.user}-token` }),
    })
    const response = await send(SETTINGS, { method: 'POST', headers: AS_JSON, body: '{"metadata":{"name":"a"}}' })
    expect([response.status, await response.json()]).toMatchObject([201, { metadata: { name: 'a' } }])
  })

  it('leaves other paths and errors of the client function to the application', async () => {
    const onError: ErrorRequestHandler = (error, _request, response, _next) => response.status(500).send(error.message)
    const host = (proxy: Proxy) =>
      listen(
        express()
          .use(proxy)
          .get('/kubernetes', (_request, response) => response.send('own'))
          .use(onError),
      )
    const { send } = await setUp(host, { client: () => Promise.reject(new Error('no database')) })
    expect(await (await send('/kubernetes')).text()).toBe('own')
    expect(await (await send(SETTINGS)).text()).toBe('no database')
  })
})

it('logs an error of the client function under node:http', async () => {
  const log = vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(() => log.mockRestore())
  const { send } = await setUp(listen, { client: () => ({ token: 'a' }) as never })
  const response = await send(SETTINGS)
  expect([response.status, await text(response.body!)]).toEqual([500, expect.not.stringContaining('KubeClient')])
  expect(String(log.mock.calls[0])).toContain('Expected a KubeClient')
})

it.each([
  [{ resources: undefined }, '"client" and "resources" are required'],
  [{ client: undefined }, '"client" and "resources" are required'],
  [{ resources: [] }, '"resources" must be an array'],
  ...['*', 'Pod', 'apps/v1/deployments', 'deployments/scale.apps', 'watch'].map((name) => [
    { resources: [name] },
    'use a plural',
  ]),
  ...['services/proxy', 'pods/exec'].map((name) => [{ resources: [name] }, 'opens a connection to another host']),
  ...['kube', '/a/../b', '//a', '/a?b'].map((pathPrefix) => [{ pathPrefix }, '"pathPrefix" must be']),
] as [object, string][])('rejects the options %j', (options, message) => {
  expect(() => createKubeProxy({ client: () => undefined, resources: ['pods'], ...options })).toThrow(message)
})

it('opens no watch for a page that has left over HTTP/2 while earlier middleware ran', async () => {
  let proxy: Proxy
  const { upstream, watches } = await setUp((created) => HOSTS['fetch']!((proxy = created)))
  const server = createHttp2Server().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const session = connectHttp2(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
  onTestFinished(() => {
    session.destroy()
    server.close()
  })
  const page = session.request({ ':path': `${SETTINGS}?watch=1`, ...JANE }).on('error', () => {})
  const [request, response] = await once(server, 'request')
  page.destroy()
  await once(response, 'close')
  await proxy!(request, response)
  expect(upstream.mock.calls.filter(([, { signal }]) => !signal?.aborted)).toEqual([])
  expect(await watches()).toBe(0)
})
