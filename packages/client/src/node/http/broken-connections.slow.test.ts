// Recovery from a connection that returns only 401s, from a rotated CA, and from an unreachable node.
import { once } from 'node:events'
import { copyFileSync } from 'node:fs'
import type { Http2ServerRequest, Http2ServerResponse } from 'node:http2'
import { text } from 'node:stream/consumers'
import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { WebSocketServer } from 'ws'
import { authoritiesOf, makeCertificate } from '../../../../mock-server/src/hosts/node/certificate.ts'
import { FreshReadSession, attachToPod, execInPod, systemClock } from '../../index.ts'
import { type ConnectOptions, connect } from '../../node.ts'
import { kubeconfigFile } from '../../../test/support/kubeconfig-file.ts'
import { startTlsServer } from '../../../test/support/stubs/tls-server.ts'

const [first, second] = await Promise.all([makeCertificate(['127.0.0.1']), makeCertificate(['127.0.0.1'])])
const trusting = ({ cert }: typeof first) => ({ 'certificate-authority-data': btoa(authoritiesOf(cert)!) })
const statusOf = (message: string) => JSON.stringify({ kind: 'Status', message })
const UNTRUSTED = 'set "certificate-authority"'

async function setUp(http2: boolean, options: ConnectOptions = {}) {
  const uptime = vi.spyOn(process, 'uptime').mockReturnValue(0)
  const tls = await startTlsServer(first, { http2 })
  const [seenPorts, brokenPorts] = [new Set<unknown>(), new Set<unknown>()]
  const held: Http2ServerResponse[] = []
  /** The token of each accepted write. */
  const writes: string[] = []
  tls.server.removeAllListeners('request').on('request', (request: Http2ServerRequest, response) => {
    const { url, socket, headers } = request.resume()
    const token = headers.authorization!.replace('Bearer ', '')
    seenPorts.add(socket.remotePort)
    if (brokenPorts.has(socket.remotePort) || tls.revoked.has(token)) return void response.writeHead(401).end()
    if (/\/(exec|attach)/.test(url)) return void response.writeHead(400).end(statusOf('Upgrade request required'))
    if (url.endsWith('/log')) response.write('start ')
    if (url.includes('/held')) return void held.push(response)
    if (request.method === 'PATCH') writes.push(token)
    response.end('{}')
  })
  const node = { handshakes: 0, refusals: [] as (readonly [number, string])[], result: '{"status":"Success"}' }
  tls.server.on('upgrade', (request, socket, head) => {
    node.handshakes++
    const [status, body] = node.refusals.shift() ?? []
    if (status) return void socket.end(`HTTP/1.1 ${status} No\r\ncontent-type: application/json\r\n\r\n${body}`)
    new WebSocketServer({ noServer: true }).handleUpgrade(request, socket, head, (peer) => {
      peer.send(Buffer.from(`\x03${node.result}`))
      peer.close()
    })
  })

  const kubeconfig = kubeconfigFile({ server: tls.url, ...trusting(first) }, { token: 'own' })
  const clock = new FakeClock()
  const session = new FreshReadSession({ clock, random: () => 0 })
  session.on('wait', () => setImmediate(() => void clock.step(1000)))
  const kube = connect({ kubeconfig, session, namespace: 'n', ...options })
  onTestFinished(async () => {
    uptime.mockRestore()
    await kube.close()
    tls.close()
  })
  const pods = kube.resource('v1', 'pods')
  const write = (client = kube) => client.resource('v1', 'pods').patch('a', {})
  const writeMany = (client = kube) => Promise.all(Array.from({ length: 5 }, () => write(client)))
  const openLog = () => kube.stream({ method: 'GET', path: '/api/v1/namespaces/n/pods/held/log' })
  const breakConnections = () => seenPorts.forEach((port) => brokenPorts.add(port))
  const rewrite = (cluster: object) =>
    copyFileSync(kubeconfigFile({ server: tls.url, ...cluster }, { token: 'replaced' }), kubeconfig)
  return { kube, pods, tls, node, uptime, held, writes, write, writeMany, openLog, breakConnections, rewrite }
}

describe.each([
  ['HTTP/2', true],
  ['HTTP/1.1', false],
])('over %s', (_, http2) => {
  describe('after a 401', () => {
    it('sends concurrent writes once each on another connection', async () => {
      const { tls, writes, writeMany, breakConnections } = await setUp(http2)
      await writeMany()
      breakConnections()
      await writeMany()
      expect(writes).toHaveLength(10)
      expect(tls.connections.length).toBeLessThanOrEqual(http2 ? 2 : 10)
    })

    it('lets open requests and streams finish, and closes the old connection without a reset', async () => {
      const { pods, tls, held, write, openLog, breakConnections } = await setUp(http2)
      const log = await openLog()
      const slowWrite = pods.patch('held', {})
      await vi.waitUntil(() => held.length === 2)
      await write()
      // A reset would reject this promise.
      const closed = once(tls.connections.at(-1)!, 'end')
      breakConnections()
      await write()
      for (const response of held) response.end('{}')
      expect(await slowWrite).toEqual({})
      expect(await text(log as ReadableStream)).toBe('start {}')
      await closed
    })

    it('reconnects once a second while the 401s last, and then recovers', async () => {
      const { tls, uptime, write, breakConnections } = await setUp(http2)
      tls.revoked.add('own')
      for (let tenths = 0; tenths < 20; tenths++) {
        uptime.mockReturnValue(tenths / 10)
        await expect(write()).rejects.toMatchObject({ code: 401 })
      }
      expect(tls.connections).toHaveLength(3)
      breakConnections()
      tls.revoked.clear()
      uptime.mockReturnValue(2)
      await write()
    })

    it('sends the next call on another connection if the token is a static header', async () => {
      const { write, breakConnections } = await setUp(http2, { headers: { authorization: 'Bearer static' } })
      await write()
      breakConnections()
      await expect(write()).rejects.toMatchObject({ code: 401 })
      await write()
    })

    it("keeps the connection if the token was another user's", async () => {
      const { kube, tls, write } = await setUp(http2)
      tls.revoked.add('other')
      await expect(write(kube.with({ token: 'other' }))).rejects.toMatchObject({ code: 401 })
      await write()
      expect(tls.connections).toHaveLength(1)
    })
  })

  describe('after certificate-authority-data is rotated', () => {
    it.each(['own', 'other'])('sends concurrent writes once each, still with the token "%s"', async (token) => {
      const { kube, tls, writes, write, writeMany, rewrite } = await setUp(http2)
      const client = token === 'own' ? kube : kube.with({ token })
      tls.server.setSecureContext(second)
      await expect(write(client)).rejects.toThrow(UNTRUSTED)
      rewrite({ ...trusting(second), 'tls-server-name': 'ignored' })
      await writeMany(client)
      expect(writes).toEqual(Array(5).fill(token))
    })

    it('opens an exec while a stream keeps the old connection', async () => {
      const { pods, tls, node, held, write, openLog, rewrite } = await setUp(http2)
      const log = await openLog()
      tls.server.setSecureContext(second)
      rewrite(trusting(second))
      await execInPod(pods, 'a', ['ls'])
      await write()
      held[0]!.end('end')
      expect(await text(log as ReadableStream)).toBe('start end')
      expect(node.handshakes).toBe(1)
    })

    it('keeps the old CA while handshakes succeed', async () => {
      const { pods, write, rewrite } = await setUp(http2)
      rewrite(trusting(second))
      await write()
      expect((await execInPod(pods, 'a', ['ls'])).exitCode).toBe(0)
    })

    it.each([
      ['another server', { ...trusting(second), server: 'https://cluster.invalid' }],
      ['no CA', {}],
      ['an invalid CA', { 'certificate-authority-data': 'DATA+OMITTED' }],
      ['a missing CA file', { 'certificate-authority': 'missing.crt' }],
      ['insecure-skip-tls-verify', { 'insecure-skip-tls-verify': true }],
      ['insecure-skip-tls-verify and a CA', { ...trusting(first), 'insecure-skip-tls-verify': true }],
    ])('keeps verifying with the old CA if the entry has %s', async (_name, cluster) => {
      const { tls, write, rewrite } = await setUp(http2)
      tls.server.setSecureContext(second)
      rewrite(cluster)
      await expect(write()).rejects.toThrow(UNTRUSTED)
      tls.server.setSecureContext(first)
      await write()
    })
  })
})

describe('if the API server cannot connect to the node', () => {
  const MESSAGE = 'error dialing backend: No agent available'
  const REFUSAL = [500, statusOf(MESSAGE)] as const

  it('retries concurrent streams until each has opened once', async () => {
    const { pods, node } = await setUp(true)
    node.refusals.push(REFUSAL, REFUSAL, REFUSAL)
    await Promise.all([execInPod(pods, 'a', ['ls']), attachToPod(pods, 'a')])
    expect(node.handshakes).toBe(5)
  })

  it.each([
    [4, ...REFUSAL],
    [4, 500, statusOf('error dialing backend: rpc error: code = Unavailable')],
    [1, 500, statusOf(`error sending request: ${MESSAGE}`)],
    [1, 500, 'error dialing backend: container'],
    [1, 502, statusOf(MESSAGE)],
  ])('sends %i handshakes after %i %s', async (count, code, body) => {
    const { pods, node } = await setUp(true)
    node.refusals = Array.from({ length: 5 }, () => [code, body])
    await expect(execInPod(pods, 'a', ['ls'])).rejects.toMatchObject({ name: 'KubeError', code })
    expect(node.handshakes).toBe(count)
  })

  it.each([
    [4999, 2],
    [5000, 1],
  ])('after a handshake of %i ms, sends %i in all', async (ms, count) => {
    let skippedMs = 0
    const clock = { ...systemClock, monotonic: () => skippedMs }
    const { pods, node, tls } = await setUp(true, { session: new FreshReadSession({ clock }) })
    tls.server.prependOnceListener('upgrade', () => (skippedMs += ms))
    node.refusals.push(REFUSAL)
    await execInPod(pods, 'a', ['ls']).catch(() => {})
    expect(node.handshakes).toBe(count)
  })

  it('does not retry after a 101', async () => {
    const { pods, node } = await setUp(true)
    node.result = JSON.stringify({ kind: 'Status', status: 'Failure', code: 500, message: MESSAGE })
    await expect(execInPod(pods, 'a', ['ls'])).rejects.toThrow(MESSAGE)
    expect(node.handshakes).toBe(1)
  })
})
