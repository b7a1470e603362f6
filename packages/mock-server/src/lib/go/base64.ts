/** Decodes standard base64 as Go does: line breaks are skipped and padding is required. Throws with Go's error message. */
export function decodeBase64(text: string): Uint8Array<ArrayBuffer> {
  return decoded(text).bytes
}

/**
 * Returns the canonical form of a base64 string, which Go would produce by decoding the string and encoding the bytes
 * again. Throws like {@link decodeBase64}.
 */
export function normalizeBase64(text: string): string {
  return decoded(text).canonical
}

const withoutLineBreaks = (text: string): string => text.replaceAll('\r', '').replaceAll('\n', '')

function decoded(text: string): { bytes: Uint8Array<ArrayBuffer>; canonical: string } {
  let cause: unknown
  try {
    const bytes = Uint8Array.fromBase64(text)
    const canonical = bytes.toBase64()
    // Unlike Go, the platform accepts spaces and missing padding. The comparison is much faster than the pattern.
    if (canonical === text || isPadded(withoutLineBreaks(text))) return { bytes, canonical }
  } catch (error) {
    cause = error
  }
  throw new Error(`illegal base64 data at input byte ${errorOffset(text)}`, { cause })
}

const isPadded = (line: string): boolean => line.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(line)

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
