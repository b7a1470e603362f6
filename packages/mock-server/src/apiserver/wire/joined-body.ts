import { CHUNK_BYTES, ChunkedBody, concatBytes } from './body-stream.ts'
import type { BodyStream } from './message.ts'

/** A body, and how long it is. */
export interface SizedBody {
  readonly body: Uint8Array | BodyStream
  readonly bytes: number
}

/**
 * A body of many parts, each of which may be shared with others.
 *
 * @param most one of more bytes is streamed
 */
export function joinedBody(parts: readonly Uint8Array[], most: number = CHUNK_BYTES): SizedBody {
  let bytes = 0
  for (const part of parts) bytes += part.length
  if (bytes <= most) return { body: concatBytes(parts), bytes }
  return { body: new ChunkedBody(chunks(parts, bytes), giveBack, bytes), bytes }
}

function* chunks(parts: readonly Uint8Array[], bytes: number): Generator<Uint8Array, void> {
  let left = bytes
  for (let next = 0; next < parts.length;) {
    // A part that is larger than a chunk gets one of its own size.
    const usual = Math.min(left, CHUNK_BYTES)
    const needed = parts[next]!.length
    const chunk = needed > usual ? new Uint8Array(needed) : (spare.pop() ?? new Uint8Array(usual))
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

/** Chunks that were sent. To fill one of them again costs a fraction of what fresh memory does. */
const spare: Uint8Array[] = []
const MOST_SPARE = 16

function giveBack({ buffer }: Uint8Array): void {
  // Others than those of the usual size are no chunks of ours to keep.
  if (buffer.byteLength === CHUNK_BYTES && spare.length < MOST_SPARE) spare.push(new Uint8Array(buffer))
}
