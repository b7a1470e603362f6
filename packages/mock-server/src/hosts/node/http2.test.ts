import { once } from 'node:events'
import type { IncomingMessage } from 'node:http'
import {
  connect,
  constants,
  type ClientHttp2Session,
  type IncomingHttpHeaders,
  type IncomingHttpStatusHeader,
  type Settings,
} from 'node:http2'
import { request } from 'node:https'
import { text } from 'node:stream/consumers'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { MAX_BODY_BYTES } from '../../apiserver/wire/message.ts'
import { serve, type ServedKubeServer } from '../http.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'
const JSON_TYPE = { 'content-type': 'application/json' }

interface Question {
  readonly method?: string
  readonly path: string
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: string
}

describe('HTTP/2', () => {
  let served: ServedKubeServer
  let session: ClientHttp2Session
  beforeAll(async () => {
    served = await serve({ tls: true })
    const data = { text: 'x'.repeat(500_000) }
    await served.server.load(
      ['a', 'b', 'c', 'd'].map((name) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data })),
    )
    session = connect(served.url, { ca: served.ca })
  })
  afterAll(async () => {
    session.destroy()
    await served.close()
  })

  async function askOver1({ method = 'GET', path, headers = {}, body }: Question): Promise<object> {
    const sent = request(served.url + path, { method, headers, ca: served.ca }).end(body)
    const [response] = (await once(sent, 'response')) as [IncomingMessage]
    return same(response.statusCode, response.headers, await text(response))
  }

  async function askOver2({ method = 'GET', path, headers = {}, body }: Question): Promise<object> {
    const options = { endStream: body === undefined }
    const stream = session.request({ ':method': method, ':path': path, ...headers }, options)
    if (body !== undefined) stream.end(body)
    const [{ ':status': status, ...rest }] = (await once(stream, 'response')) as [
      IncomingHttpHeaders & IncomingHttpStatusHeader,
    ]
    return same(status, rest, await text(stream))
  }

  /** Normalizes a response for comparison, by removing values that vary between requests or HTTP versions. */
  function same(status: number | undefined, headers: IncomingHttpHeaders, body: string): object {
    const { date, connection: _, 'keep-alive': _1, 'transfer-encoding': _2, 'audit-id': id, ...rest } = headers
    const lasting = body.replaceAll(/"(uid|creationTimestamp|time)":"[^"]*"/g, '')
    return {
      status,
      headers: Object.fromEntries(Object.entries(rest)),
      lasting,
      date: date !== undefined,
      id: id !== undefined,
    }
  }

  const write = { method: 'POST', path: `${MAPS}?dryRun=All`, headers: JSON_TYPE }

  it.each<[string, number, Question]>([
    ['an object', 200, { path: `${MAPS}/a` }],
    ['a list that takes longer to read than to write', 200, { path: MAPS }],
    ['a compressed list', 200, { path: MAPS, headers: { 'accept-encoding': 'gzip' } }],
    ['what is not there', 404, { path: `${MAPS}/%C3%A4?x=%zz` }],
    ['a write, and its warnings', 201, { ...write, body: '{"metadata":{"name":"n"},"\u0100":1,"b":2}' }],
    ['an empty body', 400, { ...write, body: '' }],
    ['a body that is too large', 413, { ...write, body: 'x'.repeat(2 * MAX_BODY_BYTES) }],
    ['a delete without a body', 404, { method: 'DELETE', path: `${MAPS}/none` }],
    ['who asks for headers only', 200, { method: 'HEAD', path: '/healthz' }],
    ['a page of another origin', 403, { path: '/api', headers: { origin: 'https://evil.example' } }],
    ['its question for headers', 403, { method: 'HEAD', path: '/api', headers: { origin: 'https://evil.example' } }],
    [
      'a page of this machine, before it asks',
      204,
      {
        method: 'OPTIONS',
        path: MAPS,
        headers: { origin: 'http://localhost:3000', 'access-control-request-method': 'POST' },
      },
    ],
  ])('responds to %s as HTTP/1.1 does', async (_what, status, question) => {
    const answer = await askOver2(question)
    expect(answer).toMatchObject({ status })
    expect(answer).toEqual(await askOver1(question))
  })

  it("uses kube-apiserver's window sizes, frame size and stream limit", async () => {
    const other = connect(served.url, { ca: served.ca })
    const [settings] = (await once(other, 'remoteSettings')) as [Settings]
    expect(settings).toMatchObject({ initialWindowSize: 262_144, maxFrameSize: 262_144, maxConcurrentStreams: 100 })
    await expect.poll(() => other.state.remoteWindowSize).toBe(26_214_400)
    other.destroy()
  })

  it('sends 100 Continue to a client that expects it', async () => {
    const headers = { ...JSON_TYPE, expect: '100-continue', ':method': 'POST', ':path': write.path }
    const stream = session.request(headers)
    await once(stream, 'continue')
    stream.end('{"metadata":{"name":"n"}}')
    expect(await text(stream)).toContain('"name":"n"')
  })

  it('keeps serving after a client aborts during its request body or the response', async () => {
    const writing = session.request({ ...JSON_TYPE, ':method': 'POST', ':path': write.path })
    writing.write('{"metadata"')
    const reading = session.request({ ':path': MAPS })
    await once(reading, 'response')
    for (const stream of [writing, reading]) {
      stream.close(constants.NGHTTP2_INTERNAL_ERROR)
      await once(stream, 'error')
    }
    expect(await askOver2({ path: '/version' })).toMatchObject({ status: 200 })
  })

  it('ends a watch as soon as its client closes the stream or the connection', async () => {
    const { control } = served.server
    const watches = async (): Promise<number> => (await control.state()).watches
    const other = connect(served.url, { ca: served.ca })
    const [one, two, three] = [session, other, other].map((from) => from.request({ ':path': `${MAPS}?watch=1` }))
    await Promise.all([one!, two!, three!].map((stream) => once(stream, 'response')))
    expect(await watches()).toBe(3)
    one!.close(constants.NGHTTP2_CANCEL)
    await expect.poll(watches).toBe(2)
    other.destroy()
    await expect.poll(watches).toBe(0)
  })
})
