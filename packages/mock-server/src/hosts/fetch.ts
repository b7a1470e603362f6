import { CONTROL_PREFIX } from '../control/http.ts'
import { unlessLost } from '../control/lost-response.ts'
import { unlessOutage } from '../control/outage-errors.ts'
import { sendFailureResponse } from '../apiserver/wire/status.ts'
import { concatBytes } from '../apiserver/wire/body-stream.ts'
import { MAX_BODY_BYTES, type KubeRequest, type KubeResponse } from '../apiserver/wire/message.ts'
import { iterateStream } from '../lib/iterate-stream.ts'
import { pacedBody, readableBody, withEmptyFirstChunk } from './readable-body.ts'
import { repeatedHeadersOf } from '../apiserver/wire/repeated-headers.ts'

/** What answers requests: a server. */
export interface RequestHandler {
  handle(request: KubeRequest): Promise<KubeResponse>
  handleControl(request: KubeRequest): Promise<KubeResponse>
}

/** Lets a server answer what `fetch` is asked. Fetch wants a whole URL; a path alone is enough here. */
export async function fetchFrom(
  server: RequestHandler,
  input: Request | string | URL,
  init?: RequestInit,
): Promise<Response> {
  const url = typeof input === 'string' && input.startsWith('/') ? `http://kubernetes.default.svc${input}` : input
  const plain = plainMessage(url, init)
  if (plain !== undefined) return answerTo(server, plain, { signal: plain.signal, url: String(url) })
  const request = typeof url === 'object' && 'method' in url && !init ? url : new Request(url, init)
  // A request with a Host header came from a socket, for example through the user's own MSW handler.
  return fetchThrough(server, request, { holdsHeaders: () => request.headers.has('host') })
}

/**
 * What most calls of `fetch` ask, without the Request that takes longer to make than many an answer. `undefined` where
 * only a Request knows what is meant, or what is wrong with it.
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

/** How a host wants a Request to be answered. */
export interface FetchHost {
  /** The request's URL, where that is parsed already. */
  readonly url?: URL
  /** Path within the cluster, still encoded; default the URL's own. */
  readonly path?: string | undefined
  /** Headers that the host adds to what the request brings. */
  readonly headersFor?: (request: KubeRequest['headers']) => Readonly<Record<string, string>> | undefined
  /** The request's header names and values in turn, if the host knows how they were sent. */
  readonly rawHeaders?: (request: Request) => readonly string[]
  /** What answers are made of; default the platform's Response. */
  readonly Response?: ResponseClass
  /** Response bytes that the host has taken but the client has not read. */
  readonly unreadBytes?: (() => number) | undefined
  /** Whether the host sends the headers only with the first chunk of the body. */
  readonly holdsHeaders?: () => boolean
}

/** Makes answers. */
export type ResponseClass = new (body: BodyInit | null, init: ResponseInit) => Response

/**
 * Lets a server answer a fetch Request: the bridge for hosts that speak Request and Response. Who can call it is in
 * the server's own process, so the control paths are open.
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
    body: mayHaveBody(request) ? await readBody(request) : undefined,
    signal: request.signal,
    local: true,
  }
  return answerTo(server, message, request, headersFor?.(headers), host)
}

/** Who holds the signal of a request. */
type Asker = Pick<Request, 'signal' | 'url'>

async function answerTo(
  server: RequestHandler,
  message: KubeRequest,
  asker: Asker,
  extra?: Readonly<Record<string, string>>,
  host?: FetchHost,
): Promise<Response> {
  const isControl = message.path.startsWith(CONTROL_PREFIX)
  const result = await (isControl ? server.handleControl(message) : server.handle(message))
  const answer = unlessLost(unlessOutage(result, asker.url))
  try {
    return responseOf(answer, asker, extra, host)
  } catch {
    return responseOf(sendFailureResponse(), asker, extra, host)
  }
}

function responseOf(
  { status, headers: given, body, isWatch }: KubeResponse,
  asker: Asker,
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
    // Without it an interceptor ends the connection to end the body, and the next request needs another one.
    headers.push(['content-length', String(body.length)])
    return new Class(streamOf(body), { status, headers })
  }
  // Without it an interceptor takes an error in the stream for a clean end.
  headers.push(['transfer-encoding', 'chunked'])
  const stream = holdsHeaders?.() ? withEmptyFirstChunk(body) : body
  return new Class(isWatch ? readableBody(stream, asker, unreadBytes) : pacedBody(stream, asker), { status, headers })
}

/**
 * A copy, since others may have the bytes. Response would make one, too, and its stream another one: of a long list both
 * together cost more than the rest of the answer.
 */
function streamOf(bytes: Uint8Array): ReadableStream<Uint8Array<ArrayBuffer>> {
  return new ReadableStream({
    start(controller) {
      controller.enqueue(bytes.slice())
      controller.close()
    },
  })
}

/** Firefox has no `Request.body`, so only the method can rule out a body there. */
function mayHaveBody({ body, method }: Request): boolean {
  return body === undefined ? method !== 'GET' && method !== 'HEAD' : body !== null
}

/** Stops keeping the chunks of a stream that exceeds the limit, because the server refuses such a body by its size. */
async function readBody(request: Request): Promise<Uint8Array | undefined> {
  if (!request.body) {
    const bytes = new Uint8Array(await request.arrayBuffer())
    return bytes.length === 0 ? undefined : bytes
  }
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of iterateStream(request.body)) {
    if (size <= MAX_BODY_BYTES) chunks.push(chunk)
    size += chunk.length
  }
  return chunks.length === 1 ? chunks[0] : concatBytes(chunks)
}
