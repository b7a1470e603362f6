import { expect, test } from 'vitest'
import { plainPod, startCluster } from '../../../test/cluster.ts'
import { podRequests } from './requests.ts'

const nodes = [
  { name: 'a', labels: { zone: 'east', size: '1' }, capacity: { cpu: 1 } },
  { name: 'b', labels: { zone: 'west', size: '2' }, capacity: { cpu: 2 } },
  { name: 'gpu', taints: [{ key: 'gpu', effect: 'NoSchedule' as const }], capacity: { 'example.com/gpu': 1 } },
]
const container = (requests: Record<string, string>, more = {}) => ({
  name: 'app',
  image: 'app',
  resources: { requests, limits: requests },
  ...more,
})
const needs = (requests: Record<string, string>) => ({ containers: [container(requests)] })
const required = (type: string, value: object) => ({
  affinity: { [type]: { requiredDuringSchedulingIgnoredDuringExecution: value } },
})
const web = { labels: { app: 'web' } }
const webInZone = { topologyKey: 'zone', labelSelector: { matchLabels: web.labels } }

async function setUp() {
  const cluster = await startCluster({ nodes })
  /** The pod's node, or why it has none. */
  async function outcome(name: string) {
    await cluster.settled()
    const { spec, status } = await cluster.api('pods').get(name)
    return spec.nodeName ?? status.conditions?.[0].message
  }
  async function place(name: string, spec = {}, metadata = {}) {
    await cluster.api('pods').create(plainPod(name, spec, metadata))
    return outcome(name)
  }
  return { ...cluster, outcome, place }
}

test('explains why a pod does not fit, and schedules the highest priority when room is freed', async () => {
  const { api, client, place, outcome, list } = await setUp()
  await client
    .resource<{ metadata: object; value: number }>('scheduling.k8s.io/v1', 'priorityclasses')
    .create({ metadata: { name: 'high' }, value: 9 })
  expect(await place('first', needs({ cpu: '1500m' }))).toBe('b')
  const message =
    '0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 Insufficient cpu. preemption: 0/3 nodes are ' +
    'available: 1 No preemption victims found for incoming pod, 2 Preemption is not helpful for scheduling.'
  expect(await place('second', needs({ cpu: '2' }))).toBe(message)
  expect(await list('events')).toContainEqual(expect.objectContaining({ reason: 'FailedScheduling', message }))
  await place('urgent', { ...needs({ cpu: '2' }), priorityClassName: 'high' })
  await api('pods').delete('first', { gracePeriodSeconds: 0 })
  expect([await outcome('urgent'), await outcome('second')]).toEqual(['b', message])
})

test('honours selectors, node affinity, tolerations, host ports and cordons', async () => {
  const { api, place, outcome } = await setUp()
  const east = { nodeSelector: { zone: 'east' } }
  const small = { nodeSelectorTerms: [{ matchExpressions: [{ key: 'size', operator: 'Lt', values: ['2'] }] }] }
  expect(await place('small', required('nodeAffinity', small))).toBe('a')
  expect(await place('gpu', { ...needs({ 'example.com/gpu': '1' }), tolerations: [{ key: 'gpu' }] })).toBe('gpu')
  const port = { ...east, containers: [container({}, { ports: [{ containerPort: 80, hostPort: 80 }] })] }
  expect(await place('port', port)).toBe('a')
  expect(await place('same-port', port)).toContain("1 node(s) didn't have free ports")
  await api('nodes').patch('a', { spec: { unschedulable: true } })
  expect(await place('east', east)).toContain('1 node(s) were unschedulable')
  await api('nodes').patch('a', { spec: { unschedulable: false } })
  expect(await outcome('east')).toBe('a')
})

test('honours pod affinity and anti-affinity in both directions', async () => {
  const { place, outcome } = await setUp()
  const apart = required('podAntiAffinity', [webInZone])
  expect(await place('cache', required('podAffinity', [webInZone]))).toContain("2 node(s) didn't match pod affinity")
  expect([await place('one', apart, web), await outcome('cache'), await place('two', apart, web)]).toEqual([
    'b',
    'b',
    'a',
  ])
  expect(await place('three', apart, web)).toContain("2 node(s) didn't match pod anti-affinity rules")
  expect(await place('plain', {}, web)).toContain("2 node(s) didn't satisfy existing pods anti-affinity rules")
})

test('does not schedule a pod that would exceed the maxSkew of a topology spread constraint', async () => {
  const { api, place } = await setUp()
  await api('nodes').patch('a', { spec: { unschedulable: true } })
  const spread = { topologySpreadConstraints: [{ ...webInZone, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }] }
  expect(await place('one', spread, web)).toBe('b')
  expect(await place('two', spread, web)).toContain("1 node(s) didn't match pod topology spread constraints")
})

test('leaves alone gated pods and those of other schedulers', async () => {
  const { api, place, outcome } = await setUp()
  expect(await place('foreign', { schedulerName: 'other' })).toBeUndefined()
  expect(await place('gated', { schedulingGates: [{ name: 'wait' }] })).toContain('scheduling gates')
  await api('pods').patch('gated', { spec: { schedulingGates: null } })
  expect(await outcome('gated')).toBe('b')
})

test('podRequests counts sidecars, the largest init container and the pod overhead', () => {
  const initContainers = [
    container({ cpu: '100m', memory: '1Ki' }, { restartPolicy: 'Always' }),
    container({ cpu: '2' }),
  ]
  const requests = podRequests({ initContainers, ...needs({ cpu: '1', memory: '1Ki' }), overhead: { cpu: '5m' } })
  expect(Object.fromEntries(requests)).toEqual({ pods: 1, cpu: 2105, memory: 2048 })
})

test.each([
  ['freshread.dev/memory', 'b'],
  ['kubernetes.io/no-provisioner', 'a'],
])('binds a claim of %s when its first consumer is placed', async (provisioner, node) => {
  const { api, place, outcome, list } = await setUp()
  const common = { storageClassName: 'late', accessModes: ['ReadWriteOnce'] }
  const size = { storage: '1Gi' }
  await api('storageclasses').create({
    metadata: { name: 'late' },
    provisioner,
    volumeBindingMode: 'WaitForFirstConsumer',
  })
  const nodeSelectorTerms = [{ matchExpressions: [{ key: 'zone', operator: 'In', values: ['east'] }] }]
  const local = {
    ...common,
    capacity: size,
    local: { path: '/data' },
    nodeAffinity: { required: { nodeSelectorTerms } },
  }
  await api('persistentvolumes').create({ metadata: { name: 'local' }, spec: local })
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }]
  expect(await place('db', { volumes })).toContain('persistentvolumeclaim "data" not found')
  await api('persistentvolumeclaims').create({
    metadata: { name: 'data' },
    spec: { ...common, resources: { requests: size } },
  })
  expect(await outcome('db')).toBe(node)
  expect(await list('persistentvolumeclaims')).toMatchObject([{ status: { phase: 'Bound' } }])
})
