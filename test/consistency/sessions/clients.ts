import { type FreshReadSession, wrapFetch } from '@freshread/client'
import { attachFreshRead } from '@freshread/client/axios'
import { freshReadHttpLibrary } from '@freshread/client/client-node'
import { type HttpMethod, RequestContext, ResponseContext, wrapHttpLibrary } from '@kubernetes/client-node'
import { create, isAxiosError, type AxiosRequestConfig, type AxiosResponse } from 'axios'
import { BASE } from './network.ts'

/** A request, whatever the client. */
export interface Asked {
  readonly method: string
  /** Path and query. */
  readonly path: string
  readonly headers: Readonly<Record<string, string>>
  readonly body?: string | undefined
  readonly signal: AbortSignal
  /** The body is read as it comes. */
  readonly streamed?: boolean
}

/** An answer, whatever the client. */
export interface Given {
  readonly status: number
  header(name: string): string | null | undefined
  text(): Promise<string>
  chunks(): AsyncIterable<Uint8Array>
}

/** Sends a request; rejects where there is no answer. */
export type Client = (asked: Asked) => Promise<Given>

/** Clients that a session can be given to. */
export const CLIENTS = ['fetch', 'axios', 'client-node'] as const

export type ClientName = (typeof CLIENTS)[number]

type Fetch = (input: Request | URL | string, init?: RequestInit) => Promise<Response>

/** A client of one session; without one, plain `fetch`. */
export function clientOf(name: ClientName, session: FreshReadSession | undefined, fetch: Fetch): Client {
  if (session === undefined) return fetchClient(fetch)
  if (name === 'axios') return axiosClient(session, fetch)
  return name === 'fetch' ? fetchClient(wrapFetch(fetch, session)) : clientNodeClient(session, fetch)
}

function fetchClient(fetch: (url: string, init: RequestInit) => Promise<Response>): Client {
  return async ({ method, path, headers, body, signal }) =>
    givenBy(await fetch(BASE + path, { method, headers, signal, ...(body !== undefined && { body }) }))
}

function givenBy(response: Response): Given {
  return {
    status: response.status,
    header: (name) => response.headers.get(name),
    text: () => response.text(),
    chunks: () => response.body!,
  }
}

function axiosClient(session: FreshReadSession, fetch: Fetch): Client {
  const instance = create({ baseURL: BASE, adapter: 'fetch', env: { fetch } } as AxiosRequestConfig)
  attachFreshRead(instance, session)
  return async ({ method, path, headers, body, signal, streamed = false }) => {
    const [url = '', query] = path.split('?')
    let response: AxiosResponse<string | ReadableStream<Uint8Array>>
    try {
      response = await instance.request({
        method,
        url,
        params: new URLSearchParams(query),
        headers,
        data: body,
        signal,
        responseType: streamed ? 'stream' : 'text',
        transformResponse: (text: string) => text,
      })
    } catch (error) {
      if (!isAxiosError(error) || error.response === undefined) throw error
      response = error.response as typeof response
    }
    const { data } = response
    return {
      status: response.status,
      header: (name) => response.headers[name] as string | undefined,
      text: async () => (typeof data === 'string' ? data : new Response(data).text()),
      chunks: () => new Response(data).body!,
    }
  }
}

function clientNodeClient(session: FreshReadSession, fetch: Fetch): Client {
  const inner = wrapHttpLibrary({
    async send(request) {
      const body = request.getBody()
      const signal = request.getSignal()
      const response = await fetch(request.getUrl(), {
        method: request.getHttpMethod(),
        headers: request.getHeaders(),
        ...(body !== undefined && { body: body as string }),
        ...(signal && { signal }),
      })
      return new ResponseContext(response.status, Object.fromEntries(response.headers), {
        text: () => response.text(),
        binary: async () => Buffer.from(await response.arrayBuffer()),
        stream: () => response.body,
      })
    },
  })
  const library = freshReadHttpLibrary(session, inner)
  return async ({ method, path, headers, body, signal }) => {
    const request = new RequestContext(BASE + path, method as HttpMethod)
    for (const [name, value] of Object.entries(headers)) request.setHeaderParam(name, value)
    if (body !== undefined) request.setBody(body)
    request.setSignal(signal)
    const response = await library.send(request).toPromise()
    return {
      status: response.httpStatusCode,
      header: (name) => response.headers[name],
      text: () => response.body.text(),
      chunks: () => response.body.stream()!,
    }
  }
}
