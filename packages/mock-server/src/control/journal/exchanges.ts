import type { BodySink, BodyStream, KubeRequest, KubeResponse } from '../../apiserver/wire/message.ts'
import { concatBytes } from '../../lib/concat-bytes.ts'
import { redactBody, redactHeaders } from './redact.ts'

/** A recorded body, possibly truncated. */
export interface KeptBody {
  /** The first {@link KEPT_BYTES} bytes as they were sent, with tokens masked. A compressed body stays compressed. */
  readonly bytes: Uint8Array
  /** The full size in bytes, or the bytes sent so far for an open stream. */
  readonly size: number
}

/** The headers and bodies of a request and its response. */
export interface KeptExchange {
  readonly request: { readonly headers: KubeRequest['headers']; readonly body?: KeptBody }
  readonly response: { readonly headers: KubeResponse['headers']; readonly body?: KeptBody }
}

/** Longer bodies are truncated to this size. */
export const KEPT_BYTES: number = 64 * 1024

/**
 * A recorded request and its response. Recording must be cheap because it happens for every request, so credentials are
 * masked only when the record is read.
 */
interface Kept {
  readonly id: number
  readonly path: string
  readonly requestHeaders: KubeRequest['headers']
  readonly body: Uint8Array | KeptBody | undefined
  readonly responseHeaders: KubeResponse['headers']
  readonly responseBody: Uint8Array | KeptBody | undefined
}

/** Records the headers and bodies of the most recent requests and responses. */
export class Exchanges {
  readonly #limit: number
  /** A ring buffer, indexed by `id % limit`. */
  #kept: (Kept | undefined)[] = []

  /** @param limit the number of exchanges to keep */
  constructor(limit: number) {
    this.#limit = limit
  }

  get(id: number): KeptExchange | undefined {
    const kept = this.#kept[id % this.#limit]
    if (kept?.id !== id) return undefined
    const [body, responseBody] = [kept.body, kept.responseBody].map((one) => one && redacted(kept.path, one))
    return {
      request: { headers: redactHeaders(kept.requestHeaders), ...(body && { body }) },
      response: { headers: kept.responseHeaders, ...(responseBody && { body: responseBody }) },
    }
  }

  forget(id: number): void {
    if (this.#kept[id % this.#limit]?.id === id) this.#kept[id % this.#limit] = undefined
  }

  clear(): void {
    this.#kept = []
  }

  /**
   * Records an exchange. The caller must send the returned response instead of the original, because a streamed body is
   * wrapped so that it can be recorded as it is written.
   */
  keep(id: number, { path, headers, body }: KubeRequest, response: KubeResponse): KubeResponse {
    const slot = id % this.#limit
    // Skip recording if this request was so slow that a newer request already occupies its slot in the ring buffer.
    if ((this.#kept[slot]?.id ?? 0) > id) return response
    const sent = response.body
    const responseBody = sent === undefined || ArrayBuffer.isView(sent) ? truncated(sent) : new KeptStream(sent)
    this.#kept[slot] = {
      id,
      path,
      requestHeaders: headers,
      body: truncated(body),
      responseHeaders: response.headers,
      responseBody,
    }
    return responseBody instanceof KeptStream ? { ...response, body: responseBody } : response
  }
}

/** Truncates a long body. A body within the limit is returned without copying. */
function truncated(body: Uint8Array | undefined): Uint8Array | KeptBody | undefined {
  if (body === undefined || body.length <= KEPT_BYTES) return body
  return { bytes: body.slice(0, KEPT_BYTES), size: body.length }
}

function redacted(path: string, body: Uint8Array | KeptBody): KeptBody {
  const { bytes, size } = ArrayBuffer.isView(body) ? { bytes: body, size: body.length } : body
  return { bytes: redactBody(path, bytes), size }
}

/** Wraps a streamed body, and records its first bytes as they are written. */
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
        // If there is an `onSent` callback, the writer will reuse the chunk's buffer, so record a copy.
        this.#record(chunk, onSent !== undefined)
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

  #record(chunk: Uint8Array, isReused: boolean): void {
    const room = KEPT_BYTES - this.size
    this.size += chunk.length
    if (room <= 0) return
    this.#chunks.push(isReused || chunk.length > room ? chunk.slice(0, room) : chunk)
  }
}
