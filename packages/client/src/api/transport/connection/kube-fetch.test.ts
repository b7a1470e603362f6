import { getEventListeners } from 'node:events'
import { text } from 'node:stream/consumers'
import ky, { isNetworkError } from 'ky'
import { describe, expect, it, vi } from 'vitest'
import { TOKEN, connected } from '../../../../test/support/connected.ts'
import { POD, PODS, POD_LIST, gzipped, reply, throttled } from '../../../../test/support/stubs/recording-server.ts'
import { openResponse, statusResponse, stubClient } from '../../../../test/support/stubs/stub-client.ts'
import { triesOf } from '../../../failures/history.ts'
import { mayHaveBeenApplied } from '../../../failures/write-outcome.ts'
import { KubeClient } from '../../kube-client.ts'
import { isAlreadyExists, isConflict, isNotFound } from '../../kube-error.ts'

const CREATE = { method: 'POST', body: JSON.stringify(POD) }
const ROUTES = [
  ['through the session', {}],
  ['with freshRead: false', { freshRead: false }],
] as const

describe('baseURL', () => {
  it.each([
    ['https://kube.test/', 'https://kube.test'],
    ['https://KUBE.test:443/k8s/a//', 'https://kube.test/k8s/a'],
  ])('of %s is %s', (baseURL, expected) => {
    expect(new KubeClient({ baseURL }).baseURL).toBe(expected)
  })

  it('has no password', () => {
    const axios = { defaults: { baseURL: 'https://me:hunter@kube.test/a' }, request() {} }
    expect(new KubeClient({ axios } as never).baseURL).toBe('https://kube.test/a')
  })
})

describe.each(ROUTES)('kube.fetch %s', (_, route) => {
  it('accepts a path, a URL and a Request, and is bound', async () => {
    const { kube, requests } = await connected()
    const { fetch, baseURL } = kube
    for (const input of [PODS, PODS.slice(1), baseURL + PODS, new URL(baseURL + PODS), new Request(baseURL + PODS)]) {
      const response = await fetch(input, route)
      expect(response.url).toBe(baseURL + PODS)
      expect(await response.json()).toEqual(POD_LIST)
    }
    expect(new Set(requests.map(({ url, headers }) => `${url} ${headers.authorization}`))).toEqual(
      new Set([`/cluster${PODS} Bearer ${TOKEN}`]),
    )
  })

  it.each([201, 204, 304, 403, 404, 409])('resolves for the status %i', async (status) => {
    const { kube, replies } = await connected()
    replies.push(reply(status, status === 204 || status === 304 ? '' : POD, { 'audit-id': '1' }))
    const response = await kube.fetch(`${PODS}/a`, route)
    expect(response).toBeInstanceOf(Response)
    expect(response).toMatchObject({ status, ok: status < 300 })
    expect(response.headers.get('audit-id')).toBe('1')
  })

  it('decompresses a body, which can be cloned', async () => {
    const { kube, replies } = await connected()
    replies.push(gzipped(POD_LIST))
    const response = await kube.fetch(PODS, route)
    expect(await response.clone().json()).toEqual(POD_LIST)
    expect(JSON.parse(await text(response.body!))).toEqual(POD_LIST)
  })

  it.each([
    '//other.test/api',
    '\\\\other.test/api',
    '/\\other.test/api',
    ' //other.test/api',
    'https://other.test/cluster/api',
    'http://kube.test/cluster2/api',
    'http://kube.test/api',
    'http://kube.test.other.test/cluster/api',
    'http://me:hunter@kube.test/cluster/api',
    'http://kube.test/cluster/../api',
    'data:,a',
    '/api/../../other',
    '/api/%2E./healthz',
    '/..%2Fother/api',
    '/api/.\t./healthz',
    '/api\\..\\healthz',
  ])('refuses %j', async (url) => {
    const { kube, requests } = stubClient(() => new Response(), { baseURL: 'http://kube.test/cluster' })
    const error = await kube.fetch(url, { ...route, ...CREATE }).catch((thrown) => thrown)
    expect(error).toBeInstanceOf(TypeError)
    expect(error.message).not.toContain('hunter')
    expect(mayHaveBeenApplied(error)).toBe(false)
    expect(requests).toEqual([])
  })

  it.each(['Authorization', 'cookie', 'Impersonate-User', 'impersonate-extra-a'])('refuses %s', async (name) => {
    const { kube, requests } = stubClient(() => new Response())
    const headers = { [name]: 'a' }
    await expect(kube.fetch(PODS, { ...route, headers })).rejects.toThrow('with(')
    await expect(kube.fetch(new Request(kube.baseURL + PODS, { headers }), route)).rejects.toThrow(TypeError)
    expect(requests).toEqual([])
  })

  it("drops the caller's host and connection headers", async () => {
    const { kube, requests, url } = await connected()
    const headers = { host: 'other.test', connection: 'upgrade', 'content-length': '1', accept: 'a/b', 'x-own': '1' }
    await kube.fetch(PODS, { ...route, ...CREATE, headers })
    expect(requests[0]).toMatchObject({
      body: CREATE.body,
      headers: { host: new URL(url).host, connection: 'keep-alive', accept: 'a/b', 'x-own': '1' },
    })
  })

  it.each([
    ['bytes', () => new TextEncoder().encode('é'), 'application/json'],
    ['a Blob', () => new Blob(['é'], { type: 'application/yaml' }), 'application/yaml'],
    ['a stream', () => new Blob(['é']).stream(), 'application/json'],
    ['a string', () => 'é', 'application/json'],
  ])('sends %s', async (_, body, type) => {
    const { kube, requests } = await connected()
    await kube.fetch(PODS, { ...route, method: 'post', body: body() })
    expect(requests).toMatchObject([{ method: 'POST', body: 'é', headers: { 'content-type': type } }])
  })

  it("follows a read's redirect below baseURL", async () => {
    const { kube, replies, requests } = await connected()
    replies.push(reply(302, '', { location: `/cluster${PODS}` }))
    expect(await kube.fetch('/old', route)).toMatchObject({ status: 200, redirected: true, url: kube.baseURL + PODS })
    expect(requests[1]!.headers.authorization).toBe(`Bearer ${TOKEN}`)
  })

  it.each([
    ['a read to another prefix', {}, '/other/api'],
    ['a write', CREATE, `/cluster${PODS}`],
    ['a read with redirect: "manual"', { redirect: 'manual' as const }, `/cluster${PODS}`],
  ])('returns the redirect of %s', async (_, init, location) => {
    const { kube, replies, requests } = await connected()
    replies.push(reply(307, '', { location }))
    expect(await kube.fetch(PODS, { ...route, ...init })).toMatchObject({ status: 307 })
    expect(requests).toHaveLength(1)
  })

  it('does not follow a redirect that a gateway would resolve to another prefix', async () => {
    const { kube, replies, requests } = await connected()
    replies.push(reply(302, '', { location: '/cluster/..%2Fother/api' }))
    await expect(kube.fetch(PODS, route)).rejects.toThrow(TypeError)
    expect(requests).toHaveLength(1)
  })

  it('refreshes the credentials once, and then returns the 401', async () => {
    const headers = ({ refresh }: { refresh: boolean }) => ({ authorization: refresh ? 'new' : 'old' })
    const echo = async (_url: URL, request: Request) =>
      new Response(`${request.headers.get('authorization')} ${await request.text()}`, { status: 401 })
    const { kube } = stubClient(echo, { headers })
    const response = await kube.fetch(new Request(kube.baseURL + PODS, { method: 'POST', body: '{}' }), route)
    expect(response.status).toBe(401)
    expect(await response.text()).toBe('new {}')
  })

  it("has the client's deadline", async () => {
    const { kube, clock } = stubClient(() => new Promise(() => {}), { timeoutMs: 5000 })
    const start = clock.now()
    const failed = kube.fetch(PODS, route).catch((error) => ({ name: error.name, ms: clock.now() - start }))
    await clock.step(10_000)
    expect(await failed).toEqual({ name: 'TimeoutError', ms: 5000 })
  })

  it('keeps a watch open beyond the deadline, until the client closes', async () => {
    const { kube, clock, requests } = stubClient((_url, request) => openResponse(request))
    const response = await kube.fetch(`${PODS}?watch=1`, route)
    const read = response.text().catch((error) => error)
    await clock.step(600_000)
    expect(requests[0]!.signal.aborted).toBe(false)
    await kube.close()
    expect(await read).toMatchObject({ code: 'ERR_CLIENT_CLOSED' })
  })

  it("aborts a body with the caller's signal", async () => {
    const { kube, replies } = await connected()
    replies.push((response) => response.writeHead(200).write('\n'))
    const controller = new AbortController()
    const response = await kube.fetch(`${PODS}?watch=1`, { ...route, signal: controller.signal })
    controller.abort(new Error('enough'))
    await expect(response.text()).rejects.toThrow('enough')
  })

  it('closes the connection of a cancelled body', async () => {
    const { kube, replies } = await connected()
    const closed = Promise.withResolvers<string>()
    replies.push((response) =>
      response
        .on('close', () => closed.resolve('closed'))
        .writeHead(200)
        .write('\n'),
    )
    await (await kube.fetch(`${PODS}?watch=1`, route)).body!.cancel()
    expect(await closed.promise).toBe('closed')
  })
})

describe('kube.fetch', () => {
  it("retries a 429, and pins a cached list after the client's write", async () => {
    const { kube, replies, requests } = await connected()
    await kube.resource('v1', 'pods', { namespace: 'default' }).create(POD as never)
    replies.push(throttled)
    expect((await kube.fetch(`${PODS}?resourceVersion=0`)).status).toBe(200)
    expect(requests.slice(1).map(({ url }) => /resourceVersion=(\d+)/.exec(url)![1])).toEqual(['7', '7'])
  })

  it('neither pins nor retries with freshRead: false', async () => {
    const { kube, replies, requests } = await connected()
    await kube.fetch(PODS, CREATE)
    replies.push(throttled)
    expect((await kube.fetch(`${PODS}?resourceVersion=0`, { freshRead: false })).status).toBe(429)
    expect(requests[1]!.url).toMatch(/resourceVersion=0$/)
  })

  it('reports the attempts of a response that has run out of time', async () => {
    const { kube, replies } = await connected()
    replies.push(...Array.from({ length: 9 }, () => throttled))
    const response = await kube.fetch(PODS, { ...CREATE, freshRead: { maxWaitMs: 1600 } })
    expect(triesOf(response)).toMatchObject([{ status: 429 }, { status: 429 }])
    expect(mayHaveBeenApplied(response)).toBe(false)
  })

  it('gives each caller of a shared list its own bytes', async () => {
    const { kube, replies, requests } = await connected()
    const list = { ...POD_LIST, items: Array.from({ length: 3000 }, () => POD) }
    replies.push(reply(200, list))
    const [first, second] = await Promise.all([1, 2].map(() => kube.fetch(`${PODS}?resourceVersion=0`)))
    for await (const chunk of first!.body!) chunk.fill(0)
    expect(await second!.json()).toEqual(list)
    expect(requests).toHaveLength(1)
  })

  it('does not share a read between users', async () => {
    const { kube } = stubClient((_url, request) => Response.json({ user: request.headers.get('authorization') }))
    const read = async (token: string) => (await kube.with({ token }).fetch(`${PODS}?resourceVersion=0`)).json()
    expect(await Promise.all([read('a'), read('b')])).toEqual([{ user: 'Bearer a' }, { user: 'Bearer b' }])
  })

  it('has responses whose Status the guards accept', async () => {
    const { kube } = stubClient(() => statusResponse(409, { reason: 'AlreadyExists' }))
    const response = await kube.fetch(PODS, CREATE)
    const error = await response.json()
    expect(isAlreadyExists(error)).toBe(true)
    expect(isAlreadyExists({ response, error }), "openapi-fetch's result").toBe(true)
  })

  it.each(['.%5Cjane', 'a/proxy/.%2Fsrc%2F.'])(
    'sends the escaped name %s, which cannot leave the server',
    async (name) => {
      const { kube } = stubClient(() => Response.json(POD))
      expect((await kube.fetch(`${PODS}/${name}`)).url).toContain(name)
    },
  )

  it.each([`${PODS}/a`, PODS, `${PODS}/a/log`])("leaves the caller's signal once it has read %s", async (path) => {
    const { kube } = await connected()
    const { signal } = new AbortController()
    await (await kube.fetch(path, { signal })).text()
    expect(getEventListeners(signal, 'abort')).toEqual([])
  })

  it('refreshes the credentials only once in a call with retries', async () => {
    const headers = vi.fn(({ refresh }: { refresh: boolean }) => ({ authorization: String(refresh) }))
    const statuses = [401, 429, 401, 200]
    const respond = () => new Response('{}', { status: statuses.shift()!, headers: { 'retry-after': '1' } })
    const { kube, clock } = stubClient(respond, { headers })
    const response = kube.fetch(PODS, CREATE)
    await clock.step(5000)
    expect((await response).status).toBe(401)
    expect(headers.mock.calls.filter(([{ refresh }]) => refresh)).toHaveLength(1)
  })

  it('shares no read between the users of a headers function', async () => {
    const users = ['a', 'b']
    const echo = (_url: URL, request: Request) => Response.json({ user: request.headers.get('authorization') })
    const { kube } = stubClient(echo, { headers: () => ({ authorization: users.shift()! }) })
    const read = async () => (await kube.fetch(`${PODS}?resourceVersion=0`, { freshRead: { share: true } })).json()
    expect(await Promise.all([read(), read()])).toEqual([{ user: 'a' }, { user: 'b' }])
  })

  it('applies maxResponseBytes to a body that the session buffers', async () => {
    const { kube } = await connected({ maxResponseBytes: 10 })
    await expect(kube.fetch(PODS)).rejects.toThrow('maxResponseBytes')
  })

  it('refuses integrity, which it would not check', async () => {
    const { kube } = stubClient(() => new Response())
    await expect(kube.fetch(PODS, { integrity: 'sha256-a' })).rejects.toThrow('integrity')
  })

  it('names an option that it does not know', async () => {
    const { kube } = stubClient(() => new Response())
    await expect(kube.fetch(PODS, { freshRead: { timeout: 1 } as never })).rejects.toThrow('timeoutMs')
  })
})

describe('ky with kube.fetch', () => {
  const kyOf = ({ baseURL, fetch }: KubeClient) => ky.create({ prefix: baseURL, fetch, timeout: false })

  it('sends a DELETE after an earlier POST, whose body is read later', async () => {
    const { kube, requests } = await connected()
    const slow = new ReadableStream({
      async pull(body) {
        for (let turn = 0; turn < 200; turn++) await undefined
        body.enqueue(new TextEncoder().encode(CREATE.body))
        body.close()
      },
    })
    const api = kyOf(kube)
    await Promise.all([api.post(PODS, { body: slow }), api.delete(`${PODS}/a`)])
    await Promise.all([api.post(PODS, { json: POD }), api.delete(`${PODS}/a`)])
    expect(requests.map(({ method }) => method)).toEqual(['POST', 'DELETE', 'POST', 'DELETE'])
  })

  it("reports a refused connection as ky's network error", async () => {
    const { kube, close } = await connected()
    close()
    const error = await kyOf(kube)
      .post(PODS, { json: POD })
      .catch((thrown) => thrown)
    expect(isNetworkError(error)).toBe(true)
    expect(error.cause.cause).toMatchObject({ code: 'ECONNREFUSED', message: expect.stringContaining('check that') })
    expect(mayHaveBeenApplied(error)).toBe(false)
  })

  it("keeps a write in doubt after ky's own retry", async () => {
    const replies = [new Response('gateway', { status: 502 }), statusResponse(409, { reason: 'Conflict' })]
    const { kube } = stubClient((_url, { method }) => (method === 'PUT' ? replies.shift()! : Response.json(POD)))
    const retry = { delay: () => 0 }
    const error = await kyOf(kube)
      .put(`${PODS}/a`, { json: POD, retry })
      .catch((thrown) => thrown)
    expect(error.response.status).toBe(409)
    expect(mayHaveBeenApplied(error)).toBe(true)
  })

  it.each([
    [409, 'AlreadyExists', [isAlreadyExists]],
    [409, 'Conflict', [isConflict]],
    [404, 'NotFound', [isNotFound]],
  ])('has guards that read the error of %i %s', async (code, reason, expected) => {
    const { kube } = stubClient(() => statusResponse(code, { reason, details: { name: 'a' } }))
    const error = await kyOf(kube)
      .post(PODS, { json: POD })
      .catch((thrown) => thrown)
    expect([isAlreadyExists, isConflict, isNotFound].filter((guard) => guard(error))).toEqual(expected)
    expect(mayHaveBeenApplied(error)).toBe(false)
  })
})
