import { create, type AxiosRequestConfig } from 'axios'
import * as undici from 'undici'
import { attachFreshRead } from '../../src/adapters/axios/axios.ts'
import { httpLibraryOver } from '../../src/adapters/client-node/fetch-library.ts'
import { freshReadHttpLibrary } from '../../src/adapters/client-node/http-library.ts'
import { wrapFetch } from '../../src/adapters/fetch/fetch.ts'
import { freshReadInterceptor } from '../../src/adapters/undici/undici.ts'
import { KubeClient } from '../../src/api/kube-client.ts'
import { readStream } from '../../src/api/transport/response/read-stream.ts'
import { watchEvents } from '../../src/api/transport/response/reply.ts'
import type { FreshReadSession } from '../../src/session/fresh-read-session.ts'
import { BASE, type Cluster } from './clusters/cluster.ts'
import {
  type Send,
  axiosSender,
  clientNodeSender,
  fetchSender,
  kubeClientSender,
  undiciSender,
} from './http-clients.ts'
import { listen } from './http-front.ts'

/** A request in a form that does not depend on the HTTP client. */
export interface Call {
  readonly method?: string
  readonly path: string
  readonly body?: unknown
  readonly signal?: AbortSignal
  /** The response may not be JSON, so a client that would parse it must stream it instead. */
  readonly isRaw?: boolean
}

/** The outcome of a {@link Call}. */
export interface Result {
  readonly status: number
  readonly text: string
  /** The client's native response or error, to pass to `triesOf`. */
  readonly holder: unknown
}

/** A client under test. */
export interface Subject {
  call(session: FreshReadSession, call: Call): Promise<Result>
  /** The first event of a watch. */
  firstEvent(session: FreshReadSession, path: string): Promise<unknown>
  close(): Promise<void>
}

/** Creates a client under test. `realMs` is the real time that its sockets need for each step of the fake clock. */
export interface Adapter {
  readonly name: string
  readonly realMs: number
  make(cluster: Cluster): Promise<Subject>
}

/** The adapters that need Node. The suite skips them in DOM environments. */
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
        ...subjectOf((session) => undiciSender(url, dispatcherOf(session)), close),
        async firstEvent(session, path) {
          const { body } = await undici.fetch(url + path, { dispatcher: dispatcherOf(session) })
          return readFirstEvent(body!)
        },
      }
    },
  },
  {
    name: 'client-node 1',
    realMs: 2,
    make: async (cluster) => {
      const k8s = await import('client-node-1')
      const { url, close } = await listen(cluster.fetch)
      const inner = new k8s.IsomorphicFetchHttpLibrary() as never
      const subject = subjectOf(
        (session) => clientNodeSender(url, freshReadHttpLibrary(session, inner), k8s.RequestContext as never),
        close,
      )
      // Read the whole response, because client-node 1 cannot stream.
      return {
        ...subject,
        firstEvent: async (session, path) => parseFirstLine((await subject.call(session, { path })).text),
      }
    },
  },
]

export const adapters: readonly Adapter[] = [
  ...('document' in globalThis ? [] : nodeAdapters),
  {
    name: 'fetch',
    realMs: 0,
    make: async (cluster) => subjectOf((session) => fetchSender(BASE, wrapFetch(fetchOf(cluster), session))),
  },
  {
    name: 'KubeClient with fetch',
    realMs: 0,
    make: async (cluster) =>
      kubeClientSubject((session) => new KubeClient({ baseURL: BASE, fetch: fetchOf(cluster), session })),
  },
  {
    name: 'axios (fetch)',
    realMs: 0,
    make: async (cluster) => axiosSubject(BASE, { adapter: 'fetch', env: { fetch: fetchOf(cluster) } }),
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
    make: async (cluster) =>
      subjectOf((session) => clientNodeSender(BASE, freshReadHttpLibrary(session, httpLibraryOver(fetchOf(cluster))))),
  },
]

function fetchOf(cluster: Cluster): (input: Request | URL | string, init?: RequestInit) => Promise<Response> {
  return (input, init) => cluster.fetch(new Request(input, init))
}

function subjectOf(createSender: (session: FreshReadSession) => Send, close = async () => {}): Subject {
  const senderOf = perSession(createSender)
  return {
    call: (session, call) => resultOf(senderOf(session), call),
    async firstEvent(session, path) {
      const response = await senderOf(session)({ method: 'GET', path, streamed: true })
      return readFirstEvent(response.chunks())
    },
    close,
  }
}

async function resultOf(send: Send, { method = 'GET', path, body, signal }: Call, streamed = false): Promise<Result> {
  const response = await send({ method, path, body, signal, streamed })
  return { status: response.status, text: await response.text(), holder: response.native }
}

async function connectSubject(cluster: Cluster, { http2 }: { http2: boolean }): Promise<Subject> {
  const { connect } = await import('../../src/node/connect.ts')
  const { makeCertificate } = await import('../../../mock-server/src/hosts/node/certificate.ts')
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
  // Get the HTTP status from the session's events, because a KubeClient returns only the body of a success.
  let lastStatus = 0
  const clientOf = perSession((session) => makeClient(session.on('response', ({ status }) => (lastStatus = status))))
  return {
    async call(session, call) {
      const result = await resultOf(kubeClientSender(clientOf(session)), call, call.isRaw)
      return result.status === 200 ? { ...result, status: lastStatus } : result
    },
    async firstEvent(session, path) {
      for await (const [event] of readStream(clientOf(session), { method: 'GET', path }, {}, watchEvents)) return event
      return undefined
    },
    close,
  }
}

async function readFirstEvent(chunks: AsyncIterable<Uint8Array>): Promise<unknown> {
  let text = ''
  for await (const chunk of chunks) if ((text += new TextDecoder().decode(chunk)).includes('\n')) break
  return parseFirstLine(text)
}

function parseFirstLine(text: string): unknown {
  return JSON.parse(text.split('\n')[0]!)
}

/** Memoizes `make`, so that each session has its own client. */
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
  return subjectOf((session) => {
    const instance = create({ ...config, baseURL, transformResponse: (text: string) => text } as AxiosRequestConfig)
    attachFreshRead(instance, session)
    // Watches put the query in the URL and other calls put it in `params`, so that the suite covers both forms.
    return (request) => axiosSender(instance, { queryIn: request.streamed ? 'path' : 'option' })(request)
  }, close)
}
