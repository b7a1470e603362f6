import { create } from 'axios'
import { describe, expect, it } from 'vitest'
import { connected } from '../../../../test/support/connected.ts'
import { POD, PODS, reply } from '../../../../test/support/stubs/recording-server.ts'
import { statusResponse, stubClient } from '../../../../test/support/stubs/stub-client.ts'
import { attachFreshRead } from '../../../adapters/axios/axios.ts'
import { mayHaveBeenApplied } from '../../../failures/write-outcome.ts'
import { FreshReadSession, type RequestOptions } from '../../../session/index.ts'
import type { KubeClient } from '../../kube-client.ts'

const OBJECT = `${PODS}/a`
const throttled = () => new Response('', { status: 429, headers: { 'retry-after': '1' } })
const needsNewToken = (_url: URL, { headers }: Request) =>
  headers.get('authorization') === 'new' ? Response.json(POD) : statusResponse(401)

type Send = (
  kube: KubeClient,
  method: string,
  path: string,
  more?: { signal?: AbortSignal; freshRead?: RequestOptions },
) => Promise<{ status: number }>

describe.each<[string, Send]>([
  ['kube.fetch', (kube, method, path, more) => kube.fetch(path, { method, ...more })],
  [
    'axios',
    (kube, method, url, more) => {
      const http = create({ validateStatus: null })
      attachFreshRead(http, kube)
      return http.request({ method, url, ...more })
    },
  ],
])('%s', (_, send) => {
  it('keeps the cluster that a headers function has selected, through a queue and a retry', async () => {
    let cluster = 'staging'
    const responses = [throttled()]
    const { kube, clock, requests } = stubClient(() => responses.shift() ?? Response.json(POD), {
      headers: () => ({ 'x-kubernetes-cluster': cluster }),
    })
    const calls = [send(kube, 'PUT', OBJECT), send(kube, 'DELETE', OBJECT)]
    await clock.step(500)
    cluster = 'production'
    await clock.step(2000)
    await Promise.all(calls)
    expect(requests.map(({ headers }) => headers.get('x-kubernetes-cluster'))).toEqual(Array(3).fill('staging'))
  })

  it('keeps a refreshed token for its retries', async () => {
    const responses = [statusResponse(401), throttled()]
    const { kube, clock } = stubClient((...args) => responses.shift() ?? needsNewToken(...args), {
      headers: ({ refresh }) => ({ authorization: refresh ? 'new' : 'old' }),
    })
    const response = send(kube, 'PUT', OBJECT)
    await clock.step(2000)
    expect((await response).status).toBe(200)
  })

  it('outlasts a refresh that takes longer than its pin may', async () => {
    let token = 'new'
    const { kube, clock } = stubClient(needsNewToken, {
      async headers({ refresh }) {
        if (refresh) token = await new Promise((resolve) => clock.setTimeout(() => resolve('new'), 600))
        return { authorization: token }
      },
    })
    await send(kube, 'PUT', OBJECT)
    token = 'old'
    const response = send(kube, 'GET', `${OBJECT}?resourceVersion=0`, { freshRead: { timeoutMs: 5000 } })
    await clock.step(2000)
    expect((await response).status).toBe(200)
  })

  it('lets a refresh write the same object', async () => {
    const { kube } = stubClient(needsNewToken, {
      async headers({ refresh }): Promise<Record<string, string>> {
        if (refresh) await kube.with({ token: 'a' }).fetch(OBJECT, { method: 'PUT' })
        return { authorization: refresh ? 'new' : 'old' }
      },
    })
    expect((await send(kube, 'PUT', OBJECT)).status).toBe(200)
  })

  it('reports a write as unsent if it is aborted during its refresh', async () => {
    const controller = new AbortController()
    const headers = ({ refresh }: { refresh: boolean }) => (refresh ? new Promise<never>(() => controller.abort()) : {})
    const { kube, replies } = await connected({ headers })
    replies.push(reply(401))
    const error = await send(kube, 'POST', PODS, { signal: controller.signal }).catch((thrown) => thrown)
    expect(mayHaveBeenApplied(error)).toBe(false)
  })

  it("keeps the name of a headers function's error", async () => {
    const headers = () => Promise.reject(Object.assign(new Error('Sign in'), { name: 'LoginRequiredError' }))
    const { kube } = stubClient(needsNewToken, { headers })
    await expect(send(kube, 'GET', OBJECT)).rejects.toMatchObject({ name: 'LoginRequiredError' })
  })
})

it.each([undefined, () => ({})])(
  'kube.fetch and typed writes keep their order with the headers %o',
  async (headers) => {
    const { kube, requests } = stubClient(() => Response.json(POD), { ...(headers && { headers }) })
    const raw = (body: string) => kube.fetch(OBJECT, { method: 'PUT', body })
    await Promise.all([raw('1'), kube.request({ method: 'PUT', path: OBJECT, body: '2' }), raw('3')])
    expect(await Promise.all(requests.map((request) => request.text()))).toEqual(['1', '2', '3'])
  },
)

it("gives the timeout of kube.fetch the server's last error as its cause", async () => {
  const { kube, clock } = stubClient(() => statusResponse(503, { message: 'etcd is down' }), { timeoutMs: 5000 })
  const failed = kube.fetch(OBJECT).catch((error) => error)
  await clock.step(5000)
  expect((await failed).cause).toMatchObject({ name: 'KubeError', code: 503, message: expect.stringContaining('etcd') })
})

it('retries typed discovery although servers omits its server', async () => {
  const responses = [new Response('', { status: 429, headers: { 'retry-after': '0' } })]
  const session = new FreshReadSession({ servers: ['https://other.test'] })
  const { kube } = stubClient(() => responses.shift() ?? Response.json({ major: '1' }), { session })
  expect(await kube.version()).toEqual({ major: '1' })
})
