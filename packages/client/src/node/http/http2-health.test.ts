import { once } from 'node:events'
import { type ServerHttp2Session, type ServerHttp2Stream, createSecureServer } from 'node:http2'
import { expect, it, onTestFinished, vi } from 'vitest'
import { makeCertificate } from '../../../../mock-server/src/hosts/node/certificate.ts'
import { startRelay } from '../../../../../test/support/net/relay.ts'
import { type Clock, systemClock } from '../../lib/clock.ts'
import { KUBECTL_PROFILE } from '../profile.ts'
import { networkClock, pollNetwork } from './event-loop.ts'
import { HttpClient } from './http-client.ts'
import { listenOnLoopback } from '../../../../../test/support/net/listen.ts'

const certificate = await makeCertificate(['127.0.0.1'])

/** Lets the relay, the server and the client read what has been written on loopback. */
async function deliver(): Promise<void> {
  for (let round = 0; round < 10; round++) await pollNetwork()
}

async function tick(seconds: number): Promise<void> {
  for (let second = 0; second < seconds; second++) {
    vi.advanceTimersByTime(1000)
    await deliver()
  }
}

/** Opens one connection to a server that responds with the connection's index, except to `/slow`. */
async function start() {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  // A busy machine must not look like a pause of the process.
  const spies = (['now', 'monotonic'] as const).map((method) =>
    vi.spyOn(networkClock as Required<Clock>, method).mockReturnValue(0),
  )
  const sessions: ServerHttp2Session[] = []
  const onPing = vi.fn()
  const server = createSecureServer(certificate)
  server.on('session', (session) => sessions.push(session.on('ping', onPing)))
  server.on('stream', (stream, headers) => {
    stream.on('error', () => {}).resume()
    if (headers[':path'] !== '/slow') stream.end(String(sessions.indexOf(stream.session as ServerHttp2Session)))
  })
  const relay = await startRelay(await listenOnLoopback(server))
  onTestFinished(() => {
    relay.close()
    server.close()
    for (const spy of spies) spy.mockRestore()
    vi.useRealTimers()
  })
  const profile = { ...KUBECTL_PROFILE, useProxyVariables: false }
  const client = new HttpClient({ tls: { ca: certificate.cert }, profile }, systemClock)

  /** Resolves with the body or the error. */
  const send = (path = '/', signal?: AbortSignal): Promise<string> =>
    client
      .fetch({ url: new URL(`https://127.0.0.1:${relay.port}${path}`), method: 'POST', headers: {}, signal })
      .then((response) => response.text())
      .catch(String)

  async function sendSlow(signal?: AbortSignal) {
    const result = send('/slow', signal)
    const [stream] = (await once(server, 'stream')) as [ServerHttp2Stream]
    await deliver()
    return { result, stream }
  }

  /** Delays the client's data on the newest connection, as a stopped server or a long upload does. */
  const hang = () => relay.connections.at(-1)!.pause()

  await send()
  await deliver()
  return { send, sendSlow, hang, onPing, relay }
}

it('avoids a connection that leaves a request and a ping without a response, until it responds', async () => {
  const { send, hang } = await start()
  const connection = hang()
  const first = send()
  await deliver()
  await tick(2)
  const second = send()
  await deliver()
  await tick(1)
  expect(await send()).toBe('1')
  connection.resume()
  expect([await first, await second, await send()]).toEqual(['0', '0', '0'])
})

it('avoids a connection that sends other data after the request, and then goes silent', async () => {
  const { send, sendSlow, hang } = await start()
  await sendSlow()
  await send()
  hang()
  await tick(3)
  expect(await send()).toBe('1')
})

it('leaves the requests on a silent connection until the deadline of the periodic ping', async () => {
  const { send, hang } = await start()
  hang()
  const onSettled = vi.fn()
  const result = send().finally(onSettled)
  await deliver()
  await tick(23)
  expect(onSettled).not.toHaveBeenCalled()
  await tick(1)
  expect(await result).toContain('no reply to an HTTP/2 ping')
})

it('destroys a suspect connection 12 seconds after a request is abandoned', async () => {
  const { sendSlow, hang } = await start()
  const controller = new AbortController()
  await sendSlow(controller.signal)
  const { result } = await sendSlow()
  hang()
  await tick(3)
  controller.abort()
  await tick(12)
  expect(await result).toContain('no reply to an HTTP/2 ping')
})

it('pings once for a slow request, and keeps using the connection', async () => {
  const { send, sendSlow, onPing } = await start()
  await sendSlow()
  await tick(11)
  expect([onPing.mock.calls.length, await send()]).toEqual([1, '0'])
})

it('avoids a connection with a slow request if the periodic ping gets no reply', async () => {
  const { send, sendSlow, hang } = await start()
  await sendSlow()
  await tick(5)
  hang()
  await tick(8)
  expect(await send()).toBe('1')
})

it('sends no extra ping for prompt requests, a refused request or a quiet watch', async () => {
  const { send, sendSlow, onPing } = await start()
  const [watch, refused] = [await sendSlow(), await sendSlow()]
  watch.stream.respond()
  refused.stream.close()
  await refused.result
  for (let round = 0; round < 3; round++) {
    await send()
    await tick(3)
  }
  expect(onPing).not.toHaveBeenCalled()
})

it('keeps using a connection while a request and a ping wait behind a slow download', async () => {
  const { send, sendSlow, hang } = await start()
  const download = await sendSlow()
  await sendSlow()
  const connection = hang()
  for (let round = 0; round < 15; round++) {
    download.stream.write('chunk')
    await deliver()
    await tick(2)
  }
  const next = send()
  await deliver()
  connection.resume()
  expect(await next).toBe('0')
})

it('keeps using a connection whose reply arrived while the event loop was blocked', async () => {
  const { send, sendSlow } = await start()
  await sendSlow()
  // No I/O happens between these ticks.
  vi.advanceTimersByTime(3000)
  await deliver()
  expect(await send()).toBe('0')
})

it('does not accumulate connections that all go silent', async () => {
  const { sendSlow, hang, relay } = await start()
  const failures: string[] = []
  for (let round = 0; round < 12; round++) {
    const { result } = await sendSlow()
    void result.then((error) => failures.push(error))
    hang()
    await tick(3)
  }
  // Each connection lasts for 24 seconds.
  expect([relay.connections.length, failures.length]).toEqual([12, 5])
})
