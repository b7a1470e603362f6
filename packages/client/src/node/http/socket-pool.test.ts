import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { stat } from 'node:fs/promises'
import type { RequestListener, Server, ServerResponse } from 'node:http'
import { type ServerHttp2Session, createSecureServer } from 'node:http2'
import { createServer } from 'node:https'
import { type AddressInfo, type LookupFunction, type Socket, createServer as createTcpServer } from 'node:net'
import { buffer } from 'node:stream/consumers'
import { setImmediate } from 'node:timers/promises'
import { type SecureContextOptions, createServer as createTlsServer } from 'node:tls'
import { gzipSync } from 'node:zlib'
import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { type WebSocket, WebSocketServer } from 'ws'
import { makeCertificate } from '../../../../mock-server/src/hosts/node/certificate.ts'
import { PAUSES, pausableClock } from '../../../test/support/pausable-clock.ts'
import { startRelay } from '../../../../../test/support/net/relay.ts'
import { isNetworkFailure } from '../../adapters/network-error.ts'
import { type Clock, systemClock } from '../../lib/clock.ts'
import type { ChunkSource } from '../../protocol/json-lines.ts'
import { KUBECTL_PROFILE } from '../profile.ts'
import { networkClock, pollNetwork } from './event-loop.ts'
import { HttpClient } from './http-client.ts'
import type { HttpRequest } from './types.ts'

const certificate = await makeCertificate(['127.0.0.1', 'cluster.test'])
/** About the most that kube-apiserver sends. */
const WARNINGS = Array.from({ length: 2500 }, (_, index) => `299 - "unknown field ${index}"`)
/** More than the streams above a connection buffer, even when it is compressed. */
const LOG = createHash('shake256', { outputLength: 600_000 }).digest()

const CLOSINGS = (['end', 'resetAndDestroy'] as const).flatMap((close) => [
  { close, goaway: false },
  { close, goaway: true },
])
type Closing = (typeof CLOSINGS)[number]

/** Lets the relay and the client read what has been written on loopback. */
async function deliver(): Promise<void> {
  for (let round = 0; round < 30; round++) await pollNetwork()
}

function clientOf(port: number, lookup?: LookupFunction) {
  const url = new URL(`https://${lookup ? 'cluster.test' : '127.0.0.1'}:${port}`)
  const tls = { ca: certificate.cert, ...(lookup && { lookup }) }
  const client = new HttpClient({ tls, profile: { ...KUBECTL_PROFILE, useProxyVariables: false } }, systemClock)
  const send = (request: Partial<HttpRequest> = {}) => client.fetch({ url, method: 'POST', headers: {}, ...request })
  return { client, url, send }
}

async function start(protocol: string, respond: RequestListener, settings = {}, tls: SecureContextOptions = {}) {
  const sessions: ServerHttp2Session[] = []
  const server =
    protocol === 'HTTP/2'
      ? createSecureServer({ ...certificate, ...tls, settings, maxSendHeaderBlockLength: 2 ** 20 })
      : createServer(certificate)
  server.on('request', respond).on('session', (session: ServerHttp2Session) => sessions.push(session))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const relay = await startRelay((server.address() as AddressInfo).port)
  onTestFinished(() => {
    relay.close()
    server.close()
  })
  return { ...clientOf(relay.port), server, sessions, relay }
}

const keepOpen: RequestListener = (_, response) => void response.write('\n')

describe.each(['HTTP/1.1', 'HTTP/2'])('over %s', (protocol) => {
  it('receives thousands of warnings, and the headers after them', async () => {
    const { send } = await start(protocol, (_, response) =>
      response.writeHead(201, { Warning: WARNINGS, z: 'z' }).end(),
    )
    const { status, headers } = await send()
    expect([status, headers.get('warning'), headers.get('z')]).toEqual([201, WARNINGS.join(', '), 'z'])
  })

  it.each(['destroy', 'resetAndDestroy'] as const)(
    'sends a write once on a new connection if the peer has closed the idle one unnoticed (%s)',
    async (close) => {
      let writes = 0
      const { send, relay } = await start(protocol, (_, response) => response.end(String(++writes)))
      for (let round = 0; round < 4; round++) {
        expect(await (await send({ body: 'a' })).text()).toBe(String(round + 1))
        // Continue in the poll phase or after it, with the connection idle.
        await setImmediate()
        if (round % 2) await stat('.')
        relay.connections[round]![close]()
      }
    },
  )

  it('does not decompress the absent body of a 204', async () => {
    const { client, url } = await start(protocol, (_, response) =>
      response.writeHead(204, { 'content-encoding': 'gzip' }).end(),
    )
    const { body } = await client.send({ url, method: 'DELETE', headers: {} })
    expect(await (body as ChunkSource).getReader().read()).toEqual({ done: true })
  })

  it('accepts a response to HEAD with a length and no body', async () => {
    const { send } = await start(protocol, (_, response) => response.writeHead(200, { 'content-length': 8 }).end())
    expect(await (await send({ method: 'HEAD' })).text()).toBe('')
  })

  it.each([
    ['a body of unknown length', {}, Buffer.from('half')],
    ['a body of known length', { 'content-length': 8 }, Buffer.from('half')],
    ['a compressed body', { 'content-encoding': 'gzip' }, gzipSync('half').subarray(0, 14)],
  ])('fails %s that is cut', async (_, headers, bytes) => {
    // Over HTTP/2, destroy() resets the stream with NO_ERROR, which Node reports as a normal end.
    const isDetectable = protocol === 'HTTP/1.1' || Object.keys(headers).length > 0
    for (const cut of isDetectable ? ['connection', 'response'] : ['connection']) {
      let open!: ServerResponse
      const { send, relay, sessions } = await start(protocol, (_request, response) => {
        open = response.writeHead(200, headers)
        open.write(bytes)
      })
      const body = (await send()).text()
      if (cut === 'response') open.destroy()
      else {
        sessions[0]?.goaway()
        await setImmediate()
        await setImmediate()
        relay.connections[0]!.end()
      }
      await expect(body).rejects.toThrow('The connection to')
    }
  })

  describe.each([
    ['of unknown length', {}],
    ['of known length', { 'content-length': LOG.length }],
    ['that is compressed', { 'content-encoding': 'gzip' }],
  ])('a body %s, when its connection closes before it is read', (_, headers) => {
    const bytes = 'content-encoding' in headers ? gzipSync(LOG) : LOG

    async function readAfterClose(isComplete: boolean, { close, goaway }: Closing): Promise<Buffer> {
      let sent!: Promise<void>
      const { send, relay, sessions } = await start(protocol, (_request, response) => {
        response.writeHead(200, headers)
        sent = new Promise((resolve) =>
          isComplete ? response.end(bytes, resolve) : response.write(bytes.subarray(0, -20), () => resolve()),
        )
      })
      const { body } = await send()
      await sent
      const [session] = sessions
      // The reply to a ping shows that the client has received everything before it.
      if (session) await new Promise((resolve) => session.ping(resolve))
      if (goaway) session!.goaway()
      await deliver()
      relay.connections[0]![close]()
      await deliver()
      return buffer(body!)
    }

    const closings = CLOSINGS.filter(({ goaway }) => !goaway || protocol === 'HTTP/2')

    it.for(closings)('arrives whole if it was complete ($close, GOAWAY: $goaway)', async (closing, { skip }) => {
      const resetsUnreadData = protocol === 'HTTP/1.1' && closing.close === 'resetAndDestroy'
      skip(process.platform === 'win32' && resetsUnreadData, "Windows discards a socket's unread data on a reset")
      expect((await readAfterClose(true, closing)).equals(LOG)).toBe(true)
    })

    it.each(closings)('fails if it was truncated ($close, GOAWAY: $goaway)', async (closing) => {
      const length = readAfterClose(false, closing).then((body) => body.length)
      await expect(length).rejects.toThrow('The connection to')
    })
  })

  it("connects to the host's next address if the first refuses", async () => {
    const { relay } = await start(protocol, (_, response) => response.end('ok'))
    const addresses = [
      { address: '::1', family: 6 },
      { address: '127.0.0.1', family: 4 },
    ]
    const { send } = clientOf(relay.port, (_host, _options, callback) => callback(null, addresses))
    expect(await (await send()).text()).toBe('ok')
  })
})

it('receives thousands of warnings in a WebSocket handshake', async () => {
  const { client, url, server } = await start('HTTP/1.1', keepOpen)
  new WebSocketServer({ server: server as Server }).on('headers', (lines) =>
    lines.splice(1, 0, ...WARNINGS.map((warning) => `Warning: ${warning}`)),
  )
  const socket = (await client.webSocket(
    url.href.replace('http', 'ws'),
    ['v5.channel.k8s.io'],
    {},
  )) as unknown as WebSocket
  await once(socket, 'open')
  expect(socket.protocol).toBe('v5.channel.k8s.io')
})

it('fails a request that the server upgrades unasked', async () => {
  const upgrade = 'HTTP/1.1 101 Switching Protocols\r\nConnection: upgrade\r\nUpgrade: websocket\r\n\r\n'
  const { send } = await start('HTTP/1.1', ({ socket }) => socket.write(upgrade))
  await expect(send()).rejects.toThrow('The connection to')
})

// With TLS 1.2, the limit can arrive before the first requests are written, and Node then queues the excess.
it.each([
  [300, 50, 'TLSv1.3'],
  [300, 50, 'TLSv1.2'],
  [40, 1, 'TLSv1.3'],
] as const)(
  'opens %i watches at once if the server allows %i per %s connection [slow]',
  async (watches, maxConcurrentStreams, maxVersion) => {
    const { send, sessions } = await start('HTTP/2', keepOpen, { maxConcurrentStreams }, { maxVersion })
    await Promise.all(Array.from({ length: watches }, () => send({ method: 'GET' })))
    expect(sessions).toHaveLength(watches / maxConcurrentStreams)
  },
)

it('fails every request if the server allows no streams', async () => {
  const { send, sessions } = await start('HTTP/2', keepOpen, { maxConcurrentStreams: 0 })
  const errors = await Promise.all(Array.from({ length: 20 }, () => send().catch((error: unknown) => error)))
  expect(errors.filter(isNetworkFailure)).toHaveLength(20)
  // Only the request that opened the first connection makes further attempts.
  expect(sessions.length).toBeLessThanOrEqual(30)
})

it.each([0, 1, 2, 3, 4, 5])(
  'ends every request that starts %i turns before the server lowers its limit',
  async (turns) => {
    const { send, sessions } = await start('HTTP/2', keepOpen)
    await send()
    const requests = Array.from({ length: 10 }, () => send().then(({ ok }) => ok, isNetworkFailure))
    for (let turn = 0; turn < turns; turn++) await setImmediate()
    sessions[0]!.settings({ maxConcurrentStreams: 2 })
    expect(await Promise.all(requests)).toEqual(Array(10).fill(true))
  },
)

it('opens another connection for the retry of a request that waited for a stalled handshake', async () => {
  const sockets: Socket[] = []
  const server = createTcpServer((socket) => sockets.push(socket))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { send } = clientOf((server.address() as AddressInfo).port)
  const [end, timeout] = [new AbortController(), new AbortController()]
  const first = send({ signal: end.signal })
  await once(server, 'connection')
  const waiting = send({ signal: timeout.signal })
  timeout.abort('timeout')
  await expect(waiting).rejects.toBe('timeout')
  const retry = send({ signal: end.signal })
  await once(server, 'connection')
  end.abort('end')
  expect(await Promise.all([first.catch(String), retry.catch(String)])).toEqual(['end', 'end'])
  for (const socket of sockets) socket.destroy()
  server.close()
})

it.each([
  [1, ['ETIMEDOUT', 200, 200, 200]],
  [2, Array(4).fill('ETIMEDOUT')],
])('dials again once for the waiting requests if %i handshakes time out', async (hangs, expected) => {
  const clock = new FakeClock()
  const spies = [
    vi.spyOn(networkClock, 'setTimeout').mockImplementation(clock.setTimeout.bind(clock)),
    vi.spyOn(networkClock, 'clearTimeout').mockImplementation(clock.clearTimeout.bind(clock)),
  ]
  onTestFinished(() => spies.forEach((spy) => spy.mockRestore()))
  const { server } = await start('HTTP/2', (_, response) => response.end())
  let connections = 0
  const balancer = createTcpServer((socket) =>
    ++connections > hangs ? server.emit('connection', socket) : socket.resume(),
  )
  onTestFinished(() => void balancer.close())
  await once(balancer.listen(0, '127.0.0.1'), 'listening')
  const { send, client } = clientOf((balancer.address() as AddressInfo).port)
  onTestFinished(() => client.close())
  const results = expected.map(() =>
    send().then(
      ({ status }) => status,
      ({ code }: { code: string }) => code,
    ),
  )
  for (let hang = 0; hang < hangs; hang++) {
    await expect.poll(() => connections).toBe(hang + 1)
    await clock.step(10_000)
  }
  expect(await Promise.all(results)).toEqual(expected)
  expect(connections).toBe(2)
})

it('fails the requests that wait for an HTTP/2 connection which the server closes before its settings', async () => {
  const server = createTlsServer({ ...certificate, ALPNProtocols: ['h2'] }, (socket) => socket.resume().end())
  onTestFinished(() => void server.close())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { send } = clientOf((server.address() as AddressInfo).port)
  expect(await Promise.all([send(), send()].map((request) => request.catch(isNetworkFailure)))).toEqual([true, true])
})

describe.each(PAUSES)('after a %s of the process', (kind) => {
  async function startPausable(protocol: string, respond: RequestListener = (_, response) => void response.end()) {
    const { clock, pause } = pausableClock({ ...systemClock, now: () => 0 })
    for (const method of ['now', 'monotonic'] as const) {
      const spy = vi.spyOn(networkClock as Required<Clock>, method).mockImplementation(clock[method])
      onTestFinished(() => spy.mockRestore())
    }
    return { ...(await start(protocol, respond)), pause: () => pause(kind, 60_000) }
  }

  it.each(['HTTP/1.1', 'HTTP/2'])(
    'the first write avoids an %s connection that a gateway has forgotten',
    async (protocol) => {
      const { send, relay, pause } = await startPausable(protocol)
      await (await send()).text()
      await deliver()
      void relay.dropTraffic().then(() => relay.connections[0]!.resetAndDestroy())
      pause()
      expect((await send()).status).toBe(200)
    },
  )

  it('keeps an HTTP/2 connection that has survived', async () => {
    const { send, relay, pause } = await startPausable('HTTP/2')
    await send()
    pause()
    await send()
    expect(relay.connections).toHaveLength(1)
  })

  it('does not take data from before the pause for a sign of life', async () => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
    onTestFinished(() => void vi.useRealTimers())
    let watch!: ServerResponse
    const { send, relay, pause } = await startPausable('HTTP/2', (_, response) => void (watch = response).write('\n'))
    await send()
    // Only the client's data is lost.
    relay.connections[0]!.unpipe().resume()
    pause()
    vi.advanceTimersByTime(1000)
    watch.write('event')
    await deliver()
    expect((await send()).status).toBe(200)
  })
})

it.each(['pods?watch=true', 'watch/pods', 'namespaces/a/pods/b/log?follow=true'])(
  'over HTTP/1.1, %s gets a new connection each time, and leaves the idle one',
  async (path) => {
    const sockets: Socket[] = []
    const { send, url } = await start('HTTP/1.1', (request, response) => {
      sockets.push(request.socket)
      response.end()
    })
    for (const each of ['pods', path, path, 'pods']) {
      await (await send({ method: 'GET', url: new URL(`/api/v1/${each}`, url) })).text()
      await deliver()
    }
    expect(sockets.map((socket) => sockets.indexOf(socket))).toEqual([0, 1, 2, 0])
  },
)
