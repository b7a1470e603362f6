import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { once } from 'node:events'
import { createSecureServer } from 'node:http2'
import type { AddressInfo, Socket } from 'node:net'
import { mock } from 'node:test'
import { yieldMacrotask } from '@freshread/core/apiserver'
import axios from 'axios'
import { http, HttpResponse } from 'msw'
import { setupServer } from 'msw/node'
import { Agent, fetch as undiciFetch } from 'undici'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { WebSocket as WsWebSocket } from 'ws'
import { listenOnLoopback } from '../../../../../test/support/net/listen.ts'
import { ca, certificate, startListener } from '../../../test/recording-listener.ts'
import { startStandIn } from '../../../test/stand-in.ts'
import { createKubeServer, type KubeServer, type KubeServerOptions } from '../../server/kube-server.ts'
import { serve } from '../http.ts'
import { closeIdleSocketsUnderFakeTimers } from '../idle-sockets.ts'
import { blockRealClusters, kubeHandlers, setupKubeServer } from '../msw.ts'
import { makeCertificate } from '../node/certificate.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'
const map = (name: string, value = '') => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { value } })
const post = (name: string) => ({
  method: 'POST',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify(map(name)),
})
const watches = async (kube: KubeServer) => (await kube.control.state()).watches

let real: Awaited<ReturnType<typeof startStandIn>>
beforeEach(async () => void (real = await startStandIn()))
afterEach(() => real.close())

function closing<T extends { close(): unknown }>(resource: T): T {
  onTestFinished(async () => void (await resource.close()))
  return resource
}

function listen(...handlers: Parameters<typeof setupServer>) {
  closing(setupServer(...handlers)).listen({ onUnhandledFrame: 'error' })
}

type Host = (options?: KubeServerOptions) => Promise<{ kube: KubeServer; url: string; fetch?: KubeServer['fetch'] }>
const hosts = {
  setupKubeServer: async (options) => ({ kube: closing(await setupKubeServer(options)), url: real.url }),
  'setupKubeServer over https': async (options) => ({
    kube: closing(await setupKubeServer(options)),
    url: real.url.replace('http', 'https'),
  }),
  'setupKubeServer beside setupServer': async (options) => {
    listen()
    return { kube: closing(await setupKubeServer(options)), url: real.url }
  },
  kubeHandlers: async (options) => {
    const kube = closing(createKubeServer(options))
    listen(...kubeHandlers(kube))
    return { kube, url: real.url }
  },
  serve: async (options) => {
    const { server, url } = closing(await serve(options))
    return { kube: server, url }
  },
  createKubeServer: async (options) => {
    const kube = closing(createKubeServer(options))
    return { kube, url: real.url, fetch: kube.fetch }
  },
} satisfies Record<string, Host>
const start = (name: string, options?: KubeServerOptions) => (hosts as Record<string, Host>)[name]!(options)

describe('connections opened before setupKubeServer()', () => {
  it.each(['fetch', 'undici'])(
    'do not let %s bypass the mock server, and only other requests reach the network after close()',
    async (client) => {
      const dispatcher = new Agent()
      const send = async (url: string, init = {}) =>
        (await (client === 'fetch' ? fetch(url, init) : undiciFetch(url, { ...init, dispatcher }))).text()
      await Promise.all([send(real.url), send(real.url)])
      const kube = closing(await setupKubeServer())
      for (const name of 'abcd') expect(await send(real.maps, post(name))).toContain('"uid"')
      expect(real.received).toHaveLength(2)
      expect(await send(real.url)).toBe('stand-in')
      await kube.close()
      await expect(send(real.maps)).rejects.toMatchObject({ cause: { code: 'ERR_REQUEST_BLOCKED' } })
      expect(await send(real.url)).toBe('stand-in')
    },
  )

  it.each([
    ['HTTP/1.1', false, '404'],
    ['HTTP/2', true, 'Blocked DELETE'],
  ])('do not carry Kubernetes requests to the real server over TLS with %s', async (_, allowH2, outcome) => {
    const methods: string[] = []
    const certificate = await makeCertificate(['127.0.0.1'])
    const server = createSecureServer({ ...certificate, allowHTTP1: true }, ({ method }, response) => {
      methods.push(method)
      response.end()
    })
    await once(closing(server).listen(0, '127.0.0.1'), 'listening')
    const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`
    const dispatcher = new Agent({ allowH2, connections: 1, connect: { ca: certificate.cert } })
    onTestFinished(() => dispatcher.destroy())
    await (await undiciFetch(url, { dispatcher })).text()
    closing(await setupKubeServer())
    const deleted = undiciFetch(`${url}${MAPS}/a`, { method: 'DELETE', dispatcher })
    expect(
      String(
        await deleted.then(
          ({ status }) => status,
          (error) => error.cause,
        ),
      ),
    ).toContain(outcome)
    await vi.waitFor(() => undiciFetch(url, { dispatcher }))
    expect(methods).toEqual(['GET', 'GET'])
  })

  it("over HTTP/2 do not carry a handler's request to the network", async () => {
    const listener = await startListener('h2')
    const dispatcher = new Agent({ allowH2: true, connect: { ca } })
    onTestFinished(() => dispatcher.destroy())
    const send = async (path: string) => (await undiciFetch(listener.url + path, { dispatcher })).text()
    await send('/first')
    closing(
      await setupKubeServer({ handlers: [http.get(`${listener.url}/handled`, () => HttpResponse.text('mocked'))] }),
    )
    expect(await send('/handled')).toBe('mocked')
    expect(await send('/other')).toContain('real')
  })

  it.each([
    ['DELETE', undefined],
    ['POST', 'one'],
  ])('over HTTP/2 pass a %s through once, and give each request its own response', async (method, body) => {
    const received: string[] = []
    const real = createSecureServer({ ...certificate, allowHTTP1: true }, (request, response) => {
      received.push(request.url)
      request.resume().on('end', () => response.end(request.url))
    })
    const url = `https://127.0.0.1:${await listenOnLoopback(real)}`
    const dispatcher = new Agent({ allowH2: true, connect: { ca: certificate.cert } })
    onTestFinished(() => dispatcher.destroy().then(() => void real.close()))
    const send = async (path: string, init = {}) => (await undiciFetch(url + path, { ...init, dispatcher })).text()
    await send('/first')
    await yieldMacrotask()
    closing(await setupKubeServer())
    expect(await send('/write', { method, body })).toBe('/write')
    expect(await send('/next')).toBe('/next')
    expect(received).toEqual(['/first', '/write', '/next'])
  })

  it("over HTTP/2 do not block the next test's first request after a blocked one", async () => {
    const listener = await startListener('h2')
    const dispatcher = new Agent({ allowH2: true, connect: { ca } })
    onTestFinished(() => dispatcher.destroy())
    const list = () => undiciFetch(listener.url + MAPS, { dispatcher })
    await (await setupKubeServer()).close()
    await expect(list()).rejects.toMatchObject({ cause: { code: 'ERR_REQUEST_BLOCKED' } })
    closing(await setupKubeServer())
    expect(await (await list()).json()).toMatchObject({ kind: 'ConfigMapList' })
  })
})

it('serves requests that were started just before close()', async () => {
  const kube = await setupKubeServer()
  const pending = Promise.allSettled([fetch(real.maps, post('a')), axios.delete(`${real.maps}/b`)])
  await kube.close()
  await pending
  expect([kube.journal.writes().length, real.received]).toEqual([2, []])
})

it('blockRealClusters() blocks only Kubernetes paths', async () => {
  onTestFinished(await blockRealClusters())
  await expect(axios.delete(real.maps)).rejects.toThrow('no mock server is running')
  await fetch(`${real.url}/api/v1/orders`)
  expect(real.received).toEqual(['GET /api/v1/orders'])
})

it.each(['before', 'after'])(
  'works together with an msw setupServer() that starts %s setupKubeServer()',
  async (order) => {
    const orders = http.get(`${real.url}/orders`, () => HttpResponse.text('mine'))
    if (order === 'before') listen(orders)
    const kube = closing(await setupKubeServer({ onUnhandledRequest: 'error' }))
    if (order === 'after') listen(orders)
    expect((await fetch(real.maps, post('a'))).status).toBe(201)
    expect((await axios.get(`${real.maps}/a`)).data.kind).toBe('ConfigMap')
    expect(await (await fetch(`${real.url}/orders`)).text()).toBe('mine')
    await kube.close()
    expect(await (await fetch(`${real.url}/orders`)).text()).toBe('mine')
  },
)

describe.each([
  ['vitest', () => vi.useFakeTimers(), (ms: number) => vi.advanceTimersByTime(ms), () => vi.useRealTimers()],
  ['node:test', () => mock.timers.enable(), (ms: number) => mock.timers.tick(ms), () => mock.timers.reset()],
])('with the fake timers of %s', (_, install, advance, restore) => {
  it.each(Object.keys(hosts))(
    '%s serves requests and watches, and cache lag ends when the fake time advances',
    async (name) => {
      const { kube, url, fetch = globalThis.fetch } = await start(name)
      await (await fetch(url + MAPS)).text()
      await yieldMacrotask()
      install()
      onTestFinished(() => void restore())
      const watch = (await fetch(`${url}${MAPS}?watch=1`)).body!.getReader()
      kube.control.lag(60_000)
      for (const name of 'abc') expect(await (await fetch(url + MAPS, post(name))).text()).toContain('"uid"')
      expect((await (await fetch(`${url}${MAPS}?resourceVersion=0`)).json()).items).toEqual([])
      advance(60_000)
      expect((await (await fetch(url + MAPS)).json()).items).toHaveLength(3)
      while ((await watch.read()).value!.length === 0);
      await watch.cancel()
      kube.control.dropWatches()
    },
  )
})

it('replaces an idle socket under fake timers even if it closes synchronously, as those of a stopped MSW do', async () => {
  onTestFinished(closeIdleSocketsUnderFakeTimers())
  const closeSynchronously = (message: unknown) => {
    const { socket } = message as { socket: Socket }
    vi.spyOn(socket, 'destroy').mockImplementationOnce(() => {
      socket.destroy().emit('close')
      return socket.removeAllListeners('close')
    })
  }
  subscribe('undici:client:connected', closeSynchronously)
  await (await fetch(real.url)).text()
  unsubscribe('undici:client:connected', closeSynchronously)
  await new Promise(setImmediate)
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  expect(await (await fetch(real.url)).text()).toBe('stand-in')
})

describe.each([
  ['setupKubeServer', 'global'],
  ['setupKubeServer over https', 'global'],
  ['setupKubeServer over https', 'ws'],
  ['setupKubeServer beside setupServer', 'global'],
  ['setupKubeServer beside setupServer', 'ws'],
  ['kubeHandlers', 'global'],
])('WebSocket watches through %s with the %s class', (name, client) => {
  it('authenticate, stream and close from either end', async () => {
    const { kube, url } = await start(name, { tokens: { secret: { username: 'jane', groups: [] } } })
    const connect = (token: string) =>
      new (client === 'ws' ? WsWebSocket : WebSocket)(`${url.replace('http', 'ws')}${MAPS}?watch=1`, [
        `base64url.bearer.authorization.k8s.io.${Buffer.from(token).toString('base64url')}`,
        'base64.binary.k8s.io',
      ]) as WebSocket
    const next = (socket: WebSocket, type: string) =>
      new Promise<MessageEvent & CloseEvent>((resolve) => socket.addEventListener(type, resolve as never))

    await next(connect('wrong'), 'error')
    expect(kube.journal.entries()[0]).toMatchObject({ status: 401 })
    await kube.load(map('a'))
    const socket = connect('secret')
    expect(JSON.parse((await next(socket, 'message')).data).object.metadata.name).toBe('a')
    expect(socket.protocol).toBe('base64.binary.k8s.io')
    const [added] = await Promise.all([next(socket, 'message'), kube.load(map('b'))])
    expect(JSON.parse(added.data)).toMatchObject({ type: 'ADDED', object: { metadata: { name: 'b' } } })
    socket.close()
    await next(socket, 'close')
    await expect.poll(() => watches(kube)).toBe(0)

    for (const clean of [true, false]) {
      const dropped = connect('secret')
      await next(dropped, 'open')
      kube.control.dropWatches({ clean })
      expect((await next(dropped, 'close')).code).toBe(clean ? 1000 : 1006)
    }
    expect(real.received).toEqual([])
  })
})

it.each(['createKubeServer', 'setupKubeServer'])('%s ends only the watch that is never read', async (name) => {
  const { kube, url, fetch = globalThis.fetch } = await start(name)
  const unread = await fetch(`${url}${MAPS}?watch=1`)
  const read = (await fetch(`${url}${MAPS}?watch=1`)).text()
  for (let i = 0; i < 30; i++) {
    await kube.load(map('a', String(i).padEnd(256 * 1024)))
    await yieldMacrotask()
  }
  expect(await watches(kube)).toBe(1)
  expect((await unread.text()).trim().split('\n').length).toBeLessThan(30)
  await kube.close()
  expect((await read).trim().split('\n')).toHaveLength(30)
})

describe.each(['createKubeServer', 'setupKubeServer'])('with %s and writes that never yield the event loop', (name) => {
  const maps = Array.from({ length: 24 }, (_, i) => map(`m${i}`, ''.padEnd(256 * 1024)))
  it.each(['load', 'fetch'])('an unread watch buffers only about 4 MiB (writes through %s)', async (method) => {
    const { kube, url, fetch = globalThis.fetch } = await start(name)
    const unread = await fetch(`${url}${MAPS}?watch=1`)
    const read = (await fetch(`${url}${MAPS}?watch=1`)).text()
    for (const one of maps)
      await (method === 'load' ? kube.load(one) : kube.fetch(MAPS, { ...post(''), body: JSON.stringify(one) }))
    await yieldMacrotask()
    kube.control.dropWatches({ clean: true })
    expect((await unread.text()).length).toBeLessThan(5 * 1024 * 1024)
    expect((await read).trim().split('\n')).toHaveLength(maps.length)
  })
})

it('releases the server and its socket handles on close', async () => {
  const handles = () =>
    (process.report.getReport() as { libuv: { type: string }[] }).libuv.filter(({ type }) => type === 'tcp').length
  Object.assign(process.report, { excludeNetwork: true })
  const cycle = async () => {
    const kube = await setupKubeServer()
    await (await fetch(real.maps, post('a'))).text()
    await axios.get(real.maps.replace('http', 'https'))
    await kube.close()
    return new WeakRef(kube.journal)
  }
  const before = handles()
  const journals = []
  for (let i = 0; i < 10; i++) journals.push(await cycle())
  // Requests are released by finalizers, which takes several collections.
  for (let i = 0; i < 4; i++) await yieldMacrotask().then(() => gc!())
  expect(journals.filter((journal) => journal.deref() !== undefined).length).toBeLessThan(3)
  expect(handles() - before).toBeLessThan(3)
})
