// The mock server on a port that closes at a chosen phase of a request, or behind a gateway that starts to return 502.
import { once } from 'node:events'
import { type IncomingMessage, type ServerResponse, createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { type KubeServer, createKubeServer } from '@freshread/mock-server'
import { pathOf } from './clients.ts'
import { PROBE_NAME, idOf } from './workload.ts'

/**
 * The points in a request at which the server can go down. From `applied` on, the request has taken effect. `503` and
 * `303` are responses from a gateway.
 */
export const PHASES = ['received', 'shutting down', 'applied', 'headers', 'body', 'responded', '503', '303'] as const
/** Outages in which the port stays open, and a gateway returns 502 to every request. */
export const GATEWAY_PHASES = ['502 before forwarding', '502 after forwarding'] as const
export type Phase = (typeof PHASES | typeof GATEWAY_PHASES)[number]

export function isGateway(phase: Phase | undefined): boolean {
  return GATEWAY_PHASES.some((each) => each === phase)
}

/** `connection: close` leaves no idle connections, so every call that starts during the outage is refused. */
const HEADERS = { 'content-type': 'application/json', connection: 'close' }
const SHUTTING_DOWN = JSON.stringify({ kind: 'Status', code: 503, message: 'apiserver is shutting down' })

export class FailingServer {
  readonly kube: KubeServer = createKubeServer()
  /** The IDs of the calls whose write has reached the server. */
  readonly writers = new Set<string>()
  /** The `Authorization` headers that have arrived, including those of probes. */
  readonly credentials = new Set<string | undefined>()
  readonly #http = createServer(
    (request, response) => void this.#handle(request, response).catch(() => response.destroy()),
  )
  #port = 0
  #gatewayPhase: Phase | undefined
  #onProbe: (() => void) | undefined
  #trap: { readonly method: string; readonly phase: Phase; onDown(): void } | undefined

  get url(): string {
    return `http://127.0.0.1:${this.#port}`
  }

  /** Starts the server, or ends its outage. */
  async listen(): Promise<void> {
    this.#gatewayPhase = undefined
    if (this.#http.listening) return
    await once(this.#http.listen(this.#port, '127.0.0.1'), 'listening')
    this.#port = (this.#http.address() as AddressInfo).port
  }

  /** Resolves when the next request with `method` has reached `phase`, and the server is down. */
  failAt(method: string, phase: Phase): Promise<void> {
    return new Promise((onDown) => (this.#trap = { method, phase, onDown }))
  }

  nextProbe(): Promise<void> {
    return new Promise((resolve) => (this.#onProbe = resolve))
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#http.close().closeAllConnections()
    await this.kube.close()
  }

  async #handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const trap = this.#trap?.method === request.method ? this.#trap : undefined
    if (trap) this.#trap = undefined
    if (isGateway(trap?.phase)) this.#gatewayPhase = trap?.phase
    await this.#respond(request, response, trap?.phase ?? this.#gatewayPhase)
    if (isGateway(trap?.phase)) trap?.onDown()
    else if (trap) this.#http.close(trap.onDown).closeAllConnections()
  }

  async #respond(request: IncomingMessage, response: ServerResponse, phase: Phase | undefined): Promise<void> {
    const { method = 'GET', url = '' } = request
    const send = (status: number, body: string, headers?: object): Promise<void> =>
      new Promise((resolve) => response.writeHead(status, { ...HEADERS, ...headers }).end(body, resolve))
    const sent = await text(request)
    this.credentials.add(request.headers.authorization)
    if (sent) this.writers.add(idOf(sent))
    if (method === 'GET' && url === pathOf(PROBE_NAME)) this.#onProbe?.()
    if (phase === 'received') return
    if (phase === '502 before forwarding') return send(502, 'Bad Gateway')
    if (phase === 'shutting down') return send(503, SHUTTING_DOWN, { 'retry-after': '1' })
    const result = await this.kube.fetch(url, { method, headers: HEADERS, body: sent || null })
    const body = await result.text()
    if (phase === 'applied') return
    if (phase === '502 after forwarding') return send(502, 'Bad Gateway')
    if (phase === '503') return send(503, 'upstream connect error', { 'retry-after': '1' })
    if (phase === '303') return send(303, '', { location: url })
    if (phase !== 'headers' && phase !== 'body') return send(result.status, body)
    response.writeHead(result.status, { ...HEADERS, 'content-length': Buffer.byteLength(body) })
    await new Promise((resolve) => response.write(body.slice(0, phase === 'body' ? 20 : 0), resolve))
  }
}
