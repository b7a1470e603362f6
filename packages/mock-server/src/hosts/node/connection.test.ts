import { once } from 'node:events'
import { connect as connectHttp2 } from 'node:http2'
import { connect, type Socket } from 'node:net'
import * as fc from 'fast-check'
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { countWrites } from '../../../test/count-writes.ts'
import type { KubeServer } from '../../server/kube-server.ts'
import type { BodySink, BodyStream } from '../../apiserver/endpoints/wire/message.ts'
import { serve, type ServedKubeServer, type ServeOptions } from '../http.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'
const HOST = 'Host: localhost\r\n'
const JSON_TYPE = 'Content-Type: application/json\r\n'

interface Answer {
  readonly status: string
  readonly headers: Readonly<Record<string, string>>
  readonly body: string
}

/** Reads the first answer off a text; undefined while it is not whole. */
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

/** Sends these pieces, each in a packet of its own, over one connection, and reads so many answers. */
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

/** What of an answer does not differ from time to time, nor between Node's way and ours. */
function same({ status, headers, body }: Answer): object {
  const { date, connection, 'keep-alive': _, 'audit-id': id, ...rest } = headers
  // Each write has its own.
  const text = body.replaceAll(/"(uid|creationTimestamp|time)":"[^"]*"/g, '')
  return { status, rest, text, date: date !== undefined, id: id !== undefined, last: connection === 'close' }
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

  it.each<[string, string]>([
    ['an object', `GET ${MAPS}/a HTTP/1.1\r\n${HOST}\r\n`],
    ['a list that is streamed', `GET ${MAPS} HTTP/1.1\r\n${HOST}\r\n`],
    [
      'a list whose headers are no ASCII',
      `GET ${MAPS} HTTP/1.1\r\n${HOST}Origin: http://localhost\r\nAccess-Control-Request-Headers: \xc3\xa9\r\n\r\n`,
    ],
    ['a compressed list', `GET ${MAPS} HTTP/1.1\r\n${HOST}accept-ENCODING:\t gzip \r\n\r\n`],
    ['what is not there', `GET ${MAPS}/%C3%A4?x=%zz HTTP/1.1\r\n${HOST}Accept: */*\r\nX-Empty:\r\n\r\n`],
    ['a delete without a body', `DELETE ${MAPS}/none HTTP/1.1\r\n${HOST}\r\n`],
    ['a write, and its warnings', post('{"metadata":{"name":"n"},"\xc4\x80":1}')],
    ['a body that is no JSON', post('{')],
    ['an empty body', post('')],
    ['a header twice', `GET ${MAPS}/a HTTP/1.1\r\n${HOST}Accept: text/html\r\nAccept: application/json\r\n\r\n`],
    ['a chunked body', `${post('').split('Content-Length')[0]}Transfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n`],
    ['another name', `GET /api HTTP/1.1\r\nHost: evil.example\r\n\r\n`],
    ['a page of another origin', `GET /api HTTP/1.1\r\n${HOST}Origin: https://evil.example\r\n\r\n`],
    ['a page of this machine', `GET /api HTTP/1.1\r\n${HOST}Origin: http://localhost:3000\r\n\r\n`],
    ['no name', `GET /api HTTP/1.1\r\n\r\n`],
    ['no HTTP', `GET /api\r\nx\r\n\r\n`],
    ['a space in a header’s name', `GET /api HTTP/1.1\r\n${HOST}a b: c\r\n\r\n`],
  ])('answers %s as Node’s own server does', async (_what, request) => {
    const [whole] = await talk(served.port, [request])
    // A head in two pieces is left to Node.
    const [split] = await talk(served.port, [request.slice(0, 9), request.slice(9)])
    expect(same(whole!)).toEqual(same(split!))
  })

  it('answers all who close their direction after several requests, however they came', async () => {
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

  it('answers in order whoever does not wait, and bodies in pieces', async () => {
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
    ['a compressed list by Node’s server', '', 'Accept-Encoding: gzip\r\nConnection: close\r\n'],
    ['the end of a watch', '?watch=1&resourceVersion=0', ''],
    ['the end of a watch by Node’s server', '?watch=1&resourceVersion=0', 'Connection: close\r\n'],
  ])('sends %s whole to who closes its own direction after the request', async (_what, query, more) => {
    const socket = connect({ port: served.port, host: '127.0.0.1', allowHalfOpen: true })
    socket.end(`GET ${MAPS}${query} HTTP/1.1\r\n${HOST}${more}\r\n`)
    let text = ''
    for await (const chunk of socket) text += (chunk as Buffer).toString('latin1')
    expect(readAnswer(text)).toMatchObject({ answer: { status: 'HTTP/1.1 200 OK' }, rest: '' })
  })

  it('ends idle connections before anyone hears of a restart', async () => {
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

  it('gives an answer up whose client has gone', async () => {
    served.server.control.freeze()
    const socket = connect(served.port, '127.0.0.1')
    socket.write(`GET ${MAPS}?watch=1&resourceVersion=0 HTTP/1.1\r\n${HOST}\r\n`)
    await expect.poll(async () => (await served.server.control.state()).watches).toBe(1)
    socket.destroy()
    await expect.poll(async () => (await served.server.control.state()).watches).toBe(0)
    served.server.control.thaw()
  })
})

describe('who asks for much at once', () => {
  /** Puts a server on a port that notes how many requests it was given in a turn of the event loop, at most. */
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

  it.each([
    ['', ''],
    ['Node’s way', 'TE: trailers\r\n'],
  ])('over HTTP/1.1 leaves others their turn after each request %s', async (_, more) => {
    const { port, most } = await counting({})
    const answers = await talk(port, [`GET /a HTTP/1.1\r\n${HOST}${more}\r\n`.repeat(50)], 50)
    expect([answers.length, most()]).toEqual([50, 1])
  })

  it('over HTTP/2 leaves others their turn after a few', async () => {
    const { port, most } = await counting({ tls: true })
    const session = connectHttp2(`https://127.0.0.1:${port}`, { rejectUnauthorized: false })
    const streams = Array.from({ length: 50 }, () => session.request({ ':path': '/a' }).resume())
    await Promise.all(streams.map((stream) => once(stream, 'close')))
    expect(most()).toBeLessThan(20)
    session.close()
  })
})

describe('what is written to a connection', () => {
  afterEach(() => void vi.restoreAllMocks())

  it('leaves in one piece: an answer with its headers, and all events of a turn, each as a chunk', async () => {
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
    const chunks = [
      '1\r\na',
      '2\r\nbc',
      '1\r\nd',
      `${large.length.toString(16)}\r\n${large}`,
      '1\r\ne',
      '1\r\nf',
      '0\r\n',
    ]
    expect(answer!.body).toBe(`${chunks.join('\r\n')}\r\n`)
    expect(sent).toBe(6)
    // The headers, three turns, and the end.
    expect(writes()).toBe(1 + 5)
    await close()
  })
})

describe('any request', () => {
  const taken: object[] = []
  const server: Pick<KubeServer, 'handle' | 'onRestart'> = {
    handle: async ({ method, path, query, headers, body }) => {
      taken.push({ method, path, query, headers, body: body && String(body) })
      return { status: 200, headers: {} }
    },
    onRestart: () => () => undefined,
  }
  /** One of the good ones, and now and then one of the bad. */
  const mostly = (good: readonly string[], ...bad: readonly string[]): fc.Arbitrary<string> =>
    fc.oneof({ weight: 30, arbitrary: fc.constantFrom(...good) }, { weight: 1, arbitrary: fc.constantFrom(...bad) })
  const text = (...parts: readonly fc.Arbitrary<string>[]): fc.Arbitrary<string> =>
    fc.tuple(...parts).map((all) => all.join(''))
  const end = mostly(['\r\n'], '\n', '\r', '\r\r\n', '\rX', '\r\n\r\n', '')
  const colon = mostly([': ', ':', ':\t ', ':   '], ' : ', '', ':\r\n ')
  const length = mostly(['0', '2', '02', '2 '], '+2', '-2', '2, 2', '0x2', '2 2', '1', '9', '', '9'.repeat(20))
  const field = fc.oneof(
    text(fc.constantFrom('Content-Length', 'content-length'), colon, length, end),
    text(fc.constantFrom('Connection', 'Proxy-Connection'), colon, fc.constantFrom('Keep-Alive', 'close', 'x'), end),
    text(fc.constant('Transfer-Encoding'), colon, mostly(['chunked', 'gzip, chunked'], 'identity', 'x'), end),
    text(fc.constantFrom('Expect: 100-continue', 'Upgrade: h2c', 'Trailer: x', 'TE: trailers', 'Host: a'), end),
    text(
      mostly(['Accept', 'X', 'x', 'Cookie', '__proto__', "!#$%&'*+.^`|~-"], 'a b', 'a ', ' a', '', '\xfc', 'a\0'),
      colon,
      mostly(['', 'a', 'a, b', 'a ', '\xe4\xa0', 'a\tb'], 'a\0', 'a\x7f', 'a\rb', 'a\nb'),
      end,
    ),
  )
  const request = text(
    mostly(['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'HEAD', 'OPTIONS'], 'get', 'PRI', '\r\nGET', ' GET', 'X'),
    mostly([' '], '  ', '\t'),
    mostly(['/a', '/a?b#c', '/a##"<>{}|\\^`?', '//a', 'http://localhost/a'], '/\xe4', '/\x7f', '/\0', '*', 'a', ''),
    mostly([' HTTP/1.1'], ' HTTP/1.0', ' HTTP/2.0', ' http/1.1', ' HTTP/1.1 ', ''),
    end,
    mostly([HOST], ''),
    fc.array(field, { maxLength: 3 }).map((fields) => fields.join('')),
    end,
    fc.constantFrom('', '', '{}', '2\r\n{}\r\n0\r\n\r\n'),
  )
  const LAST = `GET /last HTTP/1.1\r\n${HOST}Connection: close\r\n\r\n`

  it('is taken as Node’s own server takes it, in whatever pieces it comes', async () => {
    const { port, close } = await serve({ server: server as KubeServer })
    const send = async (...pieces: string[]): Promise<object[]> => {
      taken.length = 0
      await talk(port, [...pieces.filter((piece) => piece !== ''), LAST], Infinity)
      return [...taken]
    }
    await fc.assert(
      fc.asyncProperty(request, fc.nat({ max: 200 }), async (text, cut) => {
        // Node has what comes after a head in pieces.
        const expected = await send(text.slice(0, 1), text.slice(1))
        expect(await send(text)).toEqual(expected)
        expect(await send(text.slice(0, cut), text.slice(cut))).toEqual(expected)
      }),
      { seed: 1, numRuns: 120, examples: [[`GET /a HTTP/1.1\rX${HOST}\r\n`, 0]] },
    )
    await close()
  })
})
