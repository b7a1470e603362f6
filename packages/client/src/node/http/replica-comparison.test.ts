import { type TLSSocket, createServer } from 'node:tls'
import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { type Listener, certificate, startTcpBalancer } from '../../../test/support/tcp-balancer.ts'
import { delay } from '../../lib/clock.ts'
import { KUBECTL_PROFILE } from '../profile.ts'
import { Http2Health } from './http2-health.ts'
import { HttpClient } from './http-client.ts'
import { OpenSockets } from './open-sockets.ts'

const LIST = '/api/v1/configmaps'
const CHECK = `${LIST}?limit=1&freshread=replica`

/** How a stub treats a request. By default, it returns 200 at once. */
type Stub = (request: Request) => { readonly ms?: number; readonly status?: number }

const healthy: Stub = () => ({})
/** Its watch cache has stalled, so only reads are slow. It is ready nevertheless. */
const stalled: Stub = ({ method, url }) => (method === 'GET' && !url.endsWith('/readyz') ? { ms: 3000 } : {})
const checksTake =
  (ms: number): Stub =>
  (request) =>
    request.url.includes('freshread=replica') ? { ms } : stalled(request)
const hungBeforeHandshake: Listener = { accept: (socket) => void socket.resume() }

function tlsOnly(protocol: string, onSecure: (socket: TLSSocket) => void): Listener {
  const server = createServer({ ...certificate, ALPNProtocols: [protocol] }, onSecure)
  return { accept: (socket) => void server.emit('connection', socket) }
}

/** Opens a connection to the first replica. Each stub responds with its index. */
async function start(...replicas: (Stub | Listener)[]) {
  // The connections' own pings must not depend on how long the test takes.
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const clock = new FakeClock()
  const checks: string[] = []
  const balancer = await startTcpBalancer(
    clock,
    replicas.map((replica, index) => {
      if ('accept' in replica) return replica
      return async (request) => {
        const { pathname, search } = new URL(request.url)
        if (search.includes('freshread')) checks.push(`${index} ${pathname}${search}`)
        const { ms, status = 200 } = replica(request)
        if (ms) await delay(clock, ms, request.signal)
        return new Response(String(index), { status })
      }
    }),
  )
  const sockets = new OpenSockets()
  const profile = { ...KUBECTL_PROFILE, useProxyVariables: false }
  const client = new HttpClient({ tls: { ca: certificate.cert }, profile }, clock, sockets)
  onTestFinished(async () => {
    await sockets.close()
    await balancer[Symbol.asyncDispose]()
    vi.useRealTimers()
  })
  /** Resolves with the index of the replica, or the error. */
  const send = (path: string, method = 'GET'): Promise<string> =>
    client
      .fetch({ url: new URL(balancer.url + path), method, headers: {} })
      .then((response) => response.text())
      .catch(String)
  const write = (): Promise<string> => balancer.run(send(LIST, 'POST'))
  const openConnections = (): number[] => balancer.connections.flatMap((each, index) => (each.destroyed ? [] : index))
  await write()
  return { ...balancer, clock, client, sockets, checks, send, write, openConnections }
}

describe('after a slow read', () => {
  it('later requests move to a faster replica, and the old connection closes', async () => {
    const { send, step, write, checks, openConnections } = await start(stalled, healthy)
    const read = send(LIST)
    await step(2400)
    expect(checks).toEqual([])
    await step(800)
    expect(await write()).toBe('0')
    await step(100)
    expect(await write()).toBe('1')
    expect(await read).toBe('0')
    expect(checks).toEqual([`1 ${CHECK}`, `0 ${CHECK}`])
    expect(openConnections()).toEqual([1])
  })

  it('open requests finish on the old connection, and start no further comparison', async () => {
    const { send, step, write, connections, openConnections } = await start(() => ({ ms: 10_000 }), healthy)
    const reads = [send(LIST)]
    await step(3000)
    reads.push(send(LIST))
    await step(1000)
    expect(await write()).toBe('1')
    await step(9000)
    expect(await Promise.all(reads)).toEqual(['0', '0'])
    expect(connections).toHaveLength(2)
    expect(openConnections()).toEqual([1])
  })

  it.each([
    { oldMs: 700, newMs: 0, kept: 0 },
    { oldMs: 900, newMs: 0, kept: 1 },
    { oldMs: 2700, newMs: 1000, kept: 0 },
    { oldMs: 2900, newMs: 1000, kept: 1 },
    { oldMs: 9000, newMs: 1500, kept: 1 },
    { oldMs: 9000, newMs: 1700, kept: 0 },
  ])(
    'checks of $newMs ms on the new and $oldMs ms on the old connection keep number $kept',
    async ({ oldMs, newMs, kept }) => {
      const { send, step, write, openConnections } = await start(checksTake(oldMs), checksTake(newMs))
      void send(LIST)
      await step(8000)
      expect(await write()).toBe(String(kept))
      expect(openConnections()).toEqual([kept])
    },
  )

  it.each([
    [`${LIST}/a?resourceVersion=5`, `${LIST}/a?resourceVersion=5&limit=1`],
    [`/gateway${LIST}?limit=500&labelSelector=a`, `/gateway${LIST}?limit=1&labelSelector=a`],
    [`${LIST}?resourceVersion=5`, `${LIST}?resourceVersion=5&resourceVersionMatch=NotOlderThan&limit=1`],
    [`${LIST}?resourceVersion=5&limit=9`, `${LIST}?resourceVersion=5&limit=1`],
  ])('of %s, the check is %s', async (path, check) => {
    const { send, run, checks } = await start(stalled, healthy)
    await run(send(path))
    expect(checks[0]).toBe(`1 ${check}&freshread=replica`)
  })

  it('the end of the check does not make other requests wait for a ping', async () => {
    using verify = vi.spyOn(Http2Health.prototype, 'verify')
    const { send, step } = await start(stalled, healthy)
    void send(LIST)
    await step(4000)
    expect(verify).not.toHaveBeenCalled()
  })
})

it.each([
  ['GET', `${LIST}?resourceVersion=0`],
  ['GET', `${LIST}?watch=true`],
  ['GET', '/api/v1/namespaces/default/pods/a/log'],
  ['GET', '/openapi/v3'],
  ['POST', LIST],
])('a slow %s %s opens no connection', async (method, path) => {
  const { send, run, connections } = await start(() => ({ ms: 3000 }), healthy)
  await run(send(path, method))
  expect(connections).toHaveLength(1)
})

it.each<[string, Stub | Listener]>([
  ['hangs before the handshake', hungBeforeHandshake],
  ['hangs after the handshake', tlsOnly('h2', (socket) => socket.on('error', () => {}).resume())],
  ['is starting, and returns 403', () => ({ status: 403 })],
  ['resets the connection', { accept: (socket) => void socket.resetAndDestroy() }],
  ['closes the connection before its first frame', tlsOnly('h2', (socket) => socket.end().resume())],
  ['speaks only HTTP/1.1', tlsOnly('http/1.1', (socket) => socket.on('error', () => {}).resume())],
])('if the next replica %s, every write stays on the old connection and does not wait', async (_, next) => {
  const { send, step, write, clock, connections, openConnections } = await start(stalled, next)
  const read = send(LIST)
  for (let round = 0; round < 24; round++) {
    await step(250)
    const sentAt = clock.now()
    expect(await write()).toBe('0')
    expect(clock.now()).toBe(sentAt)
  }
  expect(await read).toBe('0')
  expect(connections).toHaveLength(2)
  expect(openConnections()).toEqual([0])
})

it('a large list does not move a healthy client to a replica that is ready but stalled', async () => {
  const slowUnlessLimited: Stub = ({ url }) => (url.endsWith('?labelSelector=all') ? { ms: 4000 } : {})
  const { send, step, write, openConnections } = await start(slowUnlessLimited, stalled)
  void send(`${LIST}?labelSelector=all`)
  await step(6000)
  expect(await write()).toBe('0')
  expect(openConnections()).toEqual([0])
})

it('the client keeps its connection if the faster one ends during the comparison', async () => {
  const { send, step, write, connections } = await start(stalled, healthy)
  void send(LIST)
  await step(2800)
  connections[1]!.destroy()
  await step(1000)
  expect(await write()).toBe('0')
  expect(connections).toHaveLength(2)
})

it.each([
  ['stalled', stalled],
  ['slow only for large lists', checksTake(0)],
])('if the only server is %s, many slow reads cost one handshake in 2.5 s', async (_, replica) => {
  const { send, step, connections, openConnections } = await start(replica)
  for (let round = 0; round < 200; round++) {
    void send(LIST)
    await step(100)
    expect(openConnections().length).toBeLessThanOrEqual(2)
  }
  await step(5000)
  expect(connections).toHaveLength(1 + 8)
  expect(openConnections()).toEqual([0])
})

describe.each<[string, Stub | Listener]>([
  ['the handshake', hungBeforeHandshake],
  ['the first check', stalled],
  ['the second check', healthy],
])('during %s', (_, next) => {
  it('closing the client ends the comparison, and leaves no timer', async () => {
    const { send, step, clock, sockets, openConnections } = await start(stalled, next)
    void send(LIST)
    await step(2600)
    await sockets.close()
    await step(0)
    expect(openConnections()).toEqual([])
    expect(clock.pendingTimers).toBe(0)
  })

  it('replacing the credentials ends the comparison, but not the read', async () => {
    const { send, step, run, client, openConnections } = await start(stalled, next)
    const read = send(LIST)
    await step(2600)
    client.close()
    await step(0)
    expect(openConnections()).toEqual([0])
    expect(await run(read)).toBe('0')
  })
})
