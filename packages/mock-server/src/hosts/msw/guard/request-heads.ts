/** The start of an HTTP/1 request, which may be malformed. */
export interface RequestHead {
  readonly method: string
  readonly target: string
  /** The header lines that were written together with the request line. */
  readonly headers: string
  /** Whether a write began with it. A head that follows other bytes could also be text in a body. */
  readonly startsWrite: boolean
}

const LINE_END = / HTTP\/\d(?:\.\d)? *\r?\n/gi
const METHOD_AND_TARGET = /(?<![\w!#$%&'*+.^`|~-])([\w!#$%&'*+.^`|~-]+) +((?:\/|https?:).*)/i
const MAX_HEAD_LENGTH = 16_384
const HEADERS: Readonly<Record<'accept' | 'content-length' | 'host' | 'transfer-encoding', RegExp>> = {
  accept: /^accept:(.*)/im,
  'content-length': /^content-length:(.*)/im,
  host: /^host:(.*)/im,
  'transfer-encoding': /^transfer-encoding:(.*)/im,
}

/** Finds request lines in the writes of one connection. Unlike a parser, it accepts the lines that are malformed. */
export class RequestHeads {
  /** The end of the previous writes, after their last line break. */
  #openLine = ''

  find(chunk: Buffer): RequestHead[] {
    const text = chunk.toString('latin1')
    const continued = this.#openLine + text
    this.#openLine = continued.slice(Math.max(continued.lastIndexOf('\n') + 1, continued.length - MAX_HEAD_LENGTH))
    const heads = headsIn(text)
    return heads[0]?.startsWrite || continued === text ? heads : headsIn(continued)
  }

  /** Keeps the end of a body out of the next request line. */
  onRequestEnd(): void {
    this.#openLine = ''
  }
}

export function headerOf({ headers }: Pick<RequestHead, 'headers'>, name: keyof typeof HEADERS): string {
  return HEADERS[name].exec(headers)?.[1]?.trim() ?? ''
}

function headsIn(text: string): RequestHead[] {
  const start = text.search(/\S/)
  return [...text.matchAll(LINE_END)].flatMap(({ index: end }, position, all) => {
    const lineStart = text.lastIndexOf('\n', end) + 1
    const line = METHOD_AND_TARGET.exec(text.slice(lineStart, end))
    if (line === null) return []
    // Stop at the next request line, so that a body with many such lines is scanned only once.
    const limit = Math.min(end + MAX_HEAD_LENGTH, all[position + 1]?.index ?? Infinity)
    const [headers = ''] = text.slice(end, limit).split(/\n\r?\n/, 1)
    return { method: line[1]!, target: line[2]!, headers, startsWrite: lineStart + line.index === start }
  })
}
