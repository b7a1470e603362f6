import { isBlob, isBytes, isWebStream } from '../lib/platform.ts'

/** What is needed of an axios instance: any copy of axios 1, its types from ESM or CommonJS. */
export interface AxiosLike {
  readonly defaults: { readonly baseURL?: string | undefined; readonly adapter?: unknown }
  request(config: object): Promise<unknown>
}

interface AxiosAnswer {
  readonly status: number
  readonly statusText: string
  readonly headers: Readonly<Record<string, string | readonly string[] | null | undefined>>
  readonly data: unknown
}

/** Statuses whose answers have no body, which `Response` insists on. */
const BODILESS = [101, 204, 205, 304]

/**
 * Makes a `fetch` of an axios instance, with its interceptors, agents and defaults. The instance stays as it is;
 * a session it may be attached to is not asked.
 */
export function fetchOfAxios(instance: AxiosLike): (url: string, init: RequestInit) => Promise<Response> {
  return async (url, { method, headers, body, signal }) => {
    const { adapter } = instance.defaults
    const {
      status,
      statusText,
      headers: given,
      data,
    } = (await instance.request({
      url,
      method,
      headers,
      data: body ?? undefined,
      ...(signal && { signal }),
      responseType: 'stream',
      // Of axios' own choices, xhr cannot stream.
      ...(Array.isArray(adapter) && { adapter: ['http', 'fetch'] }),
      validateStatus: () => true,
      freshRead: false,
    })) as AxiosAnswer
    const answered = new Headers()
    for (const [name, value] of Object.entries(given)) {
      for (const one of [value ?? []].flat()) answered.append(name, one)
    }
    return new Response(BODILESS.includes(status) ? null : bodyOf(data), { status, statusText, headers: answered })
  }
}

/** A body as `Response` takes it: Node's streams, and what adapters of the caller's answer with, are none. */
function bodyOf(data: unknown): BodyInit | null {
  if (data === undefined || data === null) return null
  if (typeof data !== 'object' || isWebStream(data) || isBlob(data) || isBytes(data)) return data as BodyInit
  if (!(Symbol.asyncIterator in data)) return JSON.stringify(data)
  const chunks = (data as AsyncIterable<Uint8Array>)[Symbol.asyncIterator]()
  return new ReadableStream<Uint8Array>({
    async pull(stream) {
      const { done, value } = await chunks.next()
      if (done) stream.close()
      else stream.enqueue(value)
    },
    async cancel() {
      // The iterator itself would wait for the next chunk before it lets go of the connection.
      ;(data as { destroy?(): void }).destroy?.()
      await chunks.return?.()
    },
  })
}
