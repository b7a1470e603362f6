import { FakeClock } from '@freshread/core/testing'
import { createKubeServer } from '@freshread/mock-server'
import { expect, onTestFinished, test } from 'vitest'
import { Cluster } from '../src/cluster.ts'
import { loadWorkloads } from '../src/workloads/load.ts'
import { DEMO_CLUSTER, DEMO_WORKLOADS, workload } from './demo-workloads.ts'
import { pod } from '../../../test/support/objects.ts'

async function start(objects: readonly object[]) {
  const clock = new FakeClock()
  const server = createKubeServer({ cluster: DEMO_CLUSTER, clock })
  onTestFinished(() => server.close())
  await server.load(objects)
  await server.cluster.settled()
  const rows = async () =>
    (await loadWorkloads(new Cluster((path, init) => server.fetch(path, init)), clock.now())).rows
  const row = async (name: string) => (await rows()).find(({ root }) => root.object.metadata.name === name)
  return { server, clock, rows, row }
}

const crashing = { image: 'busybox', command: ['sh', '-c', 'exit 3'] }
const succeeding = { image: 'busybox', command: ['true'] }
const noPods = { apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'none' }, spec: { hard: { pods: '0' } } }
const cronJob = (container: object, spec: object = {}) => ({
  apiVersion: 'batch/v1',
  kind: 'CronJob',
  metadata: { name: 'a' },
  spec: {
    schedule: '* * * * *',
    jobTemplate: { spec: workload('Job', 'a', { backoffLimit: 0 }, container).spec },
    ...spec,
  },
})

test('lists failing workloads first and kube-system last, without their dependents', async () => {
  const { rows } = await start([
    ...DEMO_WORKLOADS,
    { ...workload('Deployment', 'dns', {}, crashing), metadata: { name: 'dns', namespace: 'kube-system' } },
  ])
  expect((await rows()).map(({ key, ready, state }) => `${key} ${ready} ${state}`)).toEqual([
    'Job default/migrate 0/1 failing',
    'Deployment default/payments 0/2 failing',
    'CronJob default/backup  idle',
    'Deployment default/checkout 3/3 healthy',
    'Pod default/debug 1/1 healthy',
    'DaemonSet default/log-agent 2/2 healthy',
    'StatefulSet default/postgres 2/2 healthy',
    'Job default/seed 1/1 complete',
    'Deployment kube-system/dns 0/1 failing',
    'Pod kube-system/kube-apiserver-node-1 1/1 healthy',
  ])
})

test.each([
  ['a crash loop', [workload('Deployment', 'a', {}, crashing)], 'failing', /^Pod default\/a-.*exited with code 3/],
  ['an unschedulable pod', [pod('a', { nodeSelector: { disk: 'ssd' } })], 'failing', /^Unschedulable: 0\/2 nodes/],
  ['a Deployment over quota', [noPods, workload('Deployment', 'a')], 'failing', /exceeded quota/],
  ['a StatefulSet over quota', [noPods, workload('StatefulSet', 'a')], 'failing', /exceeded quota/],
  ['a DaemonSet over quota', [noPods, workload('DaemonSet', 'a')], 'failing', /exceeded quota/],
  ['a Job over quota', [noPods, workload('Job', 'a')], 'failing', /exceeded quota/],
  ['a failed Job', [workload('Job', 'a', { backoffLimit: 0 }, crashing)], 'failing', /^BackoffLimitExceeded.*code 3/],
  ['a suspended Job', [workload('Job', 'a', { suspend: true })], 'idle', /^Suspended$/],
  ['a suspended CronJob', [cronJob({}, { suspend: true })], 'idle', /^Suspended$/],
  ['no replicas', [workload('Deployment', 'a', { replicas: 0 })], 'idle', /^Scaled to zero$/],
  ['a bare ReplicaSet', [workload('ReplicaSet', 'a')], 'healthy', /^$/],
  ['the OnDelete strategy', [workload('StatefulSet', 'a', { updateStrategy: { type: 'OnDelete' } })], 'healthy', /^$/],
  [
    'a finished pod',
    [pod('a', { containers: [{ name: 'app', ...succeeding }], restartPolicy: 'Never' })],
    'complete',
    /^$/,
  ],
])('describes %s', async (_, objects, state, reason) => {
  const { row } = await start(objects)
  expect(await row('a')).toMatchObject({ state, reason: expect.stringMatching(reason) })
})

test('a rollout to a broken image is failing while the old pods are ready', async () => {
  const { server, row } = await start([workload('Deployment', 'a')])
  await server.load(workload('Deployment', 'a', {}, { image: 'payments:2.0' }))
  await server.cluster.settled()
  expect(await row('a')).toMatchObject({ state: 'failing', ready: '1/1', reason: expect.stringMatching(/ImagePull/) })
})

test('a workload whose pods are starting is progressing', async () => {
  const { server, row } = await start([])
  await server.cluster.holdPods({ namespace: 'default' })
  await server.load(workload('Deployment', 'a'))
  await server.cluster.settled()
  expect(await row('a')).toMatchObject({ state: 'progressing', reason: expect.stringMatching(/ContainerCreating/) })
})

test.each([
  ['failing', crashing],
  ['healthy', succeeding],
])('a CronJob is %s like its latest Job', async (state, container) => {
  const { server, clock, row } = await start([cronJob(container)])
  await clock.step(61_000)
  await server.cluster.settled()
  expect(await row('a')).toMatchObject({ state })
})

test('a workload is stale if the cache shows one of its pods in an older state', async () => {
  const { server, row } = await start([workload('StatefulSet', 'a')])
  server.control.freeze({ resource: 'pods' })
  await server.fetch('/api/v1/namespaces/default/pods/a-0', { method: 'DELETE' })
  expect(await row('a')).toMatchObject({ difference: 'changed' })
})

test('a workload names the finalizer that blocks its deletion', async () => {
  const metadata = { name: 'a', finalizers: ['example.com/backup'] }
  const { server, row } = await start([{ ...workload('Deployment', 'a'), metadata }])
  await server.fetch('/apis/apps/v1/namespaces/default/deployments/a', { method: 'DELETE' })
  expect(await row('a')).toMatchObject({ reason: 'Terminating, blocked by the finalizer example.com/backup' })
})

test('a workload is unstable for ten minutes after a restart, and then keeps its count', async () => {
  const { server, clock, row } = await start([])
  let runs = 0
  await server.cluster.registerImage('a:1.8', async ({ untilStopped }) => (runs++ === 0 ? 1 : untilStopped()))
  await server.load(workload('Deployment', 'a'))
  const reason: unknown = expect.stringMatching(/container app is running \(restarts: 1, last exited with code 1\)$/)
  for (const [ms, state] of [
    [60_000, 'unstable'],
    [600_000, 'healthy'],
  ] as const) {
    await server.cluster.settled()
    await clock.step(ms)
    await server.cluster.settled()
    expect(await row('a')).toMatchObject({ state, ready: '1/1', reason })
  }
})

test("a workload's cause needs no read that waits for a frozen cache", async () => {
  const { server, row } = await start([workload('Deployment', 'a', {}, { image: 'payments:2.0' })])
  server.control.freeze()
  await server.load(pod('later'))
  expect(await row('a')).toMatchObject({ state: 'failing', reason: expect.stringMatching(/ImagePull/) })
})
