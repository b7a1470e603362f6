import { KubeCache, KubeClient, findCondition, waitForCondition } from '@freshread/client'
import type { KubeServer } from '@freshread/mock-server'
import { test } from '@freshread/mock-server/vitest'
import { onTestFinished } from 'vitest'
import { websiteController } from './website-controller.ts'

test.override({ kubeOptions: { cluster: { delays: 'realistic' }, load: new URL('website.yaml', import.meta.url) } })

async function start(server: KubeServer) {
  const kube = new KubeClient({ baseURL: 'https://cluster.test', fetch: server.fetch })
  const cache = new KubeCache()
  const controller = websiteController(kube, cache)
  const stop = new AbortController()
  const running = controller.run({ signal: stop.signal })
  onTestFinished(async () => {
    stop.abort()
    await running
    await kube.session.close()
    await cache.close()
  })
  const websites = kube.resource('example.com/v1', 'websites', { namespace: 'default' })
  await websites.create({ metadata: { name: 'docs' }, spec: { image: 'docs:1' } })
  const pods = async () => (await kube.resource('v1', 'pods', { namespace: 'default' }).list().all()).items
  return {
    kube,
    websites,
    pods,
    controller,
    settled: () => server.cluster.settled({ controllers: [controller] }),
  }
}

test('a new Website becomes ready, and records an Event', async ({ kube: server, expect }) => {
  const { websites, pods, settled } = await start(server)
  await waitForCondition(websites, 'docs', 'Ready')
  expect(await pods()).toMatchObject([{ status: { phase: 'Running' } }])

  await settled()
  expect(await server.dump('events')).toContainEqual(expect.objectContaining({ message: 'Serving docs:1', count: 1 }))
})

test('a Website is not ready until its new image runs', async ({ kube: server, expect }) => {
  const { websites, settled } = await start(server)
  await settled()

  await server.cluster.holdPods()
  await websites.patch('docs', { spec: { image: 'docs:2' } })
  await settled()
  expect(findCondition(await websites.get('docs'), 'Ready')).toMatchObject({ status: 'False', observedGeneration: 2 })

  await server.cluster.releasePods()
  await settled()
  expect(findCondition(await websites.get('docs'), 'Ready')).toMatchObject({ status: 'True', observedGeneration: 2 })
})

test('a Website is not ready if admission denies its new image', async ({ kube: server, expect }) => {
  const { kube, websites, controller, settled } = await start(server)
  await settled()
  await server.load(`
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: images }
spec:
  matchConstraints:
    resourceRules: [{ apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [deployments] }]
  validations:
    - { expression: "object.spec.template.spec.containers[0].image != 'docs:2'", message: docs:2 is not signed }
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: images }
spec: { policyName: images, validationActions: [Deny] }
`)
  const failed = new Promise((resolve) => controller.on('error', resolve))

  await websites.patch('docs', { spec: { image: 'docs:2' } })
  await failed
  const message = expect.stringContaining('docs:2 is not signed')
  expect(findCondition(await websites.get('docs'), 'Ready')).toMatchObject({ status: 'False', message })
  const listings = kube.resource('v1', 'configmaps', { namespace: 'kube-public' })
  expect((await listings.get('website.default.docs')).data).toEqual({ image: 'docs:1' })

  await websites.patch('docs', { spec: { image: 'docs:3' } })
  await waitForCondition(websites, 'docs', 'Ready')
})

test('a Website stays ready through a server error', async ({ kube: server, expect }) => {
  const { websites, controller, settled } = await start(server)
  await settled()
  const failed = new Promise((resolve) => controller.on('error', resolve))
  server.control.fail({ status: 500, match: { verb: 'patch', resource: 'configmaps' } })

  await websites.patch('docs', { spec: { replicas: 3 } })
  await failed

  expect(findCondition(await websites.get('docs'), 'Ready')).toMatchObject({ status: 'True' })
})

test("a Website leaves someone else's Deployment alone, and says why it is not ready", async ({
  kube: server,
  expect,
}) => {
  const { kube, websites, controller } = await start(server)
  const deployments = kube.resource('apps/v1', 'deployments', { namespace: 'default' })
  const labels = { app: 'blog' }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'theirs' }] } }
  await deployments.create({ metadata: { name: 'blog' }, spec: { selector: { matchLabels: labels }, template } })
  const failed = new Promise((resolve) => controller.on('error', resolve))

  await websites.create({ metadata: { name: 'blog' }, spec: { image: 'blog:1' } })
  await failed
  expect(findCondition(await websites.get('blog'), 'Ready')).toMatchObject({ status: 'False', reason: 'ApplyFailed' })
  expect((await deployments.get('blog')).spec.template).toMatchObject(template)
})

test('a deleted Website leaves nothing behind', async ({ kube: server, expect }) => {
  const { kube, websites, pods, settled } = await start(server)
  const listings = kube.resource('v1', 'configmaps', { namespace: 'kube-public' })
  await settled()
  expect(await listings.get('website.default.docs')).toMatchObject({ data: { image: 'docs:1' } })

  await websites.delete('docs')
  await settled()
  await expect(listings.get('website.default.docs')).rejects.toMatchObject({ code: 404 })
  expect(await server.dump('websites')).toEqual([])
  expect(await pods()).toEqual([])
})
