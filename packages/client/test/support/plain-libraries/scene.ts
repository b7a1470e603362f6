// The server and the routes on which each behaviour runs.
import { once } from 'node:events'
import { type Http2ServerRequest, type Http2ServerResponse, createSecureServer } from 'node:http2'
import type { Socket } from 'node:net'
import { buffer } from 'node:stream/consumers'
import { setDefaultCACertificates } from 'node:tls'
import { type AxiosInstance, create } from 'axios'
import ky, { type KyInstance } from 'ky'
import { listenOnLoopback } from '../../../../../test/support/net/listen.ts'
import { makeCertificate } from '../../../../mock-server/src/hosts/node/certificate.ts'
import { attachFreshRead } from '../../../src/axios.ts'
import { FreshReadSession, KubeClient } from '../../../src/index.ts'
import { connect } from '../../../src/node.ts'

export const PODS = '/api/v1/namespaces/default/pods'
export const POD: object = { kind: 'Pod', apiVersion: 'v1', metadata: { name: 'é', resourceVersion: '7' } }
export const POD_LIST: object = { kind: 'PodList', apiVersion: 'v1', metadata: { resourceVersion: '7' }, items: [POD] }
export const JSON_TYPE = { 'content-type': 'application/json' }

export type Handler = (response: Http2ServerResponse, request: Http2ServerRequest) => unknown
export type Observation = Record<string, unknown>
export type Behaviours = Record<string, (scene: Scene) => Promise<Observation>>

export interface Received {
  readonly method: string
  readonly url: string
  readonly headers: Http2ServerRequest['headers']
  readonly body: string
}

export interface Scene extends Server {
  readonly http: AxiosInstance
  readonly fetch: typeof fetch
  readonly ky: KyInstance
}

interface Server {
  readonly url: string
  readonly received: Received[]
  /** Queues the handlers of the next requests. Later requests get a pod or a list. */
  serve(...handlers: Handler[]): void
  /** Sends the next request a 200 and `start`, and resolves to its open response. */
  hold(start?: string, headers?: object): Promise<Http2ServerResponse>
  /** Ends every connection, as the death of the server's process does. */
  drop(): void
  stop(): void
}

/** Returns the client or session of a route. Neither retries, so that each failure reaches the program. */
type Route = (url: string, session: FreshReadSession) => KubeClient | FreshReadSession

const overConnect: Route = (server, session) => connect({ server, ca: certificate.cert, token: 'a', session })

export const ROUTES: Record<string, { readonly open: Route; readonly offersHttp2: boolean }> = {
  'a session': { open: (_, session) => session, offersHttp2: true },
  'connect() with HTTP/2': { open: overConnect, offersHttp2: true },
  'connect() with HTTP/1.1': { open: overConnect, offersHttp2: false },
  'a client over the global fetch': {
    open: (baseURL, session) => new KubeClient({ baseURL, session }),
    offersHttp2: true,
  },
}

const certificate = await makeCertificate(['127.0.0.1'])
setDefaultCACertificates([certificate.cert])

/** Runs a behaviour on a new server. Without `open`, the libraries are plain. */
export async function observe(behaviour: Behaviours[string], offersHttp2: boolean, open?: Route): Promise<Observation> {
  const server = await startServer(offersHttp2)
  const { url } = server
  const target = open?.(url, new FreshReadSession({ maxWaitMs: 0, waitForServerMs: 0 }))
  const http = create({ baseURL: url, proxy: false })
  if (target) attachFreshRead(http, target)
  const send = target?.fetch ?? fetch
  try {
    const scene = { ...server, http, fetch: send, ky: ky.create({ prefix: url, fetch: send, retry: 0 }) }
    return withoutPort(await behaviour(scene), new URL(url).port) as Observation
  } finally {
    await target?.close()
    server.stop()
  }
}

function withoutPort(value: unknown, port: string): unknown {
  if (typeof value === 'string') return value.replaceAll(`:${port}`, '')
  if (Array.isArray(value)) return value.map((each) => withoutPort(each, port))
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, withoutPort(each, port)]))
}

const usedPorts = new Set<number>()

async function startServer(offersHttp2: boolean): Promise<Server> {
  const received: Received[] = []
  const handlers: Handler[] = []
  const sockets = new Set<Socket>()
  const alpn = offersHttp2 ? {} : { ALPNCallback: () => 'http/1.1' }
  const server = createSecureServer({ ...certificate, allowHTTP1: true, ...alpn }, async (request, response) => {
    const { method, url, headers } = request
    const body = await buffer(request).catch(() => undefined)
    if (!body) return
    received.push({ method, url, headers, body: body.toString() })
    const handle = handlers.shift() ?? reply(200, /pods(\?|$)/.test(url) && method === 'GET' ? POD_LIST : POD)
    await handle(response, request)
  })
  const port = await listenOnLoopback(server)
  // The global fetch may not have seen yet that its connection to an earlier server on that port has ended.
  if (usedPorts.has(port)) return (server.close(), startServer(offersHttp2))
  usedPorts.add(port)
  server.on('connection', (socket: Socket) => sockets.add(socket))
  const drop = () => sockets.forEach((socket) => socket.destroy())
  return {
    url: `https://127.0.0.1:${port}`,
    received,
    serve: (...next) => void handlers.push(...next),
    hold: (start = '', headers = JSON_TYPE) =>
      new Promise((resolve) =>
        handlers.push((response) => {
          response.writeHead(200, { ...headers })
          if (start) return response.write(start, () => resolve(response))
          Reflect.get(response, 'flushHeaders').call(response)
          return resolve(response)
        }),
      ),
    drop,
    stop: () => (server.close(), drop()),
  }
}

export function reply(status: number, body: unknown = { kind: 'Status', code: status }, headers: object = {}): Handler {
  const content = typeof body === 'string' || Buffer.isBuffer(body) ? body : JSON.stringify(body)
  const length = content.length > 0 && { 'content-length': Buffer.byteLength(content) }
  return (response) => response.writeHead(status, { ...JSON_TYPE, ...length, ...headers }).end(content)
}

/** Resolves once the client has let go of a response. */
export async function closed(response: Http2ServerResponse): Promise<true> {
  const source = response.stream ?? response
  if (!source.destroyed) await once(source, 'close').catch(() => {})
  return true
}

/** The parts of a request that the server's handling depends on. The boundary of a form is random. */
export function sent({ method, url, headers, body }: Received): Observation {
  const boundary = /boundary=(.+)/.exec(headers['content-type'] ?? '')?.[1] ?? '\0'
  return {
    method,
    url,
    type: headers['content-type']?.replace(boundary, 'B'),
    accept: headers.accept,
    own: headers['x-own'],
    body: body.replaceAll(boundary, 'B'),
  }
}

export function errorOf(error: unknown): Observation {
  const { constructor, name, code, message } = Object(error)
  return { class: constructor.name, name, code, message }
}
