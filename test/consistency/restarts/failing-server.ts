// The mock server on a port that closes at a chosen phase of a request.
import { once } from 'node:events'
import { type IncomingMessage, type ServerResponse, createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { type KubeServer, createKubeServer } from '@freshread/mock-server'

/** From `applied` on, the request has had its effect. The last two are a gateway's responses. */
export const PHASES = ['received', 'shutting down', 'applied', 'headers', 'body', 'responded', '503', '303'] as const
export type Phase = (typeof PHASES)[number]

/** Without idle connections, a call that starts during the outage is certain to be refused. */
const HEADERS = { 'content-type': 'application/json', connection: 'close' }
const SHUTTING_DOWN = JSON.stringify({ kind: 'Status', code: 503, message: 'apiserver is shutting down' })

export class FailingServer {
  readonly kube: KubeServer = createKubeServer()
  readonly #http = createServer(
    (request, response) => void this.#handle(request, response).catch(() => response.destroy()),
  )
  #port = 0
  #trap: { readonly method: string; readonly phase: Phase; onDown(): void } | undefined

  get url(): string {
    return `http://127.0.0.1:${this.#port}`
  }

  async listen(): Promise<void> {
    await once(this.#http.listen(this.#port, '127.0.0.1'), 'listening')
    this.#port = (this.#http.address() as AddressInfo).port
  }

  /** Resolves when the next request with `method` has reached `phase`, and the server is down. */
  failAt(method: string, phase: Phase): Promise<void> {
    return new Promise((onDown) => (this.#trap = { method, phase, onDown }))
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#http.close().closeAllConnections()
    await this.kube.close()
  }

  async #handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const trap = this.#trap?.method === request.method ? this.#trap : undefined
    if (trap) this.#trap = undefined
    await this.#respond(request, response, trap?.phase)
    if (trap) this.#http.close(trap.onDown).closeAllConnections()
  }

  async #respond(request: IncomingMessage, response: ServerResponse, phase: Phase | undefined): Promise<void> {
    const { method = 'GET', url = '' } = request
    const send = (status: number, body: string, headers?: object): Promise<void> =>
      new Promise((resolve) => response.writeHead(status, { ...HEADERS, ...headers }).end(body, resolve))
    const sent = await text(request)
    if (phase === 'received') return
    if (phase === 'shutting down') return send(503, SHUTTING_DOWN, { 'retry-after': '1' })
    const result = await this.kube.fetch(url, { method, headers: HEADERS, body: sent || null })
    const body = await result.text()
    if (phase === 'applied') return
    if (phase === '503') return send(503, 'upstream connect error', { 'retry-after': '1' })
    if (phase === '303') return send(303, '', { location: url })
    if (phase !== 'headers' && phase !== 'body') return send(result.status, body)
    response.writeHead(result.status, { ...HEADERS, 'content-length': Buffer.byteLength(body) })
    await new Promise((resolve) => response.write(body.slice(0, phase === 'body' ? 20 : 0), resolve))
  }
}
