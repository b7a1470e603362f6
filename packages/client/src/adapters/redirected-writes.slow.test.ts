// The part of the behaviour matrix in which a gateway redirects a write.
import { inspect } from 'node:util'
import { type AxiosStatic, create } from 'axios'
import { describe, expect, it, vi } from 'vitest'
import { FreshReadSession, KubeClient, type KubeError } from '../index.ts'
import { POD, PODS, POD_LIST, type Reply, reply } from '../../test/support/stubs/recording-server.ts'
import { startTransport } from '../../test/support/start-transport.ts'
import { type TransportCase, startScriptedServer, transports } from '../../test/support/stubs/transports.ts'

const redirect =
  (status: number, origin = ''): Reply =>
  (response, request) =>
    reply(status, '<html>Moved</html>', { 'content-type': 'text/html', location: `${origin}/moved${request.url}` })(
      response,
      request,
    )

const podsOf = (kube: KubeClient) => kube.resource('v1', 'pods', { namespace: 'default' })
const WRITES: Record<string, (kube: KubeClient) => Promise<unknown>> = {
  POST: (kube) => podsOf(kube).create({ metadata: { name: 'a' } }),
  PUT: (kube) => podsOf(kube).update({ metadata: { name: 'a' } }),
  PATCH: (kube) => podsOf(kube).patch('a', { spec: {} }),
  DELETE: (kube) => podsOf(kube).delete('a'),
}
const PAIRS = Object.keys(WRITES).flatMap((method) => [301, 302, 303, 307, 308].map((status) => ({ method, status })))
const LOSING = PAIRS.filter(({ method, status }) => status === 303 || (status < 303 && method === 'POST'))
const KEEPING = PAIRS.filter((pair) => !LOSING.includes(pair))

const subclassed: TransportCase = {
  name: 'a subclass of the session',
  create: (baseURL, options) =>
    new KubeClient({ ...options, baseURL, session: new (class extends FreshReadSession {})() }),
}

describe.each([...transports, subclassed])('through $name', (transport) => {
  it.each(LOSING)('a $method fails at a $status, and names it', async ({ method, status }) => {
    const { kube, replies, requests, url } = await startTransport(transport)
    replies.push(redirect(status))
    const error = await WRITES[method]!(kube).catch((error: unknown) => error)
    expect(error).toMatchObject({
      name: 'KubeError',
      message: expect.stringContaining(`redirect to ${url}/moved${PODS}`),
    })
    expect(error).toHaveProperty('code', status)
    expect(requests).toHaveLength(1)
  })

  it.each(KEEPING)('a $method follows a $status with its body and credentials', async ({ method, status }) => {
    const { kube, replies, requests } = await startTransport(transport, { headers: { authorization: 'Bearer t' } })
    // Some transports repeat the first request.
    const gateway: Reply = (response, request) =>
      (request.url!.startsWith('/moved') ? reply(200, POD) : redirect(status))(response, request)
    replies.push(gateway, gateway, gateway)
    expect(await WRITES[method]!(kube)).toEqual(POD)
    const { url, body } = requests[0]!
    expect(requests.at(-1)).toMatchObject({ method, url: `/moved${url}`, body, headers: { authorization: 'Bearer t' } })
  })

  it('a write follows a 307 to another origin without its credentials', async () => {
    const { kube, replies } = await startTransport(transport, { headers: { authorization: 'Bearer t' } })
    const other = await startScriptedServer(transport)
    replies.push(redirect(307, other.url), redirect(307, other.url))
    expect(await WRITES['POST']!(kube)).toEqual(POD)
    expect(other.requests.map(({ method, headers }) => [method, headers.authorization])).toEqual([['POST', undefined]])
  })

  it('a create fails at a 301 that follows a 307 to another origin', async () => {
    const { kube, replies } = await startTransport(transport)
    const other = await startScriptedServer(transport)
    replies.push(redirect(307, other.url), redirect(307, other.url))
    other.replies.push(redirect(301))
    await expect(WRITES['POST']!(kube)).rejects.toThrow(/redirect/)
  })

  it('a write fails at endless redirects', async () => {
    const { kube, replies } = await startTransport(transport)
    replies.push(...Array<Reply>(50).fill(reply(307, '', { location: PODS })))
    await expect(WRITES['POST']!(kube)).rejects.toThrow()
  })

  it('a read follows a 301', async () => {
    const { pods, replies } = await startTransport(transport)
    replies.push(redirect(301))
    expect((await pods.list().all()).items).toEqual([POD])
  })

  it("the error omits the target's query and password", async () => {
    const { kube, replies, url } = await startTransport(transport)
    replies.push(reply(302, '', { location: `${url.replace('//', '//me:hunter2@')}/login?state=hunter2#hunter2` }))
    await expect(WRITES['POST']!(kube)).rejects.toThrow(/^(?!.*hunter2).*\/login/s)
  })

  it.each([302, 303])("a pod's %i leads to the result of a POST through the proxy subresource", async (status) => {
    const { kube, replies, requests } = await startTransport(transport)
    replies.push(reply(status, '', { location: `${PODS}/a/proxy/jobs/1` }), reply(200, { job: 1 }))
    expect(await kube.request({ method: 'POST', path: `${PODS}/a/proxy/jobs`, body: {} })).toEqual({ job: 1 })
    expect(requests[1]).toMatchObject({ method: 'GET', url: `${PODS}/a/proxy/jobs/1`, body: '' })
  })
})

it("another origin does not receive the credentials that an application's fetch adds", async () => {
  const [gateway, other] = [await startScriptedServer({}), await startScriptedServer({})]
  const kube = new KubeClient({
    baseURL: gateway.url,
    fetch: (url, init) => fetch(url, { ...init, headers: { ...(init.headers as object), authorization: 'Bearer t' } }),
  })
  gateway.replies.push(redirect(308, other.url), redirect(308, other.url))
  await WRITES['PUT']!(kube)
  expect(other.requests.map(({ headers }) => headers.authorization)).toEqual([undefined])
})

it("an application's fetch that refuses redirects is not sent to the target", async () => {
  const { url: baseURL, replies, requests } = await startScriptedServer({})
  const kube = new KubeClient({ baseURL, fetch: (url, init) => fetch(url, { ...init, redirect: 'manual' }) })
  replies.push(redirect(307), redirect(307))
  await expect(WRITES['POST']!(kube)).rejects.toHaveProperty('code', 307)
  expect(requests.filter(({ url }) => url.startsWith('/moved'))).toEqual([])
})

it("an application's fetch does not rewrite a redirect's target", async () => {
  const { url: baseURL, replies, requests } = await startScriptedServer({})
  const kube = new KubeClient({ baseURL, fetch: (url, init) => fetch(url.replace(baseURL, `${baseURL}/k8s`), init) })
  replies.push(redirect(307), redirect(307))
  await WRITES['POST']!(kube)
  expect(requests.at(-1)!.url).toBe(`/moved/k8s${PODS}?fieldValidation=Strict`)
})

describe('where the transport hides a redirect', () => {
  const hiding = (baseURL: string) =>
    new KubeClient({ baseURL, fetch: (url, init) => fetch(url, { ...init, redirect: 'follow' }) })

  it.each([
    ['POST', 301, POD_LIST],
    ['PUT', 303, { signIn: true }],
  ])('a %s fails if the response after a %i cannot be its result', async (method, status, body) => {
    const { url, replies } = await startScriptedServer({})
    replies.push(redirect(status), reply(200, body))
    await expect(WRITES[method]!(hiding(url))).rejects.toThrow(`a redirect to ${url}/moved${PODS}`)
  })

  it('a create succeeds after a 307', async () => {
    const { url, replies } = await startScriptedServer({})
    replies.push(redirect(307), reply(200, POD))
    expect(await WRITES['POST']!(hiding(url))).toEqual(POD)
  })
})

it("axios keeps an instance's own rules for redirects", async () => {
  const { url: baseURL, replies } = await startScriptedServer({})
  const beforeRedirect = vi.fn()
  replies.push(redirect(307), redirect(307))
  const never = new KubeClient({ axios: create({ baseURL, proxy: false, maxRedirects: 0 }) })
  await expect(WRITES['PUT']!(never)).rejects.toHaveProperty('code', 307)
  await WRITES['PUT']!(new KubeClient({ axios: create({ baseURL, proxy: false, beforeRedirect }) }))
  expect(beforeRedirect).toHaveBeenCalledOnce()
})

it('a write through axios 1.7, which does not report the status of a redirect, fails too', async () => {
  const { default: axios } = (await import('axios-1.7' as string)) as { default: AxiosStatic }
  const { url: baseURL, replies } = await startScriptedServer({})
  replies.push(redirect(301))
  const kube = new KubeClient({ axios: axios.create({ baseURL, proxy: false }) })
  await expect(WRITES['POST']!(kube)).rejects.toThrow(`a redirect to ${baseURL}/moved`)
})

describe.each(['http', 'fetch'] as const)("a token in the params of axios's %s adapter", (adapter) => {
  const NEVER_FOLLOW = { maxRedirects: 0, fetchOptions: { redirect: 'manual' } }

  it.each([
    ['POST', 302, {}],
    ['PUT', 303, {}],
    ['PUT', 307, NEVER_FOLLOW],
    ['GET', 302, NEVER_FOLLOW],
  ])('is not printed with the error of a %s that gets a %i', async (method, status, config) => {
    const { url: baseURL, replies } = await startScriptedServer({})
    // Like Express, this gateway repeats the target in its body.
    replies.push((response, request) => {
      const location = `/moved${request.url}`
      return reply(status, `Redirecting to ${location}`, { 'content-type': 'text/plain', location })(response, request)
    })
    const axios = create({ baseURL, adapter, proxy: false, params: { token: 'hunter2' }, ...config })
    const send = WRITES[method] ?? ((kube: KubeClient) => podsOf(kube).get('a'))
    const error = (await send(new KubeClient({ axios })).catch((thrown: unknown) => thrown)) as KubeError

    expect(inspect(error, { depth: null })).not.toContain('hunter2')
    expect(error.message).toContain(`a redirect to ${baseURL}/moved${PODS}`)
    expect((error.response as Response).headers.get('location')).toContain('token=hunter2')
  })
})
