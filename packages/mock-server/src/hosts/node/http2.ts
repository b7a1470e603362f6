import type { IncomingHttpHeaders, ServerHttp2Stream } from 'node:http2'
import { memoize } from '../../lib/memoize.ts'
import type { BodySink, KubeResponse } from '../../apiserver/endpoints/wire/message.ts'
import { readBody } from './node-http.ts'
import type { Arrival, Reply } from './reply.ts'

/** A request over HTTP/2. */
export function arrivalOfStream(stream: ServerHttp2Stream, headers: IncomingHttpHeaders): Arrival {
  return {
    method: headers[':method'] ?? 'GET',
    target: headers[':path'] ?? '/',
    headers: headersOfStream(headers),
    socket: stream.session!.socket,
    readBody: () => {
      if (stream.endAfterHeaders) return undefined
      if (headers.expect === '100-continue') stream.additionalHeaders({ ':status': 100 })
      return readBody(stream)
    },
  }
}

/** Ends a name, and a value: neither can hold it. */
const END = '\n'

function headersOfStream(headers: IncomingHttpHeaders): Arrival['headers'] {
  let text = ''
  for (const name in headers) {
    if (name !== ':path') text += name + END + String(headers[name]) + END
  }
  return readFields(text)
}

/** A client sends the same headers again and again. */
const readFields: (text: string) => Arrival['headers'] = memoize(
  (text) => {
    const headers: Record<string, string> = {}
    const parts = text.split(END)
    for (let i = 0; i + 1 < parts.length; i += 2) {
      // HTTP/2 has a name of its own for it.
      const name = parts[i] === ':authority' ? 'host' : parts[i]!
      headers[name] = parts[i + 1]!
    }
    return Object.freeze(headers)
  },
  { most: 200, longest: 2_000 },
)

/** An answer over HTTP/2. */
export class StreamReply implements Reply {
  readonly #stream: ServerHttp2Stream

  constructor(stream: ServerHttp2Stream) {
    this.#stream = stream
    // A broken connection is the client's affair; without a listener it would end the process.
    stream.on('error', () => undefined)
  }

  get isOver(): boolean {
    return this.#stream.destroyed || this.#stream.closed
  }

  get hasBegun(): boolean {
    return this.#stream.headersSent
  }

  /** The end of a request says nothing of its client. */
  onGone(then: (hears: boolean) => void): void {
    this.#stream.once('aborted', () => then(false))
  }

  send(status: number, headers: KubeResponse['headers'], body: Uint8Array | undefined): void {
    const length = body?.length ?? 0
    this.#respond(status, headers, status === 204 ? undefined : length, length === 0)
    // An answer to HEAD ends with its headers.
    if (!this.#stream.writableEnded) this.#stream.end(body)
  }

  begin(status: number, headers: KubeResponse['headers'], drain: () => void, length?: number): BodySink {
    const stream = this.#stream
    this.#respond(status, headers, length, false)
    stream.on('drain', drain)
    return {
      write: (chunk, onSent) => stream.write(chunk, onSent && ((error) => (error ? undefined : onSent()))),
      end: () => void stream.end(),
      fail: (error) => this.destroy(error),
    }
  }

  destroy(error: Error): void {
    this.#stream.destroy(error)
  }

  #respond(status: number, headers: KubeResponse['headers'], length: number | undefined, endStream: boolean): void {
    const size = length === undefined ? {} : { 'content-length': String(length) }
    this.#stream.respond({ ':status': status, ...headers, ...size }, { endStream })
  }
}
