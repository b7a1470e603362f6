// A client buffers the body of a request, so that every attempt can send it.
import { isBytes } from '../lib/platform.ts'
import { collectChunks, joinChunks } from '../protocol/body.ts'
import { type ByteStream, chunksOf } from '../protocol/json-lines.ts'
import { isStream } from './streams.ts'

type Bytes = Uint8Array<ArrayBuffer>

/** Only an attempt awaits the promise, so that a write joins its object's queue in the order of the calls. */
export type BufferedBody = string | Bytes | Promise<Bytes>

export function isPending(body: BufferedBody | undefined): body is Promise<Bytes> {
  return typeof body === 'object' && 'then' in body
}

export interface Upload {
  readonly body: BufferedBody
  /** The media type that the source declares, as a Blob or a form does. */
  readonly type?: string | null
}

/**
 * Starts to read `source`.
 *
 * @param signal stops the reading of a stream, which may be endless
 */
export function bufferBody(source: unknown, signal: AbortSignal | null | undefined): Upload {
  if (typeof source === 'string') return { body: source }
  // Copy the bytes, because the caller may reuse them at once.
  if (isBytes(source)) return { body: new Uint8Array(viewOf(source)) }
  if (isStream(source)) return { body: readStream(source as ByteStream, signal) }
  const message = 'bodyUsed' in Object(source) ? (source as Request) : new Response(source as BodyInit)
  return { body: message.arrayBuffer().then(viewOf), type: message.headers.get('content-type') }
}

function viewOf(bytes: ArrayBuffer | ArrayBufferView<ArrayBuffer>): Bytes {
  return ArrayBuffer.isView(bytes)
    ? new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength)
    : new Uint8Array(bytes)
}

async function readStream(stream: ByteStream, signal: AbortSignal | null | undefined): Promise<Bytes> {
  async function* untilAborted(): AsyncGenerator<Uint8Array | string> {
    for await (const chunk of chunksOf(stream)) {
      signal?.throwIfAborted()
      yield chunk
    }
  }
  return joinChunks(await collectChunks(untilAborted(), new Map(), Infinity))
}
