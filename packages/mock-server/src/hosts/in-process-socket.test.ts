import { createConnection } from 'node:net'
import { attachToPod, execInPod, followPodLogs, KubeClient, type KubeClientOptions } from '@freshread/client'
import { portForward } from '@freshread/client/node'
import { yieldMacrotask } from '@freshread/core/apiserver'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { startCluster } from '../../test/cluster.ts'
import { POD, podWith } from '../../test/pod-streams.ts'
import { ChunkedBody } from '../apiserver/wire/body-stream.ts'
import { explore } from '../explore/explore.ts'
import type { ContainerFunction, Images, KubeServer, KubeServerOptions } from '../index.ts'
import { InProcessSocket } from './in-process-socket.ts'
import { HIGH_WATER_BYTES } from './websocket.ts'

const EXEC = `${POD}/exec?command=cat&stdin=true&stdout=true`
const V5 = ['v5.channel.k8s.io']
const ORIGIN = { Origin: 'https://cluster.test' }

const images: Images = {
  async echo({ stdin, stdout }) {
    stdout.write(await stdin.text())
  },
  async app({ stdout, sleep, listen }) {
    listen(7, ({ readable, writable }) => readable.pipeTo(writable))
    for (let tick = 0; ; tick++) {
      stdout.write(`tick ${tick}\n`)
      await sleep(10_000)
    }
  },
}

function clientOf({ fetch }: KubeServer, options: Partial<KubeClientOptions> = {}): KubeClient {
  const defaults = { baseURL: 'https://cluster.test', namespace: 'default', watchTransport: 'websocket' } as const
  return new KubeClient({ ...defaults, fetch, ...options })
}

async function start(serverOptions: KubeServerOptions = {}, clientOptions: Partial<KubeClientOptions> = {}) {
  const { kube: server, settled, step } = await startCluster({ images }, serverOptions)
  await server.load([podWith()])
  await settled()
  return { server, step, settled, pods: clientOf(server, clientOptions).resource('v1', 'pods') }
}

function next(socket: ReturnType<KubeServer['webSocket']>, type: 'open' | 'message' | 'error' | 'close') {
  return new Promise<object>((resolve) => socket.addEventListener(type, resolve))
}

describe('a client with server.fetch', () => {
  it("opens the server's sockets", async () => {
    vi.stubGlobal('WebSocket', undefined)
    onTestFinished(() => void vi.unstubAllGlobals())
    const { pods } = await start()
    expect(await execInPod(pods, 'a', ['echo', 'hello'])).toMatchObject({ stdout: 'hello\n' })
  })

  it('gets the sockets of an explore() run too', async () => {
    await explore({
      async run({ fetch, server }) {
        expect(fetch).toHaveProperty('webSocket', server.webSocket)
        await fetch('/api/v1/namespaces')
      },
      always: () => undefined,
    })
  })

  it('prefers its own webSocket option', async () => {
    const webSocket = vi.fn<KubeServer['webSocket']>((...args) => server.webSocket(...args))
    const { server, pods } = await start({}, { webSocket })
    await execInPod(pods, 'a', ['true'])
    expect(webSocket).toHaveBeenCalledOnce()
  })
})

describe('server.webSocket', () => {
  it('has the standard readyState and its constants', async () => {
    const { server } = await start()
    const socket = server.webSocket(EXEC, V5)
    expect(socket).toMatchObject({ readyState: 0, CONNECTING: 0, OPEN: 1, CLOSING: 2, CLOSED: 3 })
    await next(socket, 'open')
    expect(socket.readyState).toBe(socket.OPEN)
    socket.close()
    expect(socket.readyState).toBe(socket.CLOSING)
    await next(socket, 'close')
    expect(socket.readyState).toBe(socket.CLOSED)
    const refused = server.webSocket('/absent')
    await next(refused, 'error')
    expect(refused.readyState).toBe(socket.CLOSED)
  })

  it.each([
    ['getter', (socket: object) => Object.defineProperty(socket, 'readyState', { get: () => 7 })],
    ['value', (socket: object) => Object.assign(socket, { readyState: 7 })],
  ])('does not overwrite a readyState %s that the caller defines on the socket', async (_, shim) => {
    const { server } = await start()
    const socket = server.webSocket(EXEC, V5)
    shim(socket)
    await next(socket, 'open')
    socket.close()
    await next(socket, 'close')
    expect(socket.readyState).toBe(7)
  })

  it.each([1, 70])('delivers 70 MiB that a command writes in %i parts without waiting', async (parts) => {
    const size = 70 * 2 ** 20
    const flood: ContainerFunction = ({ stdout }) => {
      for (let part = 0; part < parts; part++) stdout.write(new Uint8Array(size / parts))
    }
    const { kube: server, settled } = await startCluster({ images: { app: { commands: { flood } } } })
    await server.load([podWith()])
    await settled()
    let received = 0
    await execInPod(clientOf(server).resource('v1', 'pods'), 'a', ['flood'], {
      onStdout: ({ length }) => void (received += length),
    })
    expect(received).toBe(size)
  })

  it('runs a command', async () => {
    const { pods } = await start()
    const result = await execInPod(pods, 'a', ['sh', '-c', 'cat; echo "a&b" >&2; exit 3'], { stdin: 'é' })
    expect(result).toEqual({ stdout: 'é', stderr: 'a&b\n', exitCode: 3 })
  })

  it('runs a command under fake timers', async () => {
    const { pods } = await start()
    vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    expect((await execInPod(pods, 'a', ['echo', 'hi'])).stdout).toBe('hi\n')
  })

  it("transfers stdin and stdout that are larger than the socket's buffer", async () => {
    const { pods } = await start()
    const stdin = 'abcde'.repeat(HIGH_WATER_BYTES)
    const { stdout } = await execInPod(pods, 'a', ['cat'], { stdin })
    expect(stdout === stdin).toBe(true)
  })

  it('attaches to a container', async () => {
    const { server, settled } = await start()
    const pod = podWith({ image: 'echo', stdin: true, stdinOnce: true })
    await server.load({ ...pod, metadata: { name: 'b' } })
    await settled()
    const { stdout } = await attachToPod(clientOf(server).resource('v1', 'pods'), 'b', { stdin: 'hi' })
    expect(stdout).toBe('hi')
  })

  it('forwards a port', async () => {
    const { pods } = await start()
    const forward = await portForward(pods, 'a', 7)
    onTestFinished(() => forward.close())
    const socket = createConnection(forward.port, '127.0.0.1')
    onTestFinished(() => void socket.destroy())
    socket.write('ping')
    await expect.poll(() => String(socket.read())).toBe('ping')
  })

  it('follows a log without HTTP', async () => {
    const { server, step } = await start()
    const fetch = vi.fn(server.fetch)
    const lines = followPodLogs(clientOf(server, { fetch }).resource('v1', 'pods'), 'a')
    expect((await lines.next()).value).toBe('tick 0')
    await step(10_000)
    expect((await lines.next()).value).toBe('tick 1')
    expect(fetch.mock.calls.filter(([url]) => String(url).includes('/log'))).toEqual([])
    await lines.return()
  })

  it('serves a watch, and ends the watch when the client disconnects', async () => {
    const { server, pods } = await start()
    const countWatches = async () => (await server.control.state()).watches
    const before = await countWatches()
    const events = pods.watch()
    expect((await events.next()).value).toMatchObject({ type: 'ADDED', object: { metadata: { name: 'a' } } })
    expect(await countWatches()).toBe(before + 1)
    await events.return()
    await expect.poll(countWatches).toBe(before)
  })

  it('authorizes the user, and records the handshake', async () => {
    const options = { authorize: 'rbac', tokens: { secret: { username: 'jane', groups: [] } } } as const
    const { server, pods } = await start(options, { headers: { Authorization: 'Bearer secret' } })
    await expect(execInPod(pods, 'a', ['true'])).rejects.toThrow('User "jane" cannot')
    expect(server.journal.entries({ subresource: 'exec' })[0]).toMatchObject({ status: 403 })
  })

  it('shows the client a refused handshake', async () => {
    const { server, pods } = await start()
    // The plain request that follows a failed handshake no longer meets this fault.
    server.control.failNext({ status: 500, message: 'the node is unreachable', match: { subresource: 'exec' } })
    await expect(execInPod(pods, 'a', ['true'])).rejects.toThrow('the node is unreachable')
  })

  it('reports a refusal as an error if nothing listens for the response', async () => {
    const { server } = await start()
    const socket = server.webSocket(EXEC, ['unknown'])
    expect(await next(socket, 'error')).toMatchObject({ message: 'Unexpected server response: 400' })
  })

  it('refuses a watch without an Origin, and leaves none open', async () => {
    const { server } = await start()
    const before = (await server.control.state()).watches
    const socket = server.webSocket('/api/v1/pods?watch=true')
    expect(await next(socket, 'error')).toMatchObject({ message: 'Unexpected server response: 403' })
    expect((await server.control.state()).watches).toBe(before)
  })

  it('accepts one protocol as a string', async () => {
    const { server } = await start()
    const socket = server.webSocket(EXEC, 'v5.channel.k8s.io')
    await next(socket, 'open')
    expect(socket.protocol).toBe('v5.channel.k8s.io')
  })

  it('calls onmessage', async () => {
    const { server } = await start()
    const socket = server.webSocket('/api/v1/pods?watch=true', [], ORIGIN)
    const event = await new Promise((onmessage) => Object.assign(socket, { onmessage }))
    expect(event).toMatchObject({ data: expect.stringContaining('ADDED') })
  })

  it('throws for on("message"), and suggests addEventListener', async () => {
    const { server } = await start()
    const socket = new InProcessSocket(server, EXEC, V5)
    expect(() => socket.on('message', () => undefined)).toThrow('use addEventListener("message"')
  })

  it.each([403, 429, 503])(
    'reports an injected %i without suggesting that a proxy caused the error',
    async (status) => {
      const { server, pods } = await start({}, { waitForServerMs: 0 })
      server.control.failNext({ status, retryAfterSeconds: 0, match: { subresource: 'exec' } })
      await expect(execInPod(pods, 'a', ['true'])).rejects.toMatchObject({
        cause: { message: expect.stringMatching(new RegExp(`response: ${status}\\)$`)) },
      })
    },
  )

  it('the client reports an invalid webSocket option if it is given server.fetch instead', async () => {
    const { server } = await start()
    const pods = clientOf(server, { webSocket: server.fetch as never }).resource('v1', 'pods')
    await expect(execInPod(pods, 'a', ['true'])).rejects.toThrow('option webSocket must return a WebSocket')
  })

  it('closes with code 1006 when an outage starts', async () => {
    const { server } = await start()
    const socket = server.webSocket(EXEC, V5)
    await next(socket, 'open')
    server.control.outage()
    expect(await next(socket, 'close')).toMatchObject({ code: 1006, wasClean: false })
  })

  it('is refused during an outage', async () => {
    const { server } = await start()
    server.control.outage()
    expect(await next(server.webSocket(EXEC, V5), 'error')).toMatchObject({ error: { code: 'ECONNREFUSED' } })
  })

  it('leaves no watch open if it closes during the handshake', async () => {
    const { server } = await start()
    const before = (await server.control.state()).watches
    const socket = server.webSocket('/api/v1/pods?watch=true', [], ORIGIN)
    socket.close()
    expect(await next(socket, 'close')).toMatchObject({ code: 1006 })
    for (let turn = 0; turn < 3; turn++) await yieldMacrotask()
    expect((await server.control.state()).watches).toBe(before)
  })

  it('rejects a message before it is open', async () => {
    const { server } = await start()
    expect(() => server.webSocket(EXEC, V5).send(Uint8Array.of(0))).toThrow('still connecting')
  })

  it('stops an endless stream while it is paused', async () => {
    let chunks = 0
    function* endless() {
      for (; ; chunks++) yield new Uint8Array(HIGH_WATER_BYTES)
    }
    const webSocket = { protocol: undefined, messageType: 'binary', receive() {} } as const
    const response = { status: 101, headers: {}, body: new ChunkedBody(endless()), webSocket }
    const socket = new InProcessSocket({ handle: async () => response }, '/')
    onTestFinished(() => socket.close())
    socket.pause()
    for (let turn = 0; turn < 5; turn++) await yieldMacrotask()
    expect(chunks).toBe(0)
    socket.resume()
    await expect.poll(() => chunks).toBeGreaterThan(1)
  })

  it('is subject to the faults of explore()', async () => {
    const outcomes = new Set<string>()
    await explore({
      async run({ server }) {
        const socket = server.webSocket('/api/v1/namespaces?watch=true', [], ORIGIN)
        const events = (['open', 'error'] as const).map((type) => next(socket, type).then(() => type))
        outcomes.add(await Promise.race(events))
        socket.close()
      },
      always: () => undefined,
    })
    expect(outcomes).toEqual(new Set(['open', 'error']))
  })
})
