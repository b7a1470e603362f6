/*
 * HTTP header values are bytes. Go reads and writes them as UTF-8, but JavaScript represents each byte as one character
 * and refuses to send characters above U+00FF. The functions in this file convert between the two forms.
 */

// oxlint-disable-next-line no-control-regex
const ASCII = /^[\0-\x7f]*$/
// oxlint-disable-next-line no-control-regex
const BYTES = /^[\0-\xff]*$/

const encoder = new TextEncoder()
const decoder = new TextDecoder()

/** Encodes a string as a header value, with one character per UTF-8 byte. */
export function headerValue(text: string): string {
  if (ASCII.test(text)) return text
  let value = ''
  for (const byte of encoder.encode(text)) value += String.fromCharCode(byte)
  return value
}

/** Decodes a header value as UTF-8. A value with characters above U+00FF is already decoded, and is returned unchanged. */
export function headerText(value: string): string {
  if (ASCII.test(value) || !BYTES.test(value)) return value
  return decoder.decode(Uint8Array.from(value, (char) => char.charCodeAt(0)))
}
