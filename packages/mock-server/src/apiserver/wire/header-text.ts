/*
 * A header is bytes. Go writes the UTF-8 of a text into it and takes what comes for UTF-8; JavaScript shows each byte
 * as one character, and refuses to send others.
 */

// oxlint-disable-next-line no-control-regex
const ASCII = /^[\0-\x7f]*$/
// oxlint-disable-next-line no-control-regex
const BYTES = /^[\0-\xff]*$/

const encoder = new TextEncoder()
const decoder = new TextDecoder()

/** A text as the value of a header: a character for each byte of its UTF-8. */
export function headerValue(text: string): string {
  if (ASCII.test(text)) return text
  let value = ''
  for (const byte of encoder.encode(text)) value += String.fromCharCode(byte)
  return value
}

/** What the value of a header says: its bytes read as UTF-8. A value that is text already stays as it is. */
export function headerText(value: string): string {
  if (ASCII.test(value) || !BYTES.test(value)) return value
  return decoder.decode(Uint8Array.from(value, (char) => char.charCodeAt(0)))
}
