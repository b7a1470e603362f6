// Requests that a policy must not miss. `KUBE_API=http://127.0.0.1:18080` uses a real server.
import { afterAll, afterEach, expect, test } from 'vitest'
import { admissionWebhook } from '../../extension.ts'
import { startWebhookCluster, uniqueName } from '../../../test/support/clusters/webhook-cluster.ts'

const cluster = await startWebhookCluster()
afterEach(() => cluster.reset())
afterAll(() => cluster.close())

const CONFIG_MAPS = { apiVersion: 'v1', resource: 'configmaps' } as const

/** A namespace of the test's own, and the selector that limits a webhook to it. */
async function createNamespace() {
  const namespace = uniqueName()
  await cluster.kube.resource('v1', 'namespaces').create({ metadata: { name: namespace } })
  return { namespace, namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } } }
}

const resources = (cpu: string) => ({ requests: { cpu }, limits: { cpu } })

test.each([
  ['ephemeralcontainers', { ephemeralContainers: [{ name: 'debug', image: 'a' }] }],
  ['resize', { containers: [{ name: 'web', resources: resources('9') }] }],
])('validation of pods covers the subresource %s', async (subresource, spec) => {
  const { namespace, namespaceSelector } = await createNamespace()
  const webhook = admissionWebhook({
    for: { apiVersion: 'v1', resource: 'pods' },
    namespaceSelector,
    validate: (pod) =>
      pod.spec!.ephemeralContainers || pod.spec!.containers[0]!.resources!.limits!.cpu !== '1'
        ? [{ message: 'not allowed' }]
        : [],
  })
  await cluster.install(undefined, [webhook])
  const containers = [{ name: 'web', image: 'a', resources: resources('1') }]
  await cluster.kube.resource('v1', 'pods', { namespace }).create({ metadata: { name: 'a' }, spec: { containers } })
  const patch = cluster.kube.request({
    method: 'PATCH',
    path: `/api/v1/namespaces/${namespace}/pods/a/${subresource}`,
    contentType: 'application/strategic-merge-patch+json',
    body: { spec },
  })
  await expect(patch).rejects.toThrow('not allowed')
})

test('a guard by name holds in a deleteCollection', async () => {
  const { namespace, namespaceSelector } = await createNamespace()
  const webhook = admissionWebhook({
    for: CONFIG_MAPS,
    namespaceSelector,
    operations: ['DELETE'],
    validate: (_, { name }) => (name === 'keep' ? [{ message: 'is protected' }] : []),
  })
  await cluster.install(undefined, [webhook])
  const configMaps = cluster.kube.resource('v1', 'configmaps', { namespace })
  await configMaps.create({ metadata: { name: 'keep', labels: { app: 'a' } } })
  await expect(configMaps.deleteCollection({ labelSelector: 'app=a' })).rejects.toThrow('is protected')
})

test('mutate denies with a reason', async () => {
  const { namespace, namespaceSelector } = await createNamespace()
  await cluster.install(undefined, [
    admissionWebhook({ for: CONFIG_MAPS, namespaceSelector, mutate: (_, { deny }) => deny('no team') }),
  ])
  await expect(
    cluster.kube.resource('v1', 'configmaps', { namespace }).create({ metadata: { name: 'a' } }),
  ).rejects.toMatchObject({
    code: 403,
    message: expect.stringContaining('denied the request: no team'),
  })
})
