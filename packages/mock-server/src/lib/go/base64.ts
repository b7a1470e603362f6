import { base64Decode, base64Encode } from '@bufbuild/protobuf/wire'

/** Decodes standard base64 as Go does: line breaks are skipped and padding is required. Throws with Go's error message. */
export function decodeBase64(text: string): Uint8Array<ArrayBuffer> {
  return base64Decode(checkedLine(text))
}

/**
 * Returns the canonical form of a base64 string, which Go would produce by decoding the string and encoding the bytes
 * again. Throws like {@link decodeBase64}.
 */
export function normalizeBase64(text: string): string {
  const line = checkedLine(text)
  // Only the last group of four characters can have unused bits, which are zero in the canonical form. Re-encoding that
  // group is therefore enough.
  const tail = base64Encode(base64Decode(line.slice(-4)))
  return line.endsWith(tail) ? line : line.slice(0, -4) + tail
}

const withoutLineBreaks = (text: string): string => text.replaceAll('\r', '').replaceAll('\n', '')

/** Returns the text without line breaks. Unlike Go, the library would accept spaces, base64url and missing padding. */
function checkedLine(text: string): string {
  const line = withoutLineBreaks(text)
  if (line.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(line)) return line
  throw new Error(`illegal base64 data at input byte ${errorOffset(text)}`)
}

/** Returns the byte offset that Go's error message reports for invalid base64 (`encoding/base64: decodeQuantum`). */
function errorOffset(text: string): number {
  const end = text.search(/[^A-Za-z\d+/\r\n]|$/)
  const digits = withoutLineBreaks(text.slice(0, end)).length % 4
  if (end === text.length) return end - digits
  if (text[end] !== '=' || digits < 2) return end
  const after = (at: number): number => at + 1 + text.slice(at + 1).search(/[^\r\n]|$/)
  const next = after(end)
  if (digits === 3 || next === text.length) return next
  return text[next] === '=' ? after(next) : next - 1
}
