import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from 'node:http'
import type { Http2ServerRequest, Http2ServerResponse } from 'node:http2'
import type { Writable } from 'node:stream'
import { MAX_BODY_BYTES, type BodyStream, type KubeRequest, type KubeResponse } from '../../apiserver/wire/message.ts'
import { repeatedHeadersOf } from '../../apiserver/wire/repeated-headers.ts'
import { dropOnHalfClose, isHalfClosed } from '../../control/faults/half-close.ts'
import { yieldMacrotask } from '@freshread/core/apiserver'

/** A request from node:http or from node:http2's compatibility API. */
export type IncomingRequest = IncomingMessage | Http2ServerRequest
export type OutgoingResponse = ServerResponse | Http2ServerResponse
export type RequestHead = Pick<
  KubeRequest,
  'method' | 'path' | 'query' | 'headers' | 'repeatedHeaders' | 'remoteAddress'
>

const NGHTTP2_INTERNAL_ERROR = 2

/**
 * Splits a request target into authority, path and query. The authority is present only if the client treats the server
 * as a proxy and sends an absolute URL. It then overrides the Host header.
 */
const REQUEST_TARGET = /^(?:https?:\/\/([^/?]*))?([^?]*)\??(.*)$/is

export function readHead(request: IncomingRequest): RequestHead {
  const [, authority, path, query = ''] = REQUEST_TARGET.exec(request.url ?? '')!
  const headers: Record<string, string | undefined> = {}
  for (const [name, value] of Object.entries(request.headers)) {
    headers[name === ':authority' ? 'host' : name] = Array.isArray(value) ? value.join(', ') : value
  }
  if (authority !== undefined) headers['host'] = authority
  const { method = 'GET', socket } = request
  const repeatedHeaders = repeatedHeadersOf(headers, () => request.rawHeaders)
  return { method, path: path || '/', query, headers, repeatedHeaders, remoteAddress: socket.remoteAddress }
}

/**
 * Reads the request body. If the body is too large, keeps just enough for the server to return 413 and discards the
 * rest.
 */
export async function readBody(request: IncomingRequest): Promise<Uint8Array | undefined> {
  if (!hasBody(request)) return undefined
  const chunks: Uint8Array[] = []
  let size = 0
  await new Promise((resolve, reject) => {
    request.on('data', (chunk: Uint8Array) => {
      if (size <= MAX_BODY_BYTES) chunks.push(chunk)
      size += chunk.length
    })
    request.on('end', resolve)
    request.on('error', reject)
  })
  // Check `aborted`, because an HTTP/2 stream that the client has reset emits `end` rather than `error`.
  if (request.aborted) throw new Error('The client aborted the request')
  return chunks.length === 1 ? chunks[0]! : Buffer.concat(chunks)
}

function hasBody(request: IncomingRequest): boolean {
  if ('stream' in request) return !request.stream.endAfterHeaders
  return 'content-length' in request.headers || 'transfer-encoding' in request.headers
}

/** Whether the client can no longer receive this response. */
export function isClosed(response: OutgoingResponse): boolean {
  return 'stream' in response ? response.stream.destroyed || response.stream.closed : response.destroyed
}

/** Returns a signal that aborts if the client disconnects before the response has ended. */
export function disconnectSignal(response: OutgoingResponse): AbortSignal {
  const controller = new AbortController()
  response.on('close', () => {
    if (!response.writableEnded) controller.abort()
  })
  if (!('stream' in response)) {
    dropOnHalfClose.set(controller.signal, () => onHalfClose(response, () => response.destroy()))
    isHalfClosed.set(controller.signal, () => response.req.socket.readableEnded)
  }
  return controller.signal
}

/** Sends a response. A streamed body stays in `streams` until it ends. */
export function send(response: OutgoingResponse, result: KubeResponse, streams: Set<BodyStream>): void {
  const { status, body = new Uint8Array(0) } = result
  if (isClosed(response)) {
    if (!ArrayBuffer.isView(body)) body.cancel()
    return
  }
  if (result.isLost === true) return breakConnection(response)
  const headers = { ...result.headers } as Record<string, string | string[]>
  if (body.length !== undefined && status !== 204) headers['content-length'] = String(body.length)
  // Both response classes have this `writeHead` overload, but TypeScript cannot call it on their union, so assign the
  // response to a simpler type.
  const writer: { writeHead(status: number, fields: typeof headers): unknown } = response
  writer.writeHead(status, headers)
  if (ArrayBuffer.isView(body)) return void response.end(body)
  pipe(body, response, streams)
  if ((result.isWatch ?? result.isFollowed) === true && !('stream' in response)) endOnHalfClose(response, body)
}

/**
 * Simulates a lost response: resets the HTTP/2 stream or breaks the HTTP/1 connection, so that the client sees no
 * status.
 */
function breakConnection(response: OutgoingResponse): void {
  if ('stream' in response) return response.stream.close(NGHTTP2_INTERNAL_ERROR)
  if (!isFromBrowser(response.req.headers)) return void response.destroy()
  // If a reused connection closes before the first response byte, a browser silently retries the request, even a POST.
  // Send two conflicting Content-Length headers instead. The browser reports them as a network error, does not retry,
  // and hides the status from the page.
  response.setHeader('content-length', ['1', '2'])
  response.writeHead(502, { connection: 'close' }).end()
}

/**
 * Whether a browser sent the request. A Mozilla User-Agent is not proof, because other clients send one too, so
 * Sec-Fetch-Site or Origin must also be present.
 */
function isFromBrowser(headers: IncomingHttpHeaders): boolean {
  const hasPage = 'sec-fetch-site' in headers || 'origin' in headers
  return hasPage && headers['user-agent']?.startsWith('Mozilla/') === true
}

function pipe(body: BodyStream, response: Writable, streams: Set<BodyStream>): void {
  streams.add(body)
  response.on('close', () => {
    if (streams.delete(body)) body.cancel()
  })
  response.on('drain', () => body.drain())
  // Ignore connection errors, which would crash the process if they had no listener.
  response.on('error', () => undefined)
  // Flush the headers with an empty write. flushHeaders() would corrupt non-ASCII header bytes by encoding them as
  // UTF-8.
  response.write(new Uint8Array(0))
  body.start({
    write: (chunk, onSent) => response.write(chunk, onSent && ((error) => (error ? undefined : onSent()))),
    end() {
      streams.delete(body)
      response.end()
    },
    fail(error) {
      streams.delete(body)
      // Let Node flush the headers first, because a browser retries a request whose connection closes without headers.
      void yieldMacrotask().then(() => response.destroy(error))
    },
  })
}

/** Ends a watch when the client half-closes its HTTP/1 connection, because such a client has most likely left. */
function endOnHalfClose(response: ServerResponse, watch: BodyStream): void {
  onHalfClose(response, () => {
    watch.cancel()
    response.end()
  })
}

const PROXY_PATH = /\/namespaces\/[^/]+\/(?:pods|services)\/[^/]+\/proxy(?:\/|$)/
const HALF_CLOSED_IDLE_MS = 100

/**
 * Closes the connection of a pod or service proxy request if the client seems to have left. The server can be sure of that
 * only by writing to the connection, but the pod may never send anything to write.
 *
 * A half-closed connection is therefore closed after `HALF_CLOSED_IDLE_MS` without activity. The delay is for clients
 * such as `nc`, which half-close after sending the request. They still receive the response if the pod responds in time.
 */
export function dropAbandonedProxy(path: string, response: OutgoingResponse): void {
  if ('stream' in response || !PROXY_PATH.test(path)) return
  onHalfClose(response, () => {
    response.setTimeout(HALF_CLOSED_IDLE_MS, () => {
      if (response.writableLength === 0) response.destroy()
    })
  })
}

function onHalfClose(response: ServerResponse, listener: () => void): void {
  const { socket } = response.req
  if (socket.readableEnded) return listener()
  socket.once('end', listener)
  response.once('close', () => socket.off('end', listener))
}
