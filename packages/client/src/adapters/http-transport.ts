// The interface between a KubeClient and the HTTP library below it. fetch, axios and our client for Node implement it.
import type { HeaderLookup } from '../protocol/headers.ts'
import type { ChunkSource } from '../protocol/json-lines.ts'
import { callFetch } from './call-fetch.ts'
import { type ResponseHead, createResponse } from './fetch-response.ts'
import { type Fetch, type TransportTraits, describeTransport, globalFetch, traitsOf } from './fetch.ts'
import { sendKeepingMethod } from './redirected-write.ts'

/** One attempt. Its members mean what they do in the options of `fetch`. */
export interface TransportRequest {
  readonly method: string
  /** Lower-case names. */
  readonly headers: Readonly<Record<string, string>>
  readonly body?: string | Uint8Array<ArrayBuffer>
  readonly signal?: AbortSignal
  readonly redirect?: RequestRedirect
  /** The request is for an application that may respond to a write with a redirect to its result. */
  readonly mayBecomeGet?: true
}

export type TransportResponse = Response | RawResponse

export interface HttpTransport extends TransportTraits {
  /**
   * Resolves for every HTTP status, and rejects only when there is no response. Follows redirects, but returns one that
   * would turn a write into a GET.
   */
  send(url: string, request: TransportRequest): Promise<TransportResponse>
  /** The same transport, for code that needs a `Response`. */
  readonly fetch: Fetch
}

/** The members of a fetch `Response` that a `KubeClient` reads, without the cost of creating one. */
export class RawResponse {
  readonly status: number
  readonly ok: boolean
  readonly headers: HeaderLookup
  /** Already decompressed. */
  readonly body: Uint8Array<ArrayBuffer> | ChunkSource
  readonly #head: ResponseHead

  /** @param head has lower-case header names */
  constructor(head: ResponseHead, body: RawResponse['body']) {
    this.status = head.status
    this.ok = head.status >= 200 && head.status < 300
    this.headers = { get: (name) => head.headers[name] }
    this.body = body
    this.#head = head
  }

  /** @param body replaces a body that has been read */
  toFetchResponse(body: RawResponse['body'] = this.body): Response {
    return createResponse('getReader' in body ? toReadableStream(body) : body, this.#head)
  }
}

/** The transport of a `fetch` function. */
export function fetchTransport(fetch: Fetch): HttpTransport {
  const sendOnce: HttpTransport['send'] = async (url, given) => {
    const { mayBecomeGet: _, ...request } = given
    // The function may change the headers. If it has a session of its own, the retries of the two must not multiply.
    const init = { ...request, headers: { ...request.headers }, freshRead: false }
    return (await callFetch(fetch, url, init)).response
  }
  return {
    ...traitsOf(fetch),
    send: (url, request) => sendKeepingMethod(sendOnce, url, request, fetch === globalFetch),
    fetch,
  }
}

/** The transport of a library that has no `Response`. */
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
