import { Agent } from 'node:http'
import { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import {
  AxiosError,
  type AxiosInstance,
  type AxiosRequestConfig,
  type AxiosResponse,
  type InternalAxiosRequestConfig,
  create,
} from 'axios'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import {
  POD,
  PODS,
  type RecordingServer,
  type Reply,
  gzipped,
  record,
  reply,
  startRecordingServer,
  throttled,
  truncated,
  instantSession,
  pinnedSession,
} from '../../../test/support/stubs/recording-server.ts'
import { KubeClient } from '../../api/kube-client.ts'
import { attachFreshRead } from './axios.ts'

let server: RecordingServer
beforeEach(async () => {
  server = await startRecordingServer()
  return server.close
})

const urls = () => server.requests.map(({ url }) => url)
const redirect = reply(302, '', { location: '/login' })
const ok = async (config: InternalAxiosRequestConfig) => ({
  status: 200,
  statusText: '',
  headers: {},
  data: POD,
  config,
})

function refreshOn401(instance: AxiosInstance) {
  instance.interceptors.response.use(null, (error: AxiosError) => {
    if (error.response?.status !== 401) throw error
    error.config!.headers.set('authorization', 'refreshed')
    return instance.request(error.config!)
  })
}

const configs: [string, AxiosRequestConfig, ...Reply[]][] = [
  ['params', { params: { a: [1, 2], b: 'x y', c: null } }],
  ['URLSearchParams', { params: new URLSearchParams('a=1&a=2') }],
  ['paramsSerializer', { params: { a: 1 }, paramsSerializer: () => 'custom=1' }],
  ['allowAbsoluteUrls', { allowAbsoluteUrls: false, params: new URLSearchParams('a=1') }],
  ['headers', { headers: { 'X-One': '1', Accept: false, 'User-Agent': null } }],
  ['auth', { auth: { username: 'u', password: 'p' } }],
  ['data', { method: 'patch', data: [1], headers: { 'Content-Type': 'application/json-patch+json' } }],
  [
    'form data',
    {
      method: 'put',
      data: { a: [1] },
      formSerializer: { indexes: true },
      headers: { 'Content-Type': 'application/x-www-form-urlencoded' },
    },
  ],
  ['transformRequest', { method: 'put', data: 'a', transformRequest: (data) => `<${data}>` }],
  ['transformResponse', { transformResponse: (data) => `<${data}>` }],
  ['parseReviver', { parseReviver: (key, value) => (key === 'name' ? `${value}!` : value) }],
  ['transitional', { responseType: 'json', transitional: { silentJSONParsing: false } }, reply(200, '{a}')],
  ...(['arraybuffer', 'blob', 'stream', 'text'] as const).map((responseType): [string, AxiosRequestConfig] => [
    `responseType ${responseType}`,
    { responseType },
  ]),
  ['responseEncoding', { responseEncoding: 'base64' }],
  ['decompress', { decompress: false, responseType: 'arraybuffer' }, gzipped(POD)],
  ['validateStatus', { validateStatus: (status) => status !== 200 }],
  ['no validateStatus', { validateStatus: null }, reply(404)],
  ['an error status', {}, reply(403)],
  ['a refreshed token', { params: { a: 1 } }, reply(401)],
  ['maxContentLength', { maxContentLength: 5 }],
  ['maxBodyLength', { method: 'put', data: 'too long', maxBodyLength: 2 }],
  ['maxRedirects', { maxRedirects: 0 }, redirect],
  ['beforeRedirect', { beforeRedirect: ({ headers }) => void (headers.a = '1') }, redirect],
  ['httpAgent', { httpAgent: new Agent({ keepAlive: false }) }],
  ['fetchOptions', { fetchOptions: { cache: 'no-store' } }],
  ['withCredentials', { withCredentials: true, withXSRFToken: true }],
  ['timeout', { timeout: 60_000 }],
  ['signal', { signal: AbortSignal.abort() }],
]

async function summarize({ status, statusText, headers, data, config }: AxiosResponse) {
  const body = Symbol.asyncIterator in Object(data) ? await text(data) : await (data?.text?.() ?? data)
  return [status, statusText, { ...headers }, body, config.url, config.baseURL, config.params, config.adapter]
}

describe.each(['http', 'fetch'] as const)('attachFreshRead with the %s adapter', (adapter) => {
  const instanceWith = (defaults: AxiosRequestConfig = {}) =>
    create({ baseURL: server.url, proxy: false, adapter, ...defaults })

  it.each(configs)('behaves like plain axios for %s, as a default and per request', async (_, config, ...replies) => {
    for (const [defaults, own] of [
      [config, { data: config.data }],
      [{}, config],
    ]) {
      const [plain, attached] = [instanceWith(defaults), instanceWith(defaults)]
      attachFreshRead(attached, await pinnedSession(server))
      const run = (instance: AxiosInstance) => {
        refreshOn401(instance)
        return record(server, replies, () => instance.request({ url: `${PODS}/a`, ...own }).then(summarize))
      }
      expect(await run(attached)).toEqual(await run(plain))
    }
  })

  it('replaces a default resourceVersion=0, and drops it after a delete', async () => {
    const instance = instanceWith({ params: { resourceVersion: '0' } })
    attachFreshRead(instance, await pinnedSession(server))
    await instance.get(`${PODS}/a`)
    server.replies.push(reply(200))
    await instance.delete(`${PODS}/a`)
    await instance.get(`${PODS}/a`)
    expect(urls()).toEqual([`${PODS}/a?resourceVersion=7`, `${PODS}/a?resourceVersion=0`, `${PODS}/a`])
  })

  it('does not restore defaults that an interceptor removed', async () => {
    const instance = instanceWith({ auth: { username: 'u', password: 'p' }, params: { a: 1 } })
    instance.interceptors.request.use(({ auth: _auth, params: _params, ...config }) => config)
    attachFreshRead(instance, instantSession())
    await instance.get(PODS)
    expect([urls(), server.requests[0]!.headers.authorization]).toEqual([[PODS], undefined])
  })

  it('retries a truncated response, and resends a Blob but not a stream', async () => {
    const instance = instanceWith()
    attachFreshRead(instance, instantSession())
    server.replies.push(truncated)
    expect((await instance.get(`${PODS}/a`)).data).toEqual(POD)
    server.replies.push(throttled, throttled)
    await expect(instance.post(PODS, Readable.from([Buffer.from('{}')]))).rejects.toMatchObject({ status: 429 })
    expect((await instance.post(PODS, new Blob(['{}']))).status).toBe(200)
  })

  it('gives each caller of a shared read its own config and bytes', async () => {
    const instance = instanceWith({ responseType: 'arraybuffer' })
    attachFreshRead(instance, instantSession())
    server.replies.push(reply(403))
    const [a, b] = await Promise.all([1, 2].map(() => instance.get(PODS).catch((error) => error)))
    expect(urls()).toHaveLength(1)
    expect(b).toBeInstanceOf(AxiosError)
    expect(a.config).not.toBe(b.config)
    expect(a.response.data).not.toBe(b.response.data)
    expect(a.response.data).toEqual(b.response.data)
  })

  it('keeps the pins of clusters apart that a header selects', async () => {
    const instance = instanceWith()
    attachFreshRead(instance, await pinnedSession(server))
    await instance.get(PODS, { headers: { 'Backstage-Kubernetes-Cluster': 'other' } })
    expect(urls()).toEqual([PODS])
  })
})

describe('attachFreshRead with a custom adapter', () => {
  it.each([
    ['ECONNRESET', '', 2],
    ['EAI_AGAIN', '', 2],
    ['ETIMEDOUT', 'connect ETIMEDOUT', 2],
    ['ERR_NETWORK', '', 2],
    ['ERR_HTTP2_GOAWAY_SESSION', '', 2],
    ['ETIMEDOUT', 'timeout of 5ms exceeded', 1],
    ['ECONNABORTED', 'timeout exceeded', 1],
    ['EPROTO', '', 1],
    ['CERT_HAS_EXPIRED', '', 1],
    ['ERR_FR_TOO_MANY_REDIRECTS', '', 1],
  ])('after %s "%s" makes %i attempts', async (code, message, attempts) => {
    const adapter = vi.fn(ok).mockRejectedValueOnce(new AxiosError(message, code))
    const instance = create({ adapter })
    attachFreshRead(instance, instantSession())
    await instance.get(PODS).catch(() => {})
    expect(adapter).toHaveBeenCalledTimes(attempts)
  })

  it('passes the pin in params, and does not share reads', async () => {
    const adapter = vi.fn(ok)
    const instance = create({ adapter, baseURL: '/k8s' })
    attachFreshRead(instance, instantSession({ plainReads: 'pin' }))
    await instance.post(PODS, {})
    await Promise.all([instance.get(PODS), instance.get(PODS)])
    expect(adapter.mock.calls[2]).toMatchObject([{ baseURL: '/k8s', url: PODS, params: { resourceVersion: '7' } }])
  })
})

describe('KubeClient with an axios instance', () => {
  const instanceWith = (defaults: AxiosRequestConfig = {}) => create({ baseURL: server.url, proxy: false, ...defaults })
  const podsOf = (axios: AxiosInstance, session = instantSession()) =>
    new KubeClient({ axios, session }).resource('v1', 'pods', { namespace: 'default' })

  it.each([{ baseURL: '/k8s' }, { baseURL: '/k8s/' }, { baseURL: 'http://kube.test/k8s', allowAbsoluteUrls: false }])(
    'applies %o once',
    async (defaults) => {
      const adapter = vi.fn(ok)
      const instance = create({ adapter, ...defaults })
      await podsOf(instance).get('a')
      expect(instance.getUri(adapter.mock.calls[0]![0])).toBe(instance.getUri({ url: `${PODS}/a` }))
    },
  )

  it.each([{ a: 1, limit: 9, resourceVersion: 0 }, new URLSearchParams('a=1&limit=9&resourceVersion=0')])(
    'adds only the default params that it does not set itself',
    async (params) => {
      await podsOf(instanceWith({ params })).list({ limit: 5 }).all()
      expect(urls()).toEqual([`${PODS}?limit=5&a=1`])
    },
  )

  it('lets an interceptor refresh the token, also for a watch on a single connection', async () => {
    const instance = instanceWith({ httpAgent: new Agent({ maxSockets: 1, keepAlive: true }) })
    refreshOn401(instance)
    server.replies.push(
      reply(401),
      reply(200, POD),
      reply(401, 'x'.repeat(500_000)),
      reply(200, `${JSON.stringify({ type: 'ADDED', object: POD })}\n`),
    )
    expect(await podsOf(instance).get('a')).toEqual(POD)
    expect((await podsOf(instance).watch().next()).value).toMatchObject({ type: 'ADDED' })
  })

  it('works with interceptors that unwrap responses and replace errors', async () => {
    const instance = instanceWith()
    instance.interceptors.response.use(
      ({ data }) => data,
      () => Promise.reject(new Error('replaced')),
    )
    server.replies.push(reply(404), throttled)
    await expect(podsOf(instance).get('a')).rejects.toMatchObject({ name: 'KubeError', code: 404 })
    expect(await podsOf(instance).get('a')).toEqual(POD)
  })

  it('applies the timeout and size limit to a get but not to a watch', async () => {
    const adapter = vi.fn(ok)
    const pods = podsOf(instanceWith({ adapter, timeout: 5000, maxContentLength: 1000 }))
    await pods.get('a')
    await pods
      .watch()
      .next()
      .catch(() => {})
    expect(adapter.mock.calls).toMatchObject([
      [{ timeout: 5000, maxContentLength: 1000 }],
      [{ timeout: 0, maxContentLength: -1 }],
    ])
  })

  it('recognises a cluster that a default header selects', async () => {
    await podsOf(
      instanceWith({ headers: { 'Backstage-Kubernetes-Cluster': 'other' } }),
      await pinnedSession(server),
    ).get('a')
    expect(urls()).toEqual([`${PODS}/a`])
  })
})
