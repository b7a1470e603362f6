// The whole body of a response. It is decoded and parsed once, for both the session and the caller.
import { ownError } from '../../../lib/caller-stack.ts'
import { NULL_BODY_STATUSES } from '../../../adapters/fetch/response.ts'
import { RawResponse, type TransportResponse } from '../../../adapters/http-transport.ts'
import { isStream } from '../../../adapters/streams.ts'
import { codedError } from '../../../lib/coded-error.ts'
import { isBytes, textOfBytes } from '../../../lib/platform.ts'
import { bodyTooLarge, bytesOf, declaredSizeOf } from '../../../protocol/body.ts'
import { headerValue } from '../../../protocol/headers.ts'
import { type ByteStream, chunksOf, discard, textOf } from '../../../protocol/json-lines.ts'
import { copyJson, parseJson } from '../../../protocol/json.ts'
import { parseRequest } from '../../../protocol/request-path.ts'
import { mentionsSecret, secretRedactor } from '../../../protocol/redaction.ts'
import { inheritHistory } from '../../../failures/write-outcome.ts'
import type { Listener } from '../../../facts/observe-stream.ts'
import { type FailedRequest, type KubeError, errorFromBody, excerpt } from '../../kube-error.ts'
import { withRemedy } from '../../explain/remedy.ts'
import { type KubeRequest, requestInfo } from '../kube-request.ts'
import { refuseResultOfGet } from './redirects.ts'

/** How a caller reads its response. */
export interface Reading {
  readonly request: KubeRequest
  /** Whether the caller needs the whole body as JSON, rather than a stream. */
  readonly isWhole: boolean
  /** The maximum size of a buffered body. */
  readonly maxBytes: number
  /** Called for each chunk while a successful response is being buffered. */
  readonly onProgress?: (() => void) | undefined
}

export interface Reply extends Reading {
  readonly response: TransportResponse
  /** The body, if the session has buffered it. For `stream()` and error responses, the raw bytes are kept too. */
  buffered?: Content & { readonly bytes?: Uint8Array<ArrayBuffer> }
  /** Passes the body of a list or a watch to the session, which needs to observe it. */
  readonly listener?: Listener
}

interface Content {
  readonly text: string
  /** `undefined` unless the text is a JSON object or array. */
  readonly json: object | undefined
}

/** Buffers the body for the session, and returns it parsed. For an error that is not JSON, returns the text. */
export async function bufferReply(reply: Reply): Promise<object | string | undefined> {
  reply.buffered ??= await readContent(reply)
  return reply.buffered.json ?? (isOk(reply) ? undefined : reply.buffered.text)
}

/** Copies the parsed body for one caller of a shared read, so that its changes do not affect the other callers. */
export function copyReply(reply: Reply): Reply {
  const { buffered } = reply
  return buffered ? { ...reply, buffered: { ...buffered, json: copyJson(buffered.json) } } : reply
}

/** The whole body of a successful response, for the caller. */
export async function objectOf(reply: Reply): Promise<object> {
  const { request, response, listener } = reply
  const { text, json } = reply.buffered ?? (await readContent(reply))
  listener?.transform(text)
  listener?.flush()
  const isProxied = !json && requestInfo(request)?.subresource === 'proxy'
  // Accept an empty body from a DELETE, as some aggregated APIs send one. Also accept it from the `proxy` subresource.
  if (!text && (request.method === 'DELETE' || isProxied)) {
    return { kind: 'Status', status: 'Success', code: response.status }
  }
  refuseResultOfGet(response, request, json)
  if (json) return json
  const mayBeText = isProxied || /^\/?((ready|live|health)z|metrics)\b|\/pods\/[^/]+\/log\b/.test(request.path)
  const remedy = `The request succeeded with ${response.status}. To read a response that is not a JSON object, use stream()`
  throw withRemedy(notAnObject(request, text), mayBeText ? remedy : undefined)
}

/** Reads an error response into a `KubeError`. Its `response` is a fetch `Response`, whatever the transport. */
export async function errorOf(reply: Reply, request: FailedRequest): Promise<KubeError> {
  await bufferReply(reply)
  return errorOfBuffered(reply, request)
}

/** Creates the `KubeError` for an error response whose body is already buffered. */
export function errorOfBuffered(reply: Reply, request: FailedRequest): KubeError {
  const { text, json } = reply.buffered!
  const response = fetchResponseOf(reply)
  inheritHistory(response, reply)
  return errorFromBody(response, { ...request, path: reply.request.path }, text, json)
}

/** Whether the response is a success. It falls back to the status, because a test double may lack `ok`. */
export function isOk({ response }: Reply): boolean {
  const { status, ok = status >= 200 && status < 300 } = response
  return ok
}

export function notAnObject({ method, path }: KubeRequest, text: string, options?: ErrorOptions): TypeError {
  const mayBeSecret = secretRedactor(parseRequest(method, `http://server${path}`), undefined) || mentionsSecret(text)
  let found = `"${excerpt(text)}"`
  if (/^\s*\{/.test(text)) found = 'invalid or truncated JSON'
  // Do not quote a body that may be a Secret in YAML or protobuf. HTML is safe to quote, as it comes from a gateway.
  else if (mayBeSecret && !/^\s*(<|$)/.test(text)) found = 'a body that is not JSON'
  return ownError(
    new TypeError(
      `The response to ${method} ${path} is not a Kubernetes object; check baseURL and any proxy. Received ${found}`,
      options,
    ),
  )
}

async function readContent(reply: Reply): Promise<NonNullable<Reply['buffered']>> {
  const { response, request, maxBytes, onProgress } = reply
  refuseDeclaredSize(reply, response.body as ByteStream)
  if (!reply.isWhole || !isOk(reply)) {
    const bytes = await readBytes(reply)
    return { bytes, ...parseContent(textOfBytes(bytes)) }
  }
  const { body } = response
  const content = parseContent(
    isStream(body)
      ? await textOf(withProgress(body as ByteStream, onProgress), maxBytes, response instanceof RawResponse)
      : textOfBytes(await readBytes(reply)),
  )
  if (!isTruncated(reply, content)) return content
  // The ECONNRESET cause makes the error count as a network failure, which is retried.
  const cause = codedError('ECONNRESET', 'The response ended before its JSON was complete')
  throw notAnObject(request, content.text, { cause })
}

/** Wraps a body so that `onProgress` is called when reading starts, and for each chunk. */
export function withProgress(body: ByteStream, onProgress: (() => void) | undefined): ByteStream {
  return onProgress ? reportChunks(body, onProgress) : body
}

async function* reportChunks(body: ByteStream, onProgress: () => void): AsyncGenerator<Uint8Array | string> {
  onProgress()
  for await (const chunk of chunksOf(body)) {
    onProgress()
    yield chunk
  }
}

/**
 * Whether a GET returned incomplete JSON. A gateway that loses its upstream connection may end the response normally,
 * and some decoders accept half a body.
 */
function isTruncated(reply: Reply, { text, json }: Content): boolean {
  if (json || reply.request.method !== 'GET' || reply.response.status !== 200) return false
  return hasType(reply, /^application\/json/i) && /^\s*(\{|$)/.test(text)
}

/** Whether the Content-Type matches. A test double's headers may be missing, or be a plain object. */
export function hasType({ response: { headers } }: Reply, type: RegExp): boolean {
  return typeof headers?.get === 'function' && type.test(headerValue(headers, 'content-type'))
}

export function refuseDeclaredSize({ request, response, maxBytes }: Reply, body: ByteStream): void {
  const hasBody = request.method !== 'HEAD' && !NULL_BODY_STATUSES.includes(response.status)
  if (!(hasBody && typeof response.headers?.get === 'function' && declaredSizeOf(response.headers) > maxBytes)) return
  discard(body)
  throw bodyTooLarge(maxBytes)
}

async function readBytes({ response, maxBytes }: Reply): Promise<Uint8Array<ArrayBuffer>> {
  const { body, headers } = response
  if (isStream(body)) return bytesOf(chunksOf(body as ByteStream), headers, maxBytes)
  const bytes = await readWholeBody(response)
  if (bytes.byteLength > maxBytes) throw bodyTooLarge(maxBytes)
  return bytes
}

/** Reads a body that is not a stream. A test double may have only `text()` or only `arrayBuffer()`. */
export async function readWholeBody(response: TransportResponse): Promise<Uint8Array<ArrayBuffer>> {
  if (isBytes(response.body)) return response.body as Uint8Array<ArrayBuffer>
  const double = response as Response
  return 'text' in (double as object)
    ? new TextEncoder().encode(await double.text())
    : new Uint8Array(await double.arrayBuffer())
}

function parseContent(text: string): Content {
  try {
    const json = parseJson(text)
    if (typeof json === 'object' && json !== null) return { text, json }
  } catch {
    // The parser's message could quote a Secret, so callers describe the problem themselves.
  }
  return { text, json: undefined }
}

export function fetchResponseOf({ response, buffered }: Reply): Response {
  return response instanceof RawResponse ? response.toFetchResponse(buffered?.bytes) : response
}
