import { type ParsedUrlQueryInput, stringify } from 'node:querystring'
import { buffer } from 'node:stream/consumers'
import { hasHiddenDeadline } from '../../lib/deadline.ts'
import { withoutBodyHeaders } from '../../protocol/headers.ts'
import { isStream } from '../streams.ts'
import type { DispatchOptions } from './attempt.ts'

/** kube-apiserver rejects larger request bodies. */
const MAX_BUFFERED_BODY_BYTES = 3 * 1024 * 1024

type HeaderEntry = [name: string, value: string | string[] | undefined]

/** The options of a `dispatch` call, captured so that they can be sent repeatedly and with another query. */
export class UndiciRequest {
  readonly options: DispatchOptions
  readonly replayable: boolean
  /** The request body. If it is a small stream, it is replaced by a Buffer once it has been read. */
  body: unknown
  /** Resolves to that Buffer. */
  readonly buffered: Promise<Buffer> | undefined
  readonly #headers: HeaderEntry[]

  constructor(given: DispatchOptions) {
    const { body } = given
    this.#headers = headerEntries(given.headers ?? {})
    const headers = Symbol.iterator in Object(given.headers) ? this.#headers.flat() : Object.fromEntries(this.#headers)
    this.options = { ...given, headers, path: pathOf(given), query: undefined }
    this.body = body
    // Buffer a small stream so that it can be resent after a 429. fetch passes even a string body as a stream.
    if (isStream(body) && Number(this.header('content-length')) <= MAX_BUFFERED_BODY_BYTES) {
      this.buffered = buffer(body as AsyncIterable<Buffer>).then((bytes) => (this.body = bytes))
      // Ignore a read error here, because the attempt that sends the body reports it.
      this.buffered.catch(() => {})
    }
    this.replayable = !!this.buffered || (!isStream(body) && !('next' in Object(body)))
  }

  /**
   * Whether the caller may have set a timeout. An interceptor cannot see fetch's signal, so every request from fetch is
   * assumed to have a timeout. Such requests are recognized by their `Sec-Fetch-Mode` header.
   */
  get mayTimeOut(): boolean {
    return hasHiddenDeadline(this.options.signal) || !!this.header('sec-fetch-mode')
  }

  header(name: string): string | undefined {
    return this.#headers.find(([key]) => key.toLowerCase() === name)?.[1]?.toString()
  }

  /**
   * Returns the dispatch options for one attempt. If the body is still being buffered, it is passed as a stream,
   * because the dispatcher could close while we waited for it.
   */
  optionsFor(path: string): DispatchOptions {
    return { ...this.options, path, body: this.buffered && isStream(this.body) ? streamOf(this.buffered) : this.body }
  }

  /** The options of a GET with the same credentials. */
  optionsForGet(path: string): DispatchOptions {
    return { ...this.options, method: 'GET', path, headers: withoutBodyHeaders(this.#headers), body: undefined }
  }
}

async function* streamOf(bytes: Promise<Buffer>): AsyncGenerator<Buffer> {
  yield await bytes
}

/** The path with the `query` option appended. */
function pathOf({ path, query }: DispatchOptions): string {
  const search = stringify(query as ParsedUrlQueryInput)
  return search ? `${path}${path.includes('?') ? '&' : '?'}${search}` : path
}

/** Converts headers to entries. undici accepts an object, an iterable of pairs, or a flat array of names and values. */
function headerEntries(headers: object): HeaderEntry[] {
  if (Array.isArray(headers) && !Array.isArray(headers[0])) {
    return headers.flatMap((name, index): HeaderEntry[] => (index % 2 ? [] : [[String(name), headers[index + 1]]]))
  }
  return Symbol.iterator in headers ? [...(headers as Iterable<HeaderEntry>)] : Object.entries(headers)
}
