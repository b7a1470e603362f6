// test/conformance/cluster compares settled states with the real controllers. These tests cover what happens in between.
import { expectWarning } from '../../../../../test/setup/warnings.ts'
import { isConditionTrue } from '@freshread/client'
import { expect, test } from 'vitest'
import { startCluster } from '../../../test/cluster.ts'
import { jobSpec, observeStates, podTemplate, runTasks, workload } from '../../../test/workloads.ts'

const metadata = { name: 'a' }
const service = { metadata, spec: { selector: { app: 'a' }, ports: [{ port: 80 }] } }
const cronJob = {
  metadata,
  spec: { schedule: '* * * * *', successfulJobsHistoryLimit: 9, jobTemplate: { spec: jobSpec('exit 0') } },
}
const claim = { metadata, spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } }

test.each([
  ['replicasets', 'pods', workload('a')],
  ['daemonsets', 'pods', workload('a')],
  ['jobs', 'pods', { metadata, spec: jobSpec('exit 0') }],
  ['deployments', 'replicasets', workload('a')],
  ['statefulsets', 'controllerrevisions', workload('a')],
  ['cronjobs', 'jobs', cronJob],
  ['services', 'endpointslices', service],
  ['persistentvolumeclaims', 'persistentvolumes', claim],
] as const)('%s get no duplicates while the cache of %s is frozen', async (owners, resource, owner) => {
  const { kube, api, list, clock, step } = await startCluster()
  const expected = (await list(resource)).length + 1
  kube.control.freeze({ resource })
  await api(owners).create(owner)
  for (const touched of ['1', '2', '3']) {
    await runTasks(20)
    await api(owners).patch('a', { metadata: { annotations: { touched } } })
    await clock.step(30_000)
  }
  expect(await list(resource)).toHaveLength(expected)
  kube.control.thaw()
  await step(1000)
  expect(await list(resource)).toHaveLength(expected)
})

test.each([
  ['deployments', { replicas: 4, strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } }, 5, 4],
  ['deployments', { replicas: 4, strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: '50%' } } }, 4, 2],
  ['statefulsets', { replicas: 3 }, 3, 2],
  ['daemonsets', {}, 3, 2],
  ['daemonsets', { updateStrategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } }, 4, 3],
] as const)('%s with %j roll out with at most %i pods and at least %i ready', async (resource, spec, most, least) => {
  const { api, settled } = await startCluster({ nodes: 3 })
  await api(resource).create(workload('a', spec))
  await settled()
  const seen = { most: 0, least: Infinity }
  await observeStates(api('pods'), (pods) => {
    const active = pods.filter((pod) => !pod.metadata.deletionTimestamp)
    seen.most = Math.max(seen.most, active.length)
    seen.least = Math.min(seen.least, active.filter((pod) => isConditionTrue(pod, 'Ready')).length)
  })
  await api(resource).patch('a', { spec: { template: podTemplate('a', 'v2') } }, 'merge')
  await settled()
  expect(seen).toEqual({ most, least })
})

test('a Job doubles the delay between failed pods', async () => {
  const { api, list, step } = await startCluster()
  await api('jobs').create({ metadata, spec: jobSpec('exit 1', { backoffLimit: 3 }) })
  await step(600_000)
  const times = (await list('pods')).map((pod) => pod.metadata.creationTimestamp.slice(14, 19))
  expect(times.sort()).toEqual(['00:00', '00:10', '00:30', '01:10'])
})

test('a Job fails at its deadline even though its pods are rejected', async () => {
  const { api, step } = await startCluster()
  const template = { spec: { ...jobSpec('exit 0').template.spec, serviceAccountName: 'missing' } }
  await api('jobs').create({ metadata, spec: { template, activeDeadlineSeconds: 3 } })
  await step(3000)
  expect(isConditionTrue(await api('jobs').get('a'), 'Failed')).toBe(true)
})

test('a CronJob runs at each scheduled time within one step of the clock', async () => {
  const { api, list, step } = await startCluster()
  await api('cronjobs').create(cronJob)
  await step(240_000)
  expect((await list('jobs')).map(({ status }) => status.completionTime.slice(14, 19))).toEqual([
    '01:00',
    '02:00',
    '03:00',
    '04:00',
  ])
})

test('a workload gets its pods as soon as its ServiceAccount exists', async () => {
  const { api, list, settled } = await startCluster()
  const template = podTemplate('a')
  await api('replicasets').create(
    workload('a', { template: { ...template, spec: { ...template.spec, serviceAccountName: 'a' } } }),
  )
  await settled()
  expect(await list('pods')).toHaveLength(0)
  await api('serviceaccounts').create({ metadata })
  await settled()
  expect(await list('pods')).toHaveLength(1)
})

test('a Deployment picks another hash when the name of its ReplicaSet is in use', async () => {
  const { api, list, settled } = await startCluster()
  await api('deployments').create(workload('a'))
  await settled()
  const [replicaSet] = await list('replicasets')
  await api('replicasets').patch(replicaSet.metadata.name, { metadata: { labels: { app: 'other' } } })
  await settled()
  expect((await api('deployments').get('a')).status).toMatchObject({ collisionCount: 1, availableReplicas: 1 })
})

test('EndpointSlices hold 100 endpoints, and a removed endpoint changes only its own slice', async () => {
  expectWarning('v1 Endpoints is deprecated')
  const { api, settled } = await startCluster()
  const addresses = Array.from({ length: 250 }, (_, i) => ({ ip: `192.0.2.${i + 1}` }))
  const slices = async () => {
    await settled()
    const { items } = await api('endpointslices').list({ labelSelector: 'kubernetes.io/service-name=a' }).all()
    return items.map((slice) => `${slice.endpoints.length} at generation ${slice.metadata.generation}`).sort()
  }
  await api('services').create({ metadata, spec: { clusterIP: 'None' } })
  await api('endpoints').create({ metadata, subsets: [{ addresses }] })
  expect(await slices()).toEqual(['100 at generation 1', '100 at generation 1', '50 at generation 1'])
  await api('endpoints').patch('a', { subsets: [{ addresses: addresses.slice(1) }] })
  expect(await slices()).toEqual(['100 at generation 1', '50 at generation 1', '99 at generation 2'])
})

test('a claim of the default StorageClass can be expanded', async () => {
  const { api, list, settled } = await startCluster()
  await api('persistentvolumeclaims').create(claim)
  await settled()
  await api('persistentvolumeclaims').patch('a', { spec: { resources: { requests: { storage: '2Gi' } } } })
  await settled()
  expect(await list('persistentvolumeclaims')).toMatchObject([{ status: { capacity: { storage: '2Gi' } } }])
})
