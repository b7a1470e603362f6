// A response between the session and a KubeClient's caller. Its body is decoded and parsed once, for both.
import { responseForCaller } from '../../adapters/fetch-response.ts'
import { RawResponse, type TransportResponse } from '../../adapters/http-transport.ts'
import { isStream, observeReader } from '../../adapters/streams.ts'
import { isBytes, isWebStream, textOfBytes } from '../../lib/platform.ts'
import { bytesOf } from '../../protocol/body.ts'
import { type ByteStream, type ChunkReader, chunksOf, jsonLines, textOf } from '../../protocol/json-lines.ts'
import { copyJson, parseJson } from '../../protocol/json.ts'
import { rememberTries, triesOf } from '../../session/exchange.ts'
import { type Listener, type WatchListener, isWatchListener } from '../../session/observe-stream.ts'
import { type KubeError, errorFromBody } from '../kube-error.ts'

export interface Reply {
  readonly response: TransportResponse
  /** The body, if the session has read it. `stream()` needs its bytes, which may not be text. */
  buffered?: Content & { readonly bytes: Uint8Array<ArrayBuffer> }
  /** The session needs to observe the body, because it is a list or a watch. */
  readonly listener?: Listener
}

interface Content {
  readonly text: string
  /** `undefined` unless the text is a JSON object or array. */
  readonly json: object | undefined
}

/** The connections below the streams that {@link streamOf} has returned for watches. */
const watches = new WeakMap<ByteStream, { readonly reader: ChunkReader; readonly listener: WatchListener }>()

/** Buffers the body for the session, and returns it parsed. */
export async function bufferReply(reply: Reply): Promise<object | undefined> {
  if (!reply.buffered) {
    const bytes = await readBytes(reply.response)
    reply.buffered = { bytes, ...parseContent(textOfBytes(bytes)) }
  }
  return reply.buffered.json
}

/** Each caller of a shared read may change its object, while the session still reads the original for the others. */
export function copyReply(reply: Reply): Reply {
  const { buffered } = reply
  return buffered ? { ...reply, buffered: { ...buffered, json: copyJson(buffered.json) } } : reply
}

/** The whole body, for the caller. */
export async function contentOf({ response, buffered, listener }: Reply): Promise<Content> {
  const content = buffered ?? parseContent(await readText(response))
  listener?.transform(content.text)
  listener?.flush()
  return content
}

/** Converts an error response. Its `response` is that of fetch, whatever the transport. */
export async function errorOf(reply: Reply, request: NonNullable<KubeError['request']>): Promise<KubeError> {
  const json = await bufferReply(reply)
  const response = fetchResponseOf(reply)
  rememberTries(response, triesOf(reply))
  return errorFromBody(response, request, reply.buffered!.text, json)
}

/** The body for the caller, as a stream of the kind that the transport's `fetch` would return. */
export function streamOf(reply: Reply): ByteStream {
  const { response, buffered, listener } = reply
  if (isWatchListener(listener) && isWebStream(response.body)) {
    const reader = response.body.getReader()
    const stream = observeReader(reader, listener)
    watches.set(stream, { reader, listener })
    return stream
  }
  const bytes = buffered?.bytes
  // The Response constructor refuses even an empty body for a status such as 204.
  const body =
    bytes?.length === 0 ? null : responseForCaller({ response: fetchResponseOf(reply), bytes, listener }).body
  return body ?? new Blob([]).stream()
}

/**
 * The events of a watch, in batches. Unless an override of `stream()` has replaced the stream, they come straight from
 * its connection, and the session observes the same objects.
 */
export function watchEvents<T>(stream: ByteStream): AsyncGenerator<T[]> {
  const watch = watches.get(stream)
  if (!watch) return jsonLines(stream)
  // The reference to `stream` keeps it from being collected, which would close the connection.
  const reader: ChunkReader = { read: () => watch.reader.read(), cancel: () => (stream as ReadableStream).cancel() }
  return jsonLines({ getReader: () => reader }, watch.listener.observe)
}

async function readBytes(response: TransportResponse): Promise<Uint8Array<ArrayBuffer>> {
  const { body, headers } = response
  if (isStream(body)) return bytesOf(chunksOf(body as ByteStream), headers)
  if (isBytes(body)) return body as Uint8Array<ArrayBuffer>
  // A test double may have only one of these methods.
  const double = response as Response
  return 'text' in (double as object)
    ? new TextEncoder().encode(await double.text())
    : new Uint8Array(await double.arrayBuffer())
}

/** Decoding a list as it arrives avoids holding its bytes too. */
async function readText(response: TransportResponse): Promise<string> {
  return isStream(response.body) ? textOf(response.body as ByteStream) : textOfBytes(await readBytes(response))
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

function fetchResponseOf({ response, buffered }: Reply): Response {
  return response instanceof RawResponse ? response.toFetchResponse(buffered?.bytes) : response
}
