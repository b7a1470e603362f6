import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { type AddressInfo, connect } from 'node:net'
import { buffer } from 'node:stream/consumers'
import { serve } from '@freshread/mock-server/http'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { type WebSocket, WebSocketServer } from 'ws'
import { stubClient } from '../../test/support/stubs/stub-client.ts'
import { KubeClient } from '../api/kube-client.ts'
import { waitForCondition } from '../workloads/wait/wait-for.ts'
import { portForward } from './port-forward.ts'

const served = await serve({
  cluster: {
    images: {
      web(container) {
        container.serve(8080, () => new Response(container.pod.name, { headers: { connection: 'close' } }))
        container.listen(7, ({ readable, writable }) => readable.pipeTo(writable))
      },
    },
  },
})
const kube = new KubeClient({ baseURL: served.url, namespace: 'default' })
const pods = kube.resource('v1', 'pods').in('default')
const containers = [{ name: 'main', image: 'web', ports: [{ name: 'http', containerPort: 8080 }] }]

async function startPod(name: string, app: string) {
  await pods.create({ metadata: { name, labels: { app } }, spec: { containers } })
  await waitForCondition(pods, name, 'Ready')
}

async function open(resource: string, name: string, port: number | string, options = {}) {
  const forward = await portForward(kube.resource('v1', resource), name, port, options)
  onTestFinished(forward.close)
  return {
    ...forward,
    get: async () => (await fetch(forward.url)).text(),
    connect: () => connect(forward.port, forward.address),
  }
}

beforeAll(async () => {
  const ports = [{ name: 'public', port: 80, targetPort: 'http' }]
  const specs = {
    web: { selector: { app: 'web' }, ports },
    headless: { selector: { app: 'web' }, clusterIP: 'None', ports: [{ port: 8080, targetPort: 1 }] },
    rolling: { selector: { app: 'rolling' }, ports },
    empty: { selector: { app: 'none' }, ports },
    manual: { ports },
  }
  for (const [name, spec] of Object.entries(specs))
    await kube.resource('v1', 'services').in('default').create({ metadata: { name }, spec })
  await startPod('web-1', 'web')
})
afterAll(() => served.close())

it.each([
  ['pods', 'web-1', 8080],
  ['pods', 'web-1', '8080'],
  ['pods', 'web-1', 'http'],
  ['services', 'web', 80],
  ['services', 'web', 'public'],
  ['services', 'headless', 8080],
])('forwards concurrent connections to %s/%s, port %j', async (resource, name, port) => {
  const { get } = await open(resource, name, port)
  expect(await Promise.all([get(), get()])).toEqual(['web-1', 'web-1'])
})

it.each([
  ['pods', 'missing', 80, 'pods "missing" not found'],
  ['pods', 'web-1', 'grpc', 'no TCP port named "grpc"'],
  ['pods', 'web-1', 65_536, 'from 1 to 65535'],
  ['services', 'web', 81, 'it has 80 (public)'],
  ['services', 'empty', 80, 'no running pod with app=none'],
  ['services', 'manual', 80, 'has no selector'],
  ['secrets', 'a', 80, 'expected a client for pods or services'],
])('rejects %s/%s, port %j', async (resource, name, port, message) => {
  await expect(open(resource, name, port)).rejects.toThrow(message)
})

it('rejects a pod that is not running', async () => {
  const stub = stubClient(() => Response.json({ metadata: { name: 'p' }, status: { phase: 'Pending' } }))
  await expect(portForward(stub.kube.resource('v1', 'pods').in('n'), 'p', 80)).rejects.toThrow('is Pending')
})

it('copies bytes both ways, also after the client has finished sending [slow]', async () => {
  const bytes = randomBytes(300_000)
  const { connect } = await open('pods', 'web-1', 7)
  expect(bytes.equals(await buffer(connect().end(bytes)))).toBe(true)
})

it("follows a Service to its pod's replacement", async () => {
  await startPod('old', 'rolling')
  const { get } = await open('services', 'rolling', 80)
  await pods.delete('old')
  await startPod('replacement', 'rolling')
  expect(await get()).toBe('replacement')
})

it('reports each refused connection and keeps listening', async () => {
  const onError = vi.fn()
  const { connect } = await open('pods', 'web-1', 81, { onError })
  for (let i = 0; i < 2; i++) await buffer(connect())
  expect(onError.mock.calls.map(String)).toEqual(Array(2).fill(expect.stringContaining('connection refused')))
})

it.each([
  ['is lost in a download', 'half', 'ECONNRESET', (peer: WebSocket) => peer.terminate()],
  ['is lost before any data', '', 'ECONNRESET', (peer: WebSocket) => peer.terminate()],
  [
    'reports an error in a download',
    'half',
    'ECONNRESET',
    (peer: WebSocket) => peer.send(Buffer.from('\x01P\0broken')),
  ],
  ['ends normally', 'all', undefined, (peer: WebSocket) => peer.close(1000)],
])('if the WebSocket %s, the client gets %j and the error %s', async (_, data, code, end) => {
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0 })
  onTestFinished(() => server.close())
  await once(server, 'listening')
  const stub = stubClient(() => Response.json({ metadata: { name: 'p' }, status: { phase: 'Running' } }), {
    baseURL: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
  })
  const forward = await portForward(stub.kube.resource('v1', 'pods').in('n'), 'p', 80)
  onTestFinished(forward.close)
  const local = connect(forward.port, forward.address)
  local.write('request')
  const [peer] = (await once(server, 'connection')) as [WebSocket]
  await once(peer, 'message')
  peer.send(Buffer.from(`\0P\0${data}`))
  if (data) expect(String(await once(local, 'data'))).toBe(data)
  end(peer)
  expect(
    await once(local.resume(), 'end').then(
      () => undefined,
      (error) => error.code,
    ),
  ).toBe(code)
  expect(stub.warnings).toHaveLength(code ? 1 : 0)
})

it('frees the port and ends its connections on abort', async () => {
  const controller = new AbortController()
  const { connect, port: localPort } = await open('pods', 'web-1', 7, { signal: controller.signal })
  await expect(open('pods', 'web-1', 7, { localPort })).rejects.toThrow(/EADDRINUSE.*another "localPort"/)
  const socket = connect()
  socket.write('a')
  await once(socket, 'data')
  controller.abort()
  await once(socket, 'close')
  expect(await (await open('pods', 'web-1', 8080, { localPort })).get()).toBe('web-1')
})
