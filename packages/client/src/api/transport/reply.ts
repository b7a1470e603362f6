// The body of a response for a KubeClient's caller, as a stream of bytes, events or lines.
import { NULL_BODY_STATUSES, responseForCaller } from '../../adapters/fetch/response.ts'
import { isNodeStream, observeReader } from '../../adapters/streams.ts'
import { isWebStream } from '../../lib/platform.ts'
import {
  type ByteStream,
  type ChunkListener,
  type ChunkReader,
  jsonLines,
  lineBatches,
  textOf,
} from '../../protocol/json-lines.ts'
import { type Listener, isWatchListener } from '../../session/observe-stream.ts'
import { bindNodeStream, bindReader } from './bound-body.ts'
import type { BoundCall } from './lifetime.ts'
import { type Reply, fetchResponseOf, hasType, notAnObject, refuseDeclaredSize, withProgress } from './reply-content.ts'

/** Maps each stream from {@link streamOf} to its response and its underlying reader. */
const origins = new WeakMap<ByteStream, Reply & { readonly reader?: ChunkReader }>()

/** A placeholder for error messages. A watch's request is unknown if a custom `stream()` returned its own stream. */
const UNKNOWN_REQUEST = { method: 'GET', path: 'of a watch' }

const NO_LISTENER: Listener = { transform() {}, flush() {} }

/**
 * Returns the response body as the same type of stream that the transport's `fetch` would return. The stream fails if
 * the call aborts. The call is released when the stream ends.
 */
export function streamOf(reply: Reply, call: BoundCall): ByteStream {
  const { response, buffered, listener } = reply
  if (!buffered && isWebStream(response.body) && !NULL_BODY_STATUSES.includes(response.status)) {
    const reader = bindReader(response.body.getReader(), call)
    const stream = observeReader(reader, listener ?? NO_LISTENER)
    origins.set(stream, { ...reply, reader })
    return stream
  }
  const bytes = buffered?.bytes
  // The Response constructor refuses even an empty body for a status such as 204.
  const body =
    bytes?.length === 0 ? null : responseForCaller({ response: fetchResponseOf(reply), bytes, listener }).body
  if (!buffered && isNodeStream(body)) bindNodeStream(body, call)
  else call.release()
  const stream = body ?? new Blob([]).stream()
  origins.set(stream, reply)
  return stream
}

/**
 * Yields a watch's events in batches. Normally each event is parsed once, and shared by the session and the caller. If
 * a custom `stream()` returned its own stream, that stream is parsed separately.
 */
export function watchEvents<T>(stream: ByteStream, onChunk?: ChunkListener): AsyncGenerator<T[]> {
  const { request = UNKNOWN_REQUEST, reader, listener } = origins.get(stream) ?? {}
  const checkStart = (text: string): void => {
    if (!/^\s*\{/.test(text)) throw notAnObject(request, text)
  }
  if (!reader || !isWatchListener(listener)) return jsonLines(stream, undefined, checkStart, onChunk)
  // The reference to `stream` keeps it from being collected, which would close the connection.
  const direct: ChunkReader = { read: () => reader.read(), cancel: () => (stream as ReadableStream).cancel() }
  return jsonLines({ getReader: () => direct }, listener.observe, checkStart, onChunk)
}

/** Reads a whole log, and fails if it exceeds the client's `maxResponseBytes`. */
export async function logText(stream: ByteStream, onProgress?: () => void): Promise<string> {
  const origin = origins.get(stream)
  if (origin) refuseDeclaredSize(origin, stream)
  const text = await textOf(withProgress(stream, onProgress), origin?.maxBytes)
  refuseWebPage(stream, text)
  return text
}

/** The lines of a log with their newlines, in batches. The first batch is empty, and shows that the stream is open. */
export async function* logLines(stream: ByteStream): AsyncGenerator<string[]> {
  yield []
  let first: string | undefined
  for await (const lines of lineBatches(stream)) {
    if (first === undefined) {
      first = lines.find((line) => line.trim())
      refuseWebPage(stream, first ?? '')
    }
    yield lines
  }
}

/** Returns the response that a stream belongs to, or `undefined` if an override of `stream()` has replaced the stream. */
export function responseOf(stream: ByteStream): Reply['response'] | undefined {
  return origins.get(stream)?.response
}

/**
 * Throws if a log request returned a gateway's HTML page. The body must look like HTML too, because some test stubs
 * send plain text as `text/html`.
 */
function refuseWebPage(stream: ByteStream, start: string): void {
  const origin = origins.get(stream)
  if (origin && hasType(origin, /^text\/html/i) && /^\s*<[!?a-z]/i.test(start)) throw notAnObject(origin.request, start)
}
