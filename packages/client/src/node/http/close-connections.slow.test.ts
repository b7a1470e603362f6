// What kube.close() releases for the clients of connect() and makeKubeClient().
import { createHook } from 'node:async_hooks'
import { writeFileSync } from 'node:fs'
import { type ServerResponse, createServer as createHttpServer } from 'node:http'
import { createSecureServer } from 'node:http2'
import type { Server, Socket } from 'node:net'
import { setImmediate } from 'node:timers/promises'
import { setupKubeServer } from '@freshread/mock-server/msw'
import { KubeConfig } from '@kubernetes/client-node'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { WebSocketServer } from 'ws'
import { authoritiesOf, makeCertificate } from '../../../../mock-server/src/hosts/node/certificate.ts'
import { makeKubeClient } from '../../client-node.ts'
import type { KubeClient } from '../../index.ts'
import { connect } from '../../node.ts'
import { read, temporaryFile } from '../../../test/support/credential-setup.ts'
import { httpProxy } from '../../../test/kubeconfig/proxies.ts'
import { listenOnLoopback } from '../../../../../test/support/net/listen.ts'

const serving = await makeCertificate(['127.0.0.1'])
const ca = authoritiesOf(serving.cert)!

afterEach(() => void vi.unstubAllEnvs())

async function listen(server: Server): Promise<{ port: number; sockets: Set<Socket> }> {
  const sockets = new Set<Socket>()
  server.on('connection', (socket) => sockets.add(socket.on('close', () => sockets.delete(socket))))
  const port = await listenOnLoopback(server)
  onTestFinished(() => void server.close())
  return { port, sockets }
}

/** A server that never closes a connection, and never ends a watch. */
async function startServer(): Promise<{ url: string; sockets: Set<Socket> }> {
  const server = createSecureServer({ ...serving, allowHTTP1: true }, ({ url }, response) => {
    const plain = response as unknown as ServerResponse
    if (url.includes('watch')) plain.write('\n')
    else plain.end('{"metadata":{"name":"a","resourceVersion":"1"}}')
  })
  new WebSocketServer({ server: server as never }).on('connection', (socket) => socket.on('error', () => {}))
  const { port, sockets } = await listen(server)
  return { url: `https://127.0.0.1:${port}`, sockets }
}

function configFor(server: string, user: object = { token: 't' }, cluster: object = {}): string {
  return JSON.stringify({
    'current-context': 'c',
    clusters: [{ name: 'c', cluster: { server, 'certificate-authority-data': btoa(ca), ...cluster } }],
    users: [{ name: 'u', user }],
    contexts: [{ name: 'c', context: { cluster: 'c', user: 'u' } }],
  })
}

const openWatch = (kube: KubeClient) => kube.stream({ method: 'GET', path: '/api/v1/nodes', query: { watch: true } })

async function use(kube: KubeClient): Promise<void> {
  await openWatch(kube)
  await kube.upgrade({ method: 'GET', path: '/api/v1/nodes/a/proxy' }, [])
  await read(kube)
}

/** Below the 4 s after which an idle connection closes anyway. */
const expectAllClosed = (sockets: Set<Socket>) => vi.waitFor(() => expect(sockets.size).toBe(0), 3000)

describe.each(['HTTP/2', 'HTTP/1.1'])('over %s, close() ends idle connections, watches and WebSockets', (protocol) => {
  it.each(['connect', 'makeKubeClient', 'a proxy'])('of %s', async (kind) => {
    if (protocol === 'HTTP/1.1') vi.stubEnv('DISABLE_HTTP2', '1')
    const server = await startServer()
    const proxy = await listen(httpProxy(createHttpServer(), () => {}))
    const config = configFor(
      server.url,
      undefined,
      kind === 'a proxy' ? { 'proxy-url': `http://127.0.0.1:${proxy.port}` } : {},
    )
    const kubeConfig = new KubeConfig()
    kubeConfig.loadFromString(config)
    const kube = kind === 'makeKubeClient' ? makeKubeClient(kubeConfig) : connect({ config })
    await use(kube)
    expect(server.sockets.size).toBeGreaterThan(1)
    await kube.close()
    await expectAllClosed(server.sockets)
    await expectAllClosed(proxy.sockets)
  })
})

it('close() ends the connections of an earlier certificate, and those without one', async () => {
  const server = await startServer()
  const [first, second] = [await makeCertificate(['first']), await makeCertificate(['second'])]
  const file = temporaryFile('pair.pem', first.cert + first.key)
  const config = configFor(server.url, { 'client-certificate': file, 'client-key': file })
  const kube = connect({ config, trusted: true })
  await openWatch(kube)
  writeFileSync(file, second.cert + second.key)
  await read(kube)
  await read(kube.with({ token: 'other' }))
  expect(server.sockets.size).toBe(3)
  await kube.close()
  await expectAllClosed(server.sockets)
})

it('close() works while the mock server intercepts requests', async () => {
  const mock = await setupKubeServer()
  onTestFinished(() => mock.close())
  const kube = connect({ config: configFor('https://kube.test', {}, { 'insecure-skip-tls-verify': true }) })
  await kube.resource('v1', 'namespaces').get('default')
  await expect(kube.close()).resolves.toBeUndefined()
})

async function usedBytes(): Promise<number> {
  for (let round = 0; round < 3; round++) {
    await setImmediate()
    globalThis.gc!()
  }
  return process.memoryUsage().heapUsed
}

it('1,000 closed clients leave no socket, timer or memory behind', { timeout: 180_000 }, async () => {
  const server = await startServer()
  const sessions: WeakRef<object>[] = []
  const openAndClose = async (tenant: number): Promise<void> => {
    // A cache that kept the URL or the token of each tenant would grow by megabytes.
    const unique = `${tenant}-`.padEnd(4000, 'x')
    const kube = connect({ config: configFor(`${server.url}/${unique}`, { token: unique }) })
    sessions.push(new WeakRef(kube.session))
    await (tenant % 10 === 0 ? use(kube) : read(kube))
    await kube.close()
  }
  // Compiled code and bounded caches would otherwise count as growth.
  for (let tenant = -200; tenant < 0; tenant++) await openAndClose(tenant)
  const before = await usedBytes()

  // Unlike process.getActiveResourcesInfo(), this includes timers that do not keep the process alive.
  const timers = new Set<number>()
  const hook = createHook({
    init: (id, type) => void (type === 'Timeout' && timers.add(id)),
    destroy: (id) => void timers.delete(id),
  }).enable()
  onTestFinished(() => void hook.disable())
  for (let tenant = 0; tenant < 1000; tenant++) await openAndClose(tenant)

  await expectAllClosed(server.sockets)
  const growth = (await usedBytes()) - before
  // Node's server and the test runner have a few of their own.
  expect(timers.size).toBeLessThan(5)
  expect(sessions.filter((session) => session.deref()).length).toBeLessThan(5)
  // Code that is still being optimized takes up to 1 MiB. Keeping each URL or token would take 4 MB.
  expect(growth).toBeLessThan(2 * 2 ** 20)
})
