import { once } from 'node:events'
import http from 'node:http'
import type { Socket } from 'node:net'
import { text } from 'node:stream/consumers'
import { setImmediate } from 'node:timers/promises'
import { FakeClock } from '@freshread/core/testing'
import axios from 'axios'
import { http as mock, HttpResponse, passthrough, type RequestHandler } from 'msw'
import { setupServer } from 'msw/node'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { WebSocket as WsWebSocket, WebSocketServer } from 'ws'
import { listenOnLoopback } from '../../../../../test/support/net/listen.ts'
import { WAIT_TIMEOUT_MS } from '../../../../../test/support/time-limits.ts'
import { createKubeServer, type KubeServer } from '../../index.ts'
import { blockRealClusters, kubeHandlers, setupKubeServer } from '../msw.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'
const MAP = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }

async function startRealServer() {
  const sockets: Socket[] = []
  const headers: string[][] = []
  const server = http.createServer((request, response) => {
    headers.push(request.rawHeaders)
    response.end('real')
  })
  server.on('connection', (socket) => sockets.push(socket))
  onTestFinished(() => server.close().closeAllConnections())
  const url = `http://127.0.0.1:${await listenOnLoopback(server)}`
  /** Closes the connections, as a keep-alive timeout does, and lets the clients' sockets notice. */
  const hangUp = async (): Promise<void> => {
    await Promise.all(sockets.map((socket) => socket.closed || once(socket.destroy(), 'close')))
    await text((await once(http.get(url, { agent: false }), 'response'))[0])
  }
  return { server, url, sockets, headers, hangUp }
}

type Get = (url: string, signal?: AbortSignal) => Promise<string>

/** Clients whose consecutive requests share a connection. */
const clients: Record<string, () => Get> = {
  fetch: () => async (url, signal) => {
    // undici reuses a connection only in a later turn of the event loop.
    await setImmediate()
    return (await fetch(url, { signal: signal ?? null })).text()
  },
  axios() {
    const httpAgent = new http.Agent({ keepAlive: true, maxSockets: 1 })
    onTestFinished(() => httpAgent.destroy())
    return async (url, signal) =>
      (await axios.get(url, { httpAgent, responseType: 'text', ...(signal && { signal }) })).data
  },
}

function createServer(): { server: KubeServer; clock: FakeClock } {
  const clock = new FakeClock()
  const server = createKubeServer({ clock })
  onTestFinished(() => server.close())
  return { server, clock }
}

async function intercept(server: KubeServer, handlers: RequestHandler[] = []): Promise<void> {
  const kube = await setupKubeServer({ server, handlers })
  onTestFinished(() => kube.close())
}

async function interceptInOwnServer(server: KubeServer, handlers: RequestHandler[]): Promise<void> {
  const network = setupServer(...handlers, ...kubeHandlers(server))
  network.listen({ onUnhandledFrame: 'bypass' })
  onTestFinished(() => network.close())
  onTestFinished(await blockRealClusters())
}

const received = (server: KubeServer) => vi.waitUntil(() => server.journal.entries().length > 0, WAIT_TIMEOUT_MS)

describe.each([
  ['setupKubeServer()', intercept],
  ['kubeHandlers() and blockRealClusters()', interceptInOwnServer],
])('with %s', (_, start) => {
  describe.each(Object.entries(clients))('after a request from %s passes through', (_, createClient) => {
    async function passThrough(respond?: (hangUp: () => Promise<void>) => Response | Promise<Response>) {
      const { server, clock } = createServer()
      const real = await startRealServer()
      await start(server, [mock.get(`${real.url}/own`, () => respond?.(real.hangUp))])
      const get = createClient()
      expect(await get(real.url)).toBe('real')
      return { server, clock, real, get }
    }

    it("a delayed response outlasts the real server's connection", async () => {
      const { server, clock, real, get } = await passThrough()
      server.control.latency(6500)
      const list = get(real.url + MAPS).catch(String)
      await received(server)
      await real.hangUp()
      await clock.step(6500)
      expect(await list).toContain('ConfigMapList')
      expect(await get(real.url)).toBe('real')
    })

    it("a watch outlasts the real server's connection", async () => {
      const { server, real, get } = await passThrough()
      const events = get(`${real.url}${MAPS}?watch=true`).catch(String)
      await received(server)
      await real.hangUp()
      await server.load(MAP)
      await server.close()
      expect(await events).toContain('ADDED')
    })

    it.each([
      ['a body', () => HttpResponse.json('own'), '"own"'],
      ['a Content-Length', () => new Response('own', { headers: { 'content-length': '3' } }), 'own'],
      ['keep-alive', () => HttpResponse.text('own', { headers: { Connection: 'keep-alive' } }), 'own'],
      ['no body', () => new Response(null, { status: 204 }), ''],
      ['immutable headers', () => fetch('data:,own'), 'own'],
    ])("the test's own slow response with %s outlasts the real server's connection", async (_, respond, body) => {
      const { real, get } = await passThrough((hangUp) => hangUp().then<Response>(respond))
      expect(await get(`${real.url}/own`)).toBe(body)
      expect(await get(real.url)).toBe('real')
    })

    it("the test's own handler can fail a request", async () => {
      const { real, get } = await passThrough((hangUp) => hangUp().then(() => Response.error()))
      await expect(get(`${real.url}/own`)).rejects.toThrow(/fetch failed|Network error/)
      expect(await get(real.url)).toBe('real')
    })

    it('a request that passes through to a closed connection fails, instead of hanging', async () => {
      const { real, get } = await passThrough((hangUp) => hangUp().then(passthrough))
      await expect(get(`${real.url}/own`)).rejects.toThrow(/fetch failed|socket hang up/)
      expect(await get(real.url)).toBe('real')
    })

    it('a mocked request can be aborted', async () => {
      const { server, real, get } = await passThrough()
      server.control.latency(6500)
      const stop = new AbortController()
      const list = get(real.url + MAPS, stop.signal)
      await received(server)
      await real.hangUp()
      stop.abort()
      await expect(list).rejects.toThrow(/abort|cancel/)
      expect(await get(real.url)).toBe('real')
    })

    it('mocked and real requests can alternate', async () => {
      const { real, get } = await passThrough()
      for (let round = 0; round < 3; round++) {
        expect(await get(real.url + MAPS)).toContain('ConfigMapList')
        await real.hangUp()
        expect(await get(real.url)).toBe('real')
      }
    })

    it('further real requests keep their connection and headers', async () => {
      const { real, get } = await passThrough()
      await get(`http://cluster.test${MAPS}`)
      await get(real.url)
      expect(real.sockets).toHaveLength(1)
      expect(real.headers[1]).toContain('keep-alive')
    })
  })
})

describe("the test's own response keeps its headers after a request has passed through", () => {
  // MSW records no raw headers for a response that was created before the interception.
  const early = HttpResponse.json('own', { headers: { 'x-total': '5' } })

  it.each([
    [
      'inferred from the body',
      () => new HttpResponse(new Blob(['own'], { type: 'image/png' })),
      ['content-type', 'image/png'],
    ],
    ['inferred beside another', () => new Response('own', { headers: { a: 'b' } }), ['content-type', 'text/plain']],
    ['set before the interception', () => early, ['x-total', '5']],
    [
      'repeated',
      () =>
        new Response('own', {
          headers: [
            ['Link', 'a'],
            ['Link', 'b'],
          ],
        }),
      ['Link', 'a', 'Link', 'b'],
    ],
  ])('%s', async (_, respond, expected) => {
    const real = await startRealServer()
    await intercept(createServer().server, [mock.get(`${real.url}/own`, respond)])
    const agent = new http.Agent({ keepAlive: true, maxSockets: 1 })
    onTestFinished(() => agent.destroy())
    await axios.get(real.url, { httpAgent: agent })
    const [response] = await once(http.get(`${real.url}/own`, { agent }), 'response')
    expect(response.headers.connection).toBe('close')
    expect(response.rawHeaders.join()).toContain(expected.join())
  })
})

it("a mocked WebSocket outlasts the real server's connection", async () => {
  const { server } = createServer()
  const real = await startRealServer()
  await intercept(server)
  const agent = new http.Agent({ keepAlive: true, maxSockets: 1 })
  await axios.get(real.url, { httpAgent: agent })
  const socket = new WsWebSocket(`${real.url}${MAPS}?watch=true`, { agent, origin: real.url })
  onTestFinished(() => socket.terminate())
  await once(socket, 'open')
  const next = Promise.race([once(socket, 'message'), once(socket, 'close')])
  await real.hangUp()
  await server.load(MAP)
  expect(String(await next)).toContain('ADDED')
})

it('a real WebSocket stays open beside mocked requests to its origin', async () => {
  const real = await startRealServer()
  new WebSocketServer({ server: real.server }).on('connection', (peer) =>
    peer.on('message', (data) => peer.send(String(data))),
  )
  await intercept(createServer().server)
  await (await fetch(real.url)).text()
  const socket = new WebSocket(`${real.url}/chat`)
  onTestFinished(() => socket.close())
  await once(socket, 'open')
  await (await fetch(real.url + MAPS)).text()
  socket.send('ping')
  expect((await once(socket, 'message'))[0].data).toBe('ping')
})
