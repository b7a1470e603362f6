// The tests of WebSockets under the fixture, which run in both simulated DOMs.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { KubeCache, KubeClient, type KubeClientOptions, execInPod, waitForCondition } from '@freshread/client'
import { ws } from 'msw'
import { setupServer } from 'msw/node'
import { describe, expect, onTestFinished, test as plainTest, vi } from 'vitest'
import { configMap, pod } from '../../../test/support/objects.ts'
import { setupKubeServer } from '../src/hosts/msw.ts'
import { test as base } from '../src/hosts/vitest.ts'

const test = base.extend({ kubeOptions: { cluster: true } })

const Saved = WebSocket

function connect(options: KubeClientOptions) {
  const kube = new KubeClient({ watchTransport: 'websocket', namespace: 'default', ...options })
  onTestFinished(() => kube.session.close())
  return kube
}

/** Subscribes to a view, and returns a function that lists its names. */
function followNames(kube: KubeClient) {
  const cache = new KubeCache()
  onTestFinished(() => cache.close())
  const view = cache.of(kube.resource('v1', 'configmaps', { namespace: 'default' }))
  view.subscribe(() => {})
  return { view, names: () => view.getSnapshot().items?.map(({ metadata }) => metadata?.name) }
}

/** Starts a real server, which counts the sockets that reach it. */
async function startRealServer() {
  const real = { host: '', connections: 0 }
  const server = createServer((_, response) => response.writeHead(404, { connection: 'close' }).end())
  server.on('upgrade', (_, socket) => {
    real.connections++
    socket.destroy()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  return Object.assign(real, { host: `127.0.0.1:${(server.address() as AddressInfo).port}` })
}

const nextEvent = <T>(socket: WebSocket, type: string) =>
  new Promise<T>((resolve) => socket.addEventListener(type, resolve as () => void))

export function testDomSockets(): void {
  describe.each<[string, KubeClientOptions]>([
    ["the page's origin", { baseURL: location.origin }],
    ['HTTPS and a token', { baseURL: 'https://kube.test', headers: { authorization: 'Bearer secret' } }],
  ])('a client with %s', (_, options) => {
    test('keeps a view live, also after its socket breaks', async ({ kube: server }) => {
      const { view, names } = followNames(connect(options))
      await expect.poll(() => view.connection).toBe('live')
      await server.load(configMap('a'))
      await expect.poll(names).toContain('a')
      server.control.dropWatches()
      await server.load(configMap('b'))
      await expect.poll(names).toContain('b')
    })

    test('runs a command', async ({ kube: server }) => {
      await server.load(pod('web'))
      const pods = connect(options).resource('v1', 'pods', { namespace: 'default' })
      await waitForCondition(pods, 'web', 'Ready')
      const result = await execInPod(pods, 'web', ['sh', '-c', 'cat; exit 3'], { stdin: 'typed' })
      expect(result).toMatchObject({ stdout: 'typed', exitCode: 3 })
    })
  })

  test("a terminal's own socket receives a command's output", async ({ kube: server }) => {
    await server.load(pod('web'))
    await server.cluster.settled()
    const url = 'ws://kube.test/api/v1/namespaces/default/pods/web/exec?command=echo&command=hi&stdout=true'
    const socket = Object.assign(new WebSocket(url, ['v4.channel.k8s.io']), { binaryType: 'arraybuffer' })
    let output = ''
    socket.addEventListener('message', ({ data }) => {
      const bytes = new Uint8Array(data as ArrayBuffer)
      if (bytes[0] === 1) output += new TextDecoder().decode(bytes.subarray(1))
    })
    await Promise.all([nextEvent(socket, 'open'), nextEvent(socket, 'close')])
    expect(output).toBe('hi\n')
  })

  test.for<[string, () => typeof WebSocket]>([
    ['the global class', () => WebSocket],
    ['a class that was saved before the test', () => Saved],
    ['a subclass', () => class extends WebSocket {}],
  ])("a page's socket from %s opens, and is the DOM's own", async ([, classOf]) => {
    using close = vi.spyOn(WebSocket.prototype, 'close')
    const socket = new (classOf())('ws://kube.test/api/v1/configmaps?watch=true')
    expect(await nextEvent(socket, 'open')).toBeInstanceOf(Event)
    socket.close()
    expect(close).toHaveBeenCalledOnce()
  })

  test('a refused socket closes without an uncaught error', async () => {
    const socket = new WebSocket('ws://kube.test/api/v1/namespaces/default/pods/missing/exec?command=ls&stdout=true')
    expect(await nextEvent(socket, 'close')).toMatchObject({ code: 1006 })
  })

  test('no socket reaches the real address of a mocked cluster', async () => {
    const real = await startRealServer()
    const { view } = followNames(connect({ baseURL: `http://${real.host}` }))
    await expect.poll(() => view.connection).toBe('live')
    expect(real.connections).toBe(0)
  })

  test("no socket reaches it if the test's own setupServer() starts later", async ({ kube: server }) => {
    const own = setupServer()
    own.listen({ onUnhandledFrame: 'bypass' })
    onTestFinished(() => own.close())
    await server.load(pod('web'))
    await server.cluster.settled()
    const real = await startRealServer()
    const pods = connect({ baseURL: `http://${real.host}` }).resource('v1', 'pods', { namespace: 'default' })
    const result = await execInPod(pods, 'web', ['echo', 'hi'], { timeoutMs: 20_000 }).catch((error: unknown) => error)
    expect(real.connections).toBe(0)
    expect(result).toMatchObject({ stdout: 'hi\n' })
  })

  test('a socket for another URL still reaches its server', async () => {
    const real = await startRealServer()
    await nextEvent(new WebSocket(`ws://${real.host}/chat`), 'close')
    expect(real.connections).toBe(1)
  })

  test("a handler from kube.use() serves the page's other socket", async ({ kube: server }) => {
    server.use(ws.link('ws://chat.test/room').addEventListener('connection', ({ client }) => client.send('hello')))
    expect(await nextEvent(new WebSocket('ws://chat.test/room'), 'message')).toMatchObject({ data: 'hello' })
  })

  plainTest("the handlers of the test's own setupServer() keep working beside a view", async () => {
    const chat = ws.link('ws://chat.test/room').addEventListener('connection', ({ client }) => client.send('hello'))
    const own = setupServer(chat)
    own.listen()
    onTestFinished(() => own.close())
    const server = await setupKubeServer()
    onTestFinished(() => server.close())
    const { view } = followNames(connect({ baseURL: 'http://kube.test' }))

    expect(await nextEvent(new WebSocket('ws://chat.test/room'), 'message')).toMatchObject({ data: 'hello' })
    await expect.poll(() => view.connection).toBe('live')
  })

  plainTest.each<[string, () => typeof WebSocket]>([
    ['a fake class', () => class extends EventTarget {} as never],
    ['a subclass', () => class extends WebSocket {}],
  ])("%s of the test's is still used", async (_, createClass) => {
    const Own = createClass()
    vi.stubGlobal('WebSocket', Own)
    onTestFinished(() => void vi.unstubAllGlobals())
    const server = await setupKubeServer()
    onTestFinished(() => server.close())

    const socket = new WebSocket('ws://kube.test/api/v1/namespaces/default/pods/missing/exec?command=ls&stdout=true')

    expect(socket).toBeInstanceOf(Own)
  })

  plainTest("a closed server no longer takes a socket from the test's own handler", async () => {
    const link = (text: string) =>
      ws.link('ws://chat.test/room').addEventListener('connection', ({ client }) => client.send(text))
    const own = setupServer(link('own'))
    own.listen()
    onTestFinished(() => own.close())
    const first = await setupKubeServer({ handlers: [link('closed')] })
    const second = await setupKubeServer({ baseUrl: 'https://second.test' })
    await first.close()
    await second.close()
    expect(await nextEvent(new WebSocket('ws://chat.test/room'), 'message')).toMatchObject({ data: 'own' })
  })

  plainTest('closing the server restores the global class', async () => {
    const original = WebSocket
    await (await setupKubeServer()).close()
    expect(WebSocket).toBe(original)
  })
}
