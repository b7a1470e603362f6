// Every transport of a KubeClient, in front of a server whose responses a test scripts byte by byte.
import { type IncomingMessage, type ServerResponse, createServer } from 'node:http'
import { createSecureServer } from 'node:http2'
import type { Socket } from 'node:net'
import { text } from 'node:stream/consumers'
import { KubeConfig } from '@kubernetes/client-node'
import { type AxiosStatic, create } from 'axios'
import { onTestFinished } from 'vitest'
import { makeCertificate } from '../../../../mock-server/src/hosts/node/certificate.ts'
import { makeKubeClient } from '../../../src/client-node.ts'
import { KubeClient, type KubeClientOptions } from '../../../src/index.ts'
import type { ResourceClient } from '../../../src/api/resource/resource-client.ts'
import type { Pod } from '../../../src/types.ts'
import { connect } from '../../../src/node.ts'
import { POD, POD_LIST, type RecordedRequest, type Reply, instantSession, reply } from './recording-server.ts'
import { listenOnLoopback } from '../../../../../test/support/net/listen.ts'

type Options = Pick<KubeClientOptions, 'session' | 'headers' | 'maxResponseBytes'>

export interface TransportCase {
  readonly name: string
  readonly isHttp2?: boolean
  create(url: string, options: Options): KubeClient
}

const certificate = await makeCertificate(['127.0.0.1'])
const olderAxios = ((await import('axios-1.7' as string)) as { default: AxiosStatic }).default

export const transports: readonly TransportCase[] = [
  { name: 'the global fetch', create: (baseURL, options) => new KubeClient({ baseURL, ...options }) },
  {
    name: "an application's fetch",
    create: (baseURL, options) => new KubeClient({ baseURL, fetch: (url, init) => fetch(url, init), ...options }),
  },
  {
    name: 'axios (http)',
    create: (baseURL, options) => new KubeClient({ axios: create({ baseURL, proxy: false }), ...options }),
  },
  {
    name: 'axios 1.7 (http)',
    create: (baseURL, options) => new KubeClient({ axios: olderAxios.create({ baseURL, proxy: false }), ...options }),
  },
  {
    name: 'axios (fetch)',
    create: (baseURL, options) => new KubeClient({ axios: create({ baseURL, adapter: 'fetch' }), ...options }),
  },
  { name: 'connect() over HTTP/1.1', create: (server, options) => connect({ server, ...options }) },
  {
    name: 'connect() over HTTP/2',
    isHttp2: true,
    create: (server, options) => connect({ server, ca: certificate.cert, ...options }),
  },
  {
    name: 'makeKubeClient()',
    isHttp2: true,
    create(server, options) {
      const config = new KubeConfig()
      config.loadFromClusterAndUser({ name: 'c', server, skipTLSVerify: true }, { name: 'u' })
      return makeKubeClient(config, options)
    },
  },
]

export interface ScriptedServer {
  readonly url: string
  readonly requests: RecordedRequest[]
  /** Queued replies. Once they are used up, a list request returns a PodList, and any other request returns a Pod. */
  readonly replies: Reply[]
}

/** Starts a server that ends with the test. */
export async function startScriptedServer({ isHttp2 }: Pick<TransportCase, 'isHttp2'>): Promise<ScriptedServer> {
  const requests: RecordedRequest[] = []
  const replies: Reply[] = []
  const sockets: Socket[] = []
  const server = isHttp2 ? createSecureServer(certificate) : createServer()
  server.on('connection', (socket: Socket) => sockets.push(socket))
  server.on('request', async (request: IncomingMessage, response: ServerResponse) => {
    const { method = '', url = '', headers } = request
    requests.push({ method, url, headers, body: await text(request).catch(() => '') })
    const isList = method === 'GET' && /pods(\?|$)/.test(url)
    const send = replies.shift() ?? reply(method === 'POST' ? 201 : 200, isList ? POD_LIST : POD)
    send(response, request)
  })
  const port = await listenOnLoopback(server)
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy()
    server.close()
  })
  const url = `${isHttp2 ? 'https' : 'http'}://127.0.0.1:${port}`
  return { url, requests, replies }
}

interface StartedTransport extends ScriptedServer {
  readonly kube: KubeClient
  readonly pods: ResourceClient<Pod>
}

/** A client whose retries do not wait, and its server. */
export async function startTransport(transport: TransportCase, options: Options = {}): Promise<StartedTransport> {
  const server = await startScriptedServer(transport)
  const kube = transport.create(server.url, { session: instantSession(), ...options })
  onTestFinished(() => kube.close())
  return { ...server, kube, pods: kube.resource('v1', 'pods', { namespace: 'default' }) }
}

interface OpenReply {
  readonly send: Reply
  readonly opened: Promise<void>
  readonly closed: Promise<void>
}

/** A response that sends `start` and stays open. `closed` resolves when the client has released it. */
export function openReply(start: string, headers: object = {}, status = 200): OpenReply {
  const [opened, closed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  const send: Reply = (response) => {
    response.on('close', closed.resolve).writeHead(status, { ...headers })
    response.flushHeaders()
    response.write(start, () => opened.resolve())
  }
  return { send, opened: opened.promise, closed: closed.promise }
}
