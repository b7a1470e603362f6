import {
  RequestContext,
  ResponseContext,
  wrapHttpLibrary,
  type HttpLibrary,
  type HttpMethod,
} from '@kubernetes/client-node'
import { AxiosError, create, type AxiosRequestConfig } from 'axios'
import * as undici from 'undici'
import { attachFreshRead } from '../src/adapters/axios.ts'
import { freshReadHttpLibrary } from '../src/adapters/client-node/http-library.ts'
import { wrapFetch } from '../src/adapters/fetch.ts'
import { freshReadInterceptor } from '../src/adapters/undici.ts'
import { KubeClient } from '../src/api/kube-client.ts'
import { KubeError } from '../src/api/kube-error.ts'
import { readStream } from '../src/api/transport/read-stream.ts'
import { watchEvents } from '../src/api/transport/reply.ts'
import { textOf } from '../src/protocol/json-lines.ts'
import type { FreshReadSession } from '../src/session/fresh-read-session.ts'
import { BASE, type Cluster } from './cluster.ts'
import { listen } from './http-front.ts'

/** A request as the suite makes it, whatever the client. */
export interface Call {
  readonly method?: string
  readonly path: string
  readonly body?: unknown
  readonly signal?: AbortSignal
  /** The response may not be JSON, so a client that would parse it must stream it instead. */
  readonly isRaw?: boolean
}

/** What came of it. */
export interface Result {
  readonly status: number
  readonly text: string
  /** The client's own answer or error, for `triesOf`. */
  readonly holder: unknown
}

/** A client under test. */
export interface Subject {
  call(session: FreshReadSession, call: Call): Promise<Result>
  /** The first event of a watch. */
  firstEvent(session: FreshReadSession, path: string): Promise<unknown>
  close(): Promise<void>
}

/** How to make each. `realMs`: it uses sockets, which take that long of real time. */
export interface Adapter {
  readonly name: string
  readonly realMs: number
  make(cluster: Cluster): Promise<Subject>
}

const JSON_TYPE = { 'content-type': 'application/json' }
const bodyOf = (body: unknown): string | undefined => (body === undefined ? undefined : JSON.stringify(body))

/** These run only in Node, so the suite does not repeat them in DOM environments. */
const nodeAdapters: readonly Adapter[] = [
  { name: 'connect() over HTTP/1.1', realMs: 2, make: (cluster) => connectSubject(cluster, { http2: false }) },
  { name: 'connect() over HTTP/2', realMs: 2, make: (cluster) => connectSubject(cluster, { http2: true }) },
  {
    name: 'KubeClient with axios',
    realMs: 2,
    make: async (cluster) => {
      const { url, close } = await listen(cluster.fetch)
      const axios = create({ baseURL: url, adapter: 'http' })
      return kubeClientSubject((session) => new KubeClient({ axios, session }), close)
    },
  },
  {
    name: 'undici',
    realMs: 2,
    make: async (cluster) => {
      const { url, close } = await listen(cluster.fetch)
      const dispatcherOf = perSession((session) => new undici.Agent().compose(freshReadInterceptor(session)))
      return {
        async call(session, { method = 'GET', path, body, signal }) {
          const options = {
            origin: url,
            method,
            path,
            signal: signal ?? null,
            headers: JSON_TYPE,
            body: bodyOf(body) ?? null,
          }
          const response = await dispatcherOf(session).request(options)
          return { status: response.statusCode, text: await response.body.text(), holder: response }
        },
        async firstEvent(session, path) {
          const { body } = await undici.fetch(url + path, { dispatcher: dispatcherOf(session) })
          return readFirstEvent(body as ReadableStream<Uint8Array>)
        },
        close,
      }
    },
  },
  {
    name: 'client-node 1',
    realMs: 2,
    make: async (cluster) => {
      const k8s = await import('client-node-1')
      const { url, close } = await listen(cluster.fetch)
      return {
        ...clientNodeSubject(url, new k8s.IsomorphicFetchHttpLibrary() as never, k8s.RequestContext as never),
        close,
      }
    },
  },
]

export const adapters: readonly Adapter[] = [
  ...('document' in globalThis ? [] : nodeAdapters),
  {
    name: 'fetch',
    realMs: 0,
    make: async (cluster) =>
      fetchSubject(BASE, (session) => wrapFetch((input, init) => cluster.fetch(new Request(input, init)), session)),
  },
  {
    name: 'KubeClient with fetch',
    realMs: 0,
    make: async (cluster) => {
      const fetch = (url: string, init: RequestInit): Promise<Response> => cluster.fetch(new Request(url, init))
      return kubeClientSubject((session) => new KubeClient({ baseURL: BASE, fetch, session }))
    },
  },
  {
    name: 'axios (fetch)',
    realMs: 0,
    make: async (cluster) =>
      axiosSubject(BASE, {
        adapter: 'fetch',
        env: { fetch: (i: Request | URL | string, init?: RequestInit) => cluster.fetch(new Request(i, init)) },
      }),
  },
  { name: 'axios (xhr)', realMs: 0, make: async () => axiosSubject(BASE, { adapter: 'xhr' }) },
  {
    name: 'axios (http)',
    realMs: 2,
    make: async (cluster) => {
      const { url, close } = await listen(cluster.fetch)
      return axiosSubject(url, { adapter: 'http' }, close)
    },
  },
  {
    name: 'client-node',
    realMs: 0,
    make: async (cluster) => {
      const inner = wrapHttpLibrary({
        async send(request) {
          const body = request.getBody() as string | undefined
          const response = await cluster.fetch(
            new Request(request.getUrl(), {
              method: request.getHttpMethod(),
              headers: request.getHeaders(),
              ...(body !== undefined && { body }),
              ...(request.getSignal() && { signal: request.getSignal()! }),
            }),
          )
          return new ResponseContext(response.status, Object.fromEntries(response.headers), {
            text: () => response.text(),
            binary: async () => Buffer.from(await response.arrayBuffer()),
            stream: () => response.body,
          })
        },
      })
      return clientNodeSubject(BASE, inner, RequestContext)
    },
  },
]

async function connectSubject(cluster: Cluster, { http2 }: { http2: boolean }): Promise<Subject> {
  const { connect } = await import('../src/node/connect.ts')
  const { makeCertificate } = await import('../../mock-server/src/hosts/node/certificate.ts')
  const certificate = http2 ? await makeCertificate(['127.0.0.1']) : undefined
  const { url, close } = await listen(cluster.fetch, certificate)
  const kube = connect({ server: url, ...(certificate && { ca: certificate.cert }) })
  return kubeClientSubject(
    (session) => kube.with({ session }),
    () => kube.close().then(close),
  )
}

function kubeClientSubject(
  makeClient: (session: FreshReadSession) => KubeClient,
  close: () => Promise<void> = async () => {},
): Subject {
  // A KubeClient does not return the status of a success.
  let lastStatus = 0
  const clientOf = perSession((session) => makeClient(session.on('response', ({ status }) => (lastStatus = status))))
  return {
    async call(session, { method = 'GET', path, body, signal, isRaw }) {
      const kube = clientOf(session)
      try {
        const text = isRaw
          ? await textOf(await kube.stream({ method, path, body }, { signal }))
          : JSON.stringify(await kube.request({ method, path, body }, { signal }))
        return { status: lastStatus, text, holder: undefined }
      } catch (error) {
        if (!(error instanceof KubeError)) throw error
        return { status: error.code, text: JSON.stringify(error.status), holder: error }
      }
    },
    async firstEvent(session, path) {
      for await (const [event] of readStream(clientOf(session), { method: 'GET', path }, {}, watchEvents)) return event
      return undefined
    },
    close,
  }
}

function fetchSubject(baseURL: string, connect: (session: FreshReadSession) => typeof fetch): Subject {
  const through = perSession(connect)
  return {
    async call(session, { method = 'GET', path, body, signal }) {
      const response = await through(session)(baseURL + path, {
        method,
        ...(body !== undefined && { body: bodyOf(body)!, headers: JSON_TYPE }),
        ...(signal && { signal }),
      })
      return { status: response.status, text: await response.text(), holder: response }
    },
    firstEvent: async (session, path) => readFirstEvent((await through(session)(baseURL + path)).body!),
    close: async () => {},
  }
}

async function readFirstEvent(stream: ReadableStream<Uint8Array>): Promise<unknown> {
  const reader = stream.getReader()
  let text = ''
  while (!text.includes('\n')) text += new TextDecoder().decode((await reader.read()).value)
  await reader.cancel()
  return JSON.parse(text.split('\n')[0]!)
}

function clientNodeSubject(baseURL: string, inner: HttpLibrary, Context: typeof RequestContext): Subject {
  const library = perSession((session) => freshReadHttpLibrary(session, inner))
  const send = (session: FreshReadSession, { method = 'GET', path, body, signal }: Call): Promise<ResponseContext> => {
    const request = new Context(baseURL + path, method as HttpMethod)
    if (body !== undefined) {
      request.setBody(bodyOf(body))
      request.setHeaderParam('Content-Type', 'application/json')
    }
    if (signal) request.setSignal(signal)
    return library(session).send(request).toPromise()
  }
  return {
    async call(session, call) {
      const response = await send(session, call)
      return { status: response.httpStatusCode, text: await response.body.text(), holder: response }
    },
    async firstEvent(session, path) {
      const response = await send(session, { path })
      // client-node 1 cannot stream.
      return readFirstEvent(
        Context === RequestContext ? response.body.stream()! : new Response(await response.body.text()).body!,
      )
    },
    close: async () => {},
  }
}

/** A page and its session: each has a client of its own. */
function perSession<T>(make: (session: FreshReadSession) => T): (session: FreshReadSession) => T {
  const made = new Map<FreshReadSession, T>()
  return (session) => {
    const existing = made.get(session) ?? make(session)
    made.set(session, existing)
    return existing
  }
}

function axiosSubject(
  baseURL: string,
  config: AxiosRequestConfig & { env?: object },
  close: () => Promise<void> = async () => {},
): Subject {
  const instanceOf = perSession((session) => {
    const instance = create({ ...config, baseURL } as AxiosRequestConfig)
    attachFreshRead(instance, session)
    return instance
  })
  return {
    async call(session, { method = 'GET', path, body, signal }) {
      const [pathname, query] = path.split('?')
      try {
        const response = await instanceOf(session).request<string>({
          method,
          url: pathname!,
          params: new URLSearchParams(query),
          data: body,
          transformResponse: (text: string) => text,
          ...(signal && { signal }),
        })
        return { status: response.status, text: response.data, holder: response }
      } catch (error) {
        if (!(error instanceof AxiosError) || !error.response) throw error
        return { status: error.response.status, text: error.response.data as string, holder: error }
      }
    },
    async firstEvent(session, path) {
      const response = await instanceOf(session).get<AsyncIterable<Uint8Array> | string>(path, {
        responseType: 'stream',
      })
      let text = ''
      if (typeof response.data === 'string') text = response.data
      else for await (const chunk of response.data) if ((text += new TextDecoder().decode(chunk)).includes('\n')) break
      return JSON.parse(text.split('\n')[0]!) as unknown
    },
    close,
  }
}
