import { ServerResponse, type IncomingMessage } from 'node:http'
import type { Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import type { TLSSocket } from 'node:tls'
import { errorToStatus } from '@freshread/core'
import { newForbidden, toError } from '@freshread/core/apiserver'
import { isLongRunning, refusedByTimeoutFilter, requestTimeout } from '../../apiserver/filters/request-timeout.ts'
import { parseQuery } from '../../apiserver/wire/query.ts'
import { newRequestInfo } from '../../apiserver/wire/request-info.ts'
import { dropOnHalfClose } from '../../control/faults/half-close.ts'
import { CONTROL_PREFIX } from '../../control/routes/http.ts'
import { isConnectionLost, LOST_RESPONSE } from '../../control/faults/lost-response.ts'
import type { KubeServer } from '../../server/kube-server.ts'
import type { BodyStream, KubeResponse } from '../../apiserver/wire/message.ts'
import type { CertificateReader } from './client-certificate.ts'
import { isControlAllowed, type ControlAccess } from './control-guard.ts'
import { isPreflight } from './cors.ts'
import {
  disconnectSignal,
  dropAbandonedProxy,
  isClosed,
  readBody,
  readHead,
  send,
  type IncomingRequest,
  type OutgoingResponse,
  type RequestHead,
} from './adapter.ts'
import type { RequestListener } from './listener.ts'
import { matchesOrigin } from './origin-patterns.ts'
import { corsHeadersFor, rejectionReason, type OriginPolicy } from './origin-policy.ts'
import { isDashboardRequest, respondPage } from './page.ts'
import { upgradeSocket } from './websocket-upgrade.ts'
import { lacksOrigin, webSocketSession, withProtocolToken } from '../websocket.ts'

export interface RouterOptions {
  readonly server: KubeServer
  readonly control: ControlAccess
  readonly origins: OriginPolicy
  /** The path under which everything is served, without a trailing slash. Empty if there is no prefix. */
  readonly pathPrefix: string
  /** Returns the user of a connection's client certificate. */
  readonly readCertificate: CertificateReader
  /** The streamed response bodies that are still open, so that closing the server can cancel them. */
  readonly streams: Set<BodyStream>
}

/** Routes the requests of a port to the API, the control routes or the dashboard. */
export function createRouter(options: RouterOptions): RequestListener {
  return {
    onRequest: (request, response) => {
      handleRequest(options, request, response).catch((error: unknown) => {
        // Under explore(), the server simulates a broken connection by rejecting with a connection-lost error. Break
        // the real connection in that case.
        if (isConnectionLost(error)) return send(response, LOST_RESPONSE, options.streams)
        // The request may already have changed an object, so the client needs a response: send a 500. If the response
        // has already started or closed, destroy the response instead.
        if (response.headersSent || isClosed(response)) return void response.destroy(toError(error))
        for (const name of response.getHeaderNames()) response.removeHeader(name)
        send(response, failure(new Error('the response could not be sent')), options.streams)
      })
    },
    onWebSocket: (request, socket, head) => {
      handleUpgrade(options, request, socket, head).catch((error: unknown) => socket.destroy(toError(error)))
    },
  }
}

async function handleRequest(
  options: RouterOptions,
  request: IncomingRequest,
  response: OutgoingResponse,
): Promise<void> {
  const head = readHead(request)
  dropAbandonedProxy(head.path, response)
  send(response, await respond(options, request, head, disconnectSignal(response)), options.streams)
}

/**
 * Handles a WebSocket handshake. If the result is a watch or a pod's stream, the connection is upgraded. Any other
 * result is sent as an ordinary HTTP response.
 */
async function handleUpgrade(
  options: RouterOptions,
  request: IncomingMessage,
  socket: Duplex,
  buffered: Buffer,
): Promise<void> {
  const { streams } = options
  const abort = new AbortController()
  socket.on('error', () => undefined)
  socket.once('close', () => abort.abort())
  dropOnHalfClose.set(abort.signal, () =>
    socket.readableEnded ? socket.destroy() : socket.once('end', () => socket.destroy()),
  )
  const head = readHead(request)
  // Remove Accept-Encoding, because WebSocket messages must not be gzipped.
  const headers = { ...withProtocolToken(head.headers), 'accept-encoding': undefined }
  const result = await respond(options, request, { ...head, headers }, abort.signal)
  const session = webSocketSession(headers, result)
  if (session !== undefined && !lacksOrigin(head.headers['origin'], result) && !socket.destroyed) {
    const body = result.body as BodyStream
    streams.add(body)
    socket.once('close', () => streams.delete(body))
    upgradeSocket(request, socket, buffered, session)
    return
  }
  const response = new ServerResponse(request)
  response.shouldKeepAlive = false
  response.assignSocket(socket as Socket)
  response.once('finish', () => socket.end())
  socket.on('drain', () => response.emit('drain'))
  session?.onClose()
  send(response, session === undefined ? result : { status: 403, headers: {} }, streams)
}

/**
 * Checks the request's origin, strips the path prefix, and routes the request. The response receives CORS headers, and
 * the prefix is added back to a redirect's Location.
 */
async function respond(
  options: RouterOptions,
  request: IncomingRequest,
  head: RequestHead,
  signal: AbortSignal,
): Promise<KubeResponse> {
  const { origins, pathPrefix } = options
  const reason = rejectionReason(origins, head.headers)
  if (reason !== undefined) return forbidden(reason)
  const cors = corsHeadersFor(origins, head.headers)
  const isUpstreamCors = matchesOrigin(origins.corsAllowedOrigins, head.headers['origin'])
  // kube-apiserver treats every OPTIONS request from an allowed origin as a preflight.
  const isUpstreamPreflight = head.method === 'OPTIONS' && isUpstreamCors
  const unprefixed = { ...head, path: head.path.slice(pathPrefix.length) || '/' }
  if (isUpstreamPreflight ? passesTimeoutFilter(unprefixed) : isPreflight(head.method, head.headers))
    return { status: 204, headers: cors }
  const result =
    pathPrefix === '' || `${head.path}/`.startsWith(`${pathPrefix}/`)
      ? await route(options, request, unprefixed, signal)
      : text(404, `404 page not found: the API is served under ${pathPrefix}`)
  // kube-apiserver's timeout filter is outside its CORS filter.
  if (isUpstreamCors && refusedByTimeoutFilter.has(signal)) return result
  const headers = { ...result.headers, ...cors }
  const { vary, location } = result.headers
  if (vary !== undefined && 'vary' in cors) headers['vary'] = `${String(vary)}, ${cors['vary']}`
  if (typeof location === 'string' && location.startsWith('/')) headers['location'] = pathPrefix + location
  return { ...result, headers }
}

function passesTimeoutFilter({ method, path, query }: RequestHead): boolean {
  try {
    const parsed = parseQuery(query)
    return isLongRunning(newRequestInfo(method, path, parsed)) || requestTimeout(parsed) > 0
  } catch {
    return false
  }
}

async function route(
  { server, control, readCertificate }: RouterOptions,
  request: IncomingRequest,
  head: RequestHead,
  signal: AbortSignal,
): Promise<KubeResponse> {
  const { method, path, headers, remoteAddress = '' } = head
  if (isDashboardRequest(method, path)) {
    // Check only the Host header, so that any site may link to the dashboard. The control requests that the dashboard
    // then sends get the full check below.
    return isControlAllowed(control, remoteAddress, { host: headers['host'] })
      ? respondPage(path)
      : controlDenied(control)
  }
  const isControl = path.startsWith(CONTROL_PREFIX)
  if (isControl && !isControlAllowed(control, remoteAddress, headers)) return controlDenied(control)
  const certificate = readCertificate(request.socket)
  const isTls = (request.socket as Partial<TLSSocket>).encrypted === true
  const body = await readBody(request)
  const message = { ...head, body, remoteAddress, isTls, clientCertificate: certificate, signal }
  return isControl ? server.handleControl(message) : server.handle(message)
}

const encoder = new TextEncoder()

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

function controlDenied(control: ControlAccess): KubeResponse {
  return control === 'off'
    ? text(404, '404 page not found')
    : text(
        403,
        'control routes accept only local, same-origin requests: allow others with --control-from anyone (option control)',
      )
}
