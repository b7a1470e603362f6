import { onAbort } from '@freshread/core/apiserver'
import { discard } from '../control/faults/fate.ts'
import { CONTROL_PREFIX } from '../control/routes/http.ts'
import { unlessLost } from '../control/faults/lost-response.ts'
import { unlessOutage } from '../control/faults/outage-errors.ts'
import { sendFailureResponse } from '../apiserver/wire/status.ts'
import { MAX_BODY_BYTES, type KubeRequest, type KubeResponse } from '../apiserver/wire/message.ts'
import { concatBytes } from '../lib/concat-bytes.ts'
import { iterateStream } from '../lib/iterate-stream.ts'
import { pacedBody, readableBody, withEmptyFirstChunk } from './readable-body.ts'
import { repeatedHeadersOf } from '../apiserver/wire/repeated-headers.ts'

/** The methods of a mock server that handle API requests and control requests. */
export interface RequestHandler {
  handle(request: KubeRequest): Promise<KubeResponse>
  handleControl(request: KubeRequest): Promise<KubeResponse>
}

/**
 * Wraps a server so that an aborted request rejects with the signal's reason, as in `fetch`. An interceptor such as MSW
 * does that itself, and would log the rejection as its handler's error.
 */
function rejectingOnAbort(server: RequestHandler): RequestHandler {
  const wrap = (method: keyof RequestHandler) => (request: KubeRequest) =>
    new Promise<KubeResponse>((resolve, reject) => {
      const { signal } = request
      const unsubscribe = onAbort(signal, () => reject(signal.reason))
      if (signal.aborted) return
      void Promise.resolve(server[method](request))
        .then((response) => (signal.aborted ? discard(response) : resolve(response)), reject)
        .finally(unsubscribe)
    })
  return { handle: wrap('handle'), handleControl: wrap('handleControl') }
}

/** Implements `server.fetch`. A test may abort a request that it no longer awaits, so that rejection counts as handled. */
export function abortableFetch(
  server: RequestHandler,
  input: Request | string | URL,
  init?: RequestInit,
): Promise<Response> {
  const response: Promise<Response> = fetchFrom(rejectingOnAbort(server), input, init).catch((error: unknown) => {
    if ((init?.signal ?? (input as Partial<Request> | undefined)?.signal)?.aborted) response.catch(() => {})
    throw error
  })
  return response
}

/**
 * Implements `fetch` by calling the server directly. Unlike the standard `fetch`, it also accepts a path as the URL.
 *
 * @param server must reject a request whose signal has aborted, because its body can be incomplete
 */
export async function fetchFrom(
  server: RequestHandler,
  input: Request | string | URL,
  init?: RequestInit,
): Promise<Response> {
  const url = typeof input === 'string' && input.startsWith('/') ? `http://kubernetes.default.svc${input}` : input
  const plain = plainMessage(url, init)
  if (plain !== undefined) return dispatch(server, plain, { signal: plain.signal, url: String(url) })
  const request = typeof url === 'object' && 'method' in url && !init ? url : new Request(url, init)
  // Prefer the caller's signal: a Request stops following it once the Request is garbage-collected.
  const uploadSignal = init?.signal ?? request.signal
  // A request with a Host header came from an intercepted socket, for example through the user's own MSW handler. On
  // such a socket, MSW holds back the response headers until the first chunk of the body, so set `holdsHeaders`.
  return fetchThrough(server, request, { uploadSignal, holdsHeaders: () => request.headers.has('host') })
}

/**
 * A fast path that converts simple `fetch` arguments directly, because constructing a Request often takes longer than
 * the server needs to respond. Returns `undefined` for any other arguments, and the caller then uses the Request
 * constructor.
 */
function plainMessage(input: Request | string | URL, init: RequestInit = {}): KubeRequest | undefined {
  const { method = 'GET', headers: given, body, signal, ...others } = init
  if (typeof input !== 'string' || Object.keys(others).length > 0) return undefined
  if (signal && typeof signal.addEventListener !== 'function') return undefined
  const methods = body == null ? /^(GET|HEAD|POST|PUT|PATCH|DELETE)$/ : /^(POST|PUT|PATCH|DELETE)$/
  if (!methods.test(method) || (body != null && (typeof body !== 'string' || body === ''))) return undefined
  const url = URL.parse(input)
  if (url === null || url.username !== '' || url.password !== '') return undefined
  const headers = new Headers(given)
  if (body != null && !headers.has('content-type')) headers.set('content-type', 'text/plain;charset=UTF-8')
  return {
    method,
    path: url.pathname,
    query: url.search.slice(1),
    headers: Object.fromEntries(headers),
    body: body == null ? undefined : encoder.encode(body),
    signal: signal ?? new AbortController().signal,
    local: true,
  }
}

const encoder = new TextEncoder()

/** Statuses whose Response must have no body. */
const BODILESS = new Set([101, 204, 205, 304])

/** The options with which a host, such as the MSW handler, customizes {@link fetchThrough}. */
export interface FetchHost {
  /** The request's URL, if the host has already parsed it. */
  readonly url?: URL
  /** The Kubernetes API path without any proxy prefix, still percent-encoded. Default: the URL's path. */
  readonly path?: string | undefined
  /** Returns extra response headers, such as CORS headers, given the request's headers. */
  readonly headersFor?: (request: KubeRequest['headers']) => Readonly<Record<string, string>> | undefined
  /** Returns the request's headers as they were sent, as alternating names and values. */
  readonly rawHeaders?: (request: Request) => readonly string[]
  /** Stops reading the request's body. */
  readonly uploadSignal?: AbortSignal
  /** The class used to create responses. Default: the global Response. */
  readonly Response?: ResponseClass
  /** The number of response bytes that the host has buffered and the client has not read yet. */
  readonly unreadBytes?: (() => number) | undefined
  /**
   * Whether the host holds back the response headers until the first chunk of the body. If so, a streamed body starts
   * with an empty chunk to flush them.
   */
  readonly holdsHeaders?: () => boolean
}

/** A constructor that is compatible with Response. */
export type ResponseClass = new (body: BodyInit | null, init: ResponseInit) => Response

/**
 * Passes a fetch Request to the server, and converts the result to a Response. The caller is in the server's own process,
 * so the control routes need no access check.
 */
export async function fetchThrough(server: RequestHandler, request: Request, host: FetchHost = {}): Promise<Response> {
  const { url = new URL(request.url), path = url.pathname, headersFor } = host
  const headers = Object.fromEntries(request.headers)
  const message: KubeRequest = {
    method: request.method,
    path,
    query: url.search.slice(1),
    headers,
    repeatedHeaders: repeatedHeadersOf(headers, () => host.rawHeaders?.(request) ?? []),
    body: mayHaveBody(request) ? await readBody(request, host.uploadSignal) : undefined,
    signal: request.signal,
    local: true,
  }
  return dispatch(server, message, request, headersFor?.(headers), host)
}

/** The abort signal and URL of the original `fetch` call. */
type FetchCall = Pick<Request, 'signal' | 'url'>

async function dispatch(
  server: RequestHandler,
  message: KubeRequest,
  call: FetchCall,
  extra?: Readonly<Record<string, string>>,
  host?: FetchHost,
): Promise<Response> {
  const isControl = message.path.startsWith(CONTROL_PREFIX)
  const result = await (isControl ? server.handleControl(message) : server.handle(message))
  const response = unlessLost(unlessOutage(result, call.url))
  try {
    return responseOf(response, call, extra, host)
  } catch {
    return responseOf(sendFailureResponse(), call, extra, host)
  }
}

function responseOf(
  { status, headers: given, body, isWatch }: KubeResponse,
  call: FetchCall,
  extra: Readonly<Record<string, string>> = {},
  { Response: Class = Response, unreadBytes, holdsHeaders }: FetchHost = {},
): Response {
  const headers: [string, string][] = []
  for (const name in given) {
    const value = given[name]!
    if (typeof value === 'string') headers.push([name, value])
    else for (const one of value) headers.push([name, one])
  }
  for (const name in extra) headers.push([name, extra[name]!])
  if (body === undefined || BODILESS.has(status)) return new Class(null, { status, headers })
  if (ArrayBuffer.isView(body)) {
    // Set Content-Length. Without it, an interceptor closes the connection to end the body, which prevents keep-alive.
    headers.push(['content-length', String(body.length)])
    return new Class(streamOf(body), { status, headers })
  }
  // Declare chunked encoding. Without it, an interceptor would report a stream error as a clean end of the body.
  headers.push(['transfer-encoding', 'chunked'])
  const stream = holdsHeaders?.() ? withEmptyFirstChunk(body) : body
  return new Class(isWatch ? readableBody(stream, call, unreadBytes) : pacedBody(stream, call), { status, headers })
}

/**
 * Returns a stream that yields a copy of the bytes. The copy is needed because other responses may share the original.
 * Passing the bytes directly to the Response constructor would copy them twice, and for a long list that copying is the
 * main cost of the response.
 */
function streamOf(bytes: Uint8Array): ReadableStream<Uint8Array<ArrayBuffer>> {
  return new ReadableStream({
    start(controller) {
      controller.enqueue(bytes.slice())
      controller.close()
    },
  })
}

/** Whether a request may have a body. Firefox has no `Request.body`, so there the check falls back to the method. */
function mayHaveBody({ body, method }: Request): boolean {
  return body === undefined ? method !== 'GET' && method !== 'HEAD' : body !== null
}

/** Reads the request body. Chunks beyond the size limit are discarded, because the server rejects such a body anyway. */
async function readBody(request: Request, signal?: AbortSignal): Promise<Uint8Array | undefined> {
  if (!request.body) {
    const bytes = new Uint8Array(await request.arrayBuffer())
    return bytes.length === 0 ? undefined : bytes
  }
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of iterateStream(request.body, signal)) {
    if (size <= MAX_BODY_BYTES) chunks.push(chunk)
    size += chunk.length
  }
  return chunks.length === 1 ? chunks[0] : concatBytes(chunks)
}
