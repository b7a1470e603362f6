import { once } from 'node:events'
import http from 'node:http'
import { createServer } from 'node:net'
import { text } from 'node:stream/consumers'
import { setImmediate } from 'node:timers/promises'
import { bypass, http as mock, HttpResponse, passthrough } from 'msw'
import { setupServer } from 'msw/node'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { allowWarning, expectWarning } from '../../../../../../test/setup/warnings.ts'
import { listenOnLoopback } from '../../../../../../test/support/net/listen.ts'
import {
  BODY,
  connectHttp2,
  describeFailClosed,
  head,
  MAP,
  MAPS,
  oneConnection,
  send,
  sendHttp2,
  STRAY_BYTES,
  write,
} from '../../../../test/fail-closed.ts'
import { startListener } from '../../../../test/recording-listener.ts'
import { createKubeServer } from '../../../index.ts'
import { serve } from '../../http.ts'
import { blockRealClusters, kubeHandlers, setupKubeServer, type SetupKubeServerOptions } from '../../msw.ts'

const OBJECT = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }

const startGuard = async () => onTestFinished(await blockRealClusters())

async function startMock(options?: SetupKubeServerOptions) {
  const server = await setupKubeServer(options)
  onTestFinished(() => server.close())
  return server
}

function listen(...handlers: Parameters<typeof setupServer>): void {
  const network = setupServer(...handlers)
  network.listen({ onUnhandledFrame: 'bypass' })
  onTestFinished(() => network.close())
}

async function startHandlers(): Promise<void> {
  await startGuard()
  const server = createKubeServer()
  onTestFinished(() => server.close())
  listen(...kubeHandlers(server))
}

function allow(url: string): void {
  vi.stubEnv('FRESHREAD_ALLOW_CLUSTERS', url)
  onTestFinished(() => void vi.unstubAllEnvs())
}

describeFailClosed('setupKubeServer()', { start: () => startMock(), decides: 'mock server' })
describeFailClosed('blockRealClusters()', { start: startGuard, decides: 'guard' })
describeFailClosed('blockRealClusters() and a mock server at another address', {
  start: () => startGuard().then(() => startMock({ baseUrl: 'https://cluster.test' })),
  decides: 'guard',
})
describeFailClosed('blockRealClusters() and kubeHandlers()', {
  start: startHandlers,
  decides: 'mock server',
  clients: ['fetch', 'node:http'],
})
// The user's setupServer() does not receive the requests of other clients.
describeFailClosed('blockRealClusters() beside kubeHandlers()', {
  start: startHandlers,
  decides: 'guard',
  clients: ['undici', 'socket', 'node:http2'],
})

describe('bytes after a complete request', () => {
  it('cause one warning, and leave the response as it is, except that it closes the connection', async () => {
    const real = await startListener('http')
    const server = await startMock()
    await server.load(OBJECT)
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
    onTestFinished(() => warn.mockRestore())
    const socket = real.connect()
    for (const piece of [head('DELETE', MAP), ...BODY]) socket.write(piece)
    expect(await text(socket)).toMatch(/^HTTP\/1.1 200 .*connection: close.*"Success"/s)
    expect(warn.mock.calls).toEqual([[expect.stringContaining(`${STRAY_BYTES} DELETE ${real.url}${MAP}`)]])
    expect(await real.received()).toBe('')
  })

  it('do not end a watch', async () => {
    expectWarning(STRAY_BYTES)
    const real = await startListener('http')
    const server = await startMock()
    const request = http.request(`${real.url}${MAPS}?watch=true`, { agent: false })
    request.write(BODY)
    const [response] = await once(request, 'response')
    request.end(BODY)
    expect(await real.received()).toBe('')
    await server.load(OBJECT)
    expect(String(await once(response, 'data'))).toContain('ADDED')
    request.destroy()
  })

  it("do not fail the agent's next request, even if they follow the response", async () => {
    expectWarning(STRAY_BYTES)
    const real = await startListener('http')
    await startMock()
    const agent = oneConnection(real.url)
    const request = http.request(real.url + MAP, { method: 'DELETE', agent })
    request.flushHeaders()
    const next = send(real.url + MAPS, { agent })
    await text((await once(request, 'response'))[0])
    request.end(BODY)
    expect(await next).toBe(200)
    expect(await real.received()).toBe('')
  })

  it("fail a socket's next request if they follow the response", async () => {
    expectWarning(STRAY_BYTES)
    const real = await startListener('http')
    await startMock()
    const socket = real.connect()
    await write(socket, head('DELETE', MAP))
    socket.write(BODY)
    expect(await real.received()).toBe('')
    await expect(write(socket, head('GET', '/orders'))).rejects.toThrow(`Blocked GET ${real.url}/orders`)
  })

  it("leave the request with the test's own slow handler", async () => {
    expectWarning(STRAY_BYTES)
    const real = await startListener('http')
    await startGuard()
    await startMock({ baseUrl: 'https://cluster.test' })
    listen(
      mock.delete(real.url + MAP, async () => {
        request.end(BODY)
        await setImmediate()
        return new HttpResponse(null, { status: 204 })
      }),
    )
    const request = http.request(real.url + MAP, { method: 'DELETE', agent: false })
    request.flushHeaders()
    expect((await once(request, 'response'))[0].statusCode).toBe(204)
    expect(await real.received()).toBe('')
  })
})

it('a malformed chunk fails its request, and sends nothing to the cluster', async () => {
  expectWarning('Invalid character in chunk size')
  allowWarning('unhandled exception')
  const real = await startListener('http')
  await startMock()
  const status = await write(real.connect(), head('POST', MAPS, 'Transfer-Encoding: chunked\r\n'), 'zz\r\n')
  expect(status).toBeGreaterThanOrEqual(400)
  expect(await real.received()).toBe('')
})

it('a malformed request is blocked on a connection that fetch opened before the set-up', async () => {
  allowWarning('Using `patch` is highly likely')
  const real = await startListener('http')
  await (await fetch(`${real.url}/orders`)).text()
  await startMock()
  await expect(fetch(real.url + MAP, { method: 'patch' })).rejects.toMatchObject({
    cause: { message: expect.stringMatching(/^Blocked patch/) },
  })
  expect(await real.received()).not.toContain(MAP)
})

describe('a malformed request fails with Blocked after a mocked response on its connection', () => {
  it('with fetch', async () => {
    allowWarning('Using `patch` is highly likely')
    const real = await startListener('http')
    await startMock()
    await (await fetch(real.url + MAP)).text()
    await setImmediate()
    await expect(fetch(real.url + MAP, { method: 'patch' })).rejects.toMatchObject({
      cause: { message: expect.stringMatching(/^Blocked patch/) },
    })
    expect(await real.received()).toBe('')
  })

  it.each(['http', 'https'] as const)('with node:%s', async (protocol) => {
    const real = await startListener(protocol)
    await startMock()
    const agent = oneConnection(real.url)
    expect(await send(real.url + MAP, { agent })).toBe(404)
    await expect(send(real.url + MAP, { method: 'REMOVE', agent })).rejects.toThrow('Blocked REMOVE')
    expect(await real.received()).toBe('')
  })
})

describe('a malformed request still reaches the network', () => {
  async function patch(input: string | Request): Promise<string> {
    allowWarning('Using `patch` is highly likely')
    return (await fetch(input, { method: 'patch' })).text()
  }

  it('for another path, even after a mocked request on its connection', async () => {
    const real = await startListener('http')
    await startMock()
    const agent = oneConnection(real.url)
    expect(await send(real.url + MAP, { agent })).toBe(404)
    expect(await send(`${real.url}/orders/1`, { method: 'REMOVE', agent })).toBe(200)
    expect(await real.received()).toMatch(/^REMOVE \/orders\/1/)
  })

  it('for an allowed cluster', async () => {
    const real = await startListener('http')
    await startGuard()
    allow(real.url)
    expect(await patch(real.url + MAP)).toBe('real')
    expect(await send(real.url + MAP, { method: 'DELETE' }, BODY)).toBe(200)
    expect(await real.received()).toContain(BODY)
  })

  it("for an allowed cluster that the Host header names, after another protocol's handshake", async () => {
    const proxy = await startListener('http')
    await startGuard()
    allow('http://localhost')
    const socket = proxy.connect()
    await write(socket, '\x05\x01 HTTP/1.1\r\n')
    expect(await write(socket, head('DELETE', MAP))).toBe(200)
  })

  it("for the test's own server, at a path that the mock server also has", async () => {
    const own = createServer((socket) => socket.once('data', () => socket.end('HTTP/1.1 200 OK\r\n\r\nown')))
    const port = await listenOnLoopback(own)
    onTestFinished(() => void own.close())
    await startMock()
    expect(await patch(`http://127.0.0.1:${port}/api/v1/orders`)).toBe('own')
  })

  it('with bypass()', async () => {
    const real = await startListener('http')
    await startGuard()
    await startMock()
    expect(await patch(bypass(real.url + MAP))).toBe('real')
  })

  it('after a handler has passed it through to an allowed cluster', async () => {
    const real = await startListener('http')
    allow(real.url)
    await startMock({ handlers: [mock.delete(real.url + MAP, passthrough)] })
    expect(await send(real.url + MAP, { method: 'DELETE' }, BODY)).toBe(200)
    expect(await real.received()).toContain(BODY)
  })
})

describe('the text of a Kubernetes request reaches the network', () => {
  it('in the body of another request', async () => {
    const real = await startListener('http')
    await startMock()
    const body = head('GET', MAP).replace('1.1', '1.0')
    const agent = oneConnection(real.url)
    const options = { method: 'POST', agent, headers: { 'content-length': body.length * 2 } }
    expect(await send(`${real.url}/batch`, options, body, body)).toBe(200)
    expect(await send(`${real.url}/orders`, { agent })).toBe(200)
    expect(await send(`${real.url}/orders`, { method: 'REMOVE', agent })).toBe(200)
    expect(await real.received()).toContain(body + body)
  })

  it('in a large log that is the body of another request [slow]', async () => {
    const real = await startListener('http')
    await startMock()
    const body = 'GET /api/v1/pods HTTP/1.0\n'.repeat(150_000)
    const options = { method: 'POST', agent: oneConnection(real.url), headers: { 'content-length': body.length } }
    expect(await send(`${real.url}/logs`, options, body)).toBe(200)
    await expect.poll(async () => (await real.received()).length).toBeGreaterThan(body.length)
  })

  it('in a message of another protocol', async () => {
    const real = await startListener('http')
    await startMock()
    expect(await write(real.connect(), `*3\r\n$3\r\nSET\r\n${head('GET', MAP)}`)).toBe(200)
  })
})

describe('the error of a blocked request omits the query', () => {
  const target = `${MAP}?access_token=secret`
  const blockedWithoutQuery = /^Blocked \S+ \S+configmaps\/a: (?!.*secret)/

  it('for the guard', async () => {
    const real = await startListener('http')
    await startGuard()
    await expect(send(real.url + target, {})).rejects.toThrow(blockedWithoutQuery)
  })

  it("for onUnhandledRequest: 'error'", async () => {
    const real = await startListener('http')
    await startMock({ baseUrl: 'https://cluster.test', onUnhandledRequest: 'error' })
    await expect(send(real.url + target, {})).rejects.toThrow(blockedWithoutQuery)
  })

  it('for a request that MSW cannot parse', async () => {
    const real = await startListener('http')
    await startMock()
    await expect(write(real.connect(), head('patch', target))).rejects.toThrow(blockedWithoutQuery)
  })

  it('for node:http2', async () => {
    const real = await startListener('h2')
    await startGuard()
    await expect(sendHttp2(connectHttp2(real.url), { ':path': target })).rejects.toThrow(blockedWithoutQuery)
  })
})

describe('node:http2', () => {
  it('is blocked on a session that connected before the set-up', async () => {
    const real = await startListener('h2')
    const session = connectHttp2(real.url)
    await sendHttp2(session, { ':path': '/orders' })
    await startGuard()
    await expect(sendHttp2(session, { ':method': 'DELETE', ':path': MAP })).rejects.toThrow('Blocked DELETE')
    expect(await real.received()).not.toContain(MAP)
  })

  describe.each(['connecting', 'connected'])('on a session that is %s', (state) => {
    async function start() {
      const real = await startListener('h2')
      await startGuard()
      const session = connectHttp2(real.url)
      if (state === 'connected') await once(session, 'connect')
      return { real, request: (headers?: unknown) => text(session.request(headers as never).end()) }
    }

    it.each([
      ['DELETE', [':method', 'DELETE', ':path', MAP]],
      ['GET', [':path', MAP, 'Accept', 'application/json']],
      ['GET', { ':path': MAP }],
    ])('is blocked as a %s with the headers %j', async (method, headers) => {
      const { real, request } = await start()
      await expect(request(headers)).rejects.toThrow(`Blocked ${method} ${real.url}${MAP}: `)
      expect(await real.received()).not.toContain(MAP)
    })

    it.each([[undefined], [[]], [[':path', '/orders']], [[':path', MAP, 'Accept', 'msw/passthrough']]])(
      'reaches the network with the headers %j',
      async (headers) => {
        const { request } = await start()
        expect(await request(headers)).toBe('real')
      },
    )
  })

  // While it connects without TLS, only the headers show the address.
  it('is blocked with an undefined authority in a list of headers', async () => {
    const real = await startListener('http')
    await startGuard()
    const stream = connectHttp2(real.url).request([':method', 'DELETE', ':path', MAP, ':authority', undefined] as never)
    await expect(text(stream.end())).rejects.toThrow(`Blocked DELETE ${real.url}${MAP}: `)
  })

  it('reaches an allowed cluster, whatever its authority', async () => {
    const real = await startListener('h2')
    await startGuard()
    allow(real.url)
    expect(await sendHttp2(connectHttp2(real.url), { ':path': MAP, ':authority': 'kubernetes' })).toBe('real')
  })

  it('reaches a serve() of this process', async () => {
    const served = await serve({ port: 0, tls: true })
    onTestFinished(() => served.close())
    await startGuard()
    await startMock()
    const session = connectHttp2(served.url, { rejectUnauthorized: false })
    expect(await sendHttp2(session, { ':path': MAPS })).toContain('"apiVersion"')
  })

  it.each([
    { ':path': '/healthz' },
    { ':path': '/api/v1/orders' },
    { ':path': '/orders.Orders/Get' },
    { ':path': MAP, accept: 'msw/passthrough' },
  ])('reaches the network with %j', async (headers) => {
    const real = await startListener('h2')
    await startGuard()
    await startMock()
    expect(await sendHttp2(connectHttp2(real.url), headers)).toBe('real')
  })
})
