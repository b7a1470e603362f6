import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { WAIT_TIMEOUT_MS } from '../../../../test/support/time-limits.ts'
import { BASE, type Cluster, settle, startCluster } from '../../test/support/clusters/cluster.ts'
import { clientOf } from '../../test/support/kube.ts'
import { delay } from '../lib/clock.ts'
import { FreshReadSession } from '../session/fresh-read-session.ts'
import { KubeClient, type KubeClientOptions } from './kube-client.ts'
import { NODE_TRANSPORT } from './transport/server-link.ts'
import type { WebSocketLike } from './transport/websocket/websocket.ts'

const CLOSED = { code: 'ERR_CLIENT_CLOSED' }

let cluster: Cluster
const run = <T>(promise: Promise<T>): Promise<T> => settle(cluster.clock, promise)
const mapsOf = (kube: KubeClient) => kube.resource('v1', 'configmaps', { namespace: 'default' })
beforeEach(async () => {
  cluster = await startCluster()
})
afterEach(() => cluster.close())

/** A client that owns its connections, like one from `connect()`. */
function owningClient(close: () => void | Promise<void> = () => {}): KubeClient {
  return new KubeClient({
    baseURL: BASE,
    session: new FreshReadSession({ clock: cluster.clock }),
    fetch: (url, init) => cluster.fetch(new Request(url, init)),
    [NODE_TRANSPORT]: { isShared: true, refresh() {}, close },
  } as KubeClientOptions)
}

it.each<[string, (kube: KubeClient) => Promise<unknown>]>([
  ['get', (kube) => mapsOf(kube).get('a')],
  ['create', (kube) => mapsOf(kube).create({ metadata: { name: 'a' } })],
  ['watch', (kube) => mapsOf(kube).watch().next()],
  ['discover', (kube) => kube.discover()],
  ['upgrade', (kube) => kube.upgrade({ method: 'GET', path: '/exec' }, [])],
  ['fetch', (kube) => kube.fetch('/version')],
  ['fetch without the session', (kube) => kube.fetch('/version', { freshRead: false })],
  ['a client derived later', (kube) => mapsOf(kube.with({ token: 't' })).get('a')],
])('%s fails after close, without a request', async (_, call) => {
  const kube = clientOf(cluster)
  await kube.close()
  await expect(run(call(kube))).rejects.toMatchObject(CLOSED)
  expect(cluster.sent).toEqual([])
})

it('waits for the connections to close, and closes them once', async () => {
  const { promise, resolve } = Promise.withResolvers<void>()
  const close = vi.fn(() => promise)
  const kube = owningClient(close)
  const onClosed = vi.fn()
  const closed = Promise.race([kube.close(), kube.close()]).then(onClosed)
  await cluster.clock.step(100)
  expect(onClosed).not.toHaveBeenCalled()
  resolve()
  await closed
  expect(close).toHaveBeenCalledOnce()
})

it('closing a derived client affects only it and its descendants', async () => {
  const close = vi.fn()
  const kube = owningClient(close)
  const [derived, sibling] = [kube.with({ namespace: 'a' }), kube.with({ namespace: 'b' })]
  const descendant = derived.with({ namespace: 'c' })
  await derived.close()
  expect(close).not.toHaveBeenCalled()
  for (const open of [kube, sibling]) expect(await run(open.version())).toMatchObject({ major: '1' })
  for (const closed of [derived, descendant]) await expect(run(closed.version())).rejects.toMatchObject(CLOSED)
})

it("ends a derived client's watch", async () => {
  const kube = clientOf(cluster)
  const { metadata } = await run(mapsOf(kube).create({ metadata: { name: 'a' } }))
  const next = mapsOf(kube.with({})).watch({ resourceVersion: metadata!.resourceVersion! }).next()
  await cluster.clock.step(100)
  await Promise.all([expect(run(next)).rejects.toMatchObject(CLOSED), kube.close()])
  await cluster.clock.step(100)
  expect((await run(cluster.kube.control.state())).watches).toBe(0)
})

it('closes an open WebSocket', async () => {
  const socket = Object.assign(new EventTarget(), { close: vi.fn() })
  const webSocket = (): WebSocketLike => {
    setImmediate(() => socket.dispatchEvent(new Event('open')))
    return socket as unknown as WebSocketLike
  }
  const kube = new KubeClient({ baseURL: BASE, webSocket, fetch: async () => Response.json({}) })
  const { messages } = await kube.upgrade({ method: 'GET', path: '/exec' }, [])
  await kube.close()
  await expect(messages.getReader().read()).rejects.toMatchObject(CLOSED)
  expect(socket.close).toHaveBeenCalledOnce()
})

it('aborts a request that waits for a retry, and leaves no timer', async () => {
  const kube = owningClient()
  const timers = cluster.clock.pendingTimers
  cluster.instead.push(() => new Response('busy', { status: 429, headers: { 'retry-after': '10' } }))
  const waiting = new Promise((resolve) => kube.session.once('wait', resolve))
  const read = mapsOf(kube).get('a')
  await waiting
  await Promise.all([expect(read).rejects.toMatchObject(CLOSED), kube.close()])
  expect(cluster.clock.pendingTimers).toBe(timers)
})

it("aborts a request through the application's fetch", async () => {
  const fetch = vi.fn((_url: string, _init: RequestInit) => new Promise<Response>(() => {}))
  const kube = new KubeClient({ baseURL: BASE, fetch })
  const read = mapsOf(kube).get('a')
  await vi.waitUntil(() => fetch.mock.calls.length, WAIT_TIMEOUT_MS)
  await kube.close()
  await expect(read).rejects.toMatchObject(CLOSED)
  expect(fetch.mock.calls[0]![1].signal!.aborted).toBe(true)
})

it('ends a watch that has outlived the timeout of its opening', async () => {
  const kube = owningClient()
  const event = mapsOf(kube).watch({ fieldSelector: 'metadata.name=a', timeoutMs: 1000 }).next()
  await run(delay(cluster.clock, 2000))
  await kube.close()
  await expect(run(event)).rejects.toMatchObject(CLOSED)
})
