import { headerOf, type RequestHead } from './request-heads.ts'

export type Head = Pick<RequestHead, 'method' | 'target' | 'headers'>

/** Rejects the data of other protocols after a few bytes. */
const START = /^\s*[!-~]+ +(?:\/|http)/i
const START_BYTES = 32
/** Accepts malformed request lines too, because a real server may. */
const REQUEST_LINE = /^\s*(\S+) +(\S.*) HTTP\/\d(?:\.\d)? *\r?\n/i
const HEAD_END = '\r\n\r\n'
const MAX_HEAD_BYTES = 65_536
const LAST_CHUNK = /(?:^|\n)0\r\n(?:.+\r\n)*\r\n$/
const MAX_TRAILER_BYTES = 256

/**
 * Finds the HTTP/1 requests in the writes of one socket. Unlike `RequestHeads`, it skips bodies without reading them,
 * because it sees every byte that the process sends.
 */
export class OutgoingRequests {
  /** The bytes that remain of the current body. It is infinite until a chunked body ends. */
  #remaining = 0

  find(chunk: string | Buffer, encoding: BufferEncoding): Head[] {
    const heads: Head[] = []
    if (this.#remaining === 0 && !START.test(textOf(chunk, 0, START_BYTES))) return heads
    const length = Buffer.byteLength(chunk, encoding)
    let bytes = chunk
    let offset = this.#remaining
    while (offset < length) {
      // A string's indexes are byte offsets only at its start.
      if (offset > 0 && typeof bytes === 'string') bytes = Buffer.from(bytes, encoding)
      const text = textOf(bytes, offset, offset + MAX_HEAD_BYTES)
      const [, method, target] = REQUEST_LINE.exec(text) ?? []
      if (method === undefined || target === undefined) break
      const end = text.indexOf(HEAD_END)
      const head = { method, target, headers: end < 0 ? text : text.slice(0, end) }
      heads.push(head)
      // Without the end of the head, the body is unknown, so the next write is checked too.
      offset = end < 0 ? length : offset + end + HEAD_END.length + bodyLengthOf(head)
    }
    const hasEnded =
      offset === Infinity && LAST_CHUNK.test(textOf(chunk, Math.max(0, chunk.length - MAX_TRAILER_BYTES)))
    this.#remaining = hasEnded ? 0 : Math.max(0, offset - length)
    return heads
  }
}

function bodyLengthOf(head: Head): number {
  if (/chunked/i.test(headerOf(head, 'transfer-encoding'))) return Infinity
  return Math.max(0, Number.parseInt(headerOf(head, 'content-length')) || 0)
}

function textOf(chunk: string | Buffer, start: number, end?: number): string {
  return typeof chunk === 'string' ? chunk.slice(start, end) : chunk.toString('latin1', start, end)
}
