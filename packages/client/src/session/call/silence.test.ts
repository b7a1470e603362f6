import { Agent, createServer } from 'node:http'
import { FakeClock } from '@freshread/core/testing'
import { type AxiosAdapter, AxiosError, type AxiosRequestConfig, create } from 'axios'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { listenOnLoopback } from '../../../../../test/support/net/listen.ts'
import { startRelay } from '../../../../../test/support/net/relay.ts'
import { attachFreshRead } from '../../adapters/axios/axios.ts'
import { wrapFetch } from '../../adapters/fetch/fetch.ts'
import { KubeClient } from '../../api/kube-client.ts'
import { FreshReadSession } from '../fresh-read-session.ts'
import type { SessionOptions } from '../options.ts'
import { RetryBudget } from '../retry/budget.ts'

const PODS = '/api/v1/namespaces/default/pods'

describe("a request that reaches axios's timeout", () => {
  /** Returns the times of the attempts, on a server that never responds. */
  async function timesOf(config: AxiosRequestConfig, options: SessionOptions = {}): Promise<number[]> {
    const clock = new FakeClock(0)
    const times: number[] = []
    const adapter: AxiosAdapter = (sent) => {
      times.push(clock.now())
      const error = new AxiosError(`timeout of ${sent.timeout}ms exceeded`, 'ECONNABORTED', sent)
      return new Promise((_, reject) => clock.setTimeout(() => reject(error), sent.timeout!))
    }
    const http = create({ baseURL: 'https://kube.test', adapter, timeout: 10_000 })
    attachFreshRead(http, new FreshReadSession({ clock, random: () => 0, warn() {}, ...options }))
    const failed = http.request({ url: PODS, ...config }).catch((error) => error)
    await clock.step(200_000)
    expect((await failed).code).toBe('ECONNABORTED')
    return times
  }

  const KNOWN = { servers: ['https://kube.test'] }

  it.each<[string, AxiosRequestConfig, SessionOptions?]>([
    ['a list', {}],
    ['a get', { url: `${PODS}/a/status` }],
    ['discovery', { url: '/apis' }, KNOWN],
  ])('is sent once more if it is %s', async (_, config, options) => {
    expect(await timesOf(config, options)).toEqual([0, 10_250])
  })

  it.each<[string, AxiosRequestConfig, SessionOptions?]>([
    ['a short timeout', { timeout: 7000 }],
    ['a timeout beyond waitForServerMs', { timeout: 60_000 }],
    ['waitForServerMs: 0', {}, { waitForServerMs: 0 }],
    ['an empty budget', {}, { retryBudget: new RetryBudget({ capacity: 0 }) }],
    ['a write', { method: 'post', freshRead: { idempotent: true } }],
    ['a watch', { params: { watch: 1 } }],
    ['a log', { url: `${PODS}/a/log` }],
    ['a proxied application', { url: `${PODS}/a/proxy/b` }],
    ["an application's route", { url: '/api/v1/users' }],
    ['/version', { url: '/version' }, KNOWN],
  ])('fails once with %s', async (_, config, options) => {
    expect(await timesOf(config, options)).toEqual([0])
  })
})

it.each(['a session', 'a KubeClient'])('axios with %s leaves all of its dead idle sockets', async (route) => {
  const server = createServer((_, response) => response.setHeader('content-type', 'application/json').end('{}'))
  const relay = await startRelay(await listenOnLoopback(server))
  const httpAgent = new Agent({ keepAlive: true })
  onTestFinished(() => void (vi.useRealTimers(), relay.close(), server.close(), httpAgent.destroy()))
  const http = create({ baseURL: `http://127.0.0.1:${relay.port}`, httpAgent, proxy: false, timeout: 50_000 })
  const session = new FreshReadSession({ random: () => 0, share: false })
  if (route === 'a session') attachFreshRead(http, session)
  const kube = new KubeClient({ axios: http, session })
  const get = () => (route === 'a session' ? http.get(`${PODS}/a`) : kube.request({ method: 'GET', path: `${PODS}/a` }))
  await Promise.all([get(), get(), get()])

  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance', 'Date'] })
  const waiting = new Promise((resolve) => session.once('wait', resolve))
  const [sent, read] = [relay.dropTraffic(), get()]
  await sent
  await vi.advanceTimersByTimeAsync(50_000)
  await waiting
  await vi.advanceTimersByTimeAsync(250)
  await read
  expect(relay.connections).toHaveLength(4)
})

describe("a held write's silent probe through fetch", () => {
  async function checksOf(options: SessionOptions = {}) {
    const clock = new FakeClock(0)
    const session = new FreshReadSession({ clock, warn() {}, ...options })
    const checks: object[] = []
    const signals: AbortSignal[] = []
    const dispatcher = { dispatch: (sent: object) => checks.push(sent) }
    const fetch = wrapFetch((url, init) => {
      const given = Object(init).dispatcher
      if (given !== dispatcher) signals.push(given.dispatch({ url }) && init!.signal)
      return new Promise<never>(() => {})
    }, session)
    for (const name of 'abc') {
      fetch(`https://api/k8s${PODS}/${name}`, { method: 'PUT', dispatcher } as RequestInit).catch(() => {})
      await clock.step(2000)
    }
    await clock.step(40_000)
    await session.close()
    return { checks, signals }
  }

  it('sends one check with a headersTimeout, which ends with the session', async () => {
    const { checks, signals } = await checksOf()
    expect(checks).toEqual([{ url: 'https://api/k8s/livez', headersTimeout: 10_000 }])
    expect(signals[0]!.aborted).toBe(true)
  })

  it('does not exist with waitForServerMs: 0', async () => {
    expect((await checksOf({ waitForServerMs: 0 })).checks).toEqual([])
  })
})
