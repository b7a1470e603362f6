// The body of a response for a KubeClient's caller, as a stream of bytes, events or lines.
import { NULL_BODY_STATUSES, responseForCaller } from '../../../adapters/fetch/response.ts'
import { NO_LISTENER, isNodeStream, observeReader } from '../../../adapters/streams.ts'
import { isWebStream } from '../../../lib/platform.ts'
import { sharedState } from '../../../lib/shared-state.ts'
import {
  type ByteStream,
  type ChunkListener,
  type ChunkReader,
  jsonLines,
  lineBatches,
  textOf,
} from '../../../protocol/json-lines.ts'
import { isWatchListener } from '../../../facts/observe-stream.ts'
import { bindNodeStream, bindReader } from './bound-body.ts'
import type { BoundCall } from '../lifetime.ts'
import { type Reply, fetchResponseOf, hasType, notAnObject, refuseDeclaredSize, withProgress } from './reply-content.ts'

type Origin = Reply & { readonly reader?: ChunkReader }

/** Maps each stream from {@link streamOf} to its response and its underlying reader. */
const origins = /* @__PURE__ */ sharedState('streamOrigins', () => new WeakMap<ByteStream, Origin>())

function originOf(stream: ByteStream): Origin {
  const origin = origins.get(stream)
  if (origin) return origin
  throw new TypeError('KubeClient.stream() was replaced; to change a response, use the "fetch" option')
}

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

/** Yields a watch's events in batches. Each event is parsed once, and shared by the session and the caller. */
export function watchEvents<T>(stream: ByteStream, onChunk?: ChunkListener): AsyncGenerator<T[]> {
  const { request, reader, listener } = originOf(stream)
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
  const origin = originOf(stream)
  refuseDeclaredSize(origin, stream)
  const text = await textOf(withProgress(stream, onProgress), origin.maxBytes)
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

/** Returns the response that a stream belongs to. */
export function responseOf(stream: ByteStream): Reply['response'] {
  return originOf(stream).response
}

/**
 * Throws if a log request returned a gateway's HTML page. The body must look like HTML too, because some test stubs
 * send plain text as `text/html`.
 */
function refuseWebPage(stream: ByteStream, start: string): void {
  const origin = originOf(stream)
  if (hasType(origin, /^text\/html/i) && /^\s*<[!?a-z]/i.test(start)) throw notAnObject(origin.request, start)
}
