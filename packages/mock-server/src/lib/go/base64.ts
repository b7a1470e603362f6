/** Decodes standard base64 as Go does: line breaks are skipped and padding is required. Throws with Go's error message. */
export function decodeBase64(text: string): Uint8Array<ArrayBuffer> {
  return toBytes(strictAtob(text))
}

/** Decodes base64 as `atob` does: whitespace is skipped and padding is optional. */
export function decodePlainBase64(text: string): Uint8Array<ArrayBuffer> {
  return toBytes(atob(text))
}

/**
 * Returns the canonical form of a base64 string, which Go would produce by decoding the string and encoding the bytes
 * again. Throws like {@link decodeBase64}.
 */
export function normalizeBase64(text: string): string {
  strictAtob(text)
  const line = withoutLineBreaks(text)
  // Only the last group of four characters can have unused bits, which are zero in the canonical form. Re-encoding that
  // group is therefore enough.
  const tail = btoa(atob(line.slice(-4)))
  return line.endsWith(tail) ? line : line.slice(0, -4) + tail
}

/**
 * The number of bytes to pass to each `String.fromCharCode` call. JavaScript engines limit the number of arguments in a
 * call.
 */
const CHUNK_BYTES = 8192

/** Encodes bytes as standard base64 with padding. */
export function encodeBase64(bytes: Uint8Array): string {
  let binary = ''
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES) {
    binary += Reflect.apply(String.fromCharCode, undefined, bytes.subarray(at, at + CHUNK_BYTES)) as string
  }
  return btoa(binary)
}

function toBytes(binary: string): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(binary.length)
  for (let i = 0; i < binary.length; i++) bytes[i] = binary.charCodeAt(i)
  return bytes
}

const withoutLineBreaks = (text: string): string => text.replaceAll('\r', '').replaceAll('\n', '')

function strictAtob(text: string): string {
  const line = withoutLineBreaks(text)
  const padding = line.endsWith('==') ? 2 : line.endsWith('=') ? 1 : 0
  try {
    const binary = atob(line)
    // Unlike Go, atob accepts spaces and missing padding. Detect both by checking the length of the decoded data.
    if (binary.length === (line.length / 4) * 3 - padding) return binary
  } catch {
    // Fall through, to throw Go's error message with the offset of the invalid byte.
  }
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
