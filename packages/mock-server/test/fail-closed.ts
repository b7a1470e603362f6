// Requests that MSW alone would send to the real address. Each set-up of the interception runs this table.
import { once } from 'node:events'
import http from 'node:http'
import http2 from 'node:http2'
import https from 'node:https'
import type { Socket } from 'node:net'
import { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { setImmediate } from 'node:timers/promises'
import axios from 'axios'
import { describe, expect, it, onTestFinished } from 'vitest'
import { allowWarning } from '../../../test/setup/warnings.ts'
import { ca, startListener, type RecordingListener } from './recording-listener.ts'

export const MAPS = '/api/v1/namespaces/default/configmaps'
export const MAP: string = `${MAPS}/a`
export const BODY = '{"gracePeriodSeconds":0}'
export const STRAY_BYTES = 'ignored the bytes after the end of'
const TOKEN = 'secret-token'
const headers = { authorization: `Bearer ${TOKEN}`, 'content-type': 'application/json' }

/** Sends a request with node:http or node:https, and writes each piece of the body in a later turn. */
export async function send(url: string, options: https.RequestOptions, ...body: string[]): Promise<number> {
  const request = (url.startsWith('https') ? https : http).request(url, { ca, agent: false, headers, ...options })
  const write = async (): Promise<void> => {
    for (const piece of body) {
      request.write(piece)
      await setImmediate()
    }
    request.end()
  }
  const [[response]] = await Promise.all([once(request, 'response'), write()])
  await text(response)
  return response.statusCode
}

/** An agent that sends all requests over one connection. */
export function oneConnection(url: string): http.Agent {
  const agent = new (url.startsWith('https') ? https : http).Agent({ keepAlive: true, maxSockets: 1 })
  onTestFinished(() => agent.destroy())
  return agent
}

export function head(method: string, target: string, more = ''): string {
  return `${method} ${target} HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer ${TOKEN}\r\n${more}\r\n`
}

/** Writes the pieces to a socket, and returns the status of the next response. */
export async function write(socket: Socket, ...pieces: string[]): Promise<number> {
  const response = once(socket, 'data')
  for (const piece of pieces) socket.write(piece)
  return Number(String((await response)[0]).split(' ')[1])
}

/** Writes to a socket after another request, which belongs to an application, has had its response. */
async function writeAfter(socket: Socket, first: string, second: string): Promise<number> {
  await write(socket, first)
  return write(socket, second)
}

async function connected(real: RecordingListener): Promise<Socket> {
  const socket = real.connect()
  await once(socket, real.url.startsWith('https') ? 'secureConnect' : 'connect')
  return socket
}

async function pipeline({ url }: RecordingListener, paths: readonly string[]): Promise<unknown> {
  const { Client } = await import('undici')
  const client = new Client(url, { pipelining: 2, connect: { ca }, allowH2: false })
  onTestFinished(() => client.destroy())
  const results = await Promise.allSettled(
    paths.map(async (path) => {
      const options = { method: 'GET', path, blocking: false, ...(path === MAP && { headers }) }
      await (await client.request(options)).body.dump()
    }),
  )
  return Promise.reject(results.find((result) => result.status === 'rejected')?.reason)
}

export async function sendHttp2(session: http2.ClientHttp2Session, sent: http2.OutgoingHttpHeaders): Promise<string> {
  return text(session.request({ ...(sent[':path'] === MAP && headers), ...sent }).end())
}

export function connectHttp2(url: string, options?: http2.SecureClientSessionOptions): http2.ClientHttp2Session {
  const session = http2.connect(url, { ca, ...options })
  onTestFinished(() => session.destroy())
  return session
}

interface Row {
  readonly name: string
  /** `fetch` and `node:http` are the only clients that msw 2 intercepts. */
  readonly client: 'fetch' | 'node:http' | 'undici' | 'socket' | 'node:http2'
  /** The status from an empty mock server. Without one, or without a mock server, the request is blocked. */
  readonly status?: number
  /** msw 2 neither responds to the request nor sends it. */
  readonly hangsInMsw2?: true
  send(real: RecordingListener): Promise<unknown>
}

const ROWS: readonly Row[] = [
  {
    name: 'a correct DELETE',
    client: 'node:http',
    status: 404,
    send: ({ url }) => send(url + MAP, { method: 'DELETE' }),
  },
  {
    name: 'a DELETE with a body and no Content-Length',
    client: 'node:http',
    status: 404,
    send: ({ url }) => send(url + MAP, { method: 'DELETE' }, BODY),
  },
  {
    name: 'such a DELETE on a keep-alive connection, with its body in pieces',
    client: 'node:http',
    status: 404,
    send: ({ url }) => send(url + MAP, { method: 'DELETE', agent: oneConnection(url) }, ...BODY),
  },
  {
    name: 'a GET with a body and no Content-Length',
    client: 'node:http',
    status: 200,
    send: ({ url }) => send(url + MAPS, { method: 'GET' }, BODY),
  },
  {
    name: "axios's DELETE with a stream as its body",
    client: 'node:http',
    status: 404,
    async send({ url }) {
      const agent = url.startsWith('https') ? { httpsAgent: new https.Agent({ ca }) } : {}
      const options = { ...agent, headers, data: Readable.from([BODY]), validateStatus: null, proxy: false as const }
      return (await axios.delete(url + MAP, options)).status
    },
  },
  {
    name: 'a Content-Length that counts characters instead of bytes',
    client: 'node:http',
    status: 400,
    send({ url }) {
      const body = '{"metadata":{"name":"a"},"data":{"a":"äöü"}}'
      return send(url + MAPS, { method: 'POST', headers: { ...headers, 'content-length': body.length } }, body)
    },
  },
  {
    name: 'both Content-Length and Transfer-Encoding',
    client: 'node:http',
    hangsInMsw2: true,
    send({ url }) {
      const framing = { 'content-length': BODY.length, 'transfer-encoding': 'chunked' }
      return send(url + MAP, { method: 'DELETE', headers: { ...headers, ...framing } }, BODY)
    },
  },
  {
    name: 'an unknown method',
    client: 'node:http',
    hangsInMsw2: true,
    send: ({ url }) => send(url + MAP, { method: 'REMOVE' }),
  },
  {
    name: 'a correct DELETE after a malformed request for another path',
    client: 'node:http',
    async send({ url }) {
      const agent = oneConnection(url)
      await send(`${url}/orders/1`, { method: 'DELETE', agent, headers: {} }, BODY)
      return send(url + MAP, { method: 'DELETE', agent })
    },
  },
  {
    name: 'a method in lower case',
    client: 'fetch',
    send: async ({ url }) => (await fetch(url + MAP, { method: 'patch', headers, body: '{}' })).status,
  },
  {
    name: 'a method in lower case, after a request that passed through',
    client: 'fetch',
    async send({ url }) {
      await (await fetch(`${url}/orders`)).text()
      await setImmediate()
      return (await fetch(url + MAP, { method: 'patch', headers, body: '{}' })).status
    },
  },
  {
    name: 'a method with punctuation',
    client: 'node:http',
    hangsInMsw2: true,
    send: ({ url }) => send(url + MAP, { method: 'DELETE.' }),
  },
  { name: 'a request pipelined before a real one', client: 'undici', send: (real) => pipeline(real, [MAP, '/orders']) },
  { name: 'a request pipelined after a real one', client: 'undici', send: (real) => pipeline(real, ['/orders', MAP]) },
  { name: 'a space in the URL', client: 'socket', send: (real) => write(real.connect(), head('GET', `${MAP} b`)) },
  { name: 'a leading empty line', client: 'socket', send: (real) => write(real.connect(), `\r\n${head('GET', MAP)}`) },
  {
    name: 'a malformed request for a proxy',
    client: 'socket',
    send: (real) => write(real.connect(), head('patch', real.url + MAP)),
  },
  {
    name: 'a malformed request on a socket that has already connected',
    client: 'socket',
    send: async (real) => write(await connected(real), head('patch', MAP)),
  },
  {
    name: 'headers that follow their request line on a socket that has already connected',
    client: 'socket',
    status: 404,
    send: async (real) => write(await connected(real), ...head('DELETE', MAP).split(/(?<=\n)/)),
  },
  {
    name: 'a URL that is split between two writes',
    client: 'socket',
    async send(real) {
      const socket = real.connect()
      await write(socket, 'GET /orders HTTP/1.1\r\n\r\n')
      return write(socket, ...head('DELETE', MAP).split(/(?=\/default)/))
    },
  },
  {
    name: 'a malformed request in the same write as a real one',
    client: 'socket',
    send: (real) => write(real.connect(), `GET /orders HTTP/1.1\r\n\r\n${head('patch', MAP)}`),
  },
  {
    name: 'a correct DELETE after a refused upgrade',
    client: 'socket',
    send: (real) =>
      writeAfter(
        real.connect(),
        'GET /chat HTTP/1.1\r\nConnection: Upgrade\r\nUpgrade: h2c\r\n\r\n',
        head('DELETE', MAP),
      ),
  },
  {
    name: 'a correct DELETE after the handshake of another protocol',
    client: 'socket',
    send: (real) => writeAfter(real.connect(), '\x05\x01 HTTP/1.1\r\n', head('DELETE', MAP)),
  },
  {
    name: 'a request on a new session',
    client: 'node:http2',
    send: ({ url }) => sendHttp2(connectHttp2(url), { ':method': 'DELETE', ':path': MAP }),
  },
  {
    name: 'a request on a connected session',
    client: 'node:http2',
    async send({ url }) {
      const session = connectHttp2(url)
      await sendHttp2(session, { ':path': '/orders' })
      return sendHttp2(session, { ':method': 'DELETE', ':path': MAP })
    },
  },
  {
    name: "axios's httpVersion: 2",
    client: 'node:http2',
    send: ({ url }) =>
      axios.delete(url + MAP, { headers, httpVersion: 2, http2Options: { ca } as object, proxy: false }),
  },
]

interface SetUp {
  /** Starts the set-up for the current test. */
  start(): unknown
  /** Which component decides the outcome. msw 2 fails a malformed request in its own ways, which are not checked. */
  readonly decides: 'mock server' | 'guard' | 'msw 2'
  /** The clients that the set-up covers. By default, all. */
  readonly clients?: readonly Row['client'][]
  readonly test?: (name: string, run: () => Promise<void>) => void
}

export function describeFailClosed(title: string, { start, decides, clients, test = it }: SetUp): void {
  const rows = ROWS.filter(({ client }) => clients?.includes(client) ?? true)
  describe(`with ${title}, no byte reaches the cluster from`, () => {
    for (const row of rows) {
      // fetch has no option for a CA.
      const http1 = row.client === 'fetch' ? (['http'] as const) : (['http', 'https'] as const)
      for (const protocol of row.client === 'node:http2' ? (['h2'] as const) : http1) {
        test(`${row.name} (${row.client}, ${protocol})`, async () => {
          allowWarning(STRAY_BYTES)
          allowWarning('Using `patch` is highly likely')
          const real = await startListener(protocol)
          await start()
          const sent = row.send(real).catch((error?: Error) => error?.cause ?? error)
          const outcome = decides === 'msw 2' && row.hangsInMsw2 ? undefined : await sent
          expect(await real.received()).not.toMatch(new RegExp(`${TOKEN}|configmaps`))
          const isServed = decides === 'mock server' || (decides === 'msw 2' && row.client === 'node:http')
          if (isServed && row.status !== undefined) expect(outcome).toBe(row.status)
          else if (decides !== 'msw 2') expect(String(outcome)).toMatch(/^TypeError: Blocked \S+ https?:.*configmaps/)
        })
      }
    }
  })
}
