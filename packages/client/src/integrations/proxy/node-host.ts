// Adapts `node:http` and Express to a fetch-style handler, without importing either.
import { toJsonText } from '../../protocol/json.ts'
import type { NodeRequest } from '../middleware/token-middleware.ts'

/** The parts of a request of `node:http` or Express that the proxy uses. */
export interface IncomingRequest extends NodeRequest {
  readonly method?: string | undefined
  readonly url?: string | undefined
  /** The URL including the mount path, which Express removes from `url`. */
  readonly originalUrl?: string | undefined
  readonly readableEnded: boolean
  /** Set by a body parser. */
  readonly body?: unknown
  iterator(options: { destroyOnReturn: boolean }): AsyncIterable<Uint8Array>
  resume(): unknown
}

/** The parts of a response of `node:http` or Express that the proxy uses. */
export interface OutgoingResponse {
  readonly destroyed?: boolean
  /** A response of `node:http2` has this instead of `destroyed`. */
  readonly stream?: { readonly destroyed: boolean }
  writeHead(status: number, headers: Record<string, string>): unknown
  flushHeaders(): void
  write(chunk: Uint8Array): boolean
  end(): unknown
  destroy(): unknown
  on(event: 'close' | 'drain', listener: () => void): unknown
}

/** Builds a `Request` without a body, whose signal aborts when the response closes. The URL must start with a slash. */
export function toFetchRequest(request: IncomingRequest, response: OutgoingResponse): Request {
  const headers = new Headers()
  for (const [name, value] of Object.entries(request.headers)) {
    // HTTP/2 has pseudo-headers, of which `:authority` replaces Host.
    const known = name === ':authority' ? 'host' : name
    if (!known.startsWith(':')) for (const each of [value ?? []].flat()) headers.append(known, each)
  }
  const origin = `http://${headers.get('host')}`
  const url =
    (URL.canParse(origin) ? new URL(origin).origin : 'http://localhost') + (request.originalUrl ?? request.url)
  const closed = new AbortController()
  if (isClosed(response)) closed.abort()
  response.on('close', () => closed.abort())
  return new Request(url, { method: request.method ?? 'GET', headers, signal: closed.signal })
}

export async function* bodyOf(request: IncomingRequest): AsyncGenerator<Uint8Array> {
  const { readableEnded, body } = request
  // Destroying the request would close the socket before a 413 is sent.
  if (!readableEnded) return yield* request.iterator({ destroyOnReturn: false })
  if (ArrayBuffer.isView(body)) yield body as Uint8Array
  else if (body !== undefined) yield new TextEncoder().encode(typeof body === 'string' ? body : toJsonText(body))
}

/** Reads the next chunk only after the socket has accepted the previous one. */
export async function writeResponse({ status, headers, body }: Response, response: OutgoingResponse): Promise<void> {
  const reader = body?.getReader()
  let resume: (() => void) | undefined
  const onClose = (): void => {
    reader?.cancel().catch(() => {})
    resume?.()
  }
  if (isClosed(response)) return onClose()
  response.on('close', onClose)
  response.on('drain', () => resume?.())
  response.writeHead(status, Object.fromEntries(headers))
  // Send the headers now, because a quiet watch may have no body for a long time.
  response.flushHeaders()
  try {
    for (let next = await reader?.read(); next && !next.done; next = await reader?.read()) {
      if (!response.write(next.value) && !isClosed(response)) await new Promise<void>((resolve) => (resume = resolve))
    }
    response.end()
  } catch {
    // Destroy the connection, so that the page does not mistake the failure for the stream's normal end.
    response.destroy()
  }
}

function isClosed({ destroyed, stream }: OutgoingResponse): boolean {
  return Boolean(destroyed || stream?.destroyed)
}
