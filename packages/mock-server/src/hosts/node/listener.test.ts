import { once } from 'node:events'
import { connect as connectHttp2 } from 'node:http2'
import { connect, type Socket } from 'node:net'
import { text as readAll } from 'node:stream/consumers'
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { WebSocket } from 'ws'
import { expectWarning } from '../../../../../test/setup/warnings.ts'
import { countWrites } from '../../../test/count-writes.ts'
import type { KubeServer } from '../../server/kube-server.ts'
import type { BodySink, BodyStream } from '../../apiserver/wire/message.ts'
import { serve, type ServedKubeServer, type ServeOptions } from '../http.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'
const HOST = 'Host: localhost\r\n'
const JSON_TYPE = 'Content-Type: application/json\r\n'

interface Answer {
  readonly status: string
  readonly headers: Readonly<Record<string, string>>
  readonly body: string
}

/** Parses the first HTTP response in `text`. Returns `undefined` if it is incomplete. */
function readAnswer(text: string): { answer: Answer; rest: string } | undefined {
  const end = text.indexOf('\r\n\r\n')
  if (end < 0) return undefined
  const [status = '', ...lines] = text.slice(0, end).split('\r\n')
  const headers = Object.fromEntries(
    lines.map((line) => [line.slice(0, line.indexOf(':')).toLowerCase(), line.slice(line.indexOf(':') + 2)]),
  )
  const start = end + 4
  const last = headers['transfer-encoding'] === 'chunked' ? text.indexOf('\r\n0\r\n\r\n', start - 2) : undefined
  const stop = last === undefined ? start + Number(headers['content-length'] ?? 0) : last < 0 ? Infinity : last + 7
  if (text.length < stop) return undefined
  return { answer: { status, headers, body: text.slice(start, stop) }, rest: text.slice(stop) }
}

/** Sends each piece in a separate packet over one connection, and reads `count` responses. */
async function talk(port: number, pieces: readonly string[], count = 1): Promise<Answer[]> {
  const socket = connect({ port, host: '127.0.0.1', noDelay: true })
  const answers: Answer[] = []
  const done = new Promise<void>((resolve) => {
    let text = ''
    socket.on('error', () => undefined)
    socket.on('close', () => resolve())
    socket.on('data', (chunk: Buffer) => {
      text += chunk.toString('latin1')
      for (let read = readAnswer(text); read !== undefined; read = readAnswer(text)) {
        answers.push(read.answer)
        text = read.rest
      }
      if (answers.length >= count) socket.destroy()
    })
  })
  for (const piece of pieces) {
    await new Promise((resolve) => socket.write(piece, 'latin1', resolve))
    // The server reads it before the next one comes.
    for (let turn = 0; turn < 3; turn++) await new Promise((resolve) => setImmediate(resolve))
  }
  await done
  return answers
}

describe('a connection', () => {
  let served: ServedKubeServer
  beforeAll(async () => {
    served = await serve()
    const data = { text: 'x'.repeat(100_000) }
    await served.server.load(
      ['a', 'b', 'c', 'd'].map((name) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data })),
    )
  })
  afterAll(() => served.close())

  const post = (body: string, more = ''): string =>
    `POST ${MAPS}?dryRun=All HTTP/1.1\r\n${HOST}${JSON_TYPE}${more}Content-Length: ${body.length}\r\n\r\n${body}`

  it.each([
    ['an object', 200, `GET ${MAPS}/a HTTP/1.1\r\n${HOST}\r\n`],
    ['a list that is streamed', 200, `GET ${MAPS} HTTP/1.1\r\n${HOST}\r\n`],
    [
      'a list whose headers are no ASCII',
      200,
      `GET ${MAPS} HTTP/1.1\r\n${HOST}Origin: http://localhost\r\nAccess-Control-Request-Headers: \xc3\xa9\r\n\r\n`,
    ],
    ['a compressed list', 200, `GET ${MAPS} HTTP/1.1\r\n${HOST}accept-ENCODING:\t gzip \r\n\r\n`],
    ['what is not there', 404, `GET ${MAPS}/%C3%A4?x=%zz HTTP/1.1\r\n${HOST}Accept: */*\r\nX-Empty:\r\n\r\n`],
    ['a delete without a body', 404, `DELETE ${MAPS}/none HTTP/1.1\r\n${HOST}\r\n`],
    ['a write, and its warnings', 201, post('{"metadata":{"name":"n"},"\xc4\x80":1}')],
    ['a body that is no JSON', 400, post('{')],
    ['an empty body', 400, post('')],
    ['a header twice', 200, `GET ${MAPS}/a HTTP/1.1\r\n${HOST}Accept: text/html\r\nAccept: application/json\r\n\r\n`],
    [
      'a chunked body',
      422,
      `${post('').split('Content-Length')[0]}Transfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n`,
    ],
    ['another name', 403, `GET /api HTTP/1.1\r\nHost: evil.example\r\n\r\n`],
    ['a page of another origin', 403, `GET /api HTTP/1.1\r\n${HOST}Origin: https://evil.example\r\n\r\n`],
    ['a page of this machine', 200, `GET /api HTTP/1.1\r\n${HOST}Origin: http://localhost:3000\r\n\r\n`],
    ['no name', 400, `GET /api HTTP/1.1\r\n\r\n`],
    ['no HTTP', 400, `GET /api\r\nx\r\n\r\n`],
    ['a space in a header’s name', 400, `GET /api HTTP/1.1\r\n${HOST}a b: c\r\n\r\n`],
  ])('responds to %s with %i', async (_what, status, request) => {
    const [response] = await talk(served.port, [request])
    expect(response!.status).toContain(` ${status} `)
  })

  it('responds to all pipelined requests after a half-close, however they were split', async () => {
    const get = (name: string): string => `GET ${MAPS}/${name} HTTP/1.1\r\n${HOST}\r\n`
    for (const pieces of [
      [get('a') + get('b') + get('c')],
      [get('a'), get('b'), get('c')],
      [get('a') + get('b').slice(0, 9), get('b').slice(9) + get('c')],
      [get('a') + get('b') + get('c').replace(HOST, `${HOST}Connection: close\r\n`)],
    ]) {
      const socket = connect({ port: served.port, host: '127.0.0.1', allowHalfOpen: true, noDelay: true })
      for (const piece of pieces) socket.write(piece)
      socket.end()
      const text = Buffer.concat((await socket.toArray()) as Buffer[]).toString('latin1')
      expect([...text.matchAll(/"name":"(.)"/g)].map((found) => found[1])).toEqual(['a', 'b', 'c'])
    }
  })

  it('responds to pipelined requests in order, even if a body arrives in pieces', async () => {
    const get = (name: string): string => `GET ${MAPS}/${name} HTTP/1.1\r\n${HOST}\r\n`
    const body = JSON.stringify({ metadata: { name: 'n' } })
    const write = post(body)
    const pieces = [
      get('a'),
      write.slice(0, -20),
      write.slice(-20, -5),
      write.slice(-5) + get('b'),
      get('c') + get('d'),
    ]
    const answers = await talk(served.port, [...pieces, get('a')], 6)
    const names = answers.map((answer) => /"name":"(.)"/.exec(answer.body)?.[1])
    expect(names).toEqual(['a', 'n', 'b', 'c', 'd', 'a'])
  })

  it.each<[string, string, string]>([
    ['a list', '', ''],
    ['a compressed list', '', 'Accept-Encoding: gzip\r\n'],
    ['a compressed list with Connection: close', '', 'Accept-Encoding: gzip\r\nConnection: close\r\n'],
    ['the end of a watch', '?watch=1&resourceVersion=0', ''],
    ['the end of a watch with Connection: close', '?watch=1&resourceVersion=0', 'Connection: close\r\n'],
  ])('sends %s in full to a client that half-closes after its request', async (_what, query, more) => {
    const socket = connect({ port: served.port, host: '127.0.0.1', allowHalfOpen: true })
    socket.end(`GET ${MAPS}${query} HTTP/1.1\r\n${HOST}${more}\r\n`)
    let text = ''
    for await (const chunk of socket) text += (chunk as Buffer).toString('latin1')
    expect(readAnswer(text)).toMatchObject({ answer: { status: 'HTTP/1.1 200 OK' }, rest: '' })
  })

  it('closes idle connections before any client sees a restart', async () => {
    const [idle, other] = [0, 1].map(() => connect(served.port, '127.0.0.1').resume())
    const told: string[] = []
    const heard = (socket: Socket, event: string, what: string): Promise<void> =>
      new Promise((resolve) => socket.once(event, () => resolve(void told.push(what))))
    await Promise.all([idle!, other!].map((socket) => heard(socket, 'connect', 'connected')))
    const ended = heard(idle!, 'end', 'idle one ended')
    const answered = heard(other!, 'data', 'restarted')
    other!.write(`POST /_freshread/restart HTTP/1.1\r\n${HOST}\r\n`)
    await Promise.all([ended, answered])
    expect(told.slice(2)).toEqual(['idle one ended', 'restarted'])
    for (const socket of [idle!, other!]) socket.destroy()
  })

  it('cancels a response when its client disconnects', async () => {
    served.server.control.freeze()
    const socket = connect(served.port, '127.0.0.1')
    socket.write(`GET ${MAPS}?watch=1&resourceVersion=0 HTTP/1.1\r\n${HOST}\r\n`)
    await expect.poll(async () => (await served.server.control.state()).watches).toBe(1)
    socket.destroy()
    await expect.poll(async () => (await served.server.control.state()).watches).toBe(0)
    served.server.control.thaw()
  })
})

describe('bytes after a complete request', () => {
  const BODY = '{"gracePeriodSeconds":0}'
  const MAP = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }

  async function open(): Promise<{ server: KubeServer; socket: Socket }> {
    const { server, port, close } = await serve({ port: 0 })
    onTestFinished(close)
    await server.load(MAP)
    expectWarning(/ignored the bytes after the end of \w+ \/api\/v1/)
    return { server, socket: connect({ port, host: '127.0.0.1' }) }
  }

  it.each([
    ['a body without Content-Length', `\r\n${BODY}`],
    ['such a body after Connection: close', `Connection: close\r\n\r\n${BODY}`],
    ['a body that exceeds its Content-Length', `${JSON_TYPE}Content-Length: 2\r\n\r\n{}${BODY}`],
  ])('do not change its response, and close the connection: %s', async (_, rest) => {
    const { socket } = await open()
    socket.write(`DELETE ${MAPS}/a HTTP/1.1\r\n${HOST}${rest}`)
    expect(readAnswer(await readAll(socket))).toMatchObject({
      answer: { status: 'HTTP/1.1 200 OK', headers: { connection: 'close' }, body: expect.stringContaining('Success') },
      rest: '',
    })
  })

  it('let a watch continue, and close the connection after it', async () => {
    const { server, socket } = await open()
    socket.write(`GET ${MAPS}?watch=true HTTP/1.1\r\n${HOST}\r\n`)
    await once(socket, 'readable')
    const warn = vi.spyOn(console, 'warn')
    onTestFinished(() => warn.mockRestore())
    socket.write(BODY)
    await expect.poll(() => warn).toHaveBeenCalled()
    socket.write(BODY)
    let received = ''
    socket.on('data', (chunk) => (received += String(chunk)))
    await server.load({ ...MAP, metadata: { name: 'later' } })
    await expect.poll(() => received).toContain('later')
    server.control.dropWatches()
    await once(socket, 'close')
    expect(warn).toHaveBeenCalledOnce()
  })
})

describe('a burst of requests', () => {
  /** Starts a stub server. `most` returns the peak number of requests that it received in one event loop iteration. */
  async function counting(options: Pick<ServeOptions, 'tls'>): Promise<{ port: number; most: () => number }> {
    let [now, most] = [0, 0]
    const fake: Pick<KubeServer, 'handle' | 'onRestart'> = {
      handle: async () => {
        most = Math.max(most, ++now)
        setImmediate(() => (now = 0))
        return { status: 200, headers: {} }
      },
      onRestart: () => () => undefined,
    }
    const { port, close } = await serve({ ...options, server: fake as KubeServer })
    onTestFinished(close)
    return { port, most: () => most }
  }

  it('over HTTP/1.1 yields to the event loop after each request', async () => {
    const { port, most } = await counting({})
    const answers = await talk(port, [`GET /a HTTP/1.1\r\n${HOST}\r\n`.repeat(50)], 50)
    expect([answers.length, most()]).toEqual([50, 1])
  })

  it('over HTTP/2 yields after a few requests', async () => {
    const { port, most } = await counting({ tls: true })
    const session = connectHttp2(`https://127.0.0.1:${port}`, { rejectUnauthorized: false })
    const streams = Array.from({ length: 50 }, () => session.request({ ':path': '/a' }).resume())
    await Promise.all(streams.map((stream) => once(stream, 'close')))
    expect(most()).toBeLessThan(20)
    session.close()
  })
})

describe('socket writes', () => {
  afterEach(() => void vi.restoreAllMocks())

  it('send headers and body together, and send all events of one tick together as one HTTP chunk', async () => {
    const large = 'x'.repeat(300_000)
    const turns = [['a', 'bc', 'd'], [large], ['e', 'f']]
    let [sent, next] = [0, 0]
    const bytes = (text: string): Uint8Array => new TextEncoder().encode(text)
    const write = (sink: BodySink): void => {
      const turn = turns[next++]
      if (turn === undefined) return sink.end()
      let left = turn.length
      const onSent = (): void => {
        sent++
        if (--left === 0) setImmediate(() => write(sink))
      }
      for (const text of turn) sink.write(bytes(text), onSent)
    }
    const body: BodyStream = { start: write, drain: () => undefined, cancel: () => undefined }
    const fake = {
      handle: async ({ path }: { path: string }) => ({
        status: 200,
        headers: {},
        body: path === '/a' ? bytes('a') : body,
      }),
      onRestart: () => () => undefined,
    }
    const { port, close } = await serve({ server: fake as unknown as KubeServer })
    const writes = countWrites(port)
    expect(await talk(port, [`GET /a HTTP/1.1\r\n${HOST}\r\n`])).toMatchObject([{ body: 'a' }])
    expect(writes()).toBe(1)
    const [answer] = await talk(port, [`GET /b HTTP/1.1\r\n${HOST}\r\n`])
    const chunks = ['4\r\nabcd', `${large.length.toString(16)}\r\n${large}`, '2\r\nef', '0\r\n']
    expect(answer!.body).toBe(`${chunks.join('\r\n')}\r\n`)
    expect(sent).toBe(6)
    // Three batches, the first with the headers, and the end.
    expect(writes()).toBe(1 + 4)
    await close()
  })
})

describe('pathPrefix', () => {
  it('mounts the API, control routes, redirects and WebSockets under the prefix', async () => {
    const { url, port, kubeconfig, close } = await serve({ pathPrefix: '/api/kubernetes/' })
    onTestFinished(close)
    const origin = `http://127.0.0.1:${port}`
    expect(url).toBe(`${origin}/api/kubernetes`)
    expect(kubeconfig).toContain(url)
    for (const path of ['', MAPS, '/_freshread/state']) expect((await fetch(url + path)).status).toBe(200)
    for (const outside of [origin + MAPS, `${url}x${MAPS}`]) {
      expect(await (await fetch(outside)).text()).toBe('404 page not found: the API is served under /api/kubernetes\n')
    }
    const redirect = await fetch(`${url}/_freshread`, { redirect: 'manual' })
    expect(redirect.headers.get('location')).toBe('/api/kubernetes/_freshread/')
    const [event] = await once(new WebSocket(`${url}/api/v1/namespaces?watch=1`, { origin }), 'message')
    expect(JSON.parse(String(event))).toMatchObject({ type: 'ADDED' })
  })

  it.each(['k8s', '//k8s', '/a b', '/a?b', '/a/../b'])('rejects %s', async (pathPrefix) => {
    await expect(serve({ pathPrefix })).rejects.toThrow('option pathPrefix must be a URL path')
  })
})
