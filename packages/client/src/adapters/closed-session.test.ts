// Closes a session at a random moment among concurrent calls, through each HTTP client. The server is a stub, because the
// checker must know the fate of every attempt.
import { FakeClock } from '@freshread/core/testing'
import { KubernetesObjectApi, ServerConfiguration, createConfiguration } from '@kubernetes/client-node'
import { AxiosError, create } from 'axios'
import axiosRetry from 'axios-retry'
import * as fc from 'fast-check'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { describe, expect, it, vi } from 'vitest'
import {
  type Send,
  axiosSender,
  clientNodeSender,
  fetchSender,
  kubeClientSender,
} from '../../test/support/http-clients.ts'
import { BASE } from '../../test/support/stubs/scripted-session.ts'
import { NOT_YET, configMap, configMapList, scriptedFetch } from '../../test/support/stubs/scripted.ts'
import { attachFreshRead } from './axios/axios.ts'
import { httpLibraryOver } from './client-node/fetch-library.ts'
import { freshReadHttpLibrary } from './client-node/http-library.ts'
import { wrapFetch } from './fetch/fetch.ts'
import type { DispatchHandler, DispatchOptions } from './undici/attempt.ts'
import { freshReadInterceptor } from './undici/undici.ts'
import { KubeClient } from '../api/kube-client.ts'
import { type Clock, delay } from '../lib/clock.ts'
import { FreshReadSession } from '../session/fresh-read-session.ts'
import type { SessionOptions } from '../session/options.ts'
import { mayHaveBeenApplied } from '../failures/write-outcome.ts'

type Fetch = (input: string | URL | Request, init?: RequestInit) => Promise<Response>

const MAPS = '/api/v1/namespaces/default/configmaps'
const MAX_LATENCY_MS = 4000
const DRAIN_MS = 1000

const CLIENTS: Record<string, { connect(session: FreshReadSession, fetch: Fetch): Send; errorClass: unknown }> = {
  fetch: { connect: (session, fetch) => fetchSender(BASE, wrapFetch(fetch, session)), errorClass: TypeError },
  axios: {
    connect(session, fetch) {
      const http = create({ baseURL: BASE, adapter: 'fetch', env: { fetch, Request: null as never } })
      attachFreshRead(http, session)
      return axiosSender(http)
    },
    errorClass: AxiosError,
  },
  undici: { connect: (session, fetch) => fetchSender(BASE, undiciFetch(session, fetch)), errorClass: Error },
  'client-node': {
    connect: (session, fetch) => clientNodeSender(BASE, freshReadHttpLibrary(session, httpLibraryOver(fetch))),
    errorClass: Error,
  },
  KubeClient: {
    connect: (session, fetch) => kubeClientSender(new KubeClient({ baseURL: BASE, fetch, session })),
    errorClass: Error,
  },
}

/** Calls the interceptor as undici does, on a dispatcher that sends with `fetch`. */
function undiciFetch(session: FreshReadSession, fetch: Fetch) {
  const dispatch = freshReadInterceptor(session)(
    ({ method, path, body }: DispatchOptions, handler: DispatchHandler) => {
      const ended = new AbortController()
      const controller = { abort: (reason: unknown) => ended.abort(reason), pause() {}, resume() {} }
      const respond = async (response: Response): Promise<void> => {
        handler.onResponseStart!(controller, response.status, Object.fromEntries(response.headers))
        handler.onResponseData!(controller, Buffer.from(await response.text()))
        handler.onResponseEnd!(controller, {})
      }
      handler.onRequestStart!(controller, undefined)
      const send = (): Promise<Response> => fetch(BASE + path, { method, signal: ended.signal })
      const response = body ? buffer(body as Readable).then(send) : send()
      response.then(respond, (error: Error) => handler.onResponseError!(controller, error))
      return true
    },
    undefined,
  )
  return (url: string, { method = 'GET', signal }: RequestInit = {}, options?: object): Promise<Response> =>
    new Promise((resolve, reject) => {
      dispatch(
        { origin: BASE, method, path: url.slice(BASE.length), ...options },
        {
          onRequestStart: (controller) => signal?.addEventListener('abort', () => controller.abort(signal.reason)),
          onResponseStart: (_, status) => resolve(new Response('{}', { status })),
          onResponseError: (_, error) => reject(error),
        },
      )
    })
}

const time = (max: number) => fc.oneof(fc.constant(0), fc.integer({ min: 0, max }))
const programs = fc.record({
  options: fc.constantFrom<SessionOptions>(
    { waitForServerMs: 0 },
    { maxConcurrentWrites: 1, share: true },
    { timeoutMs: 20_000 },
    { fallback: 'unpin', share: true },
    {},
  ),
  calls: fc.array(
    fc.record({
      verb: fc.constantFrom('write', 'write', 'get', 'list'),
      name: fc.constantFrom('a', 'b'),
      idempotent: fc.boolean(),
      startMs: time(8000),
      abortAfterMs: fc.option(time(8000), { freq: 2 }),
    }),
    { minLength: 1, maxLength: 10, size: 'max' },
  ),
  /** The results of successive requests. The list repeats. */
  results: fc.array(
    fc.record({
      kind: fc.constantFrom('ok', 'ok', 'throttled', 'behind', 'refused', 'reset', 'gateway'),
      latencyMs: time(MAX_LATENCY_MS),
    }),
    { minLength: 1, maxLength: 6 },
  ),
  closeMs: time(10_000),
})

type Program = typeof programs extends fc.Arbitrary<infer T> ? T : never
type Kind = Program['results'][number]['kind']

interface Attempt {
  readonly isWrite: boolean
  readonly isProbe: boolean
  /** Identifies a write's call, or the reads that may share the request. */
  readonly key: string
  readonly kind: Kind
  state: 'open' | 'ended' | 'aborted'
}

function respond(kind: Kind, url: URL, version: number): Response {
  const failure = (code: string): Error =>
    new TypeError('fetch failed', { cause: Object.assign(new Error(code), { code, syscall: 'connect' }) })
  const retryAfter = { 'retry-after': '2' }
  if (kind === 'refused') throw failure('ECONNREFUSED')
  if (kind === 'reset') throw new TypeError('fetch failed', { cause: new Error('ECONNRESET') })
  if (kind === 'gateway') return new Response('Bad Gateway', { status: 502 })
  if (kind === 'throttled') return Response.json({ kind: 'Status', code: 429 }, { status: 429, headers: retryAfter })
  if (kind === 'behind' && Number(url.searchParams.get('resourceVersion')) > 0)
    return Response.json(NOT_YET.body, { status: 504, headers: retryAfter })
  const name = url.pathname.slice(MAPS.length + 1)
  return Response.json((name ? configMap(name, `${version}`) : configMapList(`${version}`)).body)
}

const keyOf = ({ pathname, searchParams }: URL): string => searchParams.get('fieldManager') ?? pathname

async function check(client: string, { options, calls, results, closeMs }: Program): Promise<number> {
  const isAdapter = client !== 'KubeClient'
  const clock = new FakeClock(0)
  const timers = new Set<unknown>()
  const sessionClock: Clock = {
    now: () => clock.now(),
    setTimeout(callback, ms) {
      const handle = clock.setTimeout(() => timers.delete(handle) && callback(), ms)
      timers.add(handle)
      return handle
    },
    clearTimeout: (handle) => timers.delete(handle),
  }
  const session = new FreshReadSession({ clock: sessionClock, random: () => 0.5, warn: () => {}, ...options })
  const attempts: Attempt[] = []
  const send = CLIENTS[client]!.connect(session, async (input, init) => {
    const url = new URL(input as string)
    const { kind, latencyMs } = results[attempts.length % results.length]!
    const isProbe = /freshread-probe|readyz/.test(url.href)
    const attempt: Attempt = { isWrite: init?.method === 'PATCH', isProbe, key: keyOf(url), kind, state: 'open' }
    const version = attempts.push(attempt) + 10
    attempt.state = await delay(clock, latencyMs, init?.signal).then(
      () => 'ended' as const,
      () => 'aborted' as const,
    )
    init?.signal?.throwIfAborted()
    return respond(kind, url, version)
  })

  let isClosed = false
  const runs = calls.map(({ verb, name, idempotent, startMs, abortAfterMs }, index) => {
    const isWrite = verb === 'write'
    const query = isWrite ? `fieldManager=${index}` : 'resourceVersion=0'
    const path = `${MAPS}${verb === 'list' ? '' : `/${name}`}?${query}`
    const caller = abortAfterMs === null ? undefined : new AbortController()
    const run = {
      key: keyOf(new URL(BASE + path)),
      isWrite,
      caller,
      state: 'unstarted',
      isLate: false,
      error: undefined as { code?: unknown } | undefined,
    }
    const start = (): void => {
      const request = isWrite ? { method: 'PATCH', body: {}, idempotent } : { method: 'GET' }
      run.state = 'running'
      run.isLate = isClosed
      void send({ ...request, path, signal: caller?.signal })
        .then((response) => response.text())
        .catch((error: object) => void (run.error = error))
        .finally(() => (run.state = 'ended'))
      if (caller) clock.setTimeout(() => caller.abort(), abortAfterMs!)
    }
    clock.setTimeout(start, startMs)
    return run
  })
  const open = (): Attempt[] => attempts.filter(({ state }) => state === 'open')
  const attemptsOf = ({ key }: { key: string }): Attempt[] =>
    attempts.filter((each) => each.key === key && !each.isProbe)

  await clock.step(closeMs)
  const sent = attempts.length
  const writesInFlight = open().filter(({ isWrite }) => isWrite)
  const closedAt = performance.now()
  let drained: { open: Attempt[]; realMs: number } | undefined
  isClosed = true
  void session.close().then(() => {
    drained = { open: open().filter(({ isWrite }) => isWrite), realMs: performance.now() - closedAt }
  })
  await clock.step(0)

  const waiting = runs.filter(
    (run) => run.state === 'running' && !attemptsOf(run).some(({ state }) => state === 'open'),
  )
  expect(waiting, 'only a call with an attempt in flight continues').toEqual([])
  expect(
    open().filter(({ isProbe }) => isProbe),
    'probes stop',
  ).toEqual([])
  if (open().length === 0) expect(timers.size, 'only attempts in flight have timers').toBe(0)
  if (!open().some(({ isWrite }) => isWrite)) expect(drained, 'close() waits for writes only').toBeDefined()

  await clock.step(MAX_LATENCY_MS)
  expect(drained, 'close() resolves when the writes have ended').toBeDefined()
  // On a busy machine, the second can pass first.
  if (drained!.realMs < DRAIN_MS - 10) expect(drained!.open, 'close() waits for every write').toEqual([])
  expect(runs.filter(({ state }) => state === 'running')).toEqual([])
  expect(timers.size, 'no timer is left').toBe(0)

  await clock.step(16_000)
  expect(attempts.slice(sent), 'nothing is sent after close()').toEqual([])

  const rejected = runs.filter(({ error }) => error?.code === 'ERR_CLIENT_CLOSED')
  expect(new Set(rejected.map(({ error }) => error)).size, 'each call has its own error').toBe(rejected.length)
  for (const run of runs) {
    if (run.isLate) expect(rejected, 'a later call rejects').toContain(run)
    if (isAdapter && writesInFlight.some(({ key }) => key === run.key)) {
      expect(rejected, 'a write in flight delivers its result').not.toContain(run)
      if (!run.caller) expect(attemptsOf(run).at(-1)!.state).toBe('ended')
    }
  }
  for (const run of rejected) {
    expect(run.error).toBeInstanceOf(CLIENTS[client]!.errorClass)
    if (!run.isWrite) continue
    const own = attemptsOf(run)
    const isInDoubt = own.some(({ kind }) => kind !== 'throttled' && kind !== 'refused')
    if (isAdapter || isInDoubt) expect(mayHaveBeenApplied(run.error)).toBe(isInDoubt)
    if (isAdapter && own.length > 0) expect(run.error).toHaveProperty('cause')
  }
  return rejected.filter(({ isLate }) => !isLate).length
}

it.each(Object.keys(CLIENTS))('after session.close(), nothing is sent or left waiting through %s', async (client) => {
  let endedWaits = 0
  const property = fc.property(programs, async (program) => void (endedWaits += await check(client, program)))
  await fc.assert(property, { numRuns: 60 })
  expect(endedWaits).toBeGreaterThan(10)
})

it("session.close() ends the retries of client-node's discovery request", async () => {
  const clock = new FakeClock(0)
  const session = new FreshReadSession({ clock })
  const server = scriptedFetch(clock, [{ status: 429, headers: { 'retry-after': '5' }, body: { kind: 'Status' } }])
  const send = CLIENTS['client-node']!.connect(session, server.fetch)
  const call = send({ method: 'GET', path: '/apis' }).catch((error: unknown) => error)
  await clock.step(100)
  await session.close()
  expect(await call).toMatchObject({ code: 'ERR_CLIENT_CLOSED' })
  expect(server.sent).toHaveLength(1)
})

describe('an axios call that waits for its own retry during close() and detach()', () => {
  function start() {
    const clock = new FakeClock(0)
    const session = new FreshReadSession({ clock })
    const { fetch, sent } = scriptedFetch(clock, [{ status: 409, body: { kind: 'Status' } }])
    const http = create({ baseURL: BASE, adapter: 'fetch', env: { fetch, Request: null as never } })
    const detach = attachFreshRead(http, session)
    return { http, sent, tearDown: () => session.close().then(detach) }
  }

  it.each([false, true])('rejects with axios-retry, if the next test attaches a session: %s', async (reattaches) => {
    const { http, sent, tearDown } = start()
    const attachNext = vi.fn().mockImplementationOnce(() => reattaches && attachFreshRead(http, new FreshReadSession()))
    axiosRetry(http, { retryCondition: () => true, onRetry: () => tearDown().then(attachNext) })
    await expect(http.delete(`${MAPS}/a`)).rejects.toMatchObject({ code: 'ERR_CLIENT_CLOSED', isAxiosError: true })
    expect(sent).toHaveLength(1)
  })

  it('continues with axios-retry for another URL', async () => {
    const { http, sent, tearDown } = start()
    axiosRetry(http, { retries: 1, retryCondition: () => true, onRetry: tearDown })
    await expect(http.delete('/orders/1')).rejects.toMatchObject({ status: 409 })
    expect(sent).toHaveLength(2)
  })

  it('rejects if the application resends its config', async () => {
    const { http, sent, tearDown } = start()
    const { config } = (await http.delete(`${MAPS}/a`).catch((error: unknown) => error)) as AxiosError
    await tearDown()
    await expect(http.request(config!)).rejects.toMatchObject({ code: 'ERR_CLIENT_CLOSED' })
    expect(sent).toHaveLength(1)
  })
})

it("reports a write as unsent if close() ends client-node's discovery, and sends no later discovery", async () => {
  const clock = new FakeClock(0)
  const session = new FreshReadSession({ clock })
  const { fetch, sent } = scriptedFetch(clock, [{ status: 429, headers: { 'retry-after': '5' }, body: {} }])
  const httpApi = freshReadHttpLibrary(session, httpLibraryOver(fetch))
  const api = new KubernetesObjectApi(createConfiguration({ baseServer: new ServerConfiguration(BASE, {}), httpApi }))
  const remove = (): Promise<unknown> =>
    api.delete({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }).catch((error: unknown) => error)
  const waiting = remove()
  await clock.step(100)
  await session.close()
  const errors = [await waiting, await remove()]
  expect(errors).toMatchObject([
    { code: 'ERR_CLIENT_CLOSED', cause: { message: 'The server responded with 429' } },
    { code: 'ERR_CLIENT_CLOSED' },
  ])
  expect(errors.map(mayHaveBeenApplied)).toEqual([false, false])
  expect(sent).toHaveLength(1)
})

it.each([
  ['another body', { first: 'a', later: 'b' }, false],
  ['the same body', { first: 'a', later: 'a' }, true],
  ['an earlier body of unknown length', { first: 'a', later: 'b', unsized: 'a' }, true],
  ['a later body of unknown length', { first: 'a', later: 'b', unsized: 'b' }, true],
  ['a body that is not JSON', { first: 'a', later: 'b', type: 'multipart/form-data' }, true],
])('after a 502 and close(), mayHaveBeenApplied of an undici POST with %s', async (_, given, expected) => {
  const { first, later, unsized, type } = { unsized: '', type: 'application/json', ...given }
  const session = new FreshReadSession({ clock: new FakeClock(0) })
  const fetch = undiciFetch(session, async () => new Response('Bad Gateway', { status: 502 }))
  const post = (name: string): Promise<unknown> => {
    const bytes = Buffer.from(JSON.stringify({ metadata: { name } }))
    const headers = { 'content-type': type, ...(name !== unsized && { 'content-length': `${bytes.length}` }) }
    return fetch(BASE + MAPS, { method: 'POST' }, { headers, body: Readable.from([bytes]) }).catch(
      (error: unknown) => error,
    )
  }
  expect(await post(first)).toMatchObject({ status: 502 })
  await session.close()
  const error = await post(later)
  expect(error).toMatchObject({ code: 'ERR_CLIENT_CLOSED' })
  expect(mayHaveBeenApplied(error)).toBe(expected)
})

it.each([false, true])(
  "mayHaveBeenApplied of a KubeClient's write after close(), with idempotent: %s",
  async (idempotent) => {
    const session = new FreshReadSession()
    const kube = new KubeClient({ baseURL: BASE, session, fetch: async () => Response.json({}) })
    await session.close()
    const error = await kube.request({ method: 'DELETE', path: `${MAPS}/a` }, { idempotent }).catch((e: unknown) => e)
    expect(error).toMatchObject({ code: 'ERR_CLIENT_CLOSED' })
    // An idempotent write may be the repetition of one that was applied.
    expect(mayHaveBeenApplied(error)).toBe(idempotent)
  },
)

it("a KubeClient with an open session continues over a closed session's interceptor", async () => {
  const clock = new FakeClock(0)
  const inner = new FreshReadSession({ clock })
  const server = scriptedFetch(clock, [configMap('a', '7')])
  const fetch = undiciFetch(inner, server.fetch)
  const session = new FreshReadSession({ clock })
  const kube = new KubeClient({ baseURL: BASE, session, fetch: (url, init) => fetch(url as string, init) })
  await inner.close()
  for (const method of ['GET', 'DELETE']) await kube.request({ method, path: `${MAPS}/a` })
  expect(server.sent.map(({ method }) => method)).toEqual(['GET', 'DELETE'])
})
