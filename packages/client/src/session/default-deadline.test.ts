import { getEventListeners } from 'node:events'
import { FakeClock } from '@freshread/core/testing'
import { create } from 'axios'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { clientNodeSender } from '../../test/support/http-clients.ts'
import { PAUSES, pausableClock } from '../../test/support/pausable-clock.ts'
import { type Scripted, configMap, scriptedFetch } from '../../test/support/stubs/scripted.ts'
import { BASE, LIST, OBJECT } from '../../test/support/stubs/scripted-session.ts'
import { attachFreshRead } from '../adapters/axios/axios.ts'
import { httpLibraryOver } from '../adapters/client-node/fetch-library.ts'
import { freshReadHttpLibrary } from '../adapters/client-node/http-library.ts'
import { FreshReadSession, type SessionOptions, mayHaveBeenApplied, wrapFetch } from '../index.ts'

const HOUR_MS = 3_600_000
const POD = `${BASE}/api/v1/namespaces/default/pods/a`
const SILENT: Scripted = { after: HOUR_MS, body: {} }
const OK = configMap('a', '7')
const PATCH = { method: 'PATCH', body: '{}' }
const throttled = (seconds: number): Scripted => ({ status: 429, headers: { 'retry-after': String(seconds) } })

function setUp(script: Parameters<typeof scriptedFetch>[1], options: SessionOptions = {}) {
  const clock = new FakeClock(0)
  const { clock: pausable, pause } = pausableClock(clock)
  const session = new FreshReadSession({ clock: pausable, random: () => 0, warn() {}, share: true, ...options })
  const server = scriptedFetch(clock, script)
  const transport = vi.fn(server.fetch)
  const http = create({ adapter: 'fetch', env: { fetch: transport } })
  attachFreshRead(http, session)
  const timed = (call: Promise<unknown>) =>
    call.catch((error: unknown) => error).then((result) => ({ result, ms: clock.now() }))
  async function finish(call: Promise<unknown>) {
    const ended = timed(call)
    await new Promise(setImmediate)
    await clock.step(2 * HOUR_MS)
    return ended
  }
  const times = () => server.sent.map(({ at }) => at)
  return { clock, pause, session, transport, http, fetch: wrapFetch(transport, session), timed, finish, times }
}

describe('without timeoutMs', () => {
  it.each([
    [OBJECT, {}],
    [LIST, {}],
    [OBJECT, PATCH],
    [`${POD}/status`, PATCH],
  ])('a silent request for %s with %o is aborted after two minutes', async (url, init) => {
    const { fetch, finish, transport } = setUp([SILENT])
    expect(await finish(fetch(url, init))).toMatchObject({ result: { name: 'TimeoutError' }, ms: 120_000 })
    expect(transport.mock.calls[0]![1]!.signal!.aborted).toBe(true)
  })

  it('axios gets its own kind of timeout, with the last failure as the cause', async () => {
    const { http, finish } = setUp([throttled(1), SILENT])
    const result = { isAxiosError: true, code: 'ECONNABORTED', cause: { message: expect.stringContaining('429') } }
    expect(await finish(http.get(OBJECT))).toMatchObject({ result, ms: 120_000 })
  })

  it.each(['/version', '/api/v1/pods'])("client-node's request for %s times out", async (path) => {
    const { session, transport, finish } = setUp([SILENT])
    const send = clientNodeSender(BASE, freshReadHttpLibrary(session, httpLibraryOver(transport)))
    expect(await finish(send({ method: 'GET', path }))).toMatchObject({ result: { name: 'TimeoutError' }, ms: 120_000 })
  })

  it.each([
    [{ maxWaitMs: 30_000 }, 120_000],
    [{ maxWaitMs: 90_000 }, 150_000],
    [{ waitForServerMs: 300_000 }, 360_000],
  ])('with %o, the deadline is %d ms', async (options, ms) => {
    const { fetch, finish } = setUp([SILENT], options)
    expect(await finish(fetch(OBJECT))).toMatchObject({ ms })
  })

  it.each([{}, { timeoutMs: 120_000 }, { maxConcurrentWrites: 1 }])(
    'with %o, a write whose transport ignores the signal frees its object',
    async (options) => {
      const { fetch, finish, transport } = setUp([{ status: 404, body: {} }, OK], options)
      transport.mockReturnValueOnce(new Promise(() => {}))
      expect(mayHaveBeenApplied((await finish(fetch(OBJECT, PATCH))).result)).toBe(true)
      expect(await finish(fetch(OBJECT, PATCH))).toMatchObject({ result: { status: 200 } })
    },
  )

  it.each([
    `${LIST}?watch=true`,
    `${POD}/log`,
    `${POD}/proxy/poll`,
    `${BASE}/apis/example.com/v1/machines/a/console`,
    `${BASE}/api/v1/users`,
    `${BASE}/version`,
  ])('a request for %s is not interrupted', async (url) => {
    const { fetch, finish } = setUp([SILENT])
    expect(await finish(fetch(url))).toMatchObject({ result: { status: 200 }, ms: HOUR_MS })
  })

  it.each([`${LIST}?watch=true`, `${POD}/log`, `${BASE}/api/v1/users`])('the waits of %s end by 105 s', async (url) => {
    const { fetch, finish } = setUp([throttled(5)])
    expect(await finish(fetch(url))).toMatchObject({ result: { status: 429 }, ms: 105_000 })
  })

  it('a streamed upload is not interrupted', async () => {
    const { fetch, finish } = setUp([SILENT])
    const upload = fetch(OBJECT, { method: 'PUT', body: new ReadableStream(), duplex: 'half' } as RequestInit)
    expect(await finish(upload)).toMatchObject({ result: { status: 200 }, ms: HOUR_MS })
  })

  it("a request with axios's timeout is not interrupted", async () => {
    const { http, finish } = setUp([SILENT])
    expect(await finish(http.get(OBJECT, { timeout: 600_000 }))).toMatchObject({ result: { status: 200 } })
  })

  it.each([
    ['fetch', HOUR_MS],
    ['an axios stream', HOUR_MS],
    ['axios', 120_000],
  ])("a list's slow download through %s ends after %d ms", async (client, ms) => {
    const { clock, fetch, http, transport, finish } = setUp([])
    const body = new ReadableStream({ start: (stream) => void clock.setTimeout(() => stream.close(), HOUR_MS) })
    transport.mockResolvedValue(new Response(body, { headers: { 'content-type': 'application/json' } }))
    const call = client === 'fetch' ? fetch(LIST) : http.get(LIST, client === 'axios' ? {} : { responseType: 'stream' })
    expect(await finish(call)).toMatchObject({ ms })
  })

  it("a caller's signal keeps no listener, and the clock no timer", async () => {
    const { clock, fetch, http } = setUp([OK])
    const { signal } = new AbortController()
    await fetch(OBJECT, { signal })
    await fetch(OBJECT, { ...PATCH, signal })
    await fetch(LIST, { signal })
    await http.get(OBJECT, { signal })
    expect(getEventListeners(signal, 'abort')).toEqual([])
    expect(clock.pendingTimers).toBe(0)
  })

  it('fake timers neither see nor fire the deadline', async () => {
    vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    const { promise, resolve } = Promise.withResolvers<Response>()
    const response = wrapFetch(() => promise, new FreshReadSession())(OBJECT)
    await vi.advanceTimersByTimeAsync(1)
    expect(vi.getTimerCount()).toBe(0)
    await vi.advanceTimersByTimeAsync(HOUR_MS)
    resolve(Response.json(OK.body))
    expect((await response).status).toBe(200)
  })
})

describe('with maxConcurrentWrites', () => {
  it('the first wait is outside the deadline', async () => {
    const { fetch, finish } = setUp([{ ...OK, after: 900 }], { maxConcurrentWrites: 1 })
    const writes = Array.from({ length: 200 }, (_, index) => fetch(`${OBJECT}${index}`, PATCH))
    const { result, ms } = await finish(Promise.all(writes))
    expect((result as Response[]).filter(({ ok }) => ok)).toHaveLength(200)
    expect(ms).toBe(180_000)
  })

  it("a retry's wait is inside it, and ends with the last response", async () => {
    const { fetch, http, finish } = setUp([throttled(1), SILENT], { maxConcurrentWrites: 1, waitForServerMs: 0 })
    const retried = fetch(OBJECT, PATCH)
    await new Promise(setImmediate)
    void http.patch(`${LIST}/b`, {}, { timeout: 600_000 })
    const { result, ms } = await finish(retried)
    expect({ result, ms }).toMatchObject({ result: { status: 429 }, ms: 105_000 })
    expect(mayHaveBeenApplied(result)).toBe(false)
  })
})

describe.each(PAUSES)('after a %s', (kind) => {
  it('a retry still gets 15 s', async () => {
    const { clock, pause, fetch, finish } = setUp([throttled(5), { ...OK, after: 14_000 }])
    const write = fetch(OBJECT, PATCH)
    await clock.step(1000)
    pause(kind, 600_000)
    expect(await finish(write)).toMatchObject({ result: { status: 200 } })
  })

  it.each([
    [134_000, { status: 200 }],
    [136_000, { name: 'TimeoutError' }],
  ])('an attempt in flight that needs %d ms ends with %o', async (after, result) => {
    const { clock, pause, fetch, finish } = setUp([{ ...OK, after }])
    const write = fetch(OBJECT, PATCH)
    await clock.step(1000)
    pause(kind, 600_000)
    expect(await finish(write)).toMatchObject({ result })
  })
})

describe('the followers of a shared read', () => {
  it.each(['fetch', 'axios'])('from a silent server time out with its leader, through %s', async (client) => {
    const { clock, fetch, http, timed, times } = setUp([SILENT])
    const calls = []
    for (let index = 0; index < 20; index++) {
      calls.push(timed((client === 'fetch' ? fetch : http.get)(`${OBJECT}?resourceVersion=0`)))
      await new Promise(setImmediate)
      await clock.step(10)
    }
    await clock.step(HOUR_MS)
    const result = client === 'fetch' ? { name: 'TimeoutError' } : { isAxiosError: true, code: 'ECONNABORTED' }
    for (const call of calls) expect(await call).toMatchObject({ result, ms: 120_000 })
    expect(times()).toEqual([0])
  })

  it('start over if they have time when its retry has hung', async () => {
    const { clock, fetch, timed, transport } = setUp([throttled(40), SILENT, OK])
    const leader = timed(fetch(OBJECT))
    await clock.step(10_000)
    const early = timed(fetch(OBJECT))
    await clock.step(20_000)
    const late = timed(fetch(OBJECT))
    await clock.step(HOUR_MS)
    expect(await leader).toMatchObject({ result: { name: 'TimeoutError' }, ms: 120_000 })
    expect(await early).toMatchObject({ result: { name: 'TimeoutError' }, ms: 120_000 })
    expect(await late).toMatchObject({ result: { status: 200 }, ms: 120_000 })
    expect(transport.mock.calls[1]![1]!.signal!.aborted).toBe(true)
  })

  it("wait for the leader's last Retry-After together, or take its 429", async () => {
    const { clock, fetch, session, timed, times } = setUp([throttled(60), throttled(50), OK])
    const delays: number[] = []
    session.on('wait', ({ delayMs }) => delays.push(delayMs))
    const calls = [timed(fetch(OBJECT))]
    for (const pauseMs of [4000, 20_000, 1000]) {
      await clock.step(pauseMs)
      calls.push(timed(fetch(OBJECT)))
    }
    await clock.step(HOUR_MS)
    expect(await Promise.all(calls)).toMatchObject([
      { result: { status: 429 }, ms: 60_000 },
      { result: { status: 429 }, ms: 60_000 },
      { result: { status: 200 }, ms: 110_000 },
      { result: { status: 200 }, ms: 110_000 },
    ])
    expect(times()).toEqual([0, 60_000, 110_000])
    expect(delays).toEqual([60_000, 50_000])
  })

  it('wait for an outage no longer than other calls', async () => {
    const { clock, fetch, timed } = setUp([{ broken: true }])
    void timed(fetch(OBJECT))
    await clock.step(10_100)
    const follower = timed(fetch(OBJECT))
    await clock.step(HOUR_MS)
    expect((await follower).ms).toBe(70_100)
  })
})

it("does not limit the retries of a log that axios buffers by the session's timeoutMs", async () => {
  const clock = new FakeClock()
  const server = scriptedFetch(clock, [throttled(8), { body: 'line' }])
  const http = create({ adapter: 'fetch', env: { fetch: server.fetch } })
  attachFreshRead(http, new FreshReadSession({ clock, timeoutMs: 5000 }))
  const log = http.get(`${POD}/log`)
  await vi.waitFor(() => expect(clock.pendingTimers).toBe(1))
  await clock.step(20_000)
  expect(await log).toMatchObject({ status: 200 })
})
