import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import http from 'node:http'
import http2 from 'node:http2'
import net from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import tls from 'node:tls'
import { execInPod, KubeClient } from '@freshread/client'
import { setupServer } from 'msw/node'
import { Agent, request } from 'undici'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { WebSocket as WsWebSocket } from 'ws'
import { startStandIn } from '../../../test/stand-in.ts'
import { blockRealClusters, setupKubeServer } from '../msw.ts'
import { makeCertificate } from '../node/certificate.ts'

const host = '127.0.0.1'
const certificate = await makeCertificate([host])
const ca = certificate.cert
const echo = (socket: net.Socket) => void socket.on('error', () => undefined).pipe(socket)

async function listen(server: net.Server): Promise<number> {
  await once(server.listen(0, host), 'listening')
  onTestFinished(() => void server.close())
  return (server.address() as net.AddressInfo).port
}

async function closedPort(): Promise<number> {
  const server = net.createServer()
  const port = await listen(server)
  await once(server.close(), 'close')
  return port
}

async function startMock(): Promise<void> {
  const kube = await setupKubeServer()
  onTestFinished(() => kube.close())
}

/** The events of a socket until it closes. Reading is optional, because MSW treats a socket that reads differently. */
async function eventsOf(socket: net.Socket, ...more: string[]): Promise<string[]> {
  const events: string[] = []
  for (const name of ['connect', 'secureConnect', 'end', 'error', 'close', ...more]) {
    socket.on(name, (value) => events.push(`${name} ${value?.code ?? value ?? ''}`.trim()))
  }
  await new Promise((resolve) => socket.once('close', resolve))
  return events
}

const get = async (options: http.RequestOptions) => text((await once(http.get(options), 'response'))[0])

describe.each([
  ['without interception', async () => undefined],
  ['under the guard', async () => onTestFinished(await blockRealClusters())],
  ['beside a mock server', startMock],
])('%s', (_, start) => {
  it.each([
    ['net', (port: number) => net.connect(port, host)],
    ['tls', (port: number) => tls.connect(port, host)],
  ])('%s.connect to a closed port is refused', async (_, connect) => {
    await start()
    expect(await eventsOf(connect(await closedPort()))).toEqual(['error ECONNREFUSED', 'close true'])
  })

  it('a closed port gives ECONNREFUSED even while HTTP clients are connecting to another port', async () => {
    await start()
    const [port, closed] = [await listen(http.createServer((_, response) => response.end())), await closedPort()]
    const agent = new http.Agent({ maxSockets: 1 })
    const requests = [request(`http://${host}:${port}`), get({ host, port, agent }), get({ host, port, agent })]
    expect(await eventsOf(net.connect(closed, host))).toEqual(['error ECONNREFUSED', 'close true'])
    await Promise.all(requests)
  })

  it('TCP connects, half-closes and reads under fake timers', async () => {
    await start()
    const port = await listen(net.createServer({ allowHalfOpen: true }, echo))
    vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    const socket: net.Socket = net.connect(port, host, () => socket.end(String(socket.remotePort)))
    expect(await eventsOf(socket, 'data')).toEqual(['connect', `data ${port}`, 'end', 'close false'])
  })

  it.each([
    ['directly', false],
    ['over an open socket', true],
  ])('TLS negotiates a protocol %s', async (_, isLayered) => {
    await start()
    const ALPNProtocols = ['mine']
    const port = await listen(tls.createServer({ ...certificate, ALPNProtocols }, echo))
    const transport = isLayered ? net.connect(port, host) : undefined
    if (transport) await once(transport, 'connect')
    const socket = tls.connect({ host, port, ca, ALPNProtocols, socket: transport })
    await once(socket, 'secureConnect')
    expect([socket.authorized, socket.alpnProtocol]).toEqual([true, 'mine'])
    expect(await text(socket.end('ping'))).toBe('ping')
  })

  it('a text protocol that resembles HTTP is delivered', async () => {
    await start()
    expect(await text(net.connect(await listen(net.createServer(echo)), host).end('GET /key\n'))).toBe('GET /key\n')
  })

  it('TLS rejects an untrusted certificate', async () => {
    await start()
    const socket = tls.connect(await listen(tls.createServer(certificate, echo)), host)
    await expect(once(socket, 'secureConnect')).rejects.toThrow('certificate')
  })

  it.each([
    ['http', 'client'],
    ['http', 'server'],
    ['https', 'client'],
    ['https', 'server'],
  ])('node:http2 streams over %s until the %s closes', async (scheme, closer) => {
    await start()
    const server: net.Server = scheme === 'http' ? http2.createServer() : http2.createSecureServer(certificate)
    server.on('stream', (stream: http2.ServerHttp2Stream) => stream.pipe(stream).respond())
    const accepted = once(server, 'session')
    const session = http2.connect(`${scheme}://${host}:${await listen(server)}`, { ca })
    expect(await text(session.request({ ':method': 'POST' }).end('a'.repeat(200_000)))).toHaveLength(200_000)
    const [peer] = await accepted
    if (closer === 'client') session.close()
    else peer.destroy()
    await Promise.all([once(session, 'close'), once(peer, 'close')])
  })

  it('an application receives /healthz by any local address', async () => {
    const app = () => http.createServer((_, response) => response.end('app'))
    const port = await listen(app().unref())
    const folder = mkdtempSync(join(tmpdir(), 'freshread-'))
    const socketPath = join(folder, 'app')
    const server = app().listen(socketPath)
    onTestFinished(() => void server.close(() => rmSync(folder, { recursive: true })))
    await start()
    for (const address of [{ port, family: 4 }, { host, port, headers: { host: 'shop.test' } }, { socketPath }]) {
      expect(await get({ ...address, path: '/healthz', agent: false })).toBe('app')
    }
  })
})

describe('HTTP clients reach the mock without a real connection', () => {
  const connectLater = (port: number, done: (error: null, socket: net.Socket) => void): undefined =>
    void setImmediate(() => {
      const socket: net.Socket = net.connect(port, host, () => done(null, socket))
    })

  it('through an asynchronous agent or connector', async () => {
    await startMock()
    const [port, other] = [await closedPort(), await closedPort()]
    expect(await get({ host, port, path: '/healthz', createConnection: (_, done) => connectLater(other, done) })).toBe(
      'ok',
    )
    const dispatcher = new Agent({ connect: (_, done) => connectLater(other, done) })
    expect(await text((await request(`http://${host}:${port}/healthz`, { dispatcher })).body)).toBe('ok')
    expect(await eventsOf(net.connect(other, host))).toContain('error ECONNREFUSED')
  })

  it('by offering HTTP/1.1 in a TLS handshake', async () => {
    await startMock()
    const port = await closedPort()
    const socket = tls.connect({ host, port, ALPNProtocols: ['h2', 'http/1.1'] })
    await once(socket, 'secureConnect')
    expect(await get({ host, port, path: '/healthz', createConnection: () => socket })).toBe('ok')
  })

  it('by writing a request to a new socket', async () => {
    await startMock()
    const socket = net.connect(await closedPort(), host)
    socket.write(`GET /healthz HTTP/1.1\r\nHost: ${host}\r\n\r\n`)
    expect(String(await once(socket, 'data'))).toContain('200 OK')
  })
})

it('blockRealClusters() blocks a request on an already connected socket', async () => {
  const real = await startStandIn()
  onTestFinished(() => real.close())
  onTestFinished(await blockRealClusters())
  const socket = net.connect(Number(new URL(real.url).port), host)
  await once(socket, 'connect')
  await expect(get({ host, path: '/api/v1/pods', createConnection: () => socket })).rejects.toThrow('Blocked GET')
  expect(real.received).toEqual([])
})

describe.each(['before', 'after'])('beside a setupServer() that starts %s the guard', (order) => {
  it.each(['global', 'ws'])('an exec with the %s WebSocket is blocked, unlike other sockets', async (kind) => {
    const real = await startStandIn()
    onTestFinished(() => real.close())
    const msw = setupServer()
    if (order === 'after') onTestFinished(await blockRealClusters())
    msw.listen({ onUnhandledFrame: 'bypass' })
    onTestFinished(() => msw.close())
    if (order === 'before') onTestFinished(await blockRealClusters())
    const webSocket = (url: string) => new (kind === 'ws' ? WsWebSocket : WebSocket)(url) as WebSocket
    // Without the wait for the server, the handshake is the exec's first request.
    const client = new KubeClient({
      baseURL: real.url,
      namespace: 'default',
      webSocket,
      waitForServerMs: 0,
    })
    const pods = client.resource('v1', 'pods')
    await expect(execInPod(pods, 'a', ['true'])).rejects.toThrow(/WebSocket|Blocked|fetch failed|closed/)
    // The stand-in refuses the upgrade.
    const chat = webSocket(`${real.url.replace('http', 'ws')}/chat`)
    await new Promise((resolve) => chat.addEventListener('error', resolve))
    expect(real.received).toEqual(['GET /chat'])
  })
})

it('names the remedy and patches nothing if the private members of @mswjs/interceptors change', async () => {
  await import('./node/router.ts')
  vi.stubGlobal('__MSW_INTERCEPTORS_REGISTRY', undefined)
  onTestFinished(() => void vi.unstubAllGlobals())
  await expect(blockRealClusters()).rejects.toThrow('Upgrade FreshRead, or use kubeHandlers()')
  expect(await eventsOf(net.connect(await closedPort(), host))).toEqual(['error ECONNREFUSED', 'close true'])
})
