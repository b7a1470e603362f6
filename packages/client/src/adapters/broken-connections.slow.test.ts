import { once } from 'node:events'
import http from 'node:http'
import http2 from 'node:http2'
import type { AddressInfo, Server, Socket } from 'node:net'
import { text } from 'node:stream/consumers'
import { create } from 'axios'
import { Agent, ProxyAgent, fetch as undiciFetch } from 'undici'
import { describe, expect, it, onTestFinished } from 'vitest'
import { makeCertificate } from '../../../mock-server/src/hosts/node/certificate.ts'
import { attachFreshRead } from '../axios.ts'
import { FreshReadSession, KubeClient, mayHaveBeenApplied, triesOf, wrapFetch } from '../index.ts'
import { freshReadInterceptor } from '../undici.ts'

const LIST = '/api/v1/namespaces/default/configmaps'

async function listen(server: Server): Promise<{ host: string; sockets: Socket[] }> {
  const sockets: Socket[] = []
  server.on('connection', (socket) => sockets.push(socket))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy()
    server.close()
  })
  return { host: `127.0.0.1:${(server.address() as AddressInfo).port}`, sockets }
}

it('a create that a GOAWAY has excluded is sent again, and stored once', async () => {
  const certificate = await makeCertificate(['127.0.0.1'])
  const stored: string[] = []
  let hasLeft = false
  const server = http2
    .createSecureServer(certificate)
    .on('stream', async (stream: http2.ServerHttp2Stream, headers: http2.IncomingHttpHeaders) => {
      stream.on('error', () => {})
      if (headers[':method'] === 'POST' && !hasLeft) {
        hasLeft = true
        return stream.session!.goaway(0, stream.id! - 2)
      }
      if (headers[':method'] === 'POST') stored.push(await text(stream))
      stream.respond({ ':status': 200, 'content-type': 'application/json' })
      stream.end('{"metadata":{"resourceVersion":"7"}}')
    })
  const { host } = await listen(server)
  const dispatcher = new Agent({ allowH2: true, connect: { ca: certificate.cert } })
  const session = new FreshReadSession()
  const fetch = wrapFetch(undiciFetch, session)
  await fetch(`https://${host}${LIST}/a`, { dispatcher })
  const response = await fetch(`https://${host}${LIST}`, { method: 'POST', body: '{}', dispatcher })
  expect(response.status).toBe(200)
  expect(stored).toEqual(['{}'])
  expect(session.stats().retry).toBe(1)
})

describe.each(['wrapFetch', 'the undici interceptor'])('through %s, a forward proxy', (client) => {
  async function sendThroughProxy(status: number, method: string): Promise<unknown> {
    const proxy = http.createServer().on('connect', (_, socket) => socket.end(`HTTP/1.1 ${status} No\r\n\r\n`))
    const agent = new ProxyAgent(`http://${(await listen(proxy)).host}`)
    const session = new FreshReadSession({ waitForServerMs: 500, random: () => 0, maxWaitMs: 500 })
    const sent =
      client === 'wrapFetch'
        ? wrapFetch(undiciFetch, session)(`https://cluster.test${LIST}`, { method, dispatcher: agent })
        : agent.compose(freshReadInterceptor(session)).request({ origin: 'https://cluster.test', path: LIST, method })
    return sent.catch((error: unknown) => error)
  }

  it.each([502, 503])('that refuses the tunnel with %i counts as a refused connection', async (status) => {
    expect(triesOf(await sendThroughProxy(status, 'GET'))?.[0]).toMatchObject({ outcome: 'unavailable' })
    expect(mayHaveBeenApplied(await sendThroughProxy(status, 'POST'))).toBe(false)
  })

  it('that forbids the tunnel fails a read at once', async () => {
    const error = await sendThroughProxy(403, 'GET')
    expect(error).toBeInstanceOf(Error)
    expect(triesOf(error)).toBeUndefined()
  })
})

describe('with httpVersion: 2, a body that breaks halfway', () => {
  async function start() {
    let requests = 0
    const server = http2.createServer().on('stream', (stream: http2.ServerHttp2Stream) => {
      stream.on('error', () => {}).respond({ ':status': 200, 'content-type': 'application/json' })
      if (requests++ > 0) stream.end('{"items":[]}')
      // The ping's reply shows that the client has received the first half.
      else stream.write('{"items":[', () => stream.session!.ping(() => sockets[0]!.destroy()))
    })
    const { host, sockets } = await listen(server)
    return create({ baseURL: `http://${host}`, httpVersion: 2, proxy: false })
  }

  it('is read again by axios', async () => {
    const axios = await start()
    attachFreshRead(axios, new FreshReadSession())
    expect((await axios.get(LIST)).data).toEqual({ items: [] })
  })

  it("is read again for axios's stream of a list", async () => {
    const axios = await start()
    attachFreshRead(axios, new FreshReadSession())
    expect(await text((await axios.get(LIST, { responseType: 'stream' })).data)).toBe('{"items":[]}')
  })

  it('is read again by a KubeClient', async () => {
    const kube = new KubeClient({ axios: await start() })
    expect(await kube.request({ method: 'GET', path: LIST })).toEqual({ items: [] })
  })

  it('leaves a write in doubt', async () => {
    const axios = await start()
    attachFreshRead(axios, new FreshReadSession())
    const error = await axios.post(LIST, {}).catch((thrown: unknown) => thrown)
    expect(error).toMatchObject({ isAxiosError: true, code: 'ECONNRESET' })
    expect(mayHaveBeenApplied(error)).toBe(true)
  })
})
