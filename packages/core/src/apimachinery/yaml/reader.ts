import { Cursor } from './cursor.ts'

const strictDecoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })
const decoder = new TextDecoder('utf-8', { ignoreBOM: true })
const encoder = new TextEncoder()

// oxlint-disable-next-line no-control-regex
const CONTROL = /[\0-\x08\x0b\x0c\x0e-\x1f\x7f\x80-\x84\x86-\x9f\ufffe\uffff]/

/**
 * The size of go-yaml's read buffer, in bytes. go-yaml checks the encoding of a whole chunk before it scans any of that
 * chunk.
 */
const CHUNK = 512

/**
 * Creates the scanner's cursor over the input (`go.yaml.in/yaml/v2: readerc.go`). Invalid UTF-8 or a forbidden
 * character does not throw here. As in go-yaml, the error is thrown when the scanner reaches the 512-byte chunk that
 * contains the problem.
 */
export function openText(input: string | Uint8Array): Cursor {
  const given = typeof input === 'string' ? input : decodeStrictly(input)
  const text = given?.startsWith('\ufeff') ? given.slice(1) : given
  if (text !== undefined && !CONTROL.test(text)) return new Cursor(text)
  const bytes = typeof input === 'string' ? encoder.encode(input) : input
  const { offset, problem } = firstProblem(bytes)
  const readable = decoder.decode(bytes.subarray(0, chunkStart(bytes, offset)))
  return new Cursor(readable, { at: readable.length, problem })
}

/** Decodes UTF-8, or UTF-16 if there is a byte order mark for it. Returns `undefined` for invalid UTF-8. */
function decodeStrictly(bytes: Uint8Array): string | undefined {
  const mark = bytes.length < 2 ? 0 : bytes[0]! * 256 + bytes[1]!
  if (mark === 0xfffe) return new TextDecoder('utf-16le').decode(bytes)
  if (mark === 0xfeff) return new TextDecoder('utf-16be').decode(bytes)
  try {
    return strictDecoder.decode(bytes)
  } catch {
    return undefined
  }
}

/**
 * Returns the byte offset of the chunk that contains `offset`. A character that spans two chunks belongs to the second
 * chunk.
 */
function chunkStart(bytes: Uint8Array, offset: number): number {
  let start = 0
  while (start + CHUNK <= offset) {
    let end = start + CHUNK
    while ((bytes[end]! & 0xc0) === 0x80) end--
    if (end > offset) break
    start = end
  }
  return start
}

/** Returns the first error in bytes that are known to be invalid. */
function firstProblem(bytes: Uint8Array): { readonly offset: number; readonly problem: string } {
  let offset = 0
  while (offset < bytes.length) {
    const first = bytes[offset]!
    const width = first < 0x80 ? 1 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4
    const problem = problemOf(bytes, offset, width)
    if (problem !== undefined) return { offset, problem }
    offset += width
  }
  return { offset, problem: 'control characters are not allowed' }
}

function problemOf(bytes: Uint8Array, offset: number, width: number): string | undefined {
  const first = bytes[offset]!
  if ((first >= 0x80 && first < 0xc0) || first >= 0xf8) return 'invalid leading UTF-8 octet'
  if (offset + width > bytes.length) return 'incomplete UTF-8 octet sequence'
  let code = width === 1 ? first : first & (0xff >> (width + 1))
  for (let k = 1; k < width; k++) {
    const octet = bytes[offset + k]!
    if ((octet & 0xc0) !== 0x80) return 'invalid trailing UTF-8 octet'
    code = (code << 6) | (octet & 0x3f)
  }
  if (width > 1 && code < [0, 0, 0x80, 0x800, 0x10000][width]!) return 'invalid length of a UTF-8 sequence'
  if ((code >= 0xd800 && code <= 0xdfff) || code > 0x10ffff) return 'invalid Unicode character'
  return CONTROL.test(String.fromCodePoint(code)) ? 'control characters are not allowed' : undefined
}
