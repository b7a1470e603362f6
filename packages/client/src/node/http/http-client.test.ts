import { once } from 'node:events'
import {
  type IncomingHttpHeaders,
  type ServerHttp2Session,
  type ServerHttp2Stream,
  constants,
  createSecureServer,
} from 'node:http2'
import type { Socket } from 'node:net'
import { text } from 'node:stream/consumers'
import { setImmediate } from 'node:timers/promises'
import * as fc from 'fast-check'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { WAIT_TIMEOUT_MS } from '../../../../../test/support/time-limits.ts'
import { makeCertificate } from '../../../../mock-server/src/hosts/node/certificate.ts'
import { isNetworkFailure } from '../../adapters/network-error.ts'
import { systemClock } from '../../lib/clock.ts'
import { wasUnsent } from '../../failures/unsent.ts'
import { KUBECTL_PROFILE } from '../profile.ts'
import { pollNetwork } from './event-loop.ts'
import { HttpClient } from './http-client.ts'
import type { HttpRequest } from './types.ts'
import { listenOnLoopback } from '../../../../../test/support/net/listen.ts'

const certificate = await makeCertificate(['127.0.0.1'])

afterEach(() => void vi.useRealTimers())

async function start(onStream: (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) => unknown, settings = {}) {
  const sessions: ServerHttp2Session[] = []
  const sockets: Socket[] = []
  const server = createSecureServer({ ...certificate, settings, maxSessionMemory: 100 })
  server.on('session', (session) => sessions.push(session)).on('connection', (socket) => sockets.push(socket))
  server.on('stream', (stream, headers) => onStream(stream.on('error', () => {}) as ServerHttp2Stream, headers))
  const url = new URL(`https://127.0.0.1:${await listenOnLoopback(server)}`)
  const client = new HttpClient(
    { tls: { ca: certificate.cert }, profile: { ...KUBECTL_PROFILE, useProxyVariables: false } },
    systemClock,
  )
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy()
    server.close()
  })
  const send = (request: Partial<HttpRequest> = {}) => client.fetch({ url, method: 'POST', headers: {}, ...request })
  return { client, send, url, server, sessions, sockets }
}

function reply(stream: ServerHttp2Stream, body: string) {
  stream.respond()
  stream.resume().end(body)
}

it('keeps its connection through thousands of responses that are aborted at their headers [slow]', async () => {
  // Node's server ends each of these responses with an empty frame.
  const { send, sessions } = await start((stream) => reply(stream, ''))
  for (let count = 0; count < 3000; count++) {
    const controller = new AbortController()
    await send({ method: 'GET', signal: controller.signal })
    controller.abort()
  }
  expect(sessions).toHaveLength(1)
})

it('counts too many invalid frames as a broken connection', () => {
  expect(isNetworkFailure(Object.assign(new Error(), { code: 'ERR_HTTP2_TOO_MANY_INVALID_FRAMES' }))).toBe(true)
})

it('resends exactly the writes that a GOAWAY declares unprocessed', async () => {
  const writers = [0, 1, 2, 3, 4, 5]
  const codes = fc.constantFrom(
    constants.NGHTTP2_NO_ERROR,
    constants.NGHTTP2_INTERNAL_ERROR,
    constants.NGHTTP2_REFUSED_STREAM,
  )
  const orders = fc.shuffledSubarray(writers, { minLength: writers.length })
  const property = fc.property(fc.integer({ min: 1, max: 6 }), codes, orders, async (accepted, code, order) => {
    const held: { stream: ServerHttp2Stream; body: string }[] = []
    const resent: string[] = []
    const { send, sessions } = await start(async (stream) => {
      const body = String((await once(stream, 'data'))[0])
      if (stream.session !== sessions[0]) {
        resent.push(body)
        return reply(stream, body)
      }
      if (held.push({ stream, body }) < writers.length) return
      held.sort((a, b) => a.stream.id! - b.stream.id!)
      sessions[0]!.goaway(code, held[accepted - 1]!.stream.id)
      if (code !== constants.NGHTTP2_NO_ERROR) return
      for (const index of order.filter((one) => one < accepted)) reply(held[index]!.stream, held[index]!.body)
    })
    const results = await Promise.all(
      writers.map((id) =>
        send({ body: String(id) }).then(
          (response) => response.text(),
          () => 'failed',
        ),
      ),
    )
    const unprocessed = held.slice(accepted).map(({ body }) => body)
    expect(resent.sort()).toEqual(unprocessed.sort())
    expect(results).toEqual(writers.map(String).map((id) => (code === 0 || unprocessed.includes(id) ? id : 'failed')))
  })
  await fc.assert(property, { numRuns: 15 })
})

it("sends a request whose connections keep ending because of other users' 401s", async () => {
  const { send } = await start((stream, headers) => {
    const { session } = stream
    if (ending.has(session!)) return
    if (headers.authorization) return reply(stream, 'created')
    ending.add(session!)
    session!.goaway(constants.NGHTTP2_NO_ERROR, stream.id)
    stream.respond({ ':status': 401 }, { endStream: true })
  })
  const ending = new Set<object>()
  const rejected = Array.from({ length: 40 }, () => send().then(({ status }) => status))
  const valid = await send({ headers: { authorization: 'Bearer valid' } })
  expect(await valid.text()).toBe('created')
  expect(await Promise.all(rejected)).toEqual(Array(40).fill(401))
})

it('gives up on a server that refuses every stream', async () => {
  const { send } = await start((stream) => stream.close(constants.NGHTTP2_REFUSED_STREAM))
  await expect(send({ method: 'GET' })).rejects.toThrow('keeps refusing')
})

it.each(['POST', 'PUT', 'PATCH', 'DELETE'])('does not resend a %s after REFUSED_STREAM', async (method) => {
  const refuse = vi.fn((stream: ServerHttp2Stream) => stream.close(constants.NGHTTP2_REFUSED_STREAM))
  const { send } = await start(refuse)
  await expect(send({ method })).rejects.toSatisfy(isNetworkFailure)
  expect(refuse).toHaveBeenCalledOnce()
})

it.each([
  ['POST', true],
  ['GET', false],
])("acknowledges the server's settings before a connection's first %s: %s", async (method, expected) => {
  const { send } = await start((stream) => reply(stream, String(!stream.session!.pendingSettingsAck)))
  expect(await (await send({ method })).text()).toBe(String(expected))
})

it("aborts a write that waits for the server's settings", async () => {
  const { send, server } = await start(() => {})
  const controller = new AbortController()
  server.removeAllListeners('secureConnection')
  server.on('secureConnection', (socket) => socket.once('data', () => controller.abort('reason')))
  await expect(send({ body: 'a', signal: controller.signal })).rejects.toBe('reason')
})

it("reports a write as unsent if its connection closes before the server's settings", async () => {
  const { send, server } = await start(() => {})
  server.removeAllListeners('secureConnection')
  server.on('secureConnection', (socket) => socket.once('data', () => socket.destroy()))
  await expect(send({ body: 'a' })).rejects.toSatisfy(wasUnsent)
})

it("finishes a write that waits for the server's settings before it closes the connection", async () => {
  const { client, send, server, sessions } = await start((stream) => reply(stream, 'created'))
  const [startSession] = server.listeners('secureConnection')
  server.removeAllListeners('secureConnection').on('secureConnection', async (socket) => {
    await once(socket, 'readable')
    client.close()
    startSession!.call(server, socket)
  })
  expect(await (await send({ body: 'a' })).text()).toBe('created')
  await vi.waitFor(() => expect(sessions.map(({ destroyed }) => destroyed)).toEqual([true]), WAIT_TIMEOUT_MS)
})

it('resends a write whose new connection starts with a GOAWAY', async () => {
  const { send, server, sessions } = await start((stream) => reply(stream, 'created'))
  server.prependOnceListener('session', (session) => session.goaway(constants.NGHTTP2_NO_ERROR, 2 ** 31 - 1))
  expect(await (await send({ body: 'a' })).text()).toBe('created')
  expect(sessions).toHaveLength(2)
})

it('resends a write that was still queued when a GOAWAY announced a shutdown', async () => {
  const { send, sessions } = await start((stream) => reply(stream, 'created'))
  await (await send()).text()
  await pollNetwork()
  const write = send({ body: 'a' })
  // The GOAWAY arrives after the stream is opened, and before Node writes it in the next turn.
  await setImmediate()
  await setImmediate()
  sessions[0]!.goaway(constants.NGHTTP2_NO_ERROR, 2 ** 31 - 1)
  expect(await (await write).text()).toBe('created')
  expect(sessions).toHaveLength(2)
})

it('sends headers beyond the 64 KiB that Node allows by default', async () => {
  const { send } = await start((stream, headers) => reply(stream, String(headers['x-a']!.length)), {
    maxHeaderListSize: 2 ** 20,
  })
  await text((await send({ headers: { 'x-a': 'a' } })).body!)
  const headers = { 'x-a': 'a'.repeat(40_000), 'x-b': 'b'.repeat(40_000) }
  expect(await (await send({ headers })).text()).toBe('40000')
})

it.each([
  ['the limit of the server', 20_000, { maxHeaderListSize: 20_000 }],
  ['1 MiB', 2 ** 20, { maxHeaderListSize: 2 ** 24 }],
])('refuses headers beyond %s, and keeps the connection for other requests', async (_, size, settings) => {
  const { send, sessions } = await start((stream) => reply(stream, 'ok'), settings)
  await (await send()).text()
  const error = await send({ headers: { 'x-a': ['a'.repeat(size / 2), 'a'.repeat(size / 2)] } }).catch(
    (e: unknown) => e,
  )
  expect(error).toHaveProperty('message', expect.stringContaining(`limit of ${size} bytes; send fewer groups`))
  expect(isNetworkFailure(error)).toBe(false)
  expect([await (await send()).text(), sessions.length]).toEqual(['ok', 1])
})

it('does not resend a write whose connection was lost', async () => {
  const { send, sockets } = await start(() => sockets[0]!.destroy())
  await expect(send()).rejects.toSatisfy(isNetworkFailure)
  expect(sockets).toHaveLength(1)
})

it.each(['socket', 'session'])('fails a body whose %s is closed before its end', async (layer) => {
  const { send, sockets, sessions } = await start((stream) => stream.write('partial'))
  const reader = (await send()).body!.getReader()
  await reader.read()
  const [connection] = layer === 'socket' ? sockets : sessions
  connection!.destroy()
  await expect(reader.read()).rejects.toSatisfy(isNetworkFailure)
})

it("opens more connections when watches fill the server's stream limit", async () => {
  const { send, sessions } = await start((stream) => stream.respond(), { maxConcurrentStreams: 2 })
  await Promise.all(Array.from({ length: 5 }, () => send()))
  expect(sessions).toHaveLength(3)
})

it('sends and receives many large bodies at once', async () => {
  const { send } = await start((stream) => stream.pipe(stream))
  const echo = async () => (await text((await send({ body: 'x'.repeat(2e6) })).body!)).length
  expect(await Promise.all(Array.from({ length: 8 }, echo))).toEqual(Array(8).fill(2e6))
})

it('keeps a quiet stream open, and closes the connection after its last stream', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  let quiet!: ServerHttp2Stream
  const { send, sessions } = await start((stream) => (quiet = stream).respond())
  const reader = (await send()).body!.getReader()
  for (let seconds = 0; seconds < 600; seconds += 12) {
    vi.advanceTimersByTime(12_000)
    await once(sessions[0]!, 'ping')
    await new Promise((resolve) => sessions[0]!.ping(resolve))
  }
  quiet.write('event')
  expect(String((await reader.read()).value)).toBe('event')
  await Promise.all([reader.cancel(), once(quiet, 'close')])
  vi.advanceTimersByTime(12_000)
  await once(sessions[0]!, 'close')
})

describe.each(['after a GOAWAY', 'with an unread body'])('%s', (situation) => {
  async function openStream() {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
    let stream!: ServerHttp2Stream
    const { send, sessions } = await start((opened) => (stream = opened).respond())
    const reader = (await send()).body!.getReader()
    const session = sessions[0]!
    const roundTrip = () => new Promise((resolve) => session.settings({}, resolve))
    if (situation === 'after a GOAWAY') session.goaway()
    // More than the stream's window.
    else stream.write(Buffer.alloc(5 * 2 ** 20))
    let bytesWritten: number
    do {
      bytesWritten = session.socket.bytesWritten
      await roundTrip()
      await roundTrip()
    } while (session.socket.bytesWritten - bytesWritten > 1000)
    const readAll = async () => {
      while (!(await reader.read()).done);
    }
    return { stream, session, roundTrip, readAll }
  }

  it('keeps probing a live connection', async () => {
    const { stream, session, roundTrip, readAll } = await openStream()
    for (let round = 0; round < 5; round++) {
      vi.advanceTimersByTime(12_000)
      await Promise.race([once(session, 'ping'), once(session, 'remoteSettings')])
      await roundTrip()
    }
    stream.end()
    await readAll()
  })

  it('detects a dead connection', async () => {
    const { readAll } = await openStream()
    // No I/O happens between the two checks, so the server cannot reply.
    for (const _ of [1, 2]) {
      vi.advanceTimersByTime(12_000)
      await new Promise((resolve) => process.nextTick(resolve))
    }
    await expect(readAll()).rejects.toThrow('no reply to an HTTP/2 ping')
  })
})

it('lets the other requests proceed when the one that is connecting is aborted', async () => {
  const { send } = await start((stream) => reply(stream, 'ok'))
  const controller = new AbortController()
  const [first, second] = [send({ signal: controller.signal }), send()]
  controller.abort('reason')
  await expect(first).rejects.toBe('reason')
  expect(await (await second).text()).toBe('ok')
})

it('does not send the token to another origin after a redirect', async () => {
  const other = await start((stream, headers) => reply(stream, `${headers[':method']} ${headers.authorization}`))
  const { send } = await start((stream) => stream.respond({ ':status': 307, location: other.url.href }))
  expect(await (await send({ headers: { authorization: 'Bearer t' } })).text()).toBe('POST undefined')
})

it('names the server, the cause and the remedy', async () => {
  const { send, server, url } = await start(() => {})
  await new Promise((resolve) => server.close(resolve))
  await expect(send()).rejects.toMatchObject({
    message: expect.stringMatching(`${url.origin} failed: .*ECONNREFUSED.*; check that the server is running`),
    cause: { code: 'ECONNREFUSED' },
  })
})
