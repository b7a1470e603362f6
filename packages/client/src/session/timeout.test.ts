import { getEventListeners } from 'node:events'
import { inspect } from 'node:util'
import { FakeClock } from '@freshread/core/testing'
import { type AxiosRequestConfig, create, isAxiosError } from 'axios'
import axiosRetry from 'axios-retry'
import { describe, expect, it, vi } from 'vitest'
import { allowWarning } from '../../../../test/setup/warnings.ts'
import { clientNodeSender } from '../../test/support/http-clients.ts'
import { NOT_YET, type Scripted, configMap, configMapList, scriptedFetch } from '../../test/support/stubs/scripted.ts'
import { attachFreshRead } from '../adapters/axios/axios.ts'
import { httpLibraryOver } from '../adapters/client-node/fetch-library.ts'
import { freshReadHttpLibrary } from '../adapters/client-node/http-library.ts'
import { wrapFetch } from '../adapters/fetch/fetch.ts'
import { KubeClient } from '../api/kube-client.ts'
import { FreshReadSession } from './fresh-read-session.ts'
import type { SessionOptions } from './options.ts'
import { mayHaveBeenApplied } from '../failures/write-outcome.ts'

const baseURL = 'https://cluster.test'
const LIST = `${baseURL}/api/v1/namespaces/default/configmaps`
const OBJECT = `${LIST}/a`
const LOG = `${baseURL}/api/v1/namespaces/default/pods/a/log`
const HOUR_MS = 3_600_000
const SILENT: Scripted = { after: HOUR_MS, body: {} }
const THROTTLED: Scripted = { status: 429, headers: { 'retry-after': '1' }, body: { kind: 'Status', code: 429 } }

function stalledResponse(): Response {
  const body = new ReadableStream({ start: (stream) => stream.enqueue(new TextEncoder().encode('{"items":[')) })
  return new Response(body, { headers: { 'content-type': 'application/json' } })
}

function setUp(options: SessionOptions, ...script: Parameters<typeof scriptedFetch>[1]) {
  const clock = new FakeClock(0)
  const session = new FreshReadSession({ clock, random: () => 0, ...options })
  const { fetch: transport, sent } = scriptedFetch(clock, script)
  const axiosOf = (config: AxiosRequestConfig = {}) =>
    create({ adapter: 'fetch', env: { fetch: transport }, ...config })
  const http = axiosOf()
  attachFreshRead(http, session)
  /** Returns the call's result or error, and the time at which it ended. */
  async function finish(call: Promise<unknown>) {
    const ended = call.catch((error: unknown) => error).then((result) => ({ result: result as Error, ms: clock.now() }))
    await new Promise(setImmediate)
    await clock.step(2 * HOUR_MS)
    return ended
  }
  return { clock, session, transport, sent, axiosOf, http, fetch: wrapFetch(transport, session), finish }
}

describe("a session's timeoutMs", () => {
  it('fails a silent fetch with a TimeoutError that names the path, but not the query', async () => {
    const { fetch, finish } = setUp({ timeoutMs: 5000 }, SILENT)
    const { result, ms } = await finish(fetch(`${OBJECT}?access_token=secret`))
    expect(ms).toBe(5000)
    expect(result.name).toBe('TimeoutError')
    expect(result.message).toBe('Timed out after 5000 ms waiting for GET /api/v1/namespaces/default/configmaps/a')
  })

  it.each([
    [false, 'ECONNABORTED'],
    [true, 'ETIMEDOUT'],
  ])('fails a silent axios call, with clarifyTimeoutError: %s, with the code %s', async (clarifyTimeoutError, code) => {
    const { http, finish } = setUp({ timeoutMs: 5000 }, SILENT)
    const { result } = await finish(http.get(OBJECT, { transitional: { clarifyTimeoutError } }))
    expect(isAxiosError(result)).toBe(true)
    expect(result).toMatchObject({ code, config: { url: OBJECT } })
  })

  it('includes retries, and gives the last failure as the cause, without credentials', async () => {
    const { http, finish } = setUp({ timeoutMs: 5000 }, THROTTLED, SILENT)
    const { result, ms } = await finish(http.get(OBJECT, { headers: { Authorization: 'Bearer secret' } }))
    expect(ms).toBe(5000)
    expect(String(result.cause)).toContain('429')
    expect(inspect(result.cause, { depth: null })).not.toContain('secret')
  })

  describe.each<[string, Scripted]>([
    ['a 503', { status: 503, body: 'no healthy upstream' }],
    ['a network error', { broken: true }],
  ])('after %s', (_, failure) => {
    // The failure lasts for over a minute, so the held write also sends lists and requests `/readyz`.
    it.each([
      ['at once', [failure]],
      ['late', [failure, { ...failure, after: 500 }]],
    ])('with probes that fail %s, the cause of a held write has no query', async (_when, script) => {
      allowWarning('new calls stop waiting')
      const options = { timeoutMs: 70_000, waitForServerMs: 120_000 } as const
      const { clock, session, transport, http, fetch, sent, finish } = setUp(options, ...script)
      const events: unknown[] = []
      session.on('response', ({ error }) => events.push(error))
      void http.get(OBJECT).catch(() => {})
      await new Promise(setImmediate)
      await clock.step(1000)
      const path = '/api/v1/namespaces/default/configmaps/c?token=secret'
      const send = clientNodeSender(baseURL, freshReadHttpLibrary(session, httpLibraryOver(transport)))
      const calls = [
        http.patch(OBJECT, {}, { params: { token: 'secret' } }),
        http.patch(`${LIST}/b?token=secret`, {}),
        send({ method: 'PATCH', path }),
        fetch(`${LIST}/d?token=secret`, { method: 'PATCH' }),
      ]
      const { result } = await finish(Promise.all(calls.map((call) => call.catch((error: unknown) => error))))
      expect(sent.filter(({ method }) => method === 'PATCH')).toEqual([])
      for (const { message, stack, cause } of result as unknown as Error[]) {
        expect(message).toContain('Timed out after 70000 ms')
        expect(cause).toBeDefined()
        const printed = inspect([message, stack, cause, events], { depth: null, showHidden: true })
        expect(printed + JSON.stringify(cause)).not.toContain('secret')
      }
    })
  })

  it('ends a transport that ignores its signal', async () => {
    const { session, finish } = setUp({ timeoutMs: 5000 })
    expect(await finish(wrapFetch(() => new Promise(() => {}), session)(OBJECT))).toMatchObject({ ms: 5000 })
  })

  it('frees the object of a hung write, which may have been applied', async () => {
    const { clock, fetch, finish } = setUp({ timeoutMs: 5000 }, SILENT, configMap('a', '7'))
    const hung = fetch(OBJECT, { method: 'PATCH' }).catch((error: unknown) => error)
    await clock.step(1000)
    expect(await finish(fetch(OBJECT, { method: 'PATCH' }))).toMatchObject({ result: { status: 200 } })
    expect(mayHaveBeenApplied(await hung)).toBe(true)
  })

  it('reports that an axios write in a queue was not applied, and names that queue', async () => {
    const { http, finish } = setUp({}, SILENT)
    http.patch(OBJECT).catch(() => {})
    const { result } = await finish(http.patch(OBJECT, undefined, { freshRead: { timeoutMs: 1000 } }))
    expect(mayHaveBeenApplied(result)).toBe(false)
    expect(result.message).toContain('waiting for an earlier write')
  })

  it('is not repeated by axios-retry', async () => {
    const { http, sent, finish } = setUp({ timeoutMs: 5000 }, SILENT)
    axiosRetry(http, { retryCondition: () => true, shouldResetTimeout: true })
    await finish(http.get(OBJECT))
    expect(sent).toHaveLength(1)
  })

  it.each([5000, 10_000, 30_000])('of %i ms lets a list under a frozen cache fall back in time', async (timeoutMs) => {
    allowWarning('a consistent read follows')
    const list = (url: URL) => (url.search ? NOT_YET : { ...configMapList('7'), after: 3000 })
    const { fetch, finish } = setUp({ timeoutMs }, configMap('a', '7'), list)
    await fetch(OBJECT, { method: 'PATCH' })
    expect(await finish(fetch(`${LIST}?resourceVersion=0`))).toMatchObject({ result: { status: 200 } })
  })

  it.each([`${LIST}?watch=true`, `${LOG}?follow=true`, LOG, `${baseURL}/api/v1/users`, `${baseURL}/health`])(
    'does not end %s through axios',
    async (url) => {
      const { http, finish } = setUp({ timeoutMs: 5000 }, SILENT)
      expect(await finish(http.get(url))).toMatchObject({ result: { status: 200 }, ms: HOUR_MS })
    },
  )

  it('limits the opening of a streamed watch', async () => {
    const { http, finish } = setUp({ timeoutMs: 5000 }, SILENT)
    expect(await finish(http.get(`${LIST}?watch=true`, { responseType: 'stream' }))).toMatchObject({ ms: 5000 })
  })

  it("limits client-node's discovery, with its retries", async () => {
    const { session, transport, finish } = setUp({ timeoutMs: 5000 }, THROTTLED, SILENT)
    const send = clientNodeSender(baseURL, freshReadHttpLibrary(session, httpLibraryOver(transport)))
    const ended = await finish(send({ method: 'GET', path: '/apis' }))
    expect(ended).toMatchObject({ result: { name: 'TimeoutError' }, ms: 5000 })
  })

  it.each(['/api/v1/namespaces/default/configmaps', '/api/v1/pods?resourceVersion=0', '/apis', '/version'])(
    'limits a stalled body of %s through client-node',
    async (path) => {
      const { session, finish } = setUp({ timeoutMs: 2000 })
      const signals: AbortSignal[] = []
      const library = httpLibraryOver(async (_, { signal }) => (signals.push(signal!), stalledResponse()))
      const send = clientNodeSender(baseURL, freshReadHttpLibrary(session, library))
      const ended = await finish(send({ method: 'GET', path }))
      expect(ended).toMatchObject({ result: { name: 'TimeoutError' }, ms: 2000 })
      expect(signals.map(({ aborted }) => aborted)).toEqual([true])
    },
  )

  it.each(['/api/v1/pods?watch=true', '/api/v1/namespaces/default/pods/a/log'])(
    'does not wait for the body of %s through client-node',
    async (path) => {
      const { session, finish } = setUp({ timeoutMs: 2000 })
      const library = httpLibraryOver(async () => stalledResponse())
      const send = clientNodeSender(baseURL, freshReadHttpLibrary(session, library))
      expect(await finish(send({ method: 'GET', path }))).toMatchObject({ result: { status: 200 }, ms: 0 })
    },
  )

  it('does not wait for the body of a list that a caller of fetch streams', async () => {
    const { session, finish } = setUp({ timeoutMs: 2000 })
    const fetch = wrapFetch(async () => stalledResponse(), session)
    expect(await finish(fetch(LIST))).toMatchObject({ result: { status: 200 }, ms: 0 })
  })

  it('does not raise maxWaitMs', async () => {
    const { fetch, finish } = setUp({ timeoutMs: 120_000, maxWaitMs: 2500 }, THROTTLED)
    expect((await finish(fetch(OBJECT))).ms).toBeLessThan(2500)
  })
})

describe("a request's timeoutMs", () => {
  it.each([
    [OBJECT, 9000, 9000],
    [OBJECT, Infinity, HOUR_MS],
    [`${baseURL}/health`, 9000, 9000],
    [`${LIST}?watch=true`, 9000, 9000],
  ])("for %s, %d replaces the session's", async (url, timeoutMs, ms) => {
    const { http, finish } = setUp({ timeoutMs: 5000 }, SILENT)
    expect(await finish(http.get(url, { freshRead: { timeoutMs } }))).toMatchObject({ ms })
  })

  it("leaves the session's maxWaitMs in force", async () => {
    const { fetch, finish } = setUp({ maxWaitMs: 0 }, THROTTLED, configMap('a', '7'))
    expect(await finish(fetch(OBJECT, { freshRead: { timeoutMs: 9000 } }))).toMatchObject({ result: { status: 429 } })
  })

  it("does not pass a Request's default referrer", async () => {
    const transport = vi.fn(async () => Response.json({}))
    await wrapFetch(transport, new FreshReadSession())(new Request(OBJECT))
    expect(transport).toHaveBeenCalledWith(
      expect.any(Request),
      expect.not.objectContaining({ referrer: 'about:client' }),
    )
  })

  it("keeps a Request's referrer", async () => {
    const transport = vi.fn(async (input, init) => Response.json(new Request(input, init).referrer))
    const request = new Request(OBJECT, { referrer: 'https://app.test/page' })
    const response = await wrapFetch(transport, setUp({}).session)(request, { freshRead: { timeoutMs: 9000 } })
    expect(await response.json()).toBe('https://app.test/page')
  })
})

it.each([0, -1, NaN, '5000' as never])('timeoutMs: %j throws, and says how to have no limit', async (timeoutMs) => {
  expect(() => new FreshReadSession({ timeoutMs })).toThrow('above 0, or Infinity')
  await expect(setUp({}).fetch(OBJECT, { freshRead: { timeoutMs } })).rejects.toThrow('above 0, or Infinity')
})

it.each([{ timeoutMs: Infinity }, { waitForServerMs: Infinity }])(
  'with %o, a silent call has no limit and no signal',
  async (options) => {
    const { session, clock } = setUp(options)
    const transport = vi.fn((_url, _init) => new Promise<Response>(() => {}))
    const onEnd = vi.fn()
    wrapFetch(transport, session)(OBJECT, { method: 'PATCH' }).then(onEnd, onEnd)
    await clock.step(HOUR_MS)
    expect(onEnd).not.toHaveBeenCalled()
    expect(transport.mock.calls[0]![1].signal).toBeUndefined()
  },
)

describe("with timeoutMs, the caller's signal", () => {
  it.each([undefined, new RangeError('left the page'), 'a string'])(
    "gives the error of plain axios's fetch adapter for the reason %s",
    async (reason) => {
      const { clock, http, axiosOf, finish } = setUp({ timeoutMs: 5000 }, SILENT)
      const stop = new AbortController()
      clock.setTimeout(() => stop.abort(reason), 1000)
      const plain = axiosOf()
        .get(OBJECT, { signal: stop.signal })
        .catch((error) => error)
      const { result } = await finish(http.get(OBJECT, { signal: stop.signal }))
      expect(result.constructor).toBe((await plain).constructor)
      expect(result.message).toBe((await plain).message)
    },
  )

  it.each([204, 205, 304])('leaves a %i intact, although Chromium gives it a body', async (status) => {
    const transport = async () => Object.defineProperty(new Response(''), 'status', { value: status })
    const init = { method: 'POST', signal: new AbortController().signal, freshRead: { timeoutMs: 5000 } }
    const fetch = wrapFetch(transport, setUp({}).session)
    for (const url of [`${baseURL}/save`, OBJECT]) expect((await fetch(url, init)).status).toBe(status)
  })

  it('rejects a fetch with its own reason', async () => {
    const { clock, fetch, finish } = setUp({ timeoutMs: 5000 }, SILENT)
    const stop = new AbortController()
    clock.setTimeout(() => stop.abort(), 1000)
    expect((await finish(fetch(OBJECT, { signal: stop.signal }))).result).toBe(stop.signal.reason)
  })

  it.each([`${LIST}?watch=true`, `${LOG}?follow=true`])('ends the body of %s, but the limit does not', async (url) => {
    const { clock, session } = setUp({ timeoutMs: 5000 })
    const transport = vi.fn(async (_url, _init) => new Response(new ReadableStream()))
    const stop = new AbortController()
    const response = await wrapFetch(transport, session)(url, { signal: stop.signal })
    const { signal } = transport.mock.calls[0]![1]
    await clock.step(HOUR_MS)
    expect(signal.aborted).toBe(false)
    stop.abort()
    expect(signal.aborted).toBe(true)
    // The signals stay linked only for as long as the caller holds the response.
    expect(response.bodyUsed).toBe(false)
  })

  it.each([OBJECT, LIST, LOG, `${LIST}?watch=true`])('keeps no listener once the body of %s is read', async (url) => {
    const { clock, fetch, http } = setUp({ timeoutMs: 5000 }, configMapList('7'))
    const { signal } = new AbortController()
    await (await fetch(url, { signal })).text()
    await http.get(url, { signal })
    expect(getEventListeners(signal, 'abort')).toEqual([])
    expect(clock.pendingTimers).toBe(0)
  })
})

describe.each([FreshReadSession, class Subclass extends FreshReadSession {}])('a KubeClient with a %o', (Session) => {
  it.each([
    { client: {}, call: {}, ms: 5000 },
    { client: { timeoutMs: 7000 }, call: {}, ms: 7000 },
    { client: { timeoutMs: 7000 }, call: { timeoutMs: 9000 }, ms: 9000 },
    { client: {}, call: { timeoutMs: Infinity }, ms: HOUR_MS },
  ])("with $client and $call ends after $ms ms, if the session's timeoutMs is 5000", async ({ client, call, ms }) => {
    const { clock, transport, finish } = setUp({}, SILENT)
    const session = new Session({ clock, timeoutMs: 5000 })
    const kube = new KubeClient({ baseURL, fetch: transport, session, ...client })
    expect(await finish(kube.resource('v1', 'nodes').get('a', call))).toMatchObject({ ms })
  })
})

it('a timeoutMs outside freshRead causes a warning', async () => {
  const warnings: string[] = []
  const { http } = setUp({ warn: (message) => warnings.push(message) }, configMap('a', '7'))
  await http.get(OBJECT, { timeoutMs: 5000 } as AxiosRequestConfig)
  expect(warnings).toEqual([
    'FreshRead: ignoring the request option "timeoutMs"; pass it as { freshRead: { timeoutMs: … } }',
  ])
})

it("the error for a call's timeoutMs of the wrong type names that option", async () => {
  const kube = new KubeClient({ baseURL, fetch: setUp({}).transport })
  await expect(kube.resource('v1', 'nodes').get('a', { timeoutMs: '50' as never })).rejects.toThrow('"timeoutMs" must')
})

it("a derived client's new session inherits timeoutMs", async () => {
  const { clock, session, transport, finish } = setUp({ timeoutMs: 5000 }, SILENT)
  const kube = new KubeClient({ baseURL, fetch: transport, session }).with({ session: new FreshReadSession({ clock }) })
  expect(await finish(kube.resource('v1', 'nodes').get('a'))).toMatchObject({ ms: 5000 })
})
