import { once } from 'node:events'
import type { IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { PassThrough } from 'node:stream'
import * as undici from 'undici'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { WebSocket, WebSocketServer } from 'ws'
import { startRecordingServer } from '../../../../test/support/stubs/recording-server.ts'
import { statusResponse, stubClient } from '../../../../test/support/stubs/stub-client.ts'
import { KubeClient } from '../../kube-client.ts'
import { execInPod } from '../../../workloads/exec/pod-exec.ts'
import { followPodLogs } from '../../../workloads/logs/pod-logs.ts'
import { type WebSocketFactory, type WebSocketLike, globalWebSocket } from './websocket.ts'

function exit(peer: WebSocket): void {
  peer.send(Buffer.from('\x03{"status":"Success"}'))
  peer.close()
}

async function collect(lines: AsyncIterable<string>, into: string[] = []): Promise<string[]> {
  for await (const line of lines) into.push(line)
  return into
}

describe.each<[string, WebSocketFactory]>([
  ['ws', (url, protocols) => new WebSocket(url, protocols)],
  ["Node's WebSocket", globalWebSocket],
])('over %s', (name, create) => {
  async function setUp() {
    const server = new WebSocketServer({ host: '127.0.0.1', port: 0 })
    onTestFinished(() => {
      for (const client of server.clients) client.terminate()
      server.close()
    })
    await once(server, 'listening')
    const opened = Promise.withResolvers<WebSocketLike>()
    const { kube, clock } = stubClient(() => statusResponse(400), {
      baseURL: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
      watchTransport: 'websocket',
      webSocket(...args) {
        const socket = create(...args) as WebSocketLike
        socket.addEventListener('open', () => opened.resolve(socket))
        return socket
      },
    })
    const accepted = once(server, 'connection') as Promise<[WebSocket, IncomingMessage]>
    const connected = accepted.then(async ([peer, request]) => ({ peer, request, socket: await opened.promise }))
    return { pods: kube.resource('v1', 'pods').in('n'), clock, connected }
  }

  it('pings a quiet command, and releases its timer and stdin afterwards', async () => {
    const { pods, clock, connected } = await setUp()
    const stdin = new PassThrough()
    const result = execInPod(pods, 'p', ['sleep', '70'], { stdin })
    const { peer } = await connected
    for (let i = 0; i < 2; i++) {
      const [[payload]] = await Promise.all([once(peer, name === 'ws' ? 'ping' : 'message'), clock.step(5000)])
      expect(payload).toHaveLength(0)
    }
    exit(peer)
    expect([(await result).exitCode, clock.pendingTimers, stdin.destroyed]).toEqual([0, 0, true])
  })

  it('sends stdin intact from a generator that reuses its buffer', async () => {
    const { pods, connected } = await setUp()
    async function* stdin() {
      // A full connection delays the first chunk.
      vi.spyOn((await connected).socket, 'bufferedAmount', 'get').mockReturnValueOnce(Infinity)
      const buffer = new Uint8Array(1)
      for (const byte of [1, 2, 3, 4]) yield buffer.fill(byte)
    }
    const result = execInPod(pods, 'p', ['cat'], { stdin: stdin() })
    const { peer } = await connected
    const received: unknown[] = []
    peer.on('message', ([channel, byte]: Buffer) => (channel === 0 ? received.push(byte) : exit(peer)))
    await result
    expect(received).toEqual([1, 2, 3, 4])
  })

  it('reads no faster than onStdout accepts [slow]', async () => {
    const { pods, connected } = await setUp()
    const messages = { received: 0, consumed: 0, mostUnread: 0 }
    const result = execInPod(pods, 'p', ['cat'], {
      async onStdout() {
        messages.mostUnread = Math.max(messages.mostUnread, messages.received - messages.consumed++)
        await new Promise(setImmediate)
      },
    })
    const { peer, socket } = await connected
    socket.addEventListener('message', () => messages.received++)
    for (let i = 0; i < 256; i++) peer.send(Buffer.alloc(32 * 1024, 1))
    exit(peer)
    await result
    expect(messages.consumed).toBe(256)
    expect(messages.mostUnread).toBeLessThan(64)
  })

  it('drops the connection of a stopped watch whose server no longer responds', async () => {
    const { pods, connected } = await setUp()
    const events = pods.watch()
    const first = events.next()
    const { peer, socket } = await connected
    peer.send('{"type":"BOOKMARK","object":{}}')
    peer.pause()
    await first
    const closed = new Promise((resolve) => socket.addEventListener('close', resolve))
    await events.return()
    expect(await closed).toHaveProperty('code', 1006)
  })

  it('follows a log whose messages split lines and characters', async () => {
    const { pods, connected } = await setUp()
    const lines = collect(followPodLogs(pods, 'p'))
    const { peer, request } = await connected
    expect([request.url, peer.protocol]).toEqual([
      '/api/v1/namespaces/n/pods/p/log?timestamps=true&follow=true',
      'binary.k8s.io',
    ])
    peer.send(Buffer.alloc(0))
    for (const byte of Buffer.from('café\n\nend')) peer.send(Uint8Array.of(byte))
    peer.close(1000)
    expect(await lines).toEqual(['café', '', 'end'])
  })

  it('reports a lost watch connection after the events that arrived', async () => {
    const { pods, connected } = await setUp()
    const events = pods.watch()
    const first = events.next()
    const { peer, request } = await connected
    peer.send('{"type":"ADDED","object":{"metadata":{"name":"a"}}}', () => request.socket.end())
    expect((await first).value).toHaveProperty('type', 'ADDED')
    await expect(events.next()).rejects.toMatchObject({ code: 'ECONNRESET' })
  })

  it('reports a lost log connection after the lines that arrived', async () => {
    const { pods, connected } = await setUp()
    const lines: string[] = []
    const following = collect(followPodLogs(pods, 'p'), lines)
    const { peer, request } = await connected
    peer.send('a\n')
    peer.send('b\n', () => request.socket.end())
    await expect(following).rejects.toThrow('lost before the log ended')
    expect(lines).toEqual(['a', 'b'])
  })
})

it('reads a response whose body is a Buffer, as in node-fetch 2', async () => {
  class BufferResponse extends Response {
    constructor(body: ArrayBuffer, init: ResponseInit) {
      super(body, init)
      Object.defineProperty(this, 'body', { value: Buffer.from(body) })
    }
  }
  const { kube } = stubClient(async ({ pathname }) => {
    const response = pathname.endsWith('/a') ? Response.json({ kind: 'Node' }) : statusResponse(403)
    return new BufferResponse(await response.arrayBuffer(), response)
  })
  await expect(kube.resource('v1', 'nodes').get('b')).rejects.toMatchObject({ code: 403 })
  expect(await kube.resource('v1', 'nodes').get('a')).toEqual({ kind: 'Node' })
})

it('follows a log over HTTP if no WebSocket can be opened', async () => {
  const webSocket = vi.fn().mockRejectedValue(new TypeError('unsupported'))
  const { kube } = stubClient(() => new Response('a\n'), { watchTransport: 'websocket', webSocket })
  expect(await collect(followPodLogs(kube.resource('v1', 'pods').in('n'), 'p'))).toEqual(['a'])
  expect(webSocket).toHaveBeenCalledOnce()
})

it.each([{ watch: 'false' }, { watch: '0' }, { follow: 'False' }])('opens no WebSocket for %j', async (query) => {
  const webSocket = vi.fn().mockRejectedValue(new TypeError('unsupported'))
  const { kube } = stubClient(() => new Response('a\n'), { watchTransport: 'websocket', webSocket })
  await kube.stream({ method: 'GET', path: '/api/v1/namespaces/n/pods/p/log', query })
  expect(webSocket).not.toHaveBeenCalled()
})

it("keeps a quiet log open beyond undici's body timeout [slow]", async () => {
  const server = await startRecordingServer()
  const original = undici.getGlobalDispatcher()
  undici.setGlobalDispatcher(new undici.Agent({ bodyTimeout: 1 }))
  onTestFinished(() => {
    undici.setGlobalDispatcher(original)
    server.close()
  })
  const log = new PassThrough()
  server.replies.push(
    (response) => log.pipe(response),
    (response) => response.write('x'),
  )
  const lines = followPodLogs(new KubeClient({ baseURL: server.url }).resource('v1', 'pods').in('n'), 'p')
  log.write('a\n')
  await lines.next()
  await expect((await fetch(server.url)).text()).rejects.toHaveProperty('cause.code', 'UND_ERR_BODY_TIMEOUT')
  log.end('b\n')
  expect(await collect(lines)).toEqual(['b'])
})
