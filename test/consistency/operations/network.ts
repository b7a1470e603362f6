// The network between a client and the mock server. It records each attempt, and injects one interruption.
import { EventEmitter } from 'node:events'
import { Readable } from 'node:stream'
import type { FakeClock } from '@freshread/core/testing'
import type { KubeServer } from '@freshread/mock-server'
import { FakeWebSocket } from '../../../packages/client/test/support/stubs/fake-websocket.ts'
import { type Fault, type Interruption, refusedConnection, resetConnection, responseOf } from './interruptions.ts'

export interface Attempt {
  /**
   * Identifies the request across attempts and namespaces, such as `GET /api/v1/pods?watch=true`. A WebSocket handshake
   * has the method `WS`.
   */
  readonly request: string
  readonly at: number
  readonly fault: Fault | undefined
}

/** An interruption begins at a time, or at the `nth` occurrence of a request, counted from 0. */
export type Start = { readonly request: string } & ({ readonly atMs: number } | { readonly nth: number })

const IDENTIFYING_PARAMETERS = ['watch', 'follow', 'fieldSelector', 'labelSelector', 'limit', 'continue', 'dryRun']

/** Emits `upgrade` when it accepts a WebSocket. */
export class Network extends EventEmitter {
  readonly attempts: Attempt[] = []
  /** When the interruption began. */
  beganAt: number | undefined
  readonly #server: KubeServer
  readonly #clock: FakeClock
  readonly #interruption: Interruption | undefined
  readonly #start: Start | undefined
  readonly #openStreams = new Set<TransformStreamDefaultController>()
  #failures = 0

  constructor(server: KubeServer, clock: FakeClock, interruption?: Interruption, start?: Start) {
    super()
    this.#server = server
    this.#clock = clock
    this.#interruption = interruption
    this.#start = start
    if (!start || !('atMs' in start)) return
    if (start.atMs === 0) this.#begin()
    else clock.setTimeout(() => this.#begin(), start.atMs)
  }

  readonly fetch = async (input: string | URL | Request, init?: RequestInit): Promise<Response> => {
    const { url: href, method = 'GET', signal } = input instanceof Request ? input : { url: String(input), ...init }
    signal?.throwIfAborted()
    const url = new URL(href)
    const failure = this.#attempt(method, url)
    if (failure instanceof Response) return failure
    if (failure) throw failure
    const response = kubeletResponse(url) ?? (await this.#server.fetch(input, init))
    if (!response.ok || !/\b(watch|follow)=true/.test(url.search)) return response
    const breakable = new TransformStream({ start: (stream) => void this.#openStreams.add(stream) })
    return new Response(response.body!.pipeThrough(breakable, signal ? { signal } : {}), response)
  }

  /** Creates a fake WebSocket, which reports a rejected handshake as the `ws` package does. */
  readonly webSocket = (href: string, protocols: string[]): FakeWebSocket => {
    const url = new URL(href)
    const events = new EventEmitter()
    const socket = Object.assign(new FakeWebSocket(), { on: events.on.bind(events) })
    const failure = this.#attempt('WS', url)
    setImmediate(() => {
      if (failure instanceof Response) {
        const fields = { statusCode: failure.status, headers: Object.fromEntries(failure.headers), socket: {} }
        events.emit('unexpected-response', {}, Object.assign(Readable.from(failure.body!), fields))
      } else if (failure) {
        const error = failure.cause as Error
        socket.dispatchEvent(Object.assign(new Event('error'), { error, message: error.message }))
        socket.close()
      } else {
        socket.accept(protocols[0]!)
        this.emit('upgrade')
        if (!url.pathname.endsWith('/portforward')) runCommand(socket, url.searchParams.getAll('command'))
      }
    })
    return socket
  }

  #begin(): void {
    this.beganAt = this.#clock.now()
    if (this.#interruption?.faultAt(0, 0, '') === 429) return
    const cause = resetConnection()
    for (const stream of this.#openStreams) stream.error(new TypeError('terminated', { cause }))
  }

  /** Records an attempt. If it fails, returns its response, or the error that the transport throws. */
  #attempt(method: string, url: URL): Response | Error | undefined {
    const { pathname } = url
    const request = `${method} ${identify(url)}`
    const [start, at] = [this.#start, this.#clock.now()]
    if (this.beganAt === undefined && start?.request === request && 'nth' in start) {
      if (this.attempts.filter((each) => each.request === request).length === start.nth) this.#begin()
    }
    const fault =
      this.beganAt === undefined ? undefined : this.#interruption?.faultAt(at - this.beganAt, this.#failures, pathname)
    this.attempts.push({ request, at, fault })
    if (!fault) return undefined
    this.#failures++
    if (fault === 'refused') return new TypeError('fetch failed', { cause: refusedConnection() })
    return responseOf(fault, pathname, this.#interruption)
  }
}

/** Omits whatever differs between attempts or runs, such as versions, tokens, UIDs and the namespace. */
function identify({ pathname, searchParams }: URL): string {
  const query = [...searchParams]
    .filter(([name]) => IDENTIFYING_PARAMETERS.includes(name))
    .map(([name, value]) => (name === 'continue' || value.includes('uid=') ? name : `${name}=${value}`))
  return pathname.replace(/\/namespaces\/[^/]+(?=\/)/, '') + (query.length > 0 ? `?${query.join('&')}` : '')
}

/** The server has no nodes, so logs and commands are served here. */
function kubeletResponse({ pathname, searchParams }: URL): Response | undefined {
  if (/\/(exec|attach|portforward)$/.test(pathname)) {
    return Response.json({ kind: 'Status', code: 400, message: 'Upgrade request required' }, { status: 400 })
  }
  if (!pathname.endsWith('/log')) return undefined
  const line = Buffer.from(`${searchParams.has('timestamps') ? '2026-01-01T00:00:00.000000000Z ' : ''}hello\n`)
  const endless = (): ReadableStream => new ReadableStream({ start: (stream) => stream.enqueue(line) })
  return new Response(searchParams.has('follow') ? endless() : line, { headers: { 'content-type': 'text/plain' } })
}

/** Every command succeeds. `tar cf` prints an archive, and `tar -xmf` reads its input first. */
function runCommand(socket: FakeWebSocket, [, mode]: string[]): void {
  const exit = (): void => {
    socket.deliver(new Uint8Array([3, ...Buffer.from('{"status":"Success"}')]))
    socket.close()
  }
  if (mode === 'cf') socket.deliver(new Uint8Array([1, ...archiveOfEmptyFile('./file')]))
  if (mode === '-xmf') socket.send = ([channel]) => void (channel === 255 && setImmediate(exit))
  else exit()
}

function archiveOfEmptyFile(name: string): Buffer {
  const archive = Buffer.alloc(3 * 512)
  const fields = { 0: name, 100: '0000644', 124: '00000000000', 148: '        0', 257: 'ustar\x0000' }
  for (const [offset, value] of Object.entries(fields)) archive.write(value, Number(offset))
  const checksum = archive.reduce((sum, byte) => sum + byte, 0)
  archive.write(`${checksum.toString(8).padStart(6, '0')}\0`, 148)
  return archive
}
