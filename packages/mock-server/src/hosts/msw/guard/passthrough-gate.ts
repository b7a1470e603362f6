/*
 * Lets a Kubernetes request reach the network only after every route has declined it.
 *
 * MSW passes connections through, not requests. It buffers a connection's writes, and sends all of them to the real
 * address when any request passes through or cannot be parsed. The gate therefore tracks two things that the buffer may
 * hold, and refuses to pass the connection through while it holds either:
 *
 * - Withheld requests, which MSW has reported, and which the routes have not declined.
 * - Unreported requests, whose request lines the client has written, and which MSW has not parsed.
 *
 * See design/decisions/msw-internals.md for the behaviour of MSW that this file relies on.
 */
import { Socket } from 'node:net'
import { RequestController, type HttpRequestEvent } from '@mswjs/interceptors'
import { warnOfStrayBytes } from '../../stray-bytes.ts'
import { isAllowedCluster } from './allowed-clusters.ts'
import { BlockedError } from './blocked-error.ts'
import { applicationRequests } from '../connection.ts'
import { isClusterOnlyPath } from '../match.ts'
import { isBypass, isPending } from '../router.ts'
import { SOCKET_STATE, type ConnectionEvent } from '../node/interceptors-internals.ts'
import { closingAfter } from '../node/last-response.ts'
import { headerOf, RequestHeads, type RequestHead } from './request-heads.ts'
import { withoutQuery } from '../../without-query.ts'

/** The gate's view of its connection. */
interface GatedConnection extends Pick<ConnectionEvent, 'socket' | 'controller'> {
  /** Resolves a request target against the connection's address. */
  urlOf(target: string): URL | null
  /** Whether a request is for a mock server or the guard. */
  matches(url: URL): boolean
  /** Whether a request is for the user's own server in this process, even if it matches. This check is slow. */
  isForApplication(url: URL): boolean
  /** Whether MSW is parsing a write of this connection, in the current call stack. */
  isParsing(): boolean
}

interface Unreported {
  readonly method: string
  readonly url: URL
  /** Whether the line is where a request must start, so that it cannot be text in a body. */
  readonly isCertain: boolean
  /** The number of the write that completed the line. */
  readonly write: number
}

const UNPARSABLE =
  'MSW cannot parse this request, or an earlier one on its connection, so it could reach a real cluster. ' +
  'Write the method in capitals, percent-encode the URL, and give each body a Content-Length in bytes.'
const PIPELINED =
  'it is pipelined with a request for the network, so it could reach a real cluster. Turn pipelining off.'

export class PassthroughGate {
  readonly #connection: GatedConnection
  readonly #heads = new RequestHeads()
  #withheld: HttpRequestEvent[] = []
  #unreported: Unreported[] = []
  #writes = 0
  /** Whether the connection, or its tunnel, began with an HTTP request. Undefined until its first write. */
  #isHttp: boolean | undefined
  /** The position of MSW's parser. After an upgrade, MSW reads no further write, even if the server refuses it. */
  #position: 'between requests' | 'in a body' | 'after an upgrade' = 'between requests'
  /** Whether bytes that start no request have followed a complete one. */
  #hasStrayBytes = false
  /** Whether the connection takes no further request, because MSW holds unparsable bytes of a withheld one. */
  #isSpoiled = false
  /** Whether a response tells the client to close the connection. */
  #isClosing = false
  #hasWarned = false

  constructor(connection: GatedConnection) {
    this.#connection = connection
    const { controller, socket } = connection
    const passthrough = controller.passthrough.bind(controller)
    const scheduleReset = controller.scheduleReset.bind(controller)
    // MSW passes `flush` only while it can parse the connection. It expects the real socket in return.
    controller.passthrough = (flush) => (this.#mayPass(flush !== undefined) ? passthrough(flush) : new Socket())
    // MSW calls this at the end of each request.
    controller.scheduleReset = () => {
      // If another copy of this package listens first, MSW parses requests without reporting them to this gate.
      if (this.#position === 'between requests') this.#unreported = []
      this.#position = 'between requests'
      this.#heads.onRequestEnd()
      scheduleReset()
    }
    // A body can also follow its response, when it is too late for `Connection: close`. Close the connection before an
    // `http.Agent` reuses it.
    socket.prependListener('free', () => {
      if (!this.#hasStrayBytes || this.#held() === undefined) return
      this.#spoil()
      socket.destroy()
    })
  }

  /** Call this with each write, before MSW parses it. */
  onWrite(chunk: Buffer): void {
    if (chunk.length === 0) return
    const heads = this.#heads.find(chunk)
    const isInBody = this.#position === 'in a body'
    const next = heads[0]?.startsWrite && !isInBody ? heads[0] : undefined
    const write = ++this.#writes
    this.#isHttp ??= next !== undefined
    if (this.#position === 'between requests') this.#hasStrayBytes = next === undefined
    if (next !== undefined) this.#onNextRequest(next)
    const found = heads.flatMap((head) => {
      const url = this.#clusterUrlOf(head)
      return url === undefined ? [] : { method: head.method, url, isCertain: head === next, write }
    })
    // A body can hold more request lines than push() accepts arguments.
    for (const one of found) this.#unreported.push(one)
    const { controller } = this.#connection
    if (found.length === 0 || isInBody || controller.readyState !== SOCKET_STATE.passthrough) return
    // MSW would forward this write at once. Make it buffer the write. If its parser is still listening, it then reports
    // the request or calls passthrough().
    controller.reset()
    if (this.#position === 'after an upgrade') controller.passthrough()
  }

  /** Call this with each request that MSW reports, before any route sees it. */
  onRequest(event: HttpRequestEvent): void {
    const { method, headers, url } = event.request
    this.#hasStrayBytes = false
    this.#forgetHandled()
    // MSW detects the protocol again inside a tunnel.
    this.#isHttp = method === 'CONNECT' ? undefined : true
    if (method === 'CONNECT') return
    this.#position = headers.has('upgrade') ? 'after an upgrade' : 'in a body'
    const parsed = new URL(url)
    // MSW has parsed the earlier writes, so their uncertain lines were text in a body.
    this.#unreported = this.#unreported.filter(({ isCertain, write }) => isCertain || write === this.#writes)
    const index = this.#unreported.findIndex((one) => one.url.pathname === parsed.pathname)
    if (index >= 0) this.#unreported.splice(index, 1)
    if (this.#connection.matches(parsed) && !applicationRequests.has(event.request)) this.#withhold(event)
  }

  #onNextRequest({ method, target }: RequestHead): void {
    if (!this.#isSpoiled) return this.#forgetHandled()
    if (this.#held() === undefined || this.#awaitsResponse()) return
    this.#block({ method, url: this.#connection.urlOf(target) ?? target }, UNPARSABLE)
  }

  /** MSW drops the bytes of a handled request before it buffers the next one. */
  #forgetHandled(): void {
    this.#withheld = this.#withheld.filter(isPending)
  }

  #clusterUrlOf(head: RequestHead): URL | undefined {
    const url = this.#connection.urlOf(head.target)
    if (url === null || isBypass(headerOf(head, 'accept'))) return undefined
    if (!this.#isHttp) {
      // Another protocol can carry a request line as data, as in a database row. It can also open a tunnel, as SOCKS
      // does, and then only the Host header names the server.
      const server = URL.parse(url.pathname, `${url.protocol}//${headerOf(head, 'host')}`)
      if (!head.startsWrite || !isClusterOnlyPath(url.pathname) || isAllowedCluster(server ?? url)) return undefined
    }
    return this.#connection.matches(url) ? url : undefined
  }

  /** Keeps a request pending after a parse error, which MSW signals by calling `passthrough()` while it parses. */
  #withhold(event: HttpRequestEvent): void {
    this.#withheld.push(event)
    const { controller } = event
    let passthrough = controller.passthrough.bind(controller)
    // Routes wrap this method later, and a parse error must not run their wrappers. An accessor stays outermost.
    Object.defineProperty(controller, 'passthrough', {
      set: (wrapper: typeof passthrough) => {
        passthrough = wrapper
      },
      get: () => {
        const inner = passthrough
        return async () => (this.#connection.isParsing() ? this.#spoil() : inner())
      },
    })
    const respondWith = controller.respondWith.bind(controller)
    controller.respondWith = (response) => {
      if (!this.#isSpoiled) return respondWith(response)
      this.#isClosing = true
      this.#warn(event)
      respondWith(closingAfter(response, this.#connection.socket))
    }
  }

  /** The first withheld request that the routes have not declined. */
  #held(): HttpRequestEvent | undefined {
    return this.#withheld.find(({ controller }) => controller.readyState !== RequestController.PASSTHROUGH)
  }

  /** Whether the client still waits for a withheld request's response, which later bytes must not change. */
  #awaitsResponse(): boolean {
    return this.#isClosing || this.#withheld.some(isPending)
  }

  #mayPass(isParsed: boolean): boolean {
    const held = this.#held()
    const unreported = this.#unreported.find(
      ({ isCertain, url }) => (isCertain || !isParsed) && !this.#connection.isForApplication(url),
    )
    if (held !== undefined && isParsed) this.#block(held.request, PIPELINED)
    else if (unreported !== undefined && !this.#awaitsResponse()) this.#block(unreported, UNPARSABLE)
    else if (held !== undefined) this.#spoil()
    return held === undefined && unreported === undefined
  }

  #spoil(): void {
    this.#isSpoiled = true
    const held = this.#held()
    // A pending request can still be declined, and then its bytes are not ignored.
    if (held?.controller.readyState === RequestController.RESPONSE) this.#warn(held)
  }

  #warn({ request }: HttpRequestEvent): void {
    if (this.#hasWarned || this.#position === 'in a body') return
    this.#hasWarned = true
    warnOfStrayBytes(request.method, request.url)
  }

  #block({ method, url }: { readonly method: string; readonly url: URL | string }, reason: string): void {
    const error = new BlockedError(`Blocked ${method} ${withoutQuery(url)}: ${reason}`)
    // After a mocked response, MSW emits `error` in a microtask and `close` in the next tick. Outside a microtask,
    // `close` would come first, so the client would report a closed socket, and the error would be uncaught.
    void Promise.resolve().then(() => this.#connection.socket.destroy(error))
  }
}
