import { Readable } from 'node:stream'
import * as undici8 from 'undici'
import * as undici7 from 'undici-7'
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

async function send(dispatcher: undici8.Dispatcher, options: object = {}) {
  const { statusCode, body } = await dispatcher.request({ method: 'GET', path: OBJECT, ...options })
  return [statusCode, await body.text()]
}

describe.each([
  ['7', undici7 as unknown as typeof undici8],
  ['8', undici8],
])('undici %s', (_, undici) => {
  const kinds = (['Client', 'Pool', 'BalancedPool', 'RoundRobinPool'] as const).filter((kind) => kind in undici)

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

  it('keeps pins apart when an inner interceptor hides the origin', async () => {
    const other = await startRecordingServer()
    onTestFinished(other.close)
    const deferred: undici8.Dispatcher.DispatcherComposeInterceptor = (dispatch) => (options, handler) =>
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
    const run = (dispatcher: undici8.Dispatcher) =>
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
  const pool = new undici8.Pool(server.url).compose(freshReadInterceptor(await pinnedSession(server)))
  await send(pool, { origin: 'http://kube.test' })
  expect(urlsOf(server)).toEqual([PINNED])
})

it('sends a Request unchanged, with a warning, if its dispatcher cannot be read', async () => {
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
  await fetch(server.url + OBJECT, { method: 'PUT' })
  const request = new Opaque(`${server.url}${OBJECT}?resourceVersion=0`)
  await fetch(request)
  expect(transport.mock.lastCall![0]).toBe(request)
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('sent unpinned'))
})
