// The interface between a KubeClient and the HTTP library below it. fetch, axios and our client for Node implement it.
import { textOfBytes } from '../lib/platform.ts'
import type { HeaderLookup } from '../protocol/headers.ts'
import { type ByteStream, type ChunkSource, textOf } from '../protocol/json-lines.ts'
import type { CacheBypass } from '../session/internal.ts'
import { callFetch } from './fetch/call-fetch.ts'
import { type ResponseHead, createResponse } from './fetch/response.ts'
import { type Fetch, type TransportTraits, describeTransport, globalFetch, traitsOf } from './fetch/fetch.ts'
import { sendKeepingMethod } from './redirected-write.ts'

/** The options of one attempt. They have the same meaning as in `fetch`. */
export interface TransportRequest {
  readonly method: string
  /** The header names are in lower case. */
  readonly headers: Readonly<Record<string, string>>
  readonly body?: string | Uint8Array<ArrayBuffer>
  readonly signal?: AbortSignal
  readonly redirect?: RequestRedirect
  readonly bypass?: CacheBypass
  /** Allows a redirect to turn this write into a GET, as when an application behind a proxy shows a result page. */
  readonly mayBecomeGet?: true
}

export type TransportResponse = Response | RawResponse

export interface HttpTransport extends TransportTraits {
  /**
   * Sends one attempt. Resolves for every HTTP status, and rejects only when there is no response. Follows redirects,
   * except that a redirect that would turn a write into a GET is returned as the response.
   */
  send(url: string, request: TransportRequest): Promise<TransportResponse>
  /** Loads the credentials of one attempt, and returns a `send` that uses them. The plain `send` loads its own. */
  login?(headers: TransportRequest['headers'], signal: AbortSignal | undefined): Promise<HttpTransport['send']>
  /** Names the login that any request has awaited for at least `minMs`, at the start of a sentence. */
  pendingLogin?(minMs?: number): string | undefined
  /** This transport as a `fetch` function, for code that needs a `Response`. */
  readonly fetch: Fetch
}

/** A cheaper substitute for a fetch `Response`, with only the members that a `KubeClient` reads. */
export class RawResponse {
  readonly status: number
  readonly ok: boolean
  readonly headers: HeaderLookup
  /** The decompressed body. Its source never reuses a chunk's buffer. */
  readonly body: Uint8Array<ArrayBuffer> | ChunkSource
  readonly head: ResponseHead

  /** A client's response can reach another copy of this package, as between the routes of Next.js. */
  static [Symbol.hasInstance](value: unknown): value is RawResponse {
    return 'toFetchResponse' in Object(value)
  }

  /** @param head has lower-case header names */
  constructor(head: ResponseHead, body: RawResponse['body']) {
    this.status = head.status
    this.ok = head.status >= 200 && head.status < 300
    this.headers = { get: (name) => head.headers[name] }
    this.body = body
    this.head = head
  }

  /** @param body the bytes to use if this response's own stream has already been read */
  toFetchResponse(body: RawResponse['body'] = this.body): Response {
    return createResponse('getReader' in body ? toReadableStream(body) : body, this.head)
  }

  /** The members that axios reads for a response that it parses. Its headers stay a plain object. */
  toTextResponse(): ResponseHead & Pick<Response, 'text'> {
    const { body } = this
    const { status, statusText = '', headers } = this.head
    return {
      status,
      statusText,
      headers,
      text: async () => ('getReader' in body ? textOf(body as ByteStream, undefined, true) : textOfBytes(body)),
    }
  }
}

export function toFetchResponse(response: TransportResponse): Response {
  return response instanceof RawResponse ? response.toFetchResponse() : response
}

/** Creates a transport that sends through a `fetch` function. */
export function fetchTransport(fetch: Fetch): HttpTransport {
  const sendOnce: HttpTransport['send'] = async (url, given) => {
    const { mayBecomeGet: _, bypass, ...request } = given
    // Copy the headers, which `fetch` may mutate. Bypass any session inside it, so that retries do not multiply.
    const init = { ...request, headers: { ...request.headers }, freshRead: false }
    return (await callFetch(fetch, url, bypass ? { ...init, cache: 'no-store' } : init)).response
  }
  return {
    ...traitsOf(fetch),
    send: (url, request) => sendKeepingMethod(sendOnce, url, request, fetch === globalFetch),
    fetch,
  }
}

/** Creates a transport for an HTTP library that does not return a fetch `Response`. */
export function rawTransport(
  send: (url: string, request: TransportRequest) => Promise<RawResponse>,
  traits: TransportTraits,
): HttpTransport {
  const fetch: Fetch = async (url, init) => {
    const headers = Object.fromEntries(new Headers(init?.headers))
    const request = {
      ...init,
      method: init?.method ?? 'GET',
      headers,
      body: init?.body ?? undefined,
      signal: init?.signal ?? undefined,
      ...(init?.cache === 'no-store' && { bypass: { mayUseHeader: false } }),
    }
    return (await send(String(url), request as TransportRequest)).toFetchResponse()
  }
  return { ...traits, send, fetch: describeTransport(fetch, traits) }
}

function toReadableStream(source: ChunkSource): ReadableStream<Uint8Array> {
  const reader = source.getReader()
  return new ReadableStream({
    async pull(controller) {
      const { done, value } = await reader.read()
      if (done) controller.close()
      else controller.enqueue(value)
    },
    cancel: (reason) => reader.cancel(reason),
  })
}
