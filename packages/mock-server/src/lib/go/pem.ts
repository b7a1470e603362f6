import { decodeBase64 } from './base64.ts'
import { trimRight } from './text.ts'

/** One PEM block, such as the text from `-----BEGIN CERTIFICATE-----` to `-----END CERTIFICATE-----`. */
export interface PEMBlock {
  readonly type: string
  readonly hasHeaders: boolean
  readonly bytes: Uint8Array
}

const BEGIN = '-----BEGIN '
const END = '\n-----END '
const DASHES = '-----'

const latin1 = new TextDecoder('latin1')

/** Yields PEM blocks like Go's `encoding/pem: Decode`. It skips malformed blocks and any data between blocks. */
export function* pemBlocks(data: Uint8Array): Generator<PEMBlock> {
  const text = latin1.decode(data)
  for (let found = nextBlock(text, 0); found !== undefined; found = nextBlock(text, found.next)) yield found.block
}

function nextBlock(text: string, from: number): { readonly block: PEMBlock; readonly next: number } | undefined {
  for (let start = from; ;) {
    const end = text.indexOf(END, start)
    if (end < 0) return undefined
    const trailer = end + END.length
    const before = text.slice(start, end)
    const begin = before.lastIndexOf(BEGIN)
    const atLineStart = begin === 0 || before[begin - 1] === '\n'
    const type = lineAt(text, start + begin + BEGIN.length)
    start = trailer
    if (begin < 0 || !atLineStart || !type.line.endsWith(DASHES)) continue

    let body = type.next
    let hasHeaders = false
    for (;;) {
      if (body >= text.length) return undefined
      const { line, next } = lineAt(text, body)
      if (!line.includes(':')) break
      hasHeaders = true
      body = next
    }
    if (hasHeaders && end < body) {
      if (trailer < body) return undefined
      continue
    }
    if (!text.startsWith(type.line, trailer) || lineAt(text, trailer + type.line.length).line !== '') continue
    const name = type.line.slice(0, -DASHES.length)
    const bytes = bytesOf(text.slice(body, Math.max(body, end)))
    if (bytes !== undefined) return { block: { type: name, hasHeaders, bytes }, next: lineAt(text, end + 1).next }
  }
}

function bytesOf(base64: string): Uint8Array | undefined {
  try {
    return decodeBase64(base64.replace(/[ \t]/g, ''))
  } catch {
    return undefined
  }
}

/** Returns the line at `start` without trailing whitespace, and the offset of the next line. */
function lineAt(text: string, start: number): { readonly line: string; readonly next: number } {
  const end = text.indexOf('\n', start)
  const line = text.slice(start, end < 0 ? text.length : end).replace(/\r$/, '')
  return { line: trimRight(line, ' \t'), next: end < 0 ? text.length : end + 1 }
}
