import { beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { BASE, CONFIG_MAPS, settle, startCluster } from '../../test/support/clusters/cluster.ts'
import {
  PODS,
  type RecordingServer,
  startRecordingServer,
  throttled,
  instantSession,
} from '../../test/support/stubs/recording-server.ts'
import { KubeClient } from '../api/kube-client.ts'
import { FreshReadSession } from '../session/fresh-read-session.ts'
import { wrapFetch } from './fetch/fetch.ts'

const USERS = '/api/v1/users'

let server: RecordingServer
beforeEach(async () => {
  server = await startRecordingServer()
  return server.close
})

it.each([false, true])("never shares reads of an application's route (server listed: %s)", async (isListed) => {
  const session = instantSession({ share: true, ...(isListed && { servers: [server.url] }) })
  await Promise.all([1, 2].map(() => session.fetch(server.url + USERS)))
  expect(server.requests).toHaveLength(2)
})

it("treats a KubeClient's unknown core resource as Kubernetes'", async () => {
  const kube = new KubeClient({ baseURL: server.url, session: instantSession() })
  await Promise.all([1, 2].map(() => kube.resource('v1', 'users').get('a')))
  expect(server.requests).toHaveLength(1)
})

it.each([USERS, '/api/v2/orders'])("retries the application's route %s", async (path) => {
  server.replies.push(throttled)
  expect((await instantSession().fetch(server.url + path)).status).toBe(200)
})

it("holds back an application's write during the cluster's outage", async () => {
  const { clock, close } = await startCluster()
  onTestFinished(close)
  const statuses = [502, 404, 200]
  const transport = vi.fn(async (_url: unknown) => new Response('', { status: statuses.shift()! }))
  const fetch = wrapFetch(transport, new FreshReadSession({ clock }))
  for (const path of [PODS, USERS]) await settle(clock, fetch(BASE + path, { method: 'POST', body: '{}' }))
  expect(transport.mock.calls.map(([url]) => url)).toEqual([
    BASE + PODS,
    `${BASE}${USERS}/freshread-probe`,
    BASE + USERS,
  ])
})

it('lists a new object behind a prefix that looks like an API path', async () => {
  const cluster = await startCluster()
  onTestFinished(cluster.close)
  const { clock } = cluster
  const prefix = '/api/v1/proxy/prod/k8s'
  const fetch = wrapFetch(
    (url, init) => cluster.fetch(new Request(String(url).replace(prefix, ''), init)),
    new FreshReadSession({ clock }),
  )
  const url = BASE + prefix + CONFIG_MAPS
  const list = async () => (await settle(clock, fetch(`${url}?limit=500&resourceVersion=0`))).json()
  await list()
  const body = JSON.stringify({ metadata: { name: 'theme' } })
  await settle(clock, fetch(url, { method: 'POST', headers: { 'content-type': 'application/json' }, body }))
  expect(await list()).toMatchObject({ items: [{ metadata: { name: 'theme' } }] })
})

it.each([
  ['/api/v1/proxy/prod/k8s', 0],
  ['/api/v1/proxy', 0],
  ['/apis/cluster.karmada.io/v1alpha1/clusters/m1/proxy', 1],
])('after clear() of a server, the cluster behind %s has %d pins', (prefix, count) => {
  const session = instantSession()
  session.importPins({ version: 1, servers: { [`hub${prefix}`]: { pods: '5' } } })
  session.clear('hub')
  expect(Object.keys(session.exportPins().servers)).toHaveLength(count)
})

it.each([
  ['proxy', 0],
  ['users', 1],
])("with an imported pin of the gateway's /api/v1/%s, %d reads behind it are pinned", async (resource, count) => {
  const cluster = `${server.url}/api/v1/proxy/prod/k8s`
  const session = instantSession()
  session.importPins({ version: 1, servers: { [cluster]: { pods: '5' }, [server.url]: { [resource]: '9' } } })
  await session.fetch(`${cluster}${PODS}?resourceVersion=0`)
  expect(session.stats().pinned).toBe(count)
})
