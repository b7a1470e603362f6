import { concatBytes } from '../apiserver/wire/body-stream.ts'
import type { BodySink, BodyStream, KubeRequest, KubeResponse } from '../apiserver/wire/message.ts'
import { redactBody, redactHeaders } from './redact.ts'

/** A recorded body, possibly truncated. */
export interface KeptBody {
  /** At most {@link KEPT_BYTES}, as they went over the wire, with tokens masked: `content-encoding` holds for them. */
  readonly bytes: Uint8Array
  /** The full size in bytes, or the bytes sent so far for an open stream. */
  readonly size: number
}

/** The headers and bodies of a request and its response. */
export interface KeptExchange {
  readonly request: { readonly headers: KubeRequest['headers']; readonly body?: KeptBody }
  readonly response: { readonly headers: KubeResponse['headers']; readonly body?: KeptBody }
}

/** Of longer bodies only the beginning is kept. */
export const KEPT_BYTES: number = 64 * 1024

/** What is kept of an exchange: as little as can be, since every request leaves one. */
interface Kept {
  readonly id: number
  readonly path: string
  readonly asked: KubeRequest['headers']
  readonly body: Uint8Array | KeptBody | undefined
  readonly answered: KubeResponse['headers']
  readonly answer: Uint8Array | KeptBody | undefined
}

/** Keeps the latest requests and answers whole. */
export class Exchanges {
  readonly #limit: number
  /** Each in the place of the one that came `limit` requests before. */
  #kept: (Kept | undefined)[] = []

  /** @param limit how many are kept */
  constructor(limit: number) {
    this.#limit = limit
  }

  get(id: number): KeptExchange | undefined {
    const kept = this.#kept[id % this.#limit]
    if (kept?.id !== id) return undefined
    const [body, answer] = [kept.body, kept.answer].map((one) => one && redacted(kept.path, one))
    return {
      request: { headers: redactHeaders(kept.asked), ...(body && { body }) },
      response: { headers: kept.answered, ...(answer && { body: answer }) },
    }
  }

  clear(): void {
    this.#kept = []
  }

  /** Keeps an exchange; the response that it answers is the one to send. */
  keep(id: number, { path, headers, body }: KubeRequest, response: KubeResponse): KubeResponse {
    const place = id % this.#limit
    // One that took long has none left.
    if ((this.#kept[place]?.id ?? 0) > id) return response
    const sent = response.body
    const answer = sent === undefined || ArrayBuffer.isView(sent) ? beginningOf(sent) : new KeptStream(sent)
    this.#kept[place] = { id, path, asked: headers, body: beginningOf(body), answered: response.headers, answer }
    return answer instanceof KeptStream ? { ...response, body: answer } : response
  }
}

/** Copies only what is too long to be kept whole. */
function beginningOf(body: Uint8Array | undefined): Uint8Array | KeptBody | undefined {
  if (body === undefined || body.length <= KEPT_BYTES) return body
  return { bytes: body.slice(0, KEPT_BYTES), size: body.length }
}

function redacted(path: string, body: Uint8Array | KeptBody): KeptBody {
  const { bytes, size } = ArrayBuffer.isView(body) ? { bytes: body, size: body.length } : body
  return { bytes: redactBody(path, bytes), size }
}

/** A body that is sent in pieces, whose beginning is kept as it goes. */
class KeptStream implements BodyStream, KeptBody {
  readonly #body: BodyStream
  readonly #chunks: Uint8Array[] = []
  size = 0

  constructor(body: BodyStream) {
    this.#body = body
  }

  get length(): number | undefined {
    return this.#body.length
  }

  get bytes(): Uint8Array {
    return concatBytes(this.#chunks)
  }

  start(sink: BodySink): void {
    this.#body.start({
      write: (chunk, onSent) => {
        // One that is told when it is out will be filled anew.
        this.#take(chunk, onSent !== undefined)
        return sink.write(chunk, onSent)
      },
      end: () => sink.end(),
      fail: (error) => sink.fail(error),
    })
  }

  drain(): void {
    this.#body.drain()
  }

  cancel(): void {
    this.#body.cancel()
  }

  #take(chunk: Uint8Array, isReused: boolean): void {
    const room = KEPT_BYTES - this.size
    this.size += chunk.length
    if (room <= 0) return
    this.#chunks.push(isReused || chunk.length > room ? chunk.slice(0, room) : chunk)
  }
}
