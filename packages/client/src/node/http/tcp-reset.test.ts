import http, { type RequestListener } from 'node:http'
import { createSecureServer } from 'node:http2'
import https from 'node:https'
import { type Server, Socket, connect } from 'node:net'
import { pipeline } from 'node:stream'
import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { makeCertificate } from '../../../../mock-server/src/hosts/node/certificate.ts'
import { startRelay } from '../../../../../test/support/net/relay.ts'
import { KUBECTL_PROFILE } from '../profile.ts'
import { pollNetwork } from './event-loop.ts'
import { HttpClient } from './http-client.ts'
import { OpenSockets } from './open-sockets.ts'
import { listenOnLoopback } from '../../../../../test/support/net/listen.ts'

const certificate = await makeCertificate(['127.0.0.1'])
const respond: RequestListener = (_, response) => void response.end()
const SERVERS = {
  'HTTP/2': () => createSecureServer(certificate),
  'HTTP/1.1': () => https.createServer(certificate),
  'plain HTTP': () => http.createServer(),
}

async function listen(server: Server): Promise<number> {
  onTestFinished(() => void server.close())
  return listenOnLoopback(server)
}

function startProxy(scheme: string, port: number): Promise<number> {
  const proxy = scheme === 'https' ? https.createServer(certificate) : http.createServer()
  proxy.on('connect', (_, socket: Socket) => {
    socket.write('HTTP/1.1 200 OK\r\n\r\n')
    pipeline(socket, connect(port, '127.0.0.1'), socket, () => {})
  })
  return listen(proxy)
}

/** Sends a write on a connection that has gone silent. */
async function sendLostWrite(protocol: keyof typeof SERVERS, proxy?: string) {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  const server: Server = SERVERS[protocol]()
  const port = await listen(server.on('request', respond))
  const relay = await startRelay(proxy ? await startProxy(proxy, port) : port)
  onTestFinished(() => relay.close())
  const [clock, sockets, controller] = [new FakeClock(), new OpenSockets(), new AbortController()]
  const profile = { ...KUBECTL_PROFILE, useProxyVariables: false }
  const proxyUrl = proxy && `${proxy}://127.0.0.1:${relay.port}`
  const client = new HttpClient({ tls: { ca: certificate.cert }, profile, proxyUrl }, clock, sockets)
  const url = new URL(`${protocol === 'plain HTTP' ? 'http' : 'https'}://127.0.0.1:${relay.port}`)
  const send = () => client.fetch({ url, method: 'PUT', headers: {}, body: '1', signal: controller.signal })
  await (await send()).text()
  await pollNetwork()
  const dropped = relay.dropTraffic()
  const error = send().catch((reason: unknown) => reason)
  await dropped
  const wasReset = new Promise((resolve) => relay.connections.at(-1)!.once('close', resolve))
  async function passDeadline(): Promise<void> {
    for (let second = 0; second < 40; second++) {
      await pollNetwork()
      vi.advanceTimersByTime(1000)
      await clock.step(1000)
    }
  }
  return { error, wasReset, passDeadline, sockets, controller }
}

describe.each([
  ['HTTP/2', undefined],
  ['HTTP/2', 'http'],
  ['HTTP/2', 'https'],
  ['HTTP/1.1', undefined],
  ['HTTP/1.1', 'https'],
  ['plain HTTP', undefined],
] as const)('a silent %s connection (proxy: %s)', (protocol, proxy) => {
  it('is reset at its deadline', async () => {
    const { error, wasReset, passDeadline, sockets } = await sendLostWrite(protocol, proxy)
    await passDeadline()
    expect(await error).toMatchObject({ code: 'ETIMEDOUT' })
    expect(await wasReset).toBe(true)
    await sockets.close()
  })

  it('is closed normally if it cannot be reset', async () => {
    const reset = vi.spyOn(Socket.prototype, 'resetAndDestroy').mockImplementation(() => {
      throw new Error('Not implemented')
    })
    onTestFinished(() => reset.mockRestore())
    const { error, wasReset, passDeadline } = await sendLostWrite(protocol, proxy)
    await passDeadline()
    expect(await error).toMatchObject({ code: 'ETIMEDOUT' })
    expect(await wasReset).toBe(false)
  })

  it('is closed normally by close()', async () => {
    const { wasReset, sockets } = await sendLostWrite(protocol, proxy)
    await sockets.close()
    expect(await wasReset).toBe(false)
  })
})

it('resets a dead HTTP/2 connection whose requests were all cancelled', async () => {
  const { wasReset, passDeadline, controller } = await sendLostWrite('HTTP/2')
  controller.abort()
  await passDeadline()
  expect(await wasReset).toBe(true)
})

it('closes the HTTP/1.1 connection of an aborted write normally', async () => {
  const { wasReset, controller } = await sendLostWrite('HTTP/1.1')
  controller.abort()
  expect(await wasReset).toBe(false)
})
