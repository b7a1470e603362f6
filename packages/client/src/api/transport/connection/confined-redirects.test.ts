import { text } from 'node:stream/consumers'
import { create } from 'axios'
import { describe, expect, it, onTestFinished } from 'vitest'
import { connected } from '../../../../test/support/connected.ts'
import { POD, instantSession, reply, throttled } from '../../../../test/support/stubs/recording-server.ts'
import { attachFreshRead } from '../../../adapters/axios/axios.ts'
import { mayHaveBeenApplied } from '../../../failures/write-outcome.ts'
import { KubeClient } from '../../kube-client.ts'

const NAMESPACE = '/api/v1/namespaces/shop'
const PROXY = `${NAMESPACE}/pods/web/proxy`

const TRANSPORTS = {
  'connect()': undefined,
  'the global fetch': (baseURL: string) => ({ baseURL }),
  'a custom fetch': (baseURL: string) => ({ baseURL, fetch: (url: string, init: RequestInit) => fetch(url, init) }),
  axios: (baseURL: string) => ({ axios: create({ baseURL, proxy: false }) }),
  "axios's fetch adapter": (baseURL: string) => ({ axios: create({ baseURL, adapter: 'fetch' }) }),
}

/** Each resolves to the status of the final response. */
const ENTRY_POINTS: Record<string, (kube: KubeClient, path: string, method: string) => Promise<unknown>> = {
  request: (kube, path, method) => kube.request({ method, path }).then(() => 200, codeOf),
  stream: (kube, path, method) => kube.stream({ method, path }).then((body) => text(body).then(() => 200), codeOf),
  fetch: async (kube, path, method) => (await kube.fetch(path, { method })).status,
  async axios(kube, url, method) {
    const http = create({ validateStatus: null })
    attachFreshRead(http, kube)
    return (await http.request({ url, method })).status
  },
}

const codeOf = ({ code }: { code: unknown }) => code

describe.each(Object.entries(TRANSPORTS))("a proxied application's redirect, over %s", (_, optionsFor) => {
  async function start(status: number, location: string, prefix = '') {
    const server = await connected()
    server.replies.push(reply(status, '', { location }))
    if (!optionsFor) return server
    const session = instantSession({ waitForServerMs: 0 })
    const kube = new KubeClient({ ...optionsFor(server.kube.baseURL + prefix), session })
    onTestFinished(() => kube.close())
    return { ...server, kube }
  }

  describe.each(Object.entries(ENTRY_POINTS))('through %s', (_name, send) => {
    it.each([
      [`${PROXY}/metrics`, '../../../../billing/secrets'],
      [`${PROXY}/metrics`, '%2e%2e/%2E%2E/other/proxy/metrics'],
      [`${PROXY}/metrics`, '..%2F..%2F..%2Fsecrets'],
      [`${PROXY}/metrics`, '..\\..\\..\\secrets'],
      [`${PROXY}/metrics`, '../exec?command=id'],
      [`${PROXY}/metrics`, '../proxy2'],
      [`${PROXY}/metrics`, `/cluster${NAMESPACE}/secrets?a=${PROXY}/`],
      [`${PROXY}/metrics`, `http://127.0.0.1:1/cluster${PROXY}/a`],
      [PROXY, '../../secrets'],
      [`${NAMESPACE}/pods/web/%70roxy/metrics`, '../../../secrets'],
      [`${NAMESPACE}/services/https:web:443/proxy/a`, '../../../secrets'],
      ['/api/v1/nodes/a/proxy/stats', '../../../secrets'],
    ])('from %s to %s is returned', async (path, location) => {
      const { kube, requests } = await start(302, location)
      expect(await send(kube, path, 'GET')).toBe(302)
      expect(requests).toHaveLength(1)
    })

    it.each([302, 303, 307])("is returned if a write's %i leaves the proxy", async (status) => {
      const { kube, requests } = await start(status, '../../../secrets')
      expect(await send(kube, `${PROXY}/orders`, 'POST')).toBe(status)
      expect(requests).toHaveLength(1)
    })

    it('is returned if its second step leaves the proxy', async () => {
      const { kube, requests, replies } = await start(302, 'b')
      replies.push(reply(301, '', { location: '../../../secrets' }))
      expect(await send(kube, `${PROXY}/a`, 'GET')).toBe(301)
      expect(requests).toHaveLength(2)
    })

    it.each([
      [PROXY, `/cluster${PROXY}/`, `${PROXY}/`],
      [`${PROXY}/a/b`, '../c?d=1', `${PROXY}/c?d=1`],
      [
        `${NAMESPACE}/pods/web%3A80/proxy/a`,
        `/cluster${NAMESPACE}/pods/web:80/proxy/b`,
        `${NAMESPACE}/pods/web:80/proxy/b`,
      ],
    ])('from %s to %s is followed', async (path, location, target) => {
      const { kube, requests } = await start(302, location)
      expect(await send(kube, path, 'GET')).toBe(200)
      expect(requests[1]!.url).toBe(`/cluster${target}`)
    })
  })

  it("leads a POST to its result page with a GET, and keeps a 307's body", async () => {
    const { kube, requests, replies } = await start(307, 'new-orders')
    replies.push(reply(303, '', { location: 'result' }))
    expect(await kube.request({ method: 'POST', path: `${PROXY}/orders`, body: {} })).toEqual(POD)
    expect(requests.map(({ method, body }) => `${method} ${body}`)).toEqual(['POST {}', 'POST {}', 'GET '])
    expect(requests[2]!.headers).not.toHaveProperty('content-type')
  })

  it('explains why it is not followed, without its query', async () => {
    const { kube } = await start(302, '../../../secrets?key=hunter')
    await expect(kube.request({ method: 'GET', path: `${PROXY}/a` })).rejects.toThrow(
      `${NAMESPACE}/secrets, which was not followed because it leaves the proxy`,
    )
  })

  it('does not repeat a POST whose result page is throttled', async () => {
    const { kube, requests, replies } = await start(303, 'result')
    replies.push(throttled)
    const error = await kube.request({ method: 'POST', path: `${PROXY}/orders` }).catch((thrown) => thrown)
    expect(mayHaveBeenApplied(error)).toBe(true)
    expect(requests.map(({ method }) => method)).toEqual(['POST', 'GET'])
  })

  it.runIf(optionsFor)('is returned if baseURL is the proxy', async () => {
    const { kube, requests } = await start(302, '../../../../../secrets', PROXY)
    await expect(kube.resource('v1', 'nodes').get('a')).rejects.toMatchObject({ code: 302 })
    expect(requests).toHaveLength(1)
  })
})
