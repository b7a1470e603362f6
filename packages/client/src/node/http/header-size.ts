// A gateway may limit the size of a request's URL and headers without announcing the limit. If an HTTP/2 request
// exceeds it, nginx and Envoy close the whole connection, because their header compression state is then out of sync.
import type { HeaderRecord } from './types.ts'

/** RFC 9113 counts this much for each header, besides its name and value. */
export const HEADER_OVERHEAD_BYTES = 32

export interface HeaderSize {
  /** The length of the path and query. */
  readonly target: number
  readonly largestHeader: number
  /** The size of all headers, as defined in RFC 9113, section 6.5.2. */
  readonly total: number
}

/** Sizes that common gateways accept by default. nginx allows 8 KiB per URL or header, and 4 KiB before 1.19.7. */
export const SAFE_SIZE: HeaderSize = { target: 4096, largestHeader: 4096, total: 8192 }

/** Measures an HTTP/2 header block, which includes `:path`. */
export function sizeOf(block: HeaderRecord): HeaderSize {
  let [largestHeader, total] = [0, 0]
  for (const name in block) {
    const values = block[name]!
    for (const value of Array.isArray(values) ? values : [values]) {
      const size = name.length + String(value).length + HEADER_OVERHEAD_BYTES
      total += size
      if (name !== ':path') largestHeader = Math.max(largestHeader, size)
    }
  }
  return { target: block[':path']!.length, largestHeader, total }
}

export function exceeds(size: HeaderSize, limit: HeaderSize): boolean {
  return size.target > limit.target || size.largestHeader > limit.largestHeader || size.total > limit.total
}

/**
 * Raises the header limits after the server has accepted a larger request. Otherwise, a large token would make every
 * request count as oversized.
 *
 * The URL limit stays the same. Gateways measure a URL after compression, so one accepted URL does not prove that
 * others of its length will fit.
 */
export function raiseLimit(limit: HeaderSize, accepted: HeaderSize): HeaderSize {
  return {
    target: limit.target,
    largestHeader: Math.max(limit.largestHeader, accepted.largestHeader),
    total: Math.max(limit.total, accepted.total),
  }
}
