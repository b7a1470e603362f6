import { ServerResponse, type IncomingMessage } from 'node:http'
import type { Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import { errorToStatus } from '@freshread/core'
import { newForbidden, toError } from '@freshread/core/apiserver'
import { CONTROL_PREFIX } from '../../control/http.ts'
import type { KubeServer } from '../../server/kube-server.ts'
import type { BodyStream, KubeRequest, KubeResponse } from '../../apiserver/endpoints/wire/message.ts'
import { clientCertificate } from './client-certificate.ts'
import { mayControl, type ControlAccess } from './control-guard.ts'
import { isPreflight } from './cors.ts'
import { corsHeadersFor, refusalOf, type Guests } from './gate.ts'
import type { Reception } from './listener.ts'
import { ABSOLUTE, headersOf, NodeReply } from './node-http.ts'
import { isOfPage, respondPage } from './page.ts'
import type { Arrival, Reply } from './reply.ts'
import { send } from './send.ts'
import { bearerOf, watchOverWebSocket } from './websocket.ts'

/** A server on a port, and who may use it. */
export interface Exchange {
  readonly server: KubeServer
  readonly control: ControlAccess
  readonly guests: Guests
  /** Whether certificates of clients say who they are. */
  readonly readsCertificates: boolean
  /** Bodies that are being sent. */
  readonly streams: Set<BodyStream>
  /** Headers that may come in. A client's are often the same object each time. */
  readonly welcome: WeakSet<Arrival['headers']>
}

/** Lets a server answer what comes to a port. */
export function receive(exchange: Exchange): Reception {
  return {
    onRequest: (arrival, reply) => {
      answer(exchange, arrival, reply).catch((error: unknown) => {
        // What was asked for may have been done: while a connection can still tell, it gets an answer.
        if (reply.hasBegun || reply.isOver) reply.destroy(toError(error))
        else send(reply, failure(new Error('the answer could not be sent')), undefined, exchange.streams)
      })
    },
    onWebSocket: (request, socket, head) => {
      upgrade(exchange, request, socket, head).catch((error: unknown) => {
        socket.destroy(toError(error))
      })
    },
  }
}

async function answer(exchange: Exchange, arrival: Arrival, reply: Reply): Promise<void> {
  const { server, control, guests, streams } = exchange
  const { method, headers, socket } = arrival
  if (!exchange.welcome.has(headers)) {
    const refused = refusalOf(guests, headers)
    if (refused !== undefined) return send(reply, forbidden(refused), undefined, streams)
    exchange.welcome.add(headers)
  }
  const extra = headers['origin'] === undefined ? undefined : corsHeadersFor(guests, headers)
  if (isPreflight(method, headers)) return send(reply, { status: 204, headers: {} }, extra, streams)
  const abort = new AbortController()
  // Who waits for the answer gets it.
  reply.onGone((hears) => hears || abort.abort())
  const [path, query] = splitTarget(arrival.target)
  const { remoteAddress } = socket
  if (isOfPage(method, path)) {
    // Wherever the link to it stands: what the page does is asked about each time.
    const mayCome = mayControl(control, remoteAddress ?? '', { host: headers['host'] })
    return send(reply, mayCome ? await respondPage(path) : refusalOfControl(control), extra, streams)
  }
  const isControl = path.startsWith(CONTROL_PREFIX)
  if (isControl && !mayControl(control, remoteAddress ?? '', headers)) {
    return send(reply, refusalOfControl(control), extra, streams)
  }
  const body = arrival.readBody()
  const message = {
    method,
    path,
    query,
    headers,
    body: body && (await body),
    remoteAddress,
    clientCertificate: exchange.readsCertificates ? clientCertificate(socket) : undefined,
    signal: abort.signal,
  }
  const result = isControl ? await server.handleControl(message) : await server.handle(message)
  send(reply, result, extra, streams)
}

/** Answers a request for a WebSocket: a watch over one, anything else as if it had not been asked for. */
async function upgrade(exchange: Exchange, request: IncomingMessage, socket: Duplex, head: Buffer): Promise<void> {
  const { server, guests, streams } = exchange
  const abort = new AbortController()
  socket.on('error', () => undefined)
  socket.once('close', () => abort.abort())
  const [path, query] = splitTarget(request.url)
  // Messages are not compressed.
  const own = headersOf(request)
  const headers: KubeRequest['headers'] = {
    ...own,
    'accept-encoding': undefined,
    authorization: own['authorization'] ?? bearerOf(own['sec-websocket-protocol']),
  }
  const refused = refusalOf(guests, headers)
  const result =
    refused === undefined
      ? await server.handle({
          method: 'GET',
          path,
          query,
          headers,
          clientCertificate: exchange.readsCertificates ? clientCertificate(request.socket) : undefined,
          signal: abort.signal,
        })
      : forbidden(refused)
  const watched = result.isWatch === true ? (result.body as BodyStream) : undefined
  if (watched !== undefined && headers['origin'] !== undefined) {
    streams.add(watched)
    socket.once('close', () => streams.delete(watched))
    watchOverWebSocket(request, socket, head, watched, String(result.headers['content-type']))
    return
  }
  const response = new ServerResponse(request)
  response.shouldKeepAlive = false
  response.assignSocket(socket as Socket)
  response.once('finish', () => socket.end())
  watched?.cancel()
  // The handshake wants to know where the page comes from (`golang.org/x/net/websocket: checkOrigin`).
  send(new NodeReply(response), watched === undefined ? result : { status: 403, headers: {} }, undefined, streams)
}

const encoder = new TextEncoder()

/** The answer to who may not come in. */
function forbidden(why: string): KubeResponse {
  return failure(newForbidden({ group: '', resource: '' }, '', why))
}

function failure(error: Error): KubeResponse {
  const status = errorToStatus(error)
  const headers = { 'content-type': 'application/json' }
  return { status: status.code ?? 500, headers, body: encoder.encode(`${JSON.stringify(status)}\n`) }
}

const text = (status: number, line: string): KubeResponse => ({
  status,
  headers: { 'content-type': 'text/plain; charset=utf-8' },
  body: encoder.encode(`${line}\n`),
})

function refusalOfControl(control: ControlAccess): KubeResponse {
  return control === 'off'
    ? text(404, '404 page not found')
    : text(403, 'control is open to this machine only, and not to web pages of another origin')
}

function splitTarget(url = '/'): [path: string, query: string] {
  const target = url.startsWith('/') ? url : url.replace(ABSOLUTE, '').replace(/^(?=\?|$)/, '/')
  const cut = target.indexOf('?')
  return cut < 0 ? [target, ''] : [target.slice(0, cut), target.slice(cut + 1)]
}
