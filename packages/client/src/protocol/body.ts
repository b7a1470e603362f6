import { type HeaderLookup, headerValue } from './headers.ts'

/** Just below the longest string that V8 can hold. */
export const MAX_BODY_SIZE: number = 500 * 2 ** 20

export function bodyTooLarge(): RangeError {
  return new RangeError('The response exceeds the limit of 500 MiB; page lists with "limit", and stream logs')
}

/** Buffers a response body. Beyond the limit, it closes the stream and throws a RangeError. */
export async function bytesOf(
  body: AsyncIterable<Uint8Array | string>,
  headers: HeaderLookup,
): Promise<Uint8Array<ArrayBuffer>> {
  const declaredSize = Number(headerValue(headers, 'content-length'))
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const received of body) {
    const chunk = typeof received === 'string' ? new TextEncoder().encode(received) : received
    size += chunk.length
    if (size > MAX_BODY_SIZE || declaredSize > MAX_BODY_SIZE) throw bodyTooLarge()
    chunks.push(chunk)
  }
  const bytes = new Uint8Array(size)
  let offset = 0
  for (const chunk of chunks) {
    bytes.set(chunk, offset)
    offset += chunk.length
  }
  return bytes
}
