import { expect, it } from 'vitest'
import { stubClient } from '../../../test/support/stubs/stub-client.ts'

const containers = [{ name: 'web', image: 'web:2' }]
const template = { spec: { containers } }
const workload = { spec: { template } }
const finalizers = ['example.com/cleanup']

function open(apiVersion: string, plural: string) {
  const stub = stubClient(() => Response.json({ metadata: { name: 'web' } }))
  return { ...stub, resource: stub.kube.resource(apiVersion, plural, { namespace: 'default' }) }
}

it.each([
  ['apps/v1', 'deployments', 'containers', workload],
  ['apps/v1', 'statefulsets', 'containers', JSON.stringify(workload)],
  ['apps/v1', 'daemonsets', 'containers', { ...workload, metadata: { resourceVersion: '7' } }],
  ['batch/v1', 'cronjobs', 'containers', { spec: { jobTemplate: workload } }],
  ['v1', 'podtemplates', 'containers', { template }],
  ['v1', 'pods', 'initContainers', { spec: { initContainers: containers } }],
  ['v1', 'services', 'ports', { spec: { ports: [{ port: 80 }] } }],
  ['v1', 'serviceaccounts', 'secrets', { secrets: [{ name: 'a' }] }],
  ['autoscaling/v1', 'horizontalpodautoscalers', 'finalizers', { metadata: { finalizers } }],
  ['v1', 'configmaps', 'finalizers', { metadata: { finalizers, resourceVersion: '' } }],
  ['v1', 'configmaps', 'ownerReferences', { metadata: { ownerReferences: [{}], resourceVersion: null } }],
])('refuses an untyped patch of %s %s that sets %s', async (apiVersion, plural, list, patch) => {
  const { resource, requests } = open(apiVersion, plural)
  await expect(resource.patch('web', patch)).rejects.toThrow(`the list "${list}" needs a type. Pass 'strategic'`)
  expect(requests).toEqual([])
})

it("refuses an untyped patch of a pod's containers through a subresource", async () => {
  await expect(open('v1', 'pods').resource.subresource('resize').patch('web', template)).rejects.toThrow('needs a type')
})

it.each(['merge', 'strategic'] as const)('sends a patch with the type %s', async (type) => {
  const { resource, requests } = open('apps/v1', 'deployments')
  await resource.patch('web', workload, type)
  expect(requests).toHaveLength(1)
})

it.each([
  ['a custom resource', 'apps.example.com/v1', 'deployments', workload],
  ['other fields', 'apps/v1', 'deployments', { spec: { replicas: 2, template: null } }],
  ['an empty list', 'v1', 'pods', { metadata: { finalizers: [] } }],
  ['a removed list', 'v1', 'pods', { metadata: { finalizers: null } }],
  ['finalizers beside a resourceVersion', 'v1', 'pods', { metadata: { finalizers, resourceVersion: '7' } }],
  ['a list that every type replaces', 'v1', 'pods', { spec: { tolerations: [{ operator: 'Exists' }] } }],
  ['ports that every type replaces', 'discovery.k8s.io/v1', 'endpointslices', { ports: [{ port: 80 }] }],
])('sends an untyped patch of %s', async (_, apiVersion, plural, patch) => {
  const { resource, requests, warnings } = open(apiVersion, plural)
  await resource.patch('web', patch)
  expect(requests).toHaveLength(1)
  expect(warnings).toEqual([])
})

it('sends an untyped patch of a status, which ignores the spec', async () => {
  const { resource, requests } = open('v1', 'pods')
  await resource.status.patch('web', { ...template, status: { conditions: [{ type: 'Ready', status: 'True' }] } })
  expect(requests).toHaveLength(1)
})
