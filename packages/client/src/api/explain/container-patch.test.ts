import { expect, it } from 'vitest'
import { setUpDeployment } from '../../../test/support/clusters/deploy-setup.ts'
import type { PatchType } from '../resource/resource-client.ts'

const containers = [{ name: 'web', image: 'web:2' }]
const template = { spec: { containers } }
const workload = { spec: { template } }

async function warningsOf(apiVersion: string, name: string, patch: unknown, type?: PatchType): Promise<string[]> {
  const { kube, run, before, warnings } = setUpDeployment()
  before(/^PATCH/, () => Response.json({ metadata: { name: 'web' } }))
  await run(kube.resource(apiVersion, name, { namespace: 'default' }).patch('web', patch, type))
  return warnings
}

it.each([
  ['apps/v1', 'deployments', 'spec.template.spec.containers', workload],
  ['apps/v1', 'statefulsets', 'spec.template.spec.containers', JSON.stringify(workload)],
  ['batch/v1', 'cronjobs', 'spec.jobTemplate.spec.template.spec.containers', { spec: { jobTemplate: workload } }],
  ['v1', 'podtemplates', 'template.spec.containers', { template }],
  ['v1', 'pods', 'spec.initContainers', { spec: { initContainers: containers } }],
])('a patch of %s %s without a type warns of %s', async (apiVersion, name, path, patch) => {
  expect(await warningsOf(apiVersion, name, patch)).toEqual([expect.stringContaining(`replaces all of ${path},`)])
})

it.each(['merge', 'strategic'] as const)('the type %s silences the warning', async (type) => {
  expect(await warningsOf('apps/v1', 'deployments', workload, type)).toEqual([])
})

it.each([
  ['a custom resource', 'apps.example.com/v1', workload],
  ['other fields', 'apps/v1', { spec: { replicas: 2, template: null } }],
])('a patch of %s is silent', async (_, apiVersion, patch) => {
  expect(await warningsOf(apiVersion, 'deployments', patch)).toEqual([])
})

const stored = {
  ...containers[0],
  imagePullPolicy: 'IfNotPresent',
  terminationMessagePath: '/dev/termination-log',
  terminationMessagePolicy: 'File',
}
const withVersion = (spec: object) => ({ metadata: { resourceVersion: '7' }, spec: { template: { spec } } })
const edited = withVersion({ containers: [stored] })

it.each([
  ['a partial container', { containers }],
  ['a partial container beside a stored one', { containers: [stored, { name: 'proxy', image: 'proxy:2' }] }],
  ['a partial init container', { containers: [stored], initContainers: containers }],
])('a patch with a resourceVersion and %s warns', async (_, spec) => {
  expect(await warningsOf('apps/v1', 'deployments', withVersion(spec))).toHaveLength(1)
})

it.each([edited, JSON.stringify(edited)])('a patch of the version that was read is silent', async (patch) => {
  expect(await warningsOf('apps/v1', 'deployments', patch)).toEqual([])
})

it.each(['', null])('the resourceVersion %j, which is no precondition, still warns', async (resourceVersion) => {
  expect(await warningsOf('apps/v1', 'deployments', { ...edited, metadata: { resourceVersion } })).toHaveLength(1)
})
