import { Readable } from 'node:stream'
import * as undici from 'undici'
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import {
  POD,
  PODS,
  type RecordingServer,
  record,
  startRecordingServer,
  throttled,
  instantSession,
  pinnedSession,
} from '../../../test/support/stubs/recording-server.ts'
import { wrapFetch } from '../fetch/fetch.ts'
import { freshReadInterceptor } from './undici.ts'

let server: RecordingServer
beforeEach(async () => {
  server = await startRecordingServer()
  return server.close
})

const OBJECT = `${PODS}/a`
const PINNED = `${OBJECT}?resourceVersion=7`
const urlsOf = ({ requests }: RecordingServer) => requests.map(({ url }) => url)

async function send(dispatcher: undici.Dispatcher, options: object = {}) {
  const { statusCode, body } = await dispatcher.request({ method: 'GET', path: OBJECT, ...options })
  return [statusCode, await body.text()]
}

describe('undici', () => {
  const kinds = ['Client', 'Pool', 'RoundRobinPool'] as const

  it.each(kinds)("shares a %s's pins with its own cluster only", async (kind) => {
    const other = await startRecordingServer()
    onTestFinished(other.close)
    const session = instantSession({ plainReads: 'pin' })
    const interceptor = freshReadInterceptor(session)
    const connect = ({ url }: RecordingServer) => new undici[kind](url).compose(interceptor)
    const writer = connect(server)
    await send(writer, { method: 'PUT', body: '{}' })
    for (const reader of [writer, connect(server), connect(other)]) await send(reader)
    expect([urlsOf(server), urlsOf(other)]).toEqual([[OBJECT, PINNED, PINNED], [OBJECT]])
    expect(Object.keys(session.exportPins().servers)).toEqual([server.url, other.url])
  })

  it('needs an origin in the requests of a BalancedPool', async () => {
    const pool = new undici.BalancedPool(server.url).compose(freshReadInterceptor(await pinnedSession(server)))
    await expect(send(pool, { method: 'PUT', body: '{}' })).rejects.toThrow('the request has no origin')
    await send(pool, { origin: server.url })
    expect(urlsOf(server)).toEqual([PINNED])
  })

  it.each(['MockAgent', 'MockPool'])('retries through a %s', async (kind) => {
    const agent = new undici.MockAgent()
    agent.disableNetConnect()
    const pool = agent.get(server.url)
    pool.intercept({ path: OBJECT }).reply(429, '', { headers: { 'retry-after': '1' } })
    pool.intercept({ path: OBJECT }).reply(200, 'mocked')
    const dispatcher = (kind === 'MockAgent' ? agent : pool).compose(freshReadInterceptor(instantSession()))
    expect(await send(dispatcher, kind === 'MockAgent' ? { origin: server.url } : {})).toEqual([200, 'mocked'])
  })

  it("refuses a Request whose dispatcher undici 6's clone() would drop", async () => {
    const request = Object.assign(new Request(server.url + OBJECT), { [Symbol('dispatcher')]: {} })
    await expect(instantSession().fetch(request)).rejects.toThrow('undici is too old')
  })

  it('keeps pins apart when an inner interceptor hides the origin', async () => {
    const other = await startRecordingServer()
    onTestFinished(other.close)
    const deferred: undici.Dispatcher.DispatcherComposeInterceptor = (dispatch) => (options, handler) =>
      !!setImmediate(dispatch, options, handler)
    const interceptor = freshReadInterceptor(instantSession({ plainReads: 'pin' }))
    const pools = [server, other].map(({ url }) => new undici.Pool(url).compose(deferred, interceptor))
    await send(pools[0]!, { method: 'PUT', body: '{}' })
    for (const pool of pools) await send(pool)
    expect([urlsOf(server), urlsOf(other)]).toEqual([[OBJECT, PINNED], [OBJECT]])
  })

  it.each([
    ['a read', () => ({}), []],
    ['a write', () => ({ method: 'PUT', body: '{}' }), []],
    [
      'a streamed write',
      () => ({ method: 'PUT', body: Readable.from(['{}']), headers: { 'content-length': '2' } }),
      [],
    ],
    ['a throttled write', () => ({ method: 'PUT', body: '{}' }), [throttled]],
  ])('finishes %s that started before close()', async (_, options, replies) => {
    const run = (dispatcher: undici.Dispatcher) =>
      record(server, replies, () =>
        Promise.all([send(dispatcher, { origin: server.url, ...options() }), dispatcher.close()]),
      )
    const plain = await run(new undici.Agent())
    expect(plain).toHaveProperty('requests.length', 1)
    expect(await run(new undici.Agent().compose(freshReadInterceptor(instantSession())))).toEqual(plain)
  })

  it("sends a pinned Request and its retry through the Request's dispatcher", async () => {
    const dispatcher = new undici.Agent()
    const dispatch = vi.spyOn(dispatcher, 'dispatch')
    const fetch = wrapFetch(undici.fetch, await pinnedSession(server))
    server.replies.push(throttled)
    await fetch(new undici.Request(`${server.url}${OBJECT}?resourceVersion=0`, { dispatcher }))
    expect(dispatch.mock.calls.map(([{ path }]) => path)).toEqual([PINNED, PINNED])
  })
})

it('tracks a Pool by its own origin, whichever one a request names', async () => {
  const pool = new undici.Pool(server.url).compose(freshReadInterceptor(await pinnedSession(server)))
  await send(pool, { origin: 'http://kube.test' })
  expect(urlsOf(server)).toEqual([PINNED])
})

it('refuses to pin a Request whose dispatcher cannot be read', async () => {
  const dispatchers = new WeakMap<object, unknown>()
  class Opaque extends Request {
    constructor(url: string, { dispatcher }: { dispatcher?: object } = {}) {
      super(url)
      dispatchers.set(this, dispatcher)
    }
  }
  const warn = vi.fn()
  const transport = vi.fn(async (_input: unknown) => Response.json(POD))
  const fetch = wrapFetch(transport, instantSession({ warn }))
  const request = new Opaque(`${server.url}${OBJECT}?resourceVersion=0`)
  await fetch(request)
  expect(transport.mock.lastCall![0]).toBe(request)
  await fetch(server.url + OBJECT, { method: 'PUT' })
  await expect(fetch(request)).rejects.toThrow('omit the resourceVersion')
  expect(transport).toHaveBeenCalledTimes(2)
  await fetch(request, { freshRead: { pin: false } })
  await fetch(new Opaque(server.url + OBJECT))
  expect(transport).toHaveBeenCalledTimes(4)
  expect(warn).not.toHaveBeenCalled()
})
