import { FakeClock } from '@freshread/core/testing'
import { AxiosError, create } from 'axios'
import axiosRetry from 'axios-retry'
import { describe, expect, it, onTestFinished } from 'vitest'
import { CACHED_OBJECT, LIST, OBJECT, setup } from '../../test/support/stubs/scripted-session.ts'
import { NOT_YET, type Scripted, configMap, configMapList, scriptedFetch } from '../../test/support/stubs/scripted.ts'
import { attachFreshRead } from '../adapters/axios/axios.ts'
import { wrapFetch } from '../adapters/fetch/fetch.ts'
import { freshReadInterceptor } from '../adapters/undici/undici.ts'
import { FreshReadSession } from './fresh-read-session.ts'
import { triesOf } from '../failures/history.ts'
import type { SessionOptions } from './options.ts'
import { mayHaveBeenApplied } from '../failures/write-outcome.ts'

const CLOSED = { code: 'ERR_CLIENT_CLOSED' }
const PATCH = { method: 'PATCH', body: '{}' }
const OK = configMap('a', '7')
const SLOW: Scripted = { ...OK, after: 10_000 }
const THROTTLED: Scripted = {
  status: 429,
  headers: { 'retry-after': '5' },
  body: { kind: 'Status', code: 429, reason: 'TooManyRequests' },
}

const start = (script: Scripted[], options: SessionOptions = {}) => setup(script, { ...options })
const errorOf = (call: Promise<unknown>): Promise<Error> =>
  call.then(
    () => expect.unreachable('The call succeeded'),
    (error: unknown) => error as Error,
  )

describe('a waiting call', () => {
  it('rejects with its last failure as the cause, and leaves no timer', async () => {
    const { fetch, clock, session, queries } = start([THROTTLED])
    const call = errorOf(fetch(OBJECT, PATCH))
    await clock.step(100)
    await session.close()
    const error = await call
    expect(error).toBeInstanceOf(TypeError)
    expect(error).toMatchObject({ ...CLOSED, cause: { message: 'The server responded with 429' } })
    expect(triesOf(error)).toMatchObject([{ status: 429 }])
    expect(mayHaveBeenApplied(error)).toBe(false)
    expect(clock.pendingTimers).toBe(0)
    expect(queries()).toHaveLength(1)
  })

  it('may have been applied if an earlier attempt may have been', async () => {
    const { fetch, clock, session } = start([{ broken: true }])
    const call = errorOf(fetch(OBJECT, { ...PATCH, freshRead: { idempotent: true } }))
    await clock.step(10)
    await session.close()
    expect(await call).toMatchObject(CLOSED)
    expect(mayHaveBeenApplied(await call)).toBe(true)
  })

  it.each([
    ['order', OBJECT, {}],
    ['limit', `${LIST}/b`, { maxConcurrentWrites: 1 }],
  ])('leaves the queue %s at once, while the write before it delivers its result', async (_, url, options) => {
    const { fetch, clock, session, queries } = start([SLOW], options)
    const first = fetch(OBJECT, PATCH)
    const queued = errorOf(fetch(url, PATCH))
    await clock.step(100)
    void session.close()
    expect(await queued).toMatchObject(CLOSED)
    expect(await queued).not.toHaveProperty('cause')
    await clock.step(10_000)
    expect((await first).status).toBe(200)
    expect(queries()).toHaveLength(1)
  })

  it('leaves the line of lists at once', async () => {
    const { fetch, clock, session } = start([OK, NOT_YET])
    const list = (selector: string) => errorOf(fetch(`${LIST}?resourceVersion=0&labelSelector=${selector}`))
    const queues: unknown[] = []
    session.on('wait', ({ queue }) => queues.push(queue))
    await fetch(OBJECT, PATCH)
    list('a').catch(() => {})
    await clock.step(4500)
    const queued = list('b')
    await clock.step(10)
    expect(queues).toContain('list')
    await session.close()
    expect(await queued).toMatchObject(CLOSED)
  })

  it('stops probing if it is a held write', async () => {
    const { fetch, clock, session, queries } = start([{ status: 502 }])
    const read = errorOf(fetch(OBJECT))
    await clock.step(100)
    const write = errorOf(fetch(OBJECT, PATCH))
    await clock.step(3000)
    await session.close()
    const sent = queries()
    expect(await read).toMatchObject(CLOSED)
    expect(await write).toMatchObject(CLOSED)
    await clock.step(120_000)
    expect(queries()).toEqual(sent)
  })

  it('ends with the result "aborted"', async () => {
    const { fetch, clock, session } = start([THROTTLED])
    const results: string[] = []
    session.on('end', ({ result }) => results.push(result))
    const calls = [errorOf(fetch(OBJECT)), errorOf(fetch(OBJECT, PATCH))]
    await clock.step(100)
    await Promise.all([session.close(), ...calls])
    expect(results).toEqual(['aborted', 'aborted'])
  })

  it('gets its own error among thousands, even if it shares a read, and Node prints no warning', async () => {
    const { fetch, clock, session } = start([THROTTLED])
    const warnings: Error[] = []
    const onWarning = (warning: Error): void => void warnings.push(warning)
    process.on('warning', onWarning)
    onTestFinished(() => void process.off('warning', onWarning))
    const calls = Array.from({ length: 2000 }, (_, i) => errorOf(fetch(OBJECT, i % 2 ? PATCH : {})))
    await clock.step(100)
    await session.close()
    const errors = await Promise.all(calls)
    await clock.step(0)
    expect(new Set(errors).size).toBe(2000)
    expect(new Set(errors.map((error) => Reflect.get(error, 'code')))).toEqual(new Set([CLOSED.code]))
    expect(warnings).toEqual([])
  })
})

describe('a later call', () => {
  it('rejects without a request, and close() can be called again', async () => {
    const { fetch, session, queries } = start([OK])
    await session.close()
    await session.close()
    session.clear()
    const error = await errorOf(fetch(OBJECT, PATCH))
    expect(error).toMatchObject({ ...CLOSED, message: expect.stringContaining('create a new session') })
    expect(mayHaveBeenApplied(error)).toBe(false)
    await expect(fetch(OBJECT)).rejects.toMatchObject(CLOSED)
    expect(queries()).toEqual([])
  })

  it('passes through if it has another URL', async () => {
    const { fetch, session } = start([OK])
    await session.close()
    expect((await fetch('https://example.test/users', PATCH)).status).toBe(200)
  })

  it('is not dispatched by undici', async () => {
    const session = new FreshReadSession()
    const dispatched: unknown[] = []
    const dispatch = freshReadInterceptor(session)(
      (...[options]: [object, object]) => !!dispatched.push(options),
      new URL(OBJECT).origin,
    )
    await session.close()
    const error = await new Promise((resolve) => {
      const handler = { onResponseError: (_: unknown, failure: Error) => resolve(failure) }
      dispatch({ method: 'DELETE', path: new URL(OBJECT).pathname }, handler)
    })
    expect(error).toMatchObject(CLOSED)
    expect(dispatched).toEqual([])
  })
})

describe('an attempt in flight', () => {
  it('delivers a failure that would have been retried', async () => {
    const { fetch, clock, session, events } = start([{ ...THROTTLED, after: 500 }])
    const call = fetch(OBJECT)
    await clock.step(100)
    await session.close()
    await clock.step(400)
    expect((await call).status).toBe(429)
    expect(events).not.toContain('wait')
  })

  it('delivers its own result, instead of dropping its pin', async () => {
    const { fetch, clock, session, queries } = setup([OK, SLOW], { fallback: 'unpin' })
    await fetch(OBJECT, PATCH)
    const call = fetch(CACHED_OBJECT)
    await clock.step(100)
    await session.close()
    await clock.step(10_000)
    expect((await call).status).toBe(200)
    expect(queries()).toEqual(['PATCH ', '?resourceVersion=7'])
  })

  it('gives a custom fetch no signal without a deadline', async () => {
    const session = new FreshReadSession({ timeoutMs: Infinity })
    const signals: unknown[] = []
    const fetch = wrapFetch(async (_: unknown, init?: RequestInit) => {
      signals.push(init?.signal)
      return Response.json(configMapList('7').body)
    }, session)
    await fetch(LIST)
    await fetch(OBJECT, PATCH)
    expect(signals).toEqual([undefined, undefined])
  })

  it('delays close() until it has ended, if it is a write', async () => {
    const { fetch, clock, session } = start([SLOW])
    const order: string[] = []
    session.on('response', () => order.push('response'))
    const write = fetch(OBJECT, PATCH)
    await clock.step(100)
    const closing = session.close().then(() => order.push('closed'))
    await Promise.all([closing, write, clock.step(10_000)])
    expect(order).toEqual(['response', 'closed'])
  })

  it('delays close() by a second of real time at most, although nobody steps the clock [slow]', async () => {
    const { fetch, clock, session } = start([SLOW])
    let hasEnded = false
    void fetch(OBJECT, PATCH).finally(() => (hasEnded = true))
    await clock.step(100)
    await session.close()
    expect(hasEnded).toBe(false)
  })
})

describe('axios-retry', () => {
  it.each([
    ['waiting', THROTTLED, CLOSED],
    ['in flight', { ...THROTTLED, after: 500 }, { status: 429 }],
  ])('does not repeat a call that was %s, even after detach()', async (_, response, expected) => {
    const clock = new FakeClock(0)
    const session = new FreshReadSession({ clock })
    const server = scriptedFetch(clock, [response])
    const http = create({ adapter: 'fetch', env: { fetch: server.fetch } })
    axiosRetry(http, { retries: 3, retryCondition: () => true, retryDelay: () => 0 })
    const detach = attachFreshRead(http, session)
    const call = errorOf(http.delete(OBJECT))
    await clock.step(100)
    void session.close()
    detach()
    await clock.step(400)
    expect(await call).toBeInstanceOf(AxiosError)
    expect(await call).toMatchObject(expected)
    expect(server.sent).toHaveLength(1)
  })
})
