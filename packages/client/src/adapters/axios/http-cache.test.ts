import { FakeClock } from '@freshread/core/testing'
import axios, { type AxiosAdapter, AxiosError, type AxiosInstance, type CreateAxiosDefaults } from 'axios'
import { describe, expect, it, vi } from 'vitest'
import { simulatePage } from '../../../test/browsers/simulated-page.ts'
import { BASE } from '../../../test/support/stubs/scripted-session.ts'
import { KubeClient } from '../../api/kube-client.ts'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import { attachFreshRead } from './axios.ts'

const CACHED = '/api/v1/pods?resourceVersion=0'
const NO_CACHE = 'no-cache, no-store'

describe.each(['an attached instance', 'a KubeClient'])('with the XHR adapter of %s', (client) => {
  /** Lists at version 0 without retries. Returns the result, and the Cache-Control header of each request. */
  async function list(http: AxiosInstance, failure?: (header: string | undefined) => string | undefined) {
    simulatePage(BASE)
    vi.stubGlobal('XMLHttpRequest', vi.fn())
    const sent: (string | undefined)[] = []
    // axios has already looked for XMLHttpRequest, so it uses the adapter after "xhr".
    const adapter: AxiosAdapter = async (config) => {
      sent.push(config.headers.get('cache-control') as string | undefined)
      const code = failure?.(sent.at(-1))
      if (code) throw new AxiosError('Failed', code, config)
      return { config, status: 200, statusText: '', headers: {}, data: '{"items":[]}' }
    }
    http.defaults.adapter = ['xhr', adapter]
    const session = new FreshReadSession({ clock: new FakeClock(), maxWaitMs: 0, retryBudget: { capacity: 0 } })
    attachFreshRead(http, session)
    const listing =
      client === 'a KubeClient'
        ? new KubeClient({ axios: http, session }).request({ method: 'GET', path: CACHED })
        : http.get(CACHED)
    const result = await listing.then(
      () => 'ok',
      ({ code }) => code,
    )
    return { result, sent }
  }

  it.each([
    ["the page's origin", BASE, NO_CACHE],
    ['a relative URL', '/kube', NO_CACHE],
    ['another origin', 'https://other', undefined],
  ])('chooses the Cache-Control header for %s', async (_, baseURL, header) => {
    expect(await list(axios.create({ baseURL }))).toEqual({ result: 'ok', sent: [header] })
  })

  it('omits the header if an interceptor chooses another origin', async () => {
    const http = axios.create({ baseURL: BASE })
    http.interceptors.request.use((config) => ({ ...config, baseURL: 'https://other' }))
    expect(await list(http)).toEqual({ result: 'ok', sent: [undefined] })
  })

  it('resends a read whose header fails a preflight, although it has no retries', async () => {
    const outcome = await list(axios.create({ baseURL: BASE }), (header) => header && 'ERR_NETWORK')
    expect(outcome).toEqual({ result: 'ok', sent: [NO_CACHE, undefined] })
  })

  it('resends it if an interceptor replaces the error', async () => {
    const http = axios.create({ baseURL: BASE })
    http.interceptors.response.use(null, () => Promise.reject(new Error('Offline')))
    expect(await list(http, (header) => header && 'ERR_NETWORK')).toEqual({
      result: 'ok',
      sent: [NO_CACHE, undefined],
    })
  })

  it('sends the header from a worker with a blob URL', async () => {
    vi.stubGlobal('document', { baseURI: `blob:${BASE}/1` })
    const http = axios.create({ baseURL: BASE })
    http.interceptors.request.use((config) => ({ ...config, baseURL: '', url: BASE + CACHED }))
    expect(await list(http)).toEqual({ result: 'ok', sent: [NO_CACHE] })
  })

  it.each([
    ['with the header', BASE, [NO_CACHE, undefined]],
    ['without the header', 'https://other', [undefined]],
  ])('sends no further request in an outage, %s', async (_, baseURL, sent) => {
    expect(await list(axios.create({ baseURL }), () => 'ERR_NETWORK')).toEqual({ result: 'ERR_NETWORK', sent })
  })

  it.each(['timeout', 'signal'])("does not resend after the config's %s, whatever the error is", async (cause) => {
    using now = vi.spyOn(performance, 'now').mockReturnValue(0)
    const controller = new AbortController()
    const http = axios.create({ baseURL: BASE, timeout: 10_000 })
    http.interceptors.request.use((config) => ({ ...config, signal: controller.signal }))
    http.interceptors.response.use(null, () => Promise.reject(new Error('Failed')))
    const { sent } = await list(http, () => {
      if (cause === 'signal') controller.abort()
      else now.mockReturnValue(10_000)
      return 'OTHER'
    })
    expect(sent).toEqual([NO_CACHE])
  })
})

it('does not retry a 403 after a failed preflight, as it would after a restart', async () => {
  simulatePage(BASE)
  vi.stubGlobal('XMLHttpRequest', vi.fn())
  const data = { kind: 'Status', message: 'User "jane" cannot list resource "pods"' }
  const adapter: AxiosAdapter = async (config) => {
    if (config.headers.has('cache-control')) throw new AxiosError('Network Error', 'ERR_NETWORK', config)
    return { config, status: 403, statusText: '', headers: {}, data }
  }
  const http = axios.create({ baseURL: BASE, adapter: ['xhr', adapter] })
  const clock = new FakeClock()
  const session = new FreshReadSession({ clock, warn() {} })
  attachFreshRead(http, session)
  await Promise.all([http.get(CACHED), clock.step(15_000)])
  expect(session.stats().retry).toBe(1)
})

describe.each(['an attached instance', 'a KubeClient'])('with the fetch adapter of %s', (client) => {
  /** Lists at version 0, and returns the request that fetch receives. */
  async function list(defaults: CreateAxiosDefaults): Promise<Request> {
    simulatePage(BASE)
    const fetch = vi.fn<typeof globalThis.fetch>(async () => Response.json({ items: [] }))
    const http = axios.create({ baseURL: BASE, adapter: 'fetch', env: { fetch }, ...defaults })
    const session = new FreshReadSession({ clock: new FakeClock() })
    if (client === 'a KubeClient') {
      await new KubeClient({ axios: http, session }).request({ method: 'GET', path: CACHED })
    } else {
      attachFreshRead(http, session)
      await http.get(CACHED)
    }
    return new Request(...fetch.mock.calls[0]!)
  }

  it("adds the cache mode to the instance's fetchOptions", async () => {
    const request = await list({ fetchOptions: { mode: 'same-origin' } })
    expect(request).toMatchObject({ cache: 'no-store', mode: 'same-origin' })
    expect(request.headers.has('cache-control')).toBe(false)
  })

  it("keeps the instance's cache mode", async () => {
    expect((await list({ fetchOptions: { cache: 'reload' } })).cache).toBe('reload')
  })

  it.each(['Cache-Control', 'Pragma'])("sets no cache mode beside the instance's %s", async (name) => {
    expect((await list({ headers: { [name]: 'no-cache' } })).cache).toBe('default')
  })
})
