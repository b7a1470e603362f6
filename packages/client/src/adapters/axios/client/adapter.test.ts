import { getEventListeners, once } from 'node:events'
import type { ServerResponse } from 'node:http'
import { Agent } from 'node:https'
import { PassThrough, Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { inspect } from 'node:util'
import axios, { type AxiosStatic, type CreateAxiosDefaults, create } from 'axios'
import axiosRetry from 'axios-retry'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { TOKEN, connected } from '../../../../test/support/connected.ts'
import {
  POD,
  PODS,
  POD_LIST,
  gzipped,
  reply,
  throttled,
  truncated,
} from '../../../../test/support/stubs/recording-server.ts'
import { stubClient } from '../../../../test/support/stubs/stub-client.ts'
import type { KubeClient } from '../../../api/kube-client.ts'
import { isNotFound } from '../../../api/kube-error.ts'
import { FreshReadSession } from '../../../session/fresh-read-session.ts'
import { mayHaveBeenApplied } from '../../../failures/write-outcome.ts'
import { attachFreshRead } from '../axios.ts'

const load = async (name: string) => ((await import(name)) as { default: AxiosStatic }).default
const caught = (call: Promise<unknown>) =>
  call.then(
    () => expect.unreachable(),
    (error) => error,
  )

function attached(kube: KubeClient, defaults?: CreateAxiosDefaults, library = axios) {
  const http = library.create(defaults)
  attachFreshRead(http, kube)
  return http
}

describe('axios with a client', () => {
  it("uses the client's server, credentials and session", async () => {
    const { kube, requests, replies } = await connected()
    const http = attached(kube)
    await kube.resource('v1', 'pods', { namespace: 'default' }).create(POD as never)
    replies.push(throttled, gzipped(POD_LIST))
    const response = await http.get(PODS, { params: { resourceVersion: 0 } })
    expect(response).toMatchObject({ status: 200, data: POD_LIST, headers: { 'content-type': 'application/json' } })
    expect(response.config.url).toBe(PODS)
    expect(requests.at(-1)).toMatchObject({
      url: `/cluster${PODS}?resourceVersion=7&resourceVersionMatch=NotOlderThan`,
      headers: { authorization: `Bearer ${TOKEN}` },
    })
  })

  it.each([
    ['an object', () => POD, JSON.stringify(POD)],
    ['a Buffer', () => Buffer.from('é'), 'é'],
    ['a Readable', () => Readable.from([Buffer.from('é')]), 'é'],
  ])('sends %s', async (_, data, body) => {
    const { kube, requests } = await connected()
    const headers = { 'content-type': 'application/merge-patch+json' }
    await attached(kube).patch(`${PODS}/a`, data(), { headers })
    expect(requests).toMatchObject([{ method: 'PATCH', body, headers }])
  })

  it('rejects with its own error, which prints no credentials', async () => {
    const { kube, replies } = await connected()
    replies.push(reply(404, { kind: 'Status', code: 404, reason: 'NotFound', details: { name: 'a' } }))
    const error = await caught(attached(kube).get(`${PODS}/a`))
    expect(error).toBeInstanceOf(axios.AxiosError)
    expect(error).toMatchObject({ code: 'ERR_BAD_REQUEST', response: { status: 404 }, request: {} })
    expect(isNotFound(error)).toBe(true)
    expect(inspect(error, { depth: null, showHidden: true, getters: true })).not.toContain(TOKEN)
  })

  it('ends an attempt at its timeout, with the code ECONNABORTED', async () => {
    const { kube, replies } = await connected()
    replies.push(() => {})
    const error = await caught(attached(kube, { timeout: 20 }).post(PODS, POD))
    expect(error).toBeInstanceOf(axios.AxiosError)
    expect(error.code).toBe('ECONNABORTED')
  })

  it('returns a Readable that outlasts the timeout, and closes its connection when it is destroyed', async () => {
    const { kube, replies } = await connected()
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    onTestFinished(() => void vi.useRealTimers())
    const opened = Promise.withResolvers<ServerResponse>()
    replies.push((response) => (response.writeHead(200).flushHeaders(), opened.resolve(response)))
    const { data } = await attached(kube, { timeout: 1000 }).get(`${PODS}?watch=1`, { responseType: 'stream' })
    expect(data).toBeInstanceOf(Readable)
    const response = await opened.promise
    await vi.advanceTimersByTimeAsync(2000)
    response.write('\n')
    expect(String(await once(data, 'data'))).toBe('\n')
    data.destroy()
    await once(response, 'close')
  })

  it('returns a Buffer for arraybuffer, and a list as a stream', async () => {
    const http = attached((await connected()).kube)
    expect((await http.get(PODS, { responseType: 'arraybuffer' })).data).toEqual(Buffer.from(JSON.stringify(POD_LIST)))
    expect(JSON.parse(await text((await http.get(PODS, { responseType: 'stream' })).data))).toEqual(POD_LIST)
  })

  it('retries a read whose body breaks, and does not repeat such a write', async () => {
    const { kube, replies, requests } = await connected()
    const http = attached(kube)
    axiosRetry(http, { retryCondition: () => true })
    replies.push(truncated, reply(200, POD), (response) => response.destroy())
    expect((await http.get(`${PODS}/a`)).data).toEqual(POD)
    const error = await caught(http.post(PODS, POD))
    expect(axios.isAxiosError(error)).toBe(true)
    expect(mayHaveBeenApplied(error)).toBe(true)
    expect(requests.map(({ method }) => method)).toEqual(['GET', 'GET', 'POST'])
  })

  it('is cancelled by a signal, also after the headers of a stream', async () => {
    const { kube, replies } = await connected()
    const http = attached(kube)
    const [first, second] = [new AbortController(), new AbortController()]
    replies.push(
      () => first.abort(),
      (response) => response.writeHead(200).flushHeaders(),
    )
    expect(axios.isCancel(await caught(http.get(PODS, { signal: first.signal })))).toBe(true)
    const { data } = await http.get(`${PODS}?watch=1`, { signal: second.signal, responseType: 'stream' })
    second.abort()
    await expect(text(data)).rejects.toThrow(/abort|cancel/i)
  })

  it('runs as the user of with()', async () => {
    const { kube, requests } = await connected()
    const read = (user: string) => attached(kube.with({ impersonate: { user } })).get(PODS)
    await Promise.all([read('a'), read('b')])
    expect(requests.map(({ headers }) => headers['impersonate-user']).toSorted()).toEqual(['a', 'b'])
  })
})

it("works with an older axios, and uses that copy's classes", async () => {
  const { kube, requests, replies } = await connected()
  const library = await load('axios-1.7')
  replies.push(reply(409))
  const error = await caught(attached(kube, {}, library).post(PODS, POD))
  expect(error).toBeInstanceOf(library.AxiosError)
  expect(error.response.status).toBe(409)
  expect(requests).toMatchObject([{ body: JSON.stringify(POD), headers: { authorization: `Bearer ${TOKEN}` } }])
})

describe('an upload from a stream', () => {
  it('is repeated after a 429', async () => {
    const { kube, requests, replies } = await connected()
    replies.push(throttled)
    await attached(kube).post(PODS, Readable.from(['{', '}']))
    expect(requests.map(({ body }) => body)).toEqual(['{}', '{}'])
  })

  it('is unsent if its source breaks, and is not retried like a broken connection', async () => {
    const { kube, requests } = await connected()
    const source = new Readable({ read() {} })
    const call = attached(kube).put(`${PODS}/a`, source, { freshRead: { idempotent: true } })
    await new Promise(setImmediate)
    source.destroy(Object.assign(new Error('aborted'), { code: 'ECONNRESET' }))
    expect(mayHaveBeenApplied(await caught(call))).toBe(false)
    expect(kube.session.stats().retry).toBe(0)
    expect(requests).toEqual([])
  })
})

it('times only the silences of a download, and reports its rate', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
  onTestFinished(() => void vi.useRealTimers())
  let sent = 0
  const body = new ReadableStream({
    async pull(output) {
      await new Promise((resolve) => setTimeout(resolve, 500))
      if (sent++ < 10) output.enqueue(new TextEncoder().encode('a'.repeat(100)))
      else output.close()
    },
  })
  const { kube } = stubClient(() => new Response(body, { headers: { 'content-length': '1000' } }))
  const onDownloadProgress = vi.fn()
  const call = attached(kube).get(`${PODS}/a/log`, { timeout: 1000, onDownloadProgress })
  await vi.advanceTimersByTimeAsync(6000)
  expect((await call).data).toHaveLength(1000)
  expect(onDownloadProgress.mock.calls[3]![0]).toMatchObject({ loaded: 400, rate: 200, estimated: 3 })
})

it('closes a piped watch when the client closes, without an uncaught error', async () => {
  const { kube, replies } = await connected()
  replies.push((response) => response.writeHead(200).flushHeaders())
  const { data } = await attached(kube).get(`${PODS}?watch=1`, { responseType: 'stream' })
  data.pipe(new PassThrough())
  const closed = new Promise((resolve) => data.on('close', resolve))
  await kube.close()
  await closed
  expect(data.errored).toMatchObject({ code: 'ERR_CLIENT_CLOSED' })
})

it.each(['json', 'stream'] as const)(
  "leaves the caller's signal and token after a response as %s",
  async (responseType) => {
    const { kube } = await connected()
    const { signal } = new AbortController()
    const { token: cancelToken } = axios.CancelToken.source()
    const { data } = await attached(kube).get(`${PODS}/a/log`, { responseType, signal, cancelToken })
    if (responseType === 'stream') await text(data)
    expect(getEventListeners(signal, 'abort')).toEqual([])
    expect(Reflect.get(cancelToken, '_listeners')).toEqual([])
  },
)

it.each(['https://kube.test:443', 'HTTPS://KUBE.test'])(
  'serves a child whose baseURL is written %s',
  async (baseURL) => {
    const headers = { authorization: TOKEN }
    const { kube, requests } = stubClient(() => Response.json(POD), { baseURL: 'https://kube.test:443', headers })
    const child = attached(kube, { baseURL }).create()
    await child.get(PODS)
    expect(requests[0]!.headers.get('authorization')).toBe(TOKEN)
    expect(() => attachFreshRead(child, new FreshReadSession())).toThrow("lose its parent's cluster")
  },
)

describe('the deadline', () => {
  const finish = async ({ clock }: ReturnType<typeof stubClient>, call: Promise<unknown>) => {
    const start = clock.now()
    const ended = call
      .then(
        () => ({}),
        ({ code, status }) => ({ code, status }),
      )
      .then((result) => ({ ...result, ms: clock.now() - start }))
    // A web stream needs turns of the event loop to deliver its body.
    for (let second = 0; second < 400; second++) await clock.step(1000).then(() => new Promise(setImmediate))
    return ended
  }

  it("is the client's, also under throttling", async () => {
    const stub = stubClient(() => new Response('', { status: 429, headers: { 'retry-after': '1' } }), {
      timeoutMs: 5000,
    })
    const result = await finish(stub, attached(stub.kube).get(PODS))
    expect(result).toMatchObject({ status: 429 })
    expect(result.ms).toBeLessThanOrEqual(5000)
  })

  it('is two minutes by default', async () => {
    const stub = stubClient(() => new Promise(() => {}))
    const result = await finish(stub, attached(stub.kube).get(PODS))
    expect(result).toMatchObject({ code: 'ECONNABORTED' })
    expect(result.ms).toBeGreaterThanOrEqual(120_000)
    expect(result.ms).toBeLessThan(125_000)
  })

  it("does not shorten axios's timeout", async () => {
    const stub = stubClient(
      () => new Promise((resolve) => stub.clock.setTimeout(() => resolve(Response.json(POD)), 300_000)),
    )
    expect(await finish(stub, attached(stub.kube, { timeout: 600_000 }).get(PODS))).not.toHaveProperty('code')
  })
})

describe('a request that the client must not send', () => {
  it.each([
    [{ httpsAgent: new Agent() }, /"httpsAgent".*connect\(\)/],
    [{ proxy: { host: '127.0.0.1', port: 1 } }, /"proxy".*connect\(\)/],
    [{ auth: { username: 'a', password: 'b' } }, /"auth".*connect\(\)/],
    [{ socketPath: '/none' }, /"socketPath".*connect\(\)/],
    [{ adapter: async () => expect.unreachable() }, /"adapter"/],
    [{ env: { fetch } }, /"env.fetch"/],
    [{ headers: { Authorization: 'Bearer other' } }, /with\(/],
    [{ headers: { 'Impersonate-User': 'admin' } }, /with\(/],
    [{ baseURL: 'http://other.test' }, /"baseURL" is not below.*Remove it/],
    [{ baseURL: '/..%2Fother' }, /Invalid path/],
  ] as [CreateAxiosDefaults, RegExp][])('with %o is a TypeError', async (config, message) => {
    const { kube, requests } = stubClient(() => Response.json(POD))
    for (const call of [
      () => attached(kube, config).post(PODS, POD),
      () => attached(kube).post(PODS, POD, config as {}),
    ]) {
      const error = await caught((async () => call())())
      expect(error).toBeInstanceOf(TypeError)
      expect(error.message).toMatch(message)
      expect(mayHaveBeenApplied(error)).toBe(false)
    }
    expect(requests).toEqual([])
  })

  it.each(['//other.test/api', 'http://other.test/api'])(
    'for %s is a TypeError, also with freshRead: false',
    async (url) => {
      const { kube, requests } = stubClient(() => Response.json(POD))
      await expect(attached(kube).get(url, { freshRead: false })).rejects.toThrow(TypeError)
      expect(requests).toEqual([])
    },
  )
})

it('accepts proxy: false, and a baseURL below the server', async () => {
  const { kube, requests } = await connected()
  await attached(kube, { proxy: false, baseURL: '/api/v1' }).get('nodes')
  await attached(kube, { baseURL: `${kube.baseURL}/api/v1` }).get('/nodes')
  expect(requests.map(({ url }) => url)).toEqual(['/cluster/api/v1/nodes', '/cluster/api/v1/nodes'])
})

it('keeps the credentials with freshRead: false', async () => {
  const { kube, requests, replies } = await connected()
  replies.push(throttled)
  await expect(attached(kube).get(PODS, { freshRead: false })).rejects.toMatchObject({ status: 429 })
  expect(requests).toMatchObject([{ headers: { authorization: `Bearer ${TOKEN}` } }])
})

it('refreshes the credentials after a 401', async () => {
  const headers = ({ refresh }: { refresh: boolean }) => ({ authorization: refresh ? 'new' : 'old' })
  const respond = (_url: URL, request: Request) =>
    Response.json(POD, { status: request.headers.get('authorization') === 'new' ? 201 : 401 })
  expect(await attached(stubClient(respond, { headers }).kube).post(PODS, POD)).toMatchObject({ status: 201 })
})

it('does not retry a refusal that mentions "fetch"', async () => {
  let calls = 0
  const headers = () => {
    calls++
    throw new TypeError('Cannot fetch a token without an account')
  }
  const { kube, requests } = stubClient(() => Response.json(POD), { headers })
  const error = await caught(attached(kube).post(PODS, POD))
  expect(error.message).toContain('without an account')
  expect(error.code).not.toBe('ERR_NETWORK')
  expect(mayHaveBeenApplied(error)).toBe(false)
  expect(calls).toBe(1)
  expect(requests).toEqual([])
})

it('reports a failed login as unsent', async () => {
  const exec = {
    apiVersion: 'client.authentication.k8s.io/v1',
    interactiveMode: 'Never',
    command: process.execPath,
    args: ['-e', 'process.exit(3)'],
  }
  const { kube, requests } = await connected({ session: new FreshReadSession({ maxWaitMs: 0 }) }, { exec })
  const error = await caught(attached(kube).post(PODS, POD))
  expect(error.message).toContain('3')
  expect(mayHaveBeenApplied(error)).toBe(false)
  expect(requests).toEqual([])
})

it("rejects a page's redirect, which has the status 0", async () => {
  const hidden = Object.defineProperties(new Response(), { status: { value: 0 }, type: { value: 'opaqueredirect' } })
  const { kube, requests } = stubClient(() => hidden)
  await expect(attached(kube).get(PODS)).rejects.toThrow('redirect')
  await expect(kube.fetch(PODS)).rejects.toThrow('redirect')
  expect(requests).toHaveLength(2)
})

it('ends its calls when the client closes', async () => {
  const { kube, replies } = await connected()
  const http = attached(kube)
  axiosRetry(http, { retryCondition: () => true })
  replies.push(() => void kube.close())
  await expect(http.get(PODS)).rejects.toMatchObject({ code: 'ERR_CLIENT_CLOSED', isAxiosError: true })
  const error = await caught(http.post(PODS, POD))
  expect(error.code).toBe('ERR_CLIENT_CLOSED')
  expect(mayHaveBeenApplied(error)).toBe(false)
})

it("does not keep its users' clients in memory", async () => {
  const { kube } = await connected()
  const serve = async (token: string) => {
    const user = kube.with({ token })
    const http = create()
    attachFreshRead(http, user)
    await http.get(PODS)
    await http.get(PODS, { responseType: 'arraybuffer' })
    return new WeakRef(user)
  }
  const clients = []
  for (let user = 0; user < 200; user++) clients.push(await serve(`token-${user}`))
  await new Promise(setImmediate)
  globalThis.gc!()
  expect(clients.filter((client) => client.deref()).length).toBeLessThan(5)
})

it('names connect() if the second argument is missing', () => {
  expect(() => attachFreshRead(axios.create(), undefined as never)).toThrow('or a client from connect()')
})
