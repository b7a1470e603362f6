import { isBytes, listOf, textOfBytes } from '../lib/platform.ts'
import { type HeaderLookup, headerValue } from './headers.ts'

/** How much of a body's end to look at, which may be white space. */
const END_LENGTH = 64

/**
 * Whether a JSON document starts with `{` and does not end with `}`. A gateway that loses its upstream connection may end
 * the response normally. This looks only at the two ends, because a list is too large to parse twice.
 *
 * @param content is text, bytes, or a list of chunks
 */
export function isCutOff(headers: HeaderLookup, content: unknown): boolean {
  const parts = listOf(content)
  if (!textAt(parts[0], 0, 1).startsWith('{')) return false
  const end = parts.slice(-2).map((part) => textAt(part, -END_LENGTH))
  return /[^}\s]\s*$/.test(end.join('')) && /^application\/json/i.test(headerValue(headers, 'content-type'))
}

function textAt(part: unknown, start: number, end?: number): string {
  if (typeof part === 'string') return part.slice(start, end)
  if (!isBytes(part)) return ''
  return textOfBytes(
    ArrayBuffer.isView(part) ? (part as Uint8Array<ArrayBuffer>).subarray(start, end) : part.slice(start, end),
  )
}
