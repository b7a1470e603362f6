import { concatBytes } from '../../lib/concat-bytes.ts'
import { CHUNK_BYTES, ChunkedBody } from './body-stream.ts'
import type { BodyStream } from './message.ts'

/** A body and its size in bytes. */
export interface SizedBody {
  readonly body: Uint8Array | BodyStream
  readonly bytes: number
}

/**
 * Joins parts into a body. The body holds a copy of their bytes, so it is safe to pass cached parts that other
 * responses also use.
 *
 * @param streamThreshold the size in bytes above which the body is streamed
 */
export function joinedBody(parts: readonly Uint8Array[], streamThreshold: number = CHUNK_BYTES): SizedBody {
  let bytes = 0
  for (const part of parts) bytes += part.length
  if (bytes <= streamThreshold) return { body: concatBytes(parts), bytes }
  return { body: new ChunkedBody(chunks(parts, bytes), releaseChunk, bytes), bytes }
}

function* chunks(parts: readonly Uint8Array[], bytes: number): Generator<Uint8Array, void> {
  let left = bytes
  for (let next = 0; next < parts.length;) {
    // Parts are never split, so a part that exceeds the usual chunk size gets a larger chunk.
    const usual = Math.min(left, CHUNK_BYTES)
    const needed = parts[next]!.length
    const chunk = needed > usual ? new Uint8Array(needed) : (chunkPool.pop() ?? new Uint8Array(usual))
    let length = 0
    for (; next < parts.length; next++) {
      const part = parts[next]!
      if (length + part.length > chunk.length) break
      chunk.set(part, length)
      length += part.length
    }
    left -= length
    yield chunk.subarray(0, length)
  }
}

/** Chunks that have been sent and can be filled again. Reusing a chunk is much cheaper than allocating a new one. */
const chunkPool: Uint8Array[] = []
const MAX_POOLED_CHUNKS = 16

function releaseChunk({ buffer }: Uint8Array): void {
  // Only chunks of the standard size are pooled.
  if (buffer.byteLength === CHUNK_BYTES && chunkPool.length < MAX_POOLED_CHUNKS) chunkPool.push(new Uint8Array(buffer))
}
