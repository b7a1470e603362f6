// Runs the manual's samples that act for other users, or decide for them.
import { expect, onTestFinished, test, vi } from 'vitest'
import { type admissionWebhook, operatorManifests } from '../../packages/client/src/extension.ts'
import { KubeClient } from '../../packages/client/src/index.ts'
import { createKubeServer } from '../../packages/mock-server/src/index.ts'
import { configMap } from '../support/objects.ts'
import { startSampleCluster } from './sample-cluster.ts'
import { importSample, sampleWith } from './sample-folder.ts'

type Handler = (request: Request) => Promise<Response>

test.each([
  ['jane', 200],
  ['system:kube-scheduler', 403],
  ['', 401],
])('the proxy responds to the user %j with %i', async (user, status) => {
  const { server, kube } = await startSampleCluster({ authorize: 'rbac' })
  await server.load({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRoleBinding',
    metadata: { name: 'jane' },
    roleRef: { kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [{ kind: 'User', name: 'shop:jane' }],
  })
  vi.stubGlobal('kube', kube).stubGlobal('signedInUser', () => Promise.resolve(user))
  const { proxy } = await importSample<{ proxy: Handler }>(sampleWith('docs/client/proxy.md', 'createKubeProxy({'))

  expect((await proxy(new Request('https://shop.test/kube/api/v1/pods'))).status).toBe(status)
})

test('listPods ends when its caller leaves', async () => {
  const { server } = await startSampleCluster({ tls: true })
  const { listPods } = await importSample<{ listPods: Handler }>(sampleWith('docs/client/many-users.md', 'listPods'))
  const caller = new AbortController()
  server.control.failNext(() => void caller.abort(), { verb: 'list' })

  const request = new Request('https://shop.test', { headers: { authorization: 'Bearer a' }, signal: caller.signal })

  await expect(listPods(request)).rejects.toMatchObject({ name: 'AbortError' })
})

test.each([
  ['Basic a', 401, 401],
  ['Bearer a', 401, 401],
  ['Bearer a', 403, 403],
])('listPods responds to %j and a %i with %i', async (authorization, status, expected) => {
  const { server } = await startSampleCluster({ tls: true })
  const { listPods } = await importSample<{ listPods: Handler }>(sampleWith('docs/client/many-users.md', 'listPods'))
  server.control.fail({ status, match: { verb: 'list' } })

  expect((await listPods(new Request('https://shop.test', { headers: { authorization } }))).status).toBe(expected)
})

test("requireTeam admits a new namespace's root certificate", async () => {
  const code = sampleWith('docs/client/webhooks.md', 'const requireTeam').replace(
    /^test\(.*/ms,
    'export { requireTeam }',
  )
  const webhooks = [(await importSample<{ requireTeam: ReturnType<typeof admissionWebhook> }>(code)).requireTeam]
  const server = createKubeServer({ webhookHandlers: { 'ops/policies': webhooks } })
  onTestFinished(() => server.close())
  const manifests = operatorManifests({
    name: 'policies',
    namespace: 'ops',
    createNamespace: true,
    image: 'policies:1',
    webhooks,
  })
  await server.load(manifests.filter(({ kind }) => kind.endsWith('WebhookConfiguration')))
  const kube = new KubeClient({ baseURL: 'http://kube.test', fetch: server.fetch })

  const created = await kube
    .resource('v1', 'configmaps', { namespace: 'default' })
    .create(configMap('kube-root-ca.crt'))

  expect(created.metadata?.uid).toBeDefined()
})
