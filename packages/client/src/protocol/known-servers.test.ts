import { create } from 'axios'
import { describe, expect, it, onTestFinished } from 'vitest'
import { BASE, CONFIG_MAPS, settle, startCluster } from '../../test/support/clusters/cluster.ts'
import { attachFreshRead } from '../adapters/axios/axios.ts'
import { wrapFetch } from '../adapters/fetch/fetch.ts'
import { KubeClient } from '../api/kube-client.ts'
import { KubeCache } from '../cache/views/kube-cache.ts'
import { parseWithKnownServers, parseRequest, serverBehindProxy } from './request-path.ts'
import { FreshReadSession } from '../session/fresh-read-session.ts'

const KARMADA = '/apis/cluster.karmada.io/v1alpha1/clusters/m1/proxy'
const SERVICE = '/api/v1/namespaces/team/services/https:vcluster:443/proxy'
const PREFIXES = [KARMADA, SERVICE, '/api/v2/tenants/a', KARMADA + KARMADA]
const theme = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'theme' } }

/** A cluster with a frozen cache, behind a proxy that removes `prefix`. */
async function start(prefix: string, Session = FreshReadSession) {
  const cluster = await startCluster()
  onTestFinished(() => cluster.close())
  const fetch = async (input: string | URL | Request, init?: RequestInit) => {
    const request = new Request(input, init)
    const body = request.method === 'GET' ? null : await request.text()
    const { method, headers, signal } = request
    return cluster.fetch(new Request(request.url.replace(prefix, ''), { method, headers, signal, body }))
  }
  const session = new Session({ clock: cluster.clock, warn() {} })
  const baseURL = BASE + prefix
  const connect = () => new KubeClient({ baseURL, fetch, session })
  const maps = () => connect().resource('v1', 'configmaps', { namespace: 'default' })
  const run = <T>(promise: Promise<T>) => settle(cluster.clock, promise)
  cluster.kube.control.freeze()
  return { cluster, session, baseURL, fetch, connect, maps, run }
}

describe.each(PREFIXES)('behind %s', (prefix) => {
  it.each([
    ['session', FreshReadSession],
    ['subclassed session', class extends FreshReadSession {}],
  ])('a KubeClient with a %s reads its write at version 0', async (_, Session) => {
    const { maps, run } = await start(prefix, Session)
    await run(maps().create(theme))
    expect(await run(maps().get('theme', { resourceVersion: '0' }))).toMatchObject(theme)
  })
})

describe.each(PREFIXES.filter((prefix) => prefix !== SERVICE))('behind %s', (prefix) => {
  it.each(['', '/', '/api/v1', '/api/v1/namespaces/default'])(
    'axios with a base that ends in "%s" reads its write at version 0',
    async (end) => {
      const { session, baseURL, fetch, run } = await start(prefix)
      const http = create({ baseURL: baseURL + end, adapter: 'fetch', env: { fetch } })
      attachFreshRead(http, session)
      const path = CONFIG_MAPS.slice(end.length)
      await run(http.post(path, theme))
      expect((await run(http.get(`${path}/theme?resourceVersion=0`))).data).toMatchObject(theme)
    },
  )
})

it("axios behind a Service's proxy may reach any application, so its requests pass unchanged", async () => {
  const { cluster, session, baseURL, fetch, run } = await start(SERVICE)
  const http = create({ baseURL, adapter: 'fetch', env: { fetch } })
  attachFreshRead(http, session)
  await run(http.post(CONFIG_MAPS, theme))
  await run(http.get(`${CONFIG_MAPS}/theme`))
  expect(cluster.sent.at(-1)).toBe(`${CONFIG_MAPS}/theme`)
})

it("client-node's server is known to the session", async () => {
  const { CoreV1Api, KubeConfig } = await import('@kubernetes/client-node')
  const { makeApi } = await import('../adapters/client-node/api-client.ts')
  const { session, baseURL, fetch, run } = await start(KARMADA)
  const kubeConfig = new KubeConfig()
  kubeConfig.loadFromClusterAndUser({ name: 'm1', server: baseURL, skipTLSVerify: true }, { name: 'jane' })
  makeApi(kubeConfig, CoreV1Api, session)
  const headers = { 'content-type': 'application/json' }
  await run(wrapFetch(fetch, session)(baseURL + CONFIG_MAPS, { method: 'POST', headers, body: JSON.stringify(theme) }))
  expect(Object.keys(session.exportPins().servers)).toEqual([baseURL])
})

it('a view includes the write, and the client names the server as its session does', async () => {
  const { cluster, session, connect, maps, run } = await start(KARMADA)
  const cache = new KubeCache()
  onTestFinished(() => cache.close())
  cluster.kube.control.thaw()
  const view = cache.of(maps())
  await run(view.list())
  cluster.kube.control.freeze()
  await run(maps().create(theme))
  expect(await run(view.get('theme'))).toMatchObject(theme)
  expect(Object.keys(session.exportPins().servers)).toEqual([connect().server])
})

it('a token that names only the outer server makes reads consistent', async () => {
  const { cluster, session, maps, run } = await start(KARMADA)
  await run(
    cluster.fetch(
      new Request(BASE + CONFIG_MAPS, {
        method: 'POST',
        body: JSON.stringify(theme),
        headers: { 'content-type': 'application/json' },
      }),
    ),
  )
  session.fromToken(`v2_${btoa(JSON.stringify({ [BASE]: { 'clusters.cluster.karmada.io': '7' } }))}`)
  expect(await run(maps().get('theme', { resourceVersion: '0' }))).toMatchObject(theme)
})

it.each([
  ['https://h', 'https://h/api/v1/namespaces/a/services/b/proxy/api/v1/query'],
  ['https://h/api/v1', 'https://h/api/v1/namespaces/a/services/b/proxy/api/v1/query'],
  ['https://h/api/v1/namespaces', 'https://h/api/v1/namespaces/apis/pods/v1/status'],
  [`https://h${KARMADA}`, `https://other${KARMADA}/api/v1/pods`],
  ['http://[/api/v1', 'http://[/api/v1/pods'],
])('serverBehindProxy() returns undefined for the base %s and the URL %s', (baseURL, url) => {
  expect(serverBehindProxy(baseURL, url)).toBeUndefined()
})

describe('with the option servers', () => {
  const url = `https://h${KARMADA}/api/v1/pods`

  it('the longest listed server applies', () => {
    const servers = new Map([
      ['https://h', 'hub'],
      [`https://h${KARMADA}`, 'm1'],
    ])
    expect(parseRequest('GET', url, null, servers)).toMatchObject({ server: 'm1', resource: 'pods' })
  })

  it("a proxied server's name starts with the id of the listed server in front of it", () => {
    const proxied = new Map([[`https://h${KARMADA}`, true]])
    expect(parseWithKnownServers({ servers: new Map([['https://h', 'hub']]), proxied }, 'GET', url)?.server).toBe(
      `hub${KARMADA}`,
    )
  })
})
