// `waitForServerMs` over real connections. test/consistency/restarts has the checker for reads and writes.
import { type ServerResponse, createServer as createHttpServer } from 'node:http'
import { constants, createSecureServer } from 'node:http2'
import { type Server, createServer } from 'node:net'
import { serve } from '@freshread/mock-server/http'
import { create } from 'axios'
import axiosRetry from 'axios-retry'
import { expect, it, onTestFinished, vi } from 'vitest'
import { makeCertificate } from '../../../../mock-server/src/hosts/node/certificate.ts'
import { attachFreshRead } from '../../axios.ts'
import { wrapFetch } from '../../fetch.ts'
import {
  FreshReadSession,
  Informer,
  KubeClient,
  LeaderElector,
  execInPod,
  mayHaveBeenApplied,
  podLogs,
  waitForCondition,
} from '../../index.ts'
import { connect } from '../../node.ts'
import { BASE, CONFIG_MAPS, settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { instantSession } from '../../../test/support/stubs/recording-server.ts'
import { listenOnLoopback } from '../../../../../test/support/net/listen.ts'

const POST = { method: 'POST', path: CONFIG_MAPS, body: {} }
/** A failure then ends a call after its usual retries, and causes no probe. */
const NO_WAIT = { waitForServerMs: 0 }

async function startPod() {
  const { url, server, close } = await serve({ cluster: true })
  const kube = connect({ server: url })
  onTestFinished(() => kube.close().then(close))
  const pods = kube.resource('v1', 'pods', { namespace: 'default' })
  const container = { name: 'main', image: 'busybox', command: ['sh', '-c', 'echo hello; sleep 1000'] }
  await pods.create({ metadata: { name: 'web' }, spec: { containers: [container] } })
  await waitForCondition(pods, 'web', 'Ready')
  return { kube, pods, control: server.control }
}

type Pods = Awaited<ReturnType<typeof startPod>>['pods']

it.each<[string, (pods: Pods) => Promise<unknown>, unknown]>([
  ['an exec', async (pods) => (await execInPod(pods, 'web', ['echo', 'hi'])).stdout, 'hi\n'],
  ['a log', (pods) => podLogs(pods, 'web'), 'hello\n'],
  ['a watch', async (pods) => (await pods.watch()[Symbol.asyncIterator]().next()).value!.type, 'ADDED'],
])('opens %s after an outage', async (_, open, expected) => {
  const { kube, pods, control } = await startPod()
  const end = control.outage()
  let waits = 0
  kube.session.on('wait', () => void (++waits === 4 && end()))
  expect(await open(pods)).toBe(expected)
})

it('lets an exec turn the wait off', async () => {
  const { pods, control } = await startPod()
  control.outage()
  await expect(execInPod(pods, 'web', ['true'], { waitForServerMs: 0 })).rejects.toMatchObject({ code: 'ECONNREFUSED' })
})

async function startInProcess() {
  const { clock, kube: server, close } = await startCluster()
  onTestFinished(close)
  const session = new FreshReadSession({ clock, warn() {} })
  const kube = new KubeClient({ baseURL: BASE, fetch: server.fetch, session, waitForServerMs: 600_000 })
  return { clock, kube, control: server.control }
}

it('does not hide an outage from an informer', async () => {
  const { clock, kube, control } = await startInProcess()
  control.outage()
  const informer = new Informer(kube.resource('v1', 'configmaps')).start()
  await clock.step(10_000)
  informer.stop()
  expect(informer.lastError).toMatchObject({ cause: { code: 'ECONNREFUSED' } })
})

it("ends a leader's wait with its leadership", async () => {
  const { clock, kube, control } = await startInProcess()
  const leases = kube.resource('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
  const stop = new AbortController()
  const onFailure = vi.fn((error) => (stop.abort(), mayHaveBeenApplied(error)))
  const startedAt = clock.now()
  const lead = async (signal: AbortSignal) => {
    control.outage()
    await kube.request(POST, { signal }).catch(onFailure)
  }
  await settle(clock, new LeaderElector(leases, { name: 'lock', identity: 'a' }).run(lead, { signal: stop.signal }))
  expect(onFailure).toHaveReturnedWith(false)
  expect(clock.now() - startedAt).toBeLessThan(20_000)
})

async function urlOf(server: Server) {
  const port = await listenOnLoopback(server)
  onTestFinished(() => void server.close())
  return `https://127.0.0.1:${port}`
}

it.each<[string, (url: string) => KubeClient]>([
  ['connect()', (server) => connect({ server })],
  ['fetch', (baseURL) => new KubeClient({ baseURL })],
  ['axios', (baseURL) => new KubeClient({ axios: create({ baseURL, proxy: false }) })],
])('knows with %s that a failed handshake has sent nothing', async (_, clientFor) => {
  const kube = clientFor(await urlOf(createServer((socket) => socket.once('data', () => socket.end()))))
  expect(await Promise.all([1, 2].map(() => kube.request(POST, NO_WAIT).catch(mayHaveBeenApplied)))).toEqual([
    false,
    false,
  ])
})

it.each([
  [constants.NGHTTP2_REFUSED_STREAM, true],
  [constants.NGHTTP2_INTERNAL_ERROR, true],
])('takes the reset of an HTTP/2 stream with the code %d as a possible write: %s', async (code, expected) => {
  const certificate = await makeCertificate(['127.0.0.1'])
  const server = createSecureServer(certificate).on('stream', (stream) => stream.on('error', () => {}).close(code))
  const kube = connect({ server: await urlOf(server), ca: certificate.cert })
  onTestFinished(() => kube.close())
  expect(await kube.request(POST).catch(mayHaveBeenApplied)).toBe(expected)
})

it.each([
  [false, 'ERR_HTTP2_STREAM_ERROR', 1],
  [true, 'created', 2],
])('after REFUSED_STREAM, a write with idempotent: %s ends as %s', async (idempotent, expected, attempts) => {
  const certificate = await makeCertificate(['127.0.0.1'])
  let requests = 0
  const server = createSecureServer(certificate, ({ stream }, response) => {
    if (++requests === 1) stream.close(constants.NGHTTP2_REFUSED_STREAM)
    else response.writeHead(201).end('{}')
  })
  const kube = connect({ server: await urlOf(server), ca: certificate.cert })
  onTestFinished(() => kube.close())
  const result = await kube.request(POST, { idempotent, ...NO_WAIT }).then(
    () => 'created',
    ({ code }) => code,
  )
  expect([result, requests]).toEqual([expected, attempts])
})

it.each([
  [0, 6],
  [3000, 9],
])('leaves axios-retry with a delay of %d ms %d of its nine retries', async (delayMs, expected) => {
  const { url, server, close } = await serve()
  onTestFinished(close)
  server.control.outage()
  const http = create({ baseURL: url, proxy: false })
  attachFreshRead(http, instantSession(NO_WAIT))
  // Stops before the first of its delays.
  const onRetry = (retryCount: number) => Promise.reject(10 - retryCount)
  axiosRetry(http, { retries: 9, retryDelay: () => delayMs, onRetry })
  await expect(http.get(CONFIG_MAPS)).rejects.toBe(expected)
})

const shuttingDown = (response: ServerResponse) =>
  response
    .writeHead(503, { 'content-type': 'application/json' })
    .end('{"kind":"Status","message":"apiserver is shutting down"}')

const redirecting = (response: ServerResponse) => response.writeHead(303, { location: '/result' }).end()

it('does not resend a write that the server refuses only after a redirect', async () => {
  let requests = 0
  const url = await urlOf(
    createHttpServer((_request, response) => (++requests === 1 ? redirecting : shuttingDown)(response)),
  )
  const inner = create({ baseURL: url.replace('https', 'http'), proxy: false })
  const http = create({ baseURL: BASE, adapter: () => inner.post(CONFIG_MAPS, {}, { validateStatus: null }) })
  attachFreshRead(http, instantSession())
  expect(mayHaveBeenApplied(await http.post(CONFIG_MAPS, {}))).toBe(true)
  expect(requests).toBe(2)
})

it.each([
  ['is not resent after a redirect', redirecting, true, 2],
  ['is resent after a refusal', shuttingDown, false, 3],
])('through a fetch that rewrites the host, a write %s', async (_, respond, isInDoubt, expected) => {
  const script = [respond, shuttingDown]
  let requests = 0
  const url = await urlOf(
    createHttpServer((_request, response) => (script[requests++] ?? ((last) => last.end('{}')))(response)),
  )
  const rewriting: typeof fetch = async (input, init) => {
    const target = String(input).replace(BASE, `${url.replace('https', 'http')}/clusters/a`)
    // A copy of the response does not show that it was redirected.
    const response = await fetch(target, { ...init, redirect: 'follow' })
    return new Response(response.body, response)
  }
  const response = await wrapFetch(rewriting, instantSession(NO_WAIT))(BASE + CONFIG_MAPS, {
    method: 'POST',
    body: '{}',
  })
  expect([!response.ok && mayHaveBeenApplied(response), requests]).toEqual([isInDoubt, expected])
})

it.each<[string, (response: ServerResponse, caller: AbortController) => void]>([
  ['is aborted', (_response, caller) => caller.abort()],
  ['loses its response', (response) => response.destroy()],
  ['gets a 500', (response) => response.writeHead(500).end()],
])("resends a refused write although another session's write %s meanwhile", async (_, fail) => {
  let hold!: (response: ServerResponse) => void
  const isHeld = new Promise<ServerResponse>((resolve) => (hold = resolve))
  const caller = new AbortController()
  const script = [hold, (response: ServerResponse) => fail(response, caller)]
  const forbidden = (response: ServerResponse) => response.writeHead(403).end()
  const url = await urlOf(createHttpServer((_request, response) => (script.shift() ?? forbidden)(response)))
  const client = () => new KubeClient({ baseURL: url.replace('https', 'http'), session: instantSession(NO_WAIT) })
  const refused = client()
    .request(POST)
    .catch((error: unknown) => error)
  const held = await isHeld
  await expect(client().request(POST, { signal: caller.signal })).rejects.toThrow()
  await expect(client().request(POST)).rejects.toMatchObject({ code: 403 })
  shuttingDown(held)
  const error = await refused
  expect(error).toMatchObject({ code: 403 })
  expect(mayHaveBeenApplied(error)).toBe(false)
})

it('resends a refused write although others to its collection have succeeded or failed meanwhile', async () => {
  let hold!: (response: ServerResponse) => void
  const isHeld = new Promise<ServerResponse>((resolve) => (hold = resolve))
  const created = (response: ServerResponse) => response.writeHead(201).end('{}')
  const script = [hold, shuttingDown]
  const url = await urlOf(createHttpServer((_request, response) => (script.shift() ?? created)(response)))
  const kube = new KubeClient({ baseURL: url.replace('https', 'http'), session: instantSession(NO_WAIT) })
  const first = kube.request(POST)
  const held = await isHeld
  await kube.request(POST)
  shuttingDown(held)
  expect(await first).toEqual({})
})

it.each([
  ['the same write', '{"a":1}', true],
  ['another write', '{"a":2}', false],
])('after a lost response, the refusal of %s (%s) is in doubt: %s', async (_, body, expected) => {
  const responses = [new Response('', { status: 502 }), new Response('', { status: 409 })]
  const send = wrapFetch(async () => responses.shift()!, instantSession(NO_WAIT))
  await send(BASE + CONFIG_MAPS, { method: 'POST', body: '{"a":1}' })
  expect(mayHaveBeenApplied(await send(BASE + CONFIG_MAPS, { method: 'POST', body }))).toBe(expected)
})
