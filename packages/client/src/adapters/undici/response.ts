import { finished } from 'node:stream/promises'
import { promisify } from 'node:util'
import { createGunzip, gunzip } from 'node:zlib'
import { MAX_BODY_SIZE, bodyTooLarge, bytesOf } from '../../protocol/body.ts'
import type { AdapterResponse } from '../../session/internal.ts'
import type { Listener } from '../../facts/observe-stream.ts'
import type { CallerController, DispatchHandler, UndiciResponse } from './attempt.ts'

/** A response. `bytes` is set once the session has read the body. `listener` observes the body as the caller reads. */
export interface UndiciResult extends AdapterResponse, UndiciResponse {
  bytes?: Uint8Array
  readonly listener?: Listener
}

type Chunks = AsyncIterable<Buffer> | Iterable<Buffer>

/** Whether the body is compressed. Interceptors see it before decompression, and kube-apiserver uses only gzip. */
function isGzip({ headers }: UndiciResult): boolean {
  return headers['content-encoding'] === 'gzip'
}

export async function readBody(result: UndiciResult): Promise<Uint8Array | undefined> {
  result.bytes ??= await bytesOf(result.body, result.response.headers)
  if (!isGzip(result)) return result.bytes
  return promisify(gunzip)(result.bytes, { maxOutputLength: MAX_BODY_SIZE }).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ERR_BUFFER_TOO_LARGE') throw bodyTooLarge()
    return undefined
  })
}

/** Passes the final response to the caller's handler, byte for byte and at the handler's pace. */
export async function deliver(
  result: UndiciResult,
  handler: DispatchHandler,
  controller: CallerController,
): Promise<void> {
  const { bytes, listener } = result
  let chunks: Chunks = bytes ? [Buffer.from(bytes)] : result.body
  if (listener) chunks = isGzip(result) ? observeGzip(chunks, listener) : observe(chunks, listener)
  controller.rawHeaders = result.rawHeaders
  handler.onResponseStart?.(controller, result.status, result.headers, result.statusText)
  for await (const chunk of chunks) {
    await controller.ready()
    if (chunk.length > 0) handler.onResponseData?.(controller, chunk)
  }
  controller.signal.throwIfAborted()
  handler.onResponseEnd?.(controller, result.trailers)
}

async function* observe(chunks: Chunks, listener: Listener): AsyncGenerator<Buffer> {
  for await (const chunk of chunks) {
    listener.transform(chunk)
    yield chunk
  }
  listener.flush()
}

async function* observeGzip(chunks: Chunks, listener: Listener): AsyncGenerator<Buffer> {
  const decoder = createGunzip().on('data', (chunk: Buffer) => listener.transform(chunk))
  let onDecoded: (() => void) | undefined
  // Ignore corrupt data here. The caller receives the same bytes, and its own decoder reports the error.
  const done = finished(decoder).then(
    () => listener.flush(),
    () => onDecoded?.(),
  )
  try {
    for await (const chunk of chunks) {
      await new Promise<void>((resolve) => {
        onDecoded = resolve
        decoder.write(chunk, () => resolve())
      })
      yield chunk
    }
    decoder.end()
    await done
  } finally {
    decoder.destroy()
  }
}
