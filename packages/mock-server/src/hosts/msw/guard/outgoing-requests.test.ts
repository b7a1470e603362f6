import { expect, it } from 'vitest'
import { OutgoingRequests } from './outgoing-requests.ts'

const head = (target: string, more = ''): string => `POST ${target} HTTP/1.1\r\nHost: a\r\n${more}\r\n`
const TEXT = head('/text')
const sized = (length: number): string => head('/first', `Content-Length: ${length}\r\n`)
const CHUNKED = head('/first', 'Transfer-Encoding: chunked\r\n')
const NEXT = head('/next')

it.each([
  ['without a body', [head('/first'), NEXT]],
  ['in one write', [head('/first') + NEXT]],
  ['after a body that looks like a request', [sized(TEXT.length * 2), TEXT, TEXT, NEXT]],
  ['after a body in the write of its head', [sized(TEXT.length) + TEXT, NEXT]],
  ['in the write that ends a body', [sized(4), 'ab', `cd${NEXT}`]],
  ['after a body of two-byte characters', [`${sized(6)}ä`, `öü${NEXT}`]],
  ['after stray bytes', [head('/first'), '{}', NEXT]],
  ['after a head in pieces', ['POST /first HTTP/1.1\r\n', 'Content-Length: 900\r\n\r\n', NEXT]],
  ["after node:http's chunks", [CHUNKED, '20', '\r\n', TEXT, '\r\n', '0\r\n\r\n', NEXT]],
  ["after undici's chunks", [CHUNKED.slice(0, -2) + '\r\n', '\r\n20\r\n', TEXT, '\r\n0\r\n\r\n', NEXT]],
  ['after an empty chunked body', [`${CHUNKED}0\r\n\r\n`, NEXT]],
  ['after trailers', [CHUNKED, '1\r\na\r\n', '0\r\nDigest: a\r\n\r\n', NEXT]],
])('finds both requests, and nothing else, %s', (_, writes) => {
  for (const convert of [(text: string) => text, (text: string) => Buffer.from(text)]) {
    const requests = new OutgoingRequests()
    const targets = writes.flatMap((write) => requests.find(convert(write), 'utf8')).map(({ target }) => target)
    expect(targets).toEqual(['/first', '/next'])
  }
})

it('ignores a request line inside a message of another protocol', () => {
  expect(new OutgoingRequests().find(`*3\r\n$3\r\nSET\r\n${TEXT}`, 'utf8')).toEqual([])
})
