import { Agent } from 'node:https'
import { inspect } from 'node:util'
import { AxiosError, create } from 'axios'
import { describe, expect, it, onTestFinished } from 'vitest'
import { listen } from '../../../test/support/http-front.ts'
import { KubeClient } from '../../api/kube-client.ts'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import { attachFreshRead } from './axios.ts'

const PATH = '/api/v1/namespaces/default/secrets'
const SECRET = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'a' }, stringData: { password: 'hunter-value' } }

const reset = () => Promise.reject(new Error('reset'))
async function cutBody() {
  const chunks = [new TextEncoder().encode(JSON.stringify(SECRET).slice(0, -2))]
  const pull = async (controller: ReadableStreamDefaultController) => {
    if (chunks.length > 0) return controller.enqueue(chunks.pop())
    await new Promise((resolve) => setImmediate(resolve))
    controller.error(new Error('cut'))
  }
  return new Response(new ReadableStream({ pull }), { headers: { 'content-type': 'application/json' } })
}

/** Everything that a logger could print, even through getters. */
function printed(value: unknown): string {
  return inspect(value, { depth: 12, showHidden: true, getters: true }) + JSON.stringify(value)
}

describe.each([
  ['http', reset],
  ['http', cutBody],
  ['fetch', reset],
])("with axios's %s adapter after %o", (adapter, respond) => {
  async function start() {
    const { url, close } = await listen(respond)
    onTestFinished(close)
    const headers = { authorization: 'Bearer hunter-token', 'x-api-key': 'hunter-gateway' }
    const axios = create({ baseURL: url, adapter, headers, httpsAgent: new Agent({ key: 'hunter-key' }), proxy: false })
    const session = new FreshReadSession()
    const events: { error: unknown }[] = []
    session.on('response', (event) => events.push(event))
    return { axios, session, events }
  }

  it("the response event has no credential, and the caller's own error is unchanged", async () => {
    const { axios, session, events } = await start()
    attachFreshRead(axios, session)
    const error = await axios.post(PATH, SECRET).catch((thrown) => thrown)
    expect(printed(events)).not.toContain('hunter')
    expect(events[0]!.error).toBeInstanceOf(AxiosError)
    expect(events[0]!.error).toMatchObject({ code: error.code, message: error.message })
    expect(error.config.headers.get('authorization')).toBe('Bearer hunter-token')
  })

  it("a KubeClient's error has no credential", async () => {
    const { axios, session, events } = await start()
    const kube = new KubeClient({ axios, session })
    const error = await kube.request<never>({ method: 'POST', path: PATH, body: SECRET }).catch((thrown) => thrown)
    expect(error).toBeInstanceOf(AxiosError)
    expect(error.config.headers.get('accept')).toBe('application/json')
    expect(printed([error, events])).not.toContain('hunter')
  })

  it("a KubeClient's error omits the instance's params", async () => {
    const { axios, session } = await start()
    axios.defaults.params = { access_token: 'hunter-query' }
    const kube = new KubeClient({ axios, session })
    const error = await kube.request<never>({ method: 'POST', path: PATH }).catch((thrown) => thrown)
    expect(printed(error)).not.toContain('hunter')
  })

  it("an interceptor's error keeps its private members", async () => {
    const { axios, session } = await start()
    axios.interceptors.response.use(null, (cause) =>
      Promise.reject(Object.assign(new DOMException('wrapped', 'NetworkError'), { cause })),
    )
    const error = await new KubeClient({ axios, session })
      .request<never>({ method: 'POST', path: PATH })
      .catch((thrown) => thrown)
    expect(error.name).toBe('NetworkError')
    expect(printed(error.cause)).not.toContain('hunter')
  })

  it.each<[string, (cause: AxiosError) => object]>([
    ['cause', (cause) => ({ cause })],
    ['config', ({ config }) => ({ config })],
    ['JSON', (cause) => ({ details: cause.toJSON() })],
  ])("an interceptor's error with its %s has no credential", async (_, partsOf) => {
    const { axios, session } = await start()
    axios.interceptors.response.use(null, (cause) =>
      Promise.reject(Object.assign(new RangeError('wrapped'), partsOf(cause))),
    )
    const kube = new KubeClient({ axios, session })
    const error = await kube.request<never>({ method: 'POST', path: PATH, body: SECRET }).catch((thrown) => thrown)
    expect(error).toBeInstanceOf(RangeError)
    expect(printed(error)).not.toContain('hunter')
  })
})
