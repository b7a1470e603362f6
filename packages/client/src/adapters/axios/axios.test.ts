import { getEventListeners } from 'node:events'
import { FakeClock } from '@freshread/core/testing'
import axios, { AxiosError, create, type AxiosInstance, type AxiosRequestConfig } from 'axios'
import axiosRetry from 'axios-retry'
import { describe, expect, it } from 'vitest'
import { settle } from '../../../test/support/clusters/cluster.ts'
import {
  NOT_YET,
  type Scripted,
  configMap,
  configMapList,
  scriptedFetch,
} from '../../../test/support/stubs/scripted.ts'
import { triesOf } from '../../failures/history.ts'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import type { SessionOptions } from '../../session/options.ts'
import { attachFreshRead } from './axios.ts'

const LIST = '/api/v1/namespaces/default/configmaps'
const CACHED_OBJECT = `${LIST}/a?resourceVersion=0`
/** A failure then ends a call after its usual retries, and holds back no write. */
const NO_WAIT = { waitForServerMs: 0 }

interface Setup {
  readonly clock: FakeClock
  readonly session: FreshReadSession
  readonly instance: AxiosInstance
  readonly detach: () => void
  readonly paths: () => string[]
}

function setup(script: readonly Scripted[], config: AxiosRequestConfig = {}, options: SessionOptions = {}): Setup {
  const clock = new FakeClock(0)
  const session = new FreshReadSession({ clock, random: () => 0, share: true, warn: () => {}, ...options })
  const server = scriptedFetch(clock, script)
  const instance = create({
    baseURL: 'http://h',
    adapter: 'fetch',
    env: { fetch: server.fetch },
    ...config,
  } as AxiosRequestConfig)
  const detach = attachFreshRead(instance, session)
  return {
    clock,
    session,
    instance,
    detach,
    paths: () => server.sent.map(({ url }) => decodeURIComponent(url.replace('http://h', ''))),
  }
}

describe('attachFreshRead', () => {
  it('pins requests whose query is in params or in the URL', async () => {
    const { instance, paths } = setup([configMap('a', '7'), configMapList('7')], {}, { plainReads: 'pin' })
    await instance.post(LIST, { metadata: { name: 'a' } })
    const response = await instance.get(LIST, { params: { limit: 5, resourceVersion: '0' } })
    await instance.get(`${LIST}?limit=5`, { params: { labelSelector: 'a=b' } })
    expect(paths().slice(1)).toEqual([
      `${LIST}?resourceVersion=7&resourceVersionMatch=NotOlderThan`,
      `${LIST}?limit=5&labelSelector=a=b&resourceVersion=7&resourceVersionMatch=NotOlderThan`,
    ])
    expect(response.config).toMatchObject({
      url: LIST,
      baseURL: 'http://h',
      params: { limit: 5, resourceVersion: '0' },
    })
  })

  it('keeps the instance’s interceptors, whenever they were added', async () => {
    const seen: string[] = []
    const clock = new FakeClock(0)
    const server = scriptedFetch(clock, [configMap('a', '7'), NOT_YET, configMap('a', '8')])
    const instance = create({
      baseURL: 'http://h',
      adapter: 'fetch',
      env: { fetch: server.fetch },
    } as AxiosRequestConfig)
    instance.interceptors.request.use((config) => (seen.push('request before'), config))
    instance.interceptors.response.use((response) => (seen.push(`response ${response.status}`), response))
    attachFreshRead(instance, new FreshReadSession({ clock }))
    instance.interceptors.request.use(
      (config) => (seen.push('request after'), { ...config, headers: config.headers.set('x', 'y') }),
    )
    await instance.post(LIST, {})
    const read = instance.get(`${LIST}/a`)
    await clock.step(5000)
    expect((await read).data).toMatchObject({ metadata: { resourceVersion: '8' } })
    expect(seen).toEqual([
      'request after',
      'request before',
      'response 200',
      'request after',
      'request before',
      'response 200',
    ])
  })

  it('keeps validateStatus and transformResponse', async () => {
    const { instance, clock } = setup(
      [configMap('a', '7'), NOT_YET, { status: 404, body: { kind: 'Status', reason: 'NotFound' } }],
      { validateStatus: (status) => status < 500, transformResponse: [(text: string) => `<${text.length}>`] },
    )
    expect((await instance.post(LIST, {})).data).toMatch(/^<\d+>$/)
    const read = instance.get(`${LIST}/a`)
    await clock.step(4000)
    expect(await read).toMatchObject({ status: 404, data: expect.stringMatching(/^<\d+>$/) as string })
  })

  it('rejects with axios’ own errors, with the history of tries', async () => {
    const { instance, clock } = setup([configMap('a', '7'), NOT_YET], {}, { fallback: 'error', maxWaitMs: 5000 })
    await instance.post(LIST, {})
    const read = instance.get(CACHED_OBJECT).catch((error: unknown) => error)
    await clock.step(7000)
    const error = (await read) as AxiosError
    expect(error).toBeInstanceOf(AxiosError)
    expect(error.response).toMatchObject({ status: 504, data: { kind: 'Status', reason: 'Timeout' } })
    expect(error.config?.url).toBe(CACHED_OBJECT)
    expect(triesOf(error)).toHaveLength(2)
  })

  it('gives each of identical reads an answer of its own', async () => {
    const { instance, paths } = setup([configMapList('7')])
    const [a, b] = await Promise.all([instance.get<{ items: string[] }>(LIST), instance.get<{ items: string[] }>(LIST)])
    a.data.items.push('mine')
    expect(b.data.items).toEqual([])
    expect(paths()).toHaveLength(1)
  })

  it('gives each of identical reads a refusal of its own', async () => {
    const { instance, paths } = setup([{ status: 404, body: { kind: 'Status', reason: 'NotFound' } }])
    const [a, b] = await Promise.all(
      [1, 2].map(() => instance.get(`${LIST}/a`).catch((error: unknown) => error as AxiosError)),
    )
    expect(a).not.toBe(b)
    for (const error of [a, b]) expect(error).toMatchObject({ response: { status: 404, data: { reason: 'NotFound' } } })
    expect(paths()).toHaveLength(1)
  })

  it('keeps validateStatus and timeout of reads that would else be one', async () => {
    const { instance, paths } = setup([{ status: 404, body: { kind: 'Status' } }])
    const reads = await Promise.allSettled([
      instance.get(`${LIST}/a`),
      instance.get(`${LIST}/a`, { validateStatus: () => true }),
      instance.get(`${LIST}/a`, { timeout: 60_000 }),
    ])
    expect(reads.map(({ status }) => status)).toEqual(['rejected', 'fulfilled', 'rejected'])
    expect(paths()).toHaveLength(3)
  })

  it('shows a broken request as the caller wrote it, for whoever sends it again', async () => {
    const { instance, clock, paths } = setup([configMap('a', '7'), { broken: true }])
    await instance.post(LIST, {})
    const read = instance.get(LIST, { params: { resourceVersion: 0 } }).catch((error: unknown) => error)
    await clock.step(60_000)
    const { config } = (await read) as AxiosError
    expect(config).toMatchObject({ url: LIST, baseURL: 'http://h', params: { resourceVersion: 0 } })
    expect(paths().at(-1)).toContain('resourceVersion=7')
  })

  it('knows the errors of another copy of axios', async () => {
    let sent = 0
    const { instance, clock } = setup([], {
      adapter: async (config) => {
        if (sent++) return { status: 200, statusText: '', headers: {}, data: '{}', config }
        const response = { status: 429, statusText: '', headers: { 'retry-after': '1' }, data: 'slow down', config }
        throw Object.assign(new Error('429'), { isAxiosError: true, config, response })
      },
    })
    const read = instance.get(CACHED_OBJECT)
    await clock.step(1000)
    expect((await read).status).toBe(200)
    expect(sent).toBe(2)
  })

  it('refuses a second session on one instance, until the first comes off', () => {
    const { instance, detach, session } = setup([])
    expect(() => attachFreshRead(instance, session)).toThrow('already attached')
    expect(() => attachFreshRead(instance, new FreshReadSession())).toThrow(TypeError)
    detach()
    attachFreshRead(instance, session)()
  })

  it.each([
    [
      'signal',
      (): [AxiosRequestConfig, () => void] => {
        const controller = new AbortController()
        return [{ signal: controller.signal }, () => controller.abort()]
      },
    ],
    [
      'cancelToken',
      (): [AxiosRequestConfig, () => void] => {
        // oxlint-disable-next-line import/no-named-as-default-member -- its types know it only there
        const { CancelToken } = axios
        const source = CancelToken.source()
        return [{ cancelToken: source.token }, () => source.cancel('enough')]
      },
    ],
  ])('a wait ends at once with %s', async (_, make) => {
    const { instance, clock } = setup([configMap('a', '7'), NOT_YET])
    await instance.post(LIST, {})
    const [config, cancel] = make()
    const read = instance.get(`${LIST}/a`, config).catch((error: unknown) => error)
    await clock.step(3500)
    expect(clock.pendingTimers).toBe(1)
    cancel()
    for (let i = 0; i < 5; i++) await Promise.resolve()
    expect(clock.pendingTimers).toBe(0)
    expect(await read).toMatchObject({ name: 'CanceledError', code: 'ERR_CANCELED' })
  })

  it('does not retry axios’ own timeout', async () => {
    const { instance, paths } = setup([configMap('a', '7'), { ...configMap('a', '7'), after: 60_000 }])
    await instance.post(LIST, {})
    await expect(instance.get(`${LIST}/a`, { timeout: 20 })).rejects.toThrow('timeout of 20ms exceeded')
    expect(paths()).toHaveLength(2)
  })

  it('shares the allowance of axios-retry', async () => {
    for (const answer of [{ status: 503, body: '' }, { broken: true }]) {
      const { instance, clock, paths } = setup([answer], {}, NO_WAIT)
      axiosRetry(instance, { retries: 3, retryDelay: () => 0 })
      const read = instance.get(`${LIST}/a`).catch((error: unknown) => error)
      await clock.step(10_000)
      expect(await read).toBeInstanceOf(AxiosError)
      expect(paths()).toHaveLength(4)
      await expect(instance.put(`${LIST}/a`, {})).rejects.toThrow()
      expect(paths()).toHaveLength(5)
    }
  })

  it.each([
    ['post', { broken: true }, {}, 1],
    ['put', { status: 500, body: '' }, {}, 1],
    ['delete', { status: 502, body: '' }, {}, 1],
    ['put', { status: 500, body: '' }, { idempotent: false }, 1],
    ['put', { status: 500, body: '' }, { idempotent: true }, 4],
    ['put', { status: 409, body: '' }, {}, 3],
    ['get', { status: 500, body: '' }, {}, 4],
  ])('with axios-retry, sends a %s after %j with %j %d times', async (method, answer, freshRead, attempts) => {
    const { instance, clock, paths } = setup([answer], {}, NO_WAIT)
    axiosRetry(instance, { retries: 2, retryCondition: () => true })
    await expect(settle(clock, instance.request({ method, url: `${LIST}/a`, freshRead }))).rejects.toThrow()
    expect(paths()).toHaveLength(attempts)
  })

  it('lets axios-retry repeat a refused write, although an identical one is in doubt', async () => {
    const { instance, paths } = setup([{ broken: true }, { status: 409, body: '' }], {}, NO_WAIT)
    axiosRetry(instance, { retries: 2, retryCondition: () => true })
    for (const _ of [1, 2]) await expect(instance.post(LIST, {})).rejects.toThrow()
    expect(paths()).toHaveLength(4)
  })

  it('keeps its own retries after axios-retry has polled for another reason', async () => {
    const { instance, clock } = setup([
      ...Array.from({ length: 3 }, () => ({ status: 404, body: '' })),
      { status: 503, body: '' },
      configMap('a', '7'),
    ])
    axiosRetry(instance, { retries: 10, retryCondition: ({ response }) => response?.status === 404 })
    expect((await settle(clock, instance.get(`${LIST}/a`), 1)).status).toBe(200)
  })

  it('takes options for one request', async () => {
    const { instance, paths } = setup([configMap('a', '7')])
    await instance.post(LIST, {})
    await instance.get(`${LIST}/a`, { freshRead: { pin: false } })
    expect(paths()[1]).toBe(`${LIST}/a`)
  })

  it('comes off again', async () => {
    const { instance, detach, paths } = setup([configMap('a', '7')])
    await instance.post(LIST, {})
    detach()
    detach()
    await instance.get(`${LIST}/a`)
    expect(paths()[1]).toBe(`${LIST}/a`)
  })

  it('does not try again what axios refuses to send', async () => {
    const { instance, paths } = setup([configMap('a', '7')], { allowAbsoluteUrls: true })
    await expect(instance.get(`${LIST}/a`, { maxBodyLength: 1, data: 'xx', adapter: 'nope' as never })).rejects.toThrow(
      'nope',
    )
    expect(paths()).toHaveLength(0)
  })

  it('leaves no listener on a cancel token, and none on a signal', async () => {
    const { instance } = setup([configMapList('7')])
    // oxlint-disable-next-line import/no-named-as-default-member -- its types know it only there
    const { token } = axios.CancelToken.source()
    const { signal } = new AbortController()
    for (let i = 0; i < 5; i++) await instance.get(LIST, { cancelToken: token, signal })
    expect((token as unknown as { _listeners: unknown[] })._listeners).toHaveLength(0)
    expect(getEventListeners(signal, 'abort')).toEqual([])
  })

  it('understands what an adapter has parsed already', async () => {
    const answers = [configMap('a', '7').body, NOT_YET.body, configMap('a', '8').body]
    const asked: string[] = []
    const { instance, clock } = setup([], {
      adapter: async (config) => {
        asked.push(instance.getUri(config))
        const data = answers.shift()
        const status = data === NOT_YET.body ? 504 : 200
        return { status, statusText: '', headers: {}, data, config }
      },
      validateStatus: () => true,
    })
    await instance.post(LIST, {})
    const read = instance.get(CACHED_OBJECT)
    await clock.step(1000)
    expect((await read).data).toMatchObject({ metadata: { resourceVersion: '8' } })
    expect(asked.slice(1)).toEqual(Array(2).fill(`http://h${LIST}/a?resourceVersion=7`))
  })

  it('understands a blob', async () => {
    const { instance, clock, paths } = setup([configMap('a', '7'), NOT_YET, configMap('a', '8')], {
      responseType: 'blob',
    })
    await instance.post(LIST, {})
    const read = instance.get<Blob>(`${LIST}/a`)
    await clock.step(4000)
    expect(JSON.parse(await (await read).data.text())).toMatchObject({ metadata: { resourceVersion: '8' } })
    expect(paths()).toHaveLength(3)
  })

  it('reads pins out of binary answers', async () => {
    const { instance, paths } = setup([configMap('a', '7')])
    await instance.post(LIST, {}, { responseType: 'arraybuffer' })
    await instance.get(CACHED_OBJECT)
    expect(paths()[1]).toBe(`${LIST}/a?resourceVersion=7`)
  })
})
