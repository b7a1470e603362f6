import type { CoreV1Api, KubeConfig, KubernetesObjectApi } from '@kubernetes/client-node'
import { beforeEach, describe, expect, it } from 'vitest'
import { clientNodeVersions } from '../../../test/support/client-node-versions.ts'
import {
  POD,
  PODS,
  POD_LIST,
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
import { attachKubeConfig, makeApi, makeInformer, makeKubeClient } from '../../client-node.ts'

let server: RecordingServer
beforeEach(async () => {
  server = await startRecordingServer()
  return server.close
})

interface Clients {
  core: CoreV1Api
  objects: KubernetesObjectApi
}

const target = { namespace: 'default', name: 'a' }
const pod = () => ({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' } })
const discovery = reply(200, { resources: [{ name: 'pods', kind: 'Pod', namespaced: true }] })

describe.each(clientNodeVersions)('client-node %s', (_, k8s) => {
  function kubeConfig() {
    const config = new k8s.KubeConfig()
    config.loadFromOptions({
      clusters: [{ name: 'c', server: server.url, skipTLSVerify: true }],
      users: [{ name: 'u', token: 'secret', impersonateUser: 'alice' }],
      contexts: [{ name: 'x', cluster: 'c', user: 'u', namespace: 'team' }],
      currentContext: 'x',
    })
    return config
  }
  const clientsOf = (config: KubeConfig) => ({
    core: config.makeApiClient(k8s.CoreV1Api),
    objects: k8s.KubernetesObjectApi.makeApiClient(config),
  })
  const perCall = () => k8s.createConfiguration({ baseServer: new k8s.ServerConfiguration(server.url, {}) })

  it.each<[string, (clients: Clients) => Promise<unknown>, ...Reply[]]>([
    ['a read', ({ core }) => core.readNamespacedPod(target)],
    [
      'a list',
      ({ core }) => core.listNamespacedPod({ ...target, labelSelector: 'a in (b, c)', limit: 5 }),
      gzipped(POD_LIST),
    ],
    ['a create', ({ core }) => core.createNamespacedPod({ ...target, body: pod(), dryRun: 'All' })],
    [
      'a patch',
      ({ core }) =>
        core.patchNamespacedPod(
          { ...target, body: {} },
          k8s.setHeaderOptions('Content-Type', k8s.PatchStrategy.MergePatch),
        ),
    ],
    ['a delete', ({ core }) => core.deleteNamespacedPod({ ...target, body: { gracePeriodSeconds: 0 } })],
    ['logs', ({ core }) => core.readNamespacedPodLog(target), reply(200, 'é\n', { 'content-type': 'text/plain' })],
    ['response headers', async ({ core }) => (await core.readNamespacedPodWithHttpInfo(target)).headers],
    ['a 404', ({ core }) => core.readNamespacedPod(target), reply(404)],
    ['a 401', ({ core }) => core.readNamespacedPod(target), reply(401)],
    [
      "a proxy's page",
      ({ core }) => core.readNamespacedPod(target),
      reply(403, '<html>', { 'content-type': 'text/html' }),
    ],
    ['a missing argument', async ({ core }) => core.readNamespacedPod({} as never)],
    ['a per-call configuration', ({ core }) => core.readNamespacedPod(target, perCall())],
    ["a delete in the context's namespace", ({ objects }) => objects.delete(pod()), discovery],
    ["a create in the context's namespace", ({ objects }) => objects.create(pod()), discovery],
    ['a list in all namespaces', ({ objects }) => objects.list('v1', 'Pod'), discovery],
  ])('behaves the same with a session for %s', async (_, call, ...replies) => {
    const run = (clients: Clients) => record(server, replies, () => call(clients))
    const session = await pinnedSession(server)
    const config = kubeConfig()
    const expected = await run(clientsOf(config))
    expect(
      await run({
        core: makeApi(config, k8s.CoreV1Api, session),
        objects: makeApi(config, k8s.KubernetesObjectApi, session),
      }),
    ).toEqual(expected)
    attachKubeConfig(config, session)
    expect(await run(clientsOf(config))).toEqual(expected)
  })

  it('pins every client of an attached KubeConfig until it is detached', async () => {
    const config = kubeConfig()
    const detach = attachKubeConfig(config, await pinnedSession(server))
    expect(() => attachKubeConfig(config, instantSession())).toThrow('already attached')
    const { core, objects } = clientsOf(config)
    server.replies.push(discovery)
    await objects.read({ ...pod(), metadata: target })
    await core.readNamespacedPod(target)
    await core.readNamespacedPod(target, perCall())
    await core.readNamespacedPod(target, k8s.setHeaderOptions('Backstage-Kubernetes-Cluster', 'other'))
    await makeApi(config, k8s.CoreV1Api, instantSession()).readNamespacedPod(target)
    detach()
    await clientsOf(config).core.readNamespacedPod(target)
    expect(server.requests.slice(1).map(({ url }) => url.endsWith('resourceVersion=7'))).toEqual([
      true,
      true,
      true,
      false,
      false,
      false,
    ])
  })

  it('retries throttled and truncated responses', async () => {
    server.replies.push(throttled, truncated)
    expect(await makeApi(kubeConfig(), k8s.CoreV1Api, instantSession()).readNamespacedPod(target)).toMatchObject(POD)
  })

  it.each([
    [`${PODS}?fieldSelector=spec.nodeName%3Dn1`, undefined],
    [`${PODS}?labelSelector=a%3Db&watch=true&tenant=t`, undefined],
    [`/clusters/one${PODS}?labelSelector=a%3Db`, 'c=d'],
  ])('makeInformer watches the same objects for %s', async (path, labelSelector) => {
    const watched = []
    for (const make of [k8s.makeInformer, makeInformer]) {
      const request = new Promise<string>((resolve) =>
        server.replies.push((response, { url }) => (response.flushHeaders(), resolve(url!))),
      )
      const informer = make(
        kubeConfig(),
        path,
        async () => ({ metadata: { resourceVersion: '7' }, items: null as never }),
        labelSelector,
      )
      informer.on('error', () => {})
      await informer.start()
      const { pathname, searchParams } = new URL(await request, server.url)
      const { allowWatchBookmarks: _bookmarks, timeoutSeconds: _timeout, ...query } = Object.fromEntries(searchParams)
      watched.push({ pathname, query })
      await informer.stop()
    }
    expect(watched[1]).toEqual(watched[0])
  })

  it('makeKubeClient sends bodies and credentials, and decompresses responses', async () => {
    server.replies.push(gzipped(POD))
    const kube = makeKubeClient(kubeConfig(), { headers: async () => new Headers({ 'Impersonate-User': 'bob' }) })
    expect(await kube.request({ method: 'DELETE', path: `${PODS}/a`, body: { a: 'é' } })).toEqual(POD)
    expect(server.requests).toMatchObject([
      { body: '{"a":"é"}', headers: { authorization: 'Bearer secret', 'impersonate-user': 'bob' } },
    ])
  })

  it("makeKubeClient never sends another cluster's credentials", async () => {
    const config = kubeConfig()
    const kube = makeKubeClient(config)
    config.addCluster({ name: 'other', server: `${server.url}/other`, skipTLSVerify: true })
    config.addUser({ name: 'other', token: 'other' })
    config.addContext({ name: 'other', cluster: 'other', user: 'other' })
    config.setCurrentContext('other')
    await kube.request({ method: 'GET', path: PODS })
    expect(server.requests).toMatchObject([{ url: PODS, headers: { authorization: 'Bearer secret' } }])
  })
})

it('names the required version when given a KubeConfig of client-node 1.0', () => {
  class Early {
    static authenticators = []
    makeApiClient(): void {}
  }
  expect(() => attachKubeConfig(new Early() as never, instantSession())).toThrow('install version 1.1.2 or later')
})

it('names the required version when given a KubeConfig of client-node 0.x', () => {
  const old = { makeApiClient() {}, applyToRequest() {} } as never
  expect(() => attachKubeConfig(old, instantSession())).toThrow('install version 1.1.2 or later')
  expect(() => makeKubeClient(old)).toThrow('install version 1.1.2 or later')
})
