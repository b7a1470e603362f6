// Replicas behind a round-robin TCP balancer on loopback. A fake clock also controls the timers of connect()'s transport.
import { type Socket, connect, createServer } from 'node:net'
import type { FakeClock } from '@freshread/core/testing'
import { makeCertificate } from '../../../mock-server/src/hosts/node/certificate.ts'
import { listenOnLoopback } from '../../../../test/support/net/listen.ts'
import type { Clock } from '../../src/lib/clock.ts'
import { networkClock, pollNetwork } from '../../src/node/http/event-loop.ts'
import { listen } from './http-front.ts'

export const certificate: Awaited<ReturnType<typeof makeCertificate>> = await makeCertificate(['127.0.0.1'])

const STEP_MS = 100

/** A replica that handles its TCP connections itself. */
export interface Listener {
  accept(socket: Socket): void
}

/** A fetch function is served over HTTP/2. */
type Replica = Listener | ((request: Request) => Promise<Response>)

export interface TcpBalancer extends AsyncDisposable {
  /** The options with which `connect()` reaches the balancer. */
  readonly target: { readonly config: string; readonly trusted: true }
  readonly url: string
  /** The clients' connections, including closed ones. Connection N leads to replica N, modulo their number. */
  readonly connections: readonly Socket[]
  /** Advances the clock. Sockets deliver their data between the steps, so the network takes no time. */
  step(ms: number, stepMs?: number): Promise<void>
  /** Advances the clock until `work` has settled. */
  run<T>(work: Promise<T>): Promise<T>
}

/** Only one balancer may be open at a time, because it replaces the transport's clock. */
export async function startTcpBalancer(clock: FakeClock, replicas: readonly Replica[]): Promise<TcpBalancer> {
  const backends = await Promise.all(replicas.map(backendOf))
  const connections: Socket[] = []
  const server = createServer({ noDelay: true }, (socket) => {
    backends[connections.length % backends.length]!.accept(socket.on('error', () => {}))
    connections.push(socket)
  })
  const url = `https://127.0.0.1:${await listenOnLoopback(server)}`
  const realClock = { ...networkClock }
  Object.assign(networkClock, {
    now: () => clock.now(),
    monotonic: () => clock.now(),
    setTimeout: (callback, ms) => clock.setTimeout(callback, ms),
    clearTimeout: (handle) => clock.clearTimeout(handle),
  } satisfies Clock)

  async function step(ms: number, stepMs = STEP_MS): Promise<void> {
    await deliver()
    for (let leftMs = ms; leftMs > 0; leftMs -= stepMs) await clock.step(Math.min(leftMs, stepMs)).then(deliver)
  }
  return {
    target: { config: kubeconfigOf(url), trusted: true },
    url,
    connections,
    step,
    async run(work) {
      const state = { isSettled: false }
      void Promise.allSettled([work]).then(() => (state.isSettled = true))
      await deliver()
      while (!state.isSettled) await clock.step(STEP_MS).then(deliver)
      return work
    },
    async [Symbol.asyncDispose]() {
      for (const socket of connections) socket.destroy()
      server.close()
      await Promise.all(backends.map(({ close }) => close?.()))
      await deliver()
      Object.assign(networkClock, realClock)
    },
  }
}

async function backendOf(replica: Replica): Promise<Listener & { close?(): Promise<void> }> {
  if ('accept' in replica) return replica
  // `listen` resets the connection after a rejection, but a cancelled request must not end the others.
  const serve = (request: Request): Promise<Response> =>
    replica(request).catch((error: unknown) => (request.signal.aborted ? new Promise(() => {}) : Promise.reject(error)))
  const { url, close } = await listen(serve, certificate)
  const accept = (socket: Socket): void => {
    const upstream = connect({ port: Number(new URL(url).port), host: '127.0.0.1', noDelay: true })
    upstream.on('error', () => socket.destroy())
    socket.on('close', () => upstream.destroy())
    socket.pipe(upstream).pipe(socket)
  }
  return { accept, close }
}

/** Waits for enough turns of the event loop to complete a TLS handshake and a few requests on loopback. */
async function deliver(): Promise<void> {
  for (let round = 0; round < 15; round++) await pollNetwork()
}

function kubeconfigOf(server: string): string {
  return JSON.stringify({
    clusters: [{ name: 'test', cluster: { server, 'certificate-authority-data': btoa(certificate.cert) } }],
    users: [{ name: 'test', user: {} }],
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
    'current-context': 'test',
  })
}
