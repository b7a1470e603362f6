import httpParser from 'http-parser-js'
import { concatBytes } from '../../../lib/concat-bytes.ts'
import { iterateStream } from '../../../lib/iterate-stream.ts'
import { ByteQueue } from './byte-streams.ts'

// Use a JavaScript HTTP parser, because Node's own is not available in browsers.
const { HTTPParser } = httpParser

/** An HTTP/1 request or response whose body may still be arriving. */
export interface HttpMessage {
  readonly method: string
  readonly target: string
  readonly status: number
  readonly headers: Headers
  /** Whether this is an HTTP/1.1 keep-alive message. If so, the response can be chunked and the connection reused. */
  readonly keepAlive: boolean
  readonly body: ReadableStream<Uint8Array>
}

/**
 * Parses the HTTP/1 messages on a connection. If the input is malformed or truncated, both the returned stream and the
 * body of the current message end with an error.
 */
export function parseMessages(
  type: 'REQUEST' | 'RESPONSE',
  input: ReadableStream<Uint8Array>,
): ReadableStream<HttpMessage> {
  const parser = new HTTPParser(type)
  let body = new ByteQueue()
  parser[HTTPParser.kOnBody] = (chunk, offset, length) => body.push(chunk.subarray(offset, offset + length))
  parser[HTTPParser.kOnMessageComplete] = () => body.close()
  return new ReadableStream({
    async start(messages) {
      parser[HTTPParser.kOnHeadersComplete] = (head) => {
        body = new ByteQueue()
        messages.enqueue({
          method: HTTPParser.methods[head.method]!,
          target: head.url,
          status: head.statusCode,
          headers: toHeaders(head.headers),
          keepAlive: head.shouldKeepAlive && head.versionMinor > 0,
          body: body.readable,
        })
      }
      try {
        for await (const chunk of iterateStream(input)) throwIfError(parser.execute(asBuffer(chunk)))
        throwIfError(parser.finish())
        messages.close()
      } catch (error) {
        body.fail(error)
        throw error
      }
    },
  })
}

function throwIfError(result: Error | number | void): void {
  if (typeof result === 'object') throw new Error(`malformed HTTP message: ${result.message}`)
}

/**
 * Makes a Uint8Array usable as the parser's Buffer, by adding `toString`, the only Buffer method that the parser calls.
 */
function asBuffer(bytes: Uint8Array): Buffer {
  const toString = (_encoding: string, start: number, end: number): string =>
    Array.from(bytes.subarray(start, end), (byte) => String.fromCharCode(byte)).join('')
  return Object.assign(bytes.subarray(), { toString }) as Buffer
}

function toHeaders(namesAndValues: readonly string[]): Headers {
  const headers = new Headers()
  for (let at = 0; at < namesAndValues.length; at += 2) headers.append(namesAndValues[at]!, namesAndValues[at + 1]!)
  return headers
}

export function encodeHead(startLine: string, headers: Iterable<[string, string]> = []): Uint8Array {
  return latin1([startLine, ...Array.from(headers, ([name, value]) => `${name}: ${value}`), '', ''].join('\r\n'))
}

/** Encodes one chunk in HTTP's chunked transfer encoding. An empty chunk ends the body. */
export function encodeChunk(data: Uint8Array): Uint8Array {
  return concatBytes([latin1(`${data.length.toString(16)}\r\n`), data, latin1('\r\n')])
}

export function responseHasBody(method: string, status: number): boolean {
  return method !== 'HEAD' && ![204, 205, 304].includes(status)
}

/** Creates the Request that a container receives. The body of a GET or HEAD is dropped, because Fetch forbids one. */
export function createRequest(url: string, init: RequestInit & { readonly method: string }): Request {
  const body = ['GET', 'HEAD'].includes(init.method) ? null : init.body
  return new Request(url, { ...init, body, duplex: 'half' } as RequestInit)
}

/**
 * Prepares a stream for use as a Request body. Firefox does not support streamed bodies and would convert the stream to
 * a string, so there the whole stream is read into a buffer.
 */
export async function asRequestBody(body: ReadableStream<Uint8Array>): Promise<BodyInit> {
  return 'body' in Request.prototype ? body : new Response(body).arrayBuffer()
}

function latin1(text: string): Uint8Array {
  return Uint8Array.from(text, (character) => character.charCodeAt(0))
}
