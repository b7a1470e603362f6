import { memoize } from '../../lib/memoize.ts'
import { MAX_BODY_BYTES } from '../../apiserver/endpoints/wire/message.ts'

/** The head of a request that has nothing special about it. */
export interface PlainHead {
  readonly method: string
  readonly target: string
  readonly headers: PlainFields['headers']
  /** Where in the bytes the body begins. */
  readonly bodyStart: number
  readonly bodyLength: number
}

/** The headers of a plain request. */
interface PlainFields {
  readonly headers: Readonly<Record<string, string | undefined>>
  readonly bodyLength: number
}

const REQUEST_LINE = /^(GET|POST|PUT|PATCH|DELETE) (\/[!-~]*) HTTP\/1\.1$/
/** At most one space around a value: with more of them the expression would take long. */
const FIELD = /^([\w!#$%&'*+.^`|~-]+): ?(|[!-~\x80-\xff](?:[\t -~\x80-\xff]*[!-~\x80-\xff])?)$/
const END_OF_LINE = '\r\n'
const END_OF_HEAD = '\r\n\r\n'

/**
 * Reads a request whose whole head is at the beginning of these bytes: HTTP/1.1, a path, each header once, a body of a
 * length that is told. `undefined` for any other, whatever is wrong or special about it.
 */
export function readPlainHead(bytes: Buffer): PlainHead | undefined {
  const endOfLine = bytes.indexOf(END_OF_LINE)
  const end = bytes.indexOf(END_OF_HEAD, endOfLine)
  if (endOfLine < 0 || end <= endOfLine) return undefined
  // Two texts: the journal keeps the first, which must not keep the second in memory.
  const line = REQUEST_LINE.exec(bytes.toString('latin1', 0, endOfLine))
  const fields = line === null ? NOT_PLAIN : readFields(bytes.toString('latin1', endOfLine + END_OF_LINE.length, end))
  if (fields === NOT_PLAIN) return undefined
  const { headers, bodyLength } = fields
  return { method: line![1]!, target: line![2]!, headers, bodyStart: end + END_OF_HEAD.length, bodyLength }
}

const NOT_PLAIN: PlainFields = { headers: {}, bodyLength: 0 }

/** A client sends the same headers again and again. */
const readFields: (text: string) => PlainFields = memoize(
  (text) => {
    const headers: Record<string, string> = {}
    for (const line of text.split(END_OF_LINE)) {
      const field = FIELD.exec(line)
      if (field === null) return NOT_PLAIN
      const name = field[1]!.toLowerCase()
      // Node has a rule for each header that comes more than once.
      if (Object.hasOwn(headers, name)) return NOT_PLAIN
      headers[name] = field[2]!
    }
    const { host, connection = 'keep-alive', 'content-length': length = '0' } = headers
    const isSpecial = SPECIAL.some((name) => Object.hasOwn(headers, name))
    if (isSpecial || host === undefined || connection.toLowerCase() !== 'keep-alive') return NOT_PLAIN
    if (!/^\d{1,9}$/.test(length) || Number(length) > MAX_BODY_BYTES) return NOT_PLAIN
    return { headers: Object.freeze(headers), bodyLength: Number(length) }
  },
  { most: 200, longest: 2_000 },
)

/** Headers that change how a request or its connection goes on. */
const SPECIAL = ['proxy-connection', 'transfer-encoding', 'expect', 'upgrade', 'trailer', 'te', 'http2-settings']
