import { isConditionTrue } from '@freshread/client'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { startCluster } from '../../../test/cluster.ts'
import { jobSpec, observeStates, podTemplate, runTasks, workload } from '../../../test/workloads.ts'
import { ignoreStatus } from '../framework/errors.ts'
// Loaded here, so that the server's lazy import does not count against the first run's time limit.
import '../index.ts'
import { sumOf } from './common/counts.ts'

const WORKLOADS = ['deployments', 'statefulsets', 'daemonsets'] as const
const RESOURCES = [...WORKLOADS, 'replicasets', 'controllerrevisions', 'jobs', 'pods']
const NODES = 2
const REPLICAS = 3
const COMPLETIONS = 3

const action = fc.record({
  type: fc.constantFrom(
    'scale',
    'update',
    'update',
    'delete',
    'create',
    'deletePod',
    'freeze',
    'thaw',
    'fault',
    'failNode',
  ),
  target: fc.constantFrom('deployments', ...WORKLOADS),
  resource: fc.constantFrom('pods', ...RESOURCES),
  amount: fc.nat(4),
  tasks: fc.nat(12),
})
type Action = typeof action extends fc.Arbitrary<infer T> ? T : never

async function startWorkloads(maxSurge: number) {
  const cluster = await startCluster({ nodes: NODES, visibleTraffic: true })
  const { kube, api, list } = cluster
  const specs = {
    deployments: { replicas: REPLICAS, strategy: { rollingUpdate: { maxSurge, maxUnavailable: 1 } } },
    statefulsets: { replicas: REPLICAS },
    daemonsets: {},
  }
  const create = (target: Action['target']) => api(target).create(workload(target, specs[target]))
  for (const target of WORKLOADS) await create(target)
  await cluster.settled()
  await api('jobs').create({
    metadata: { name: 'job' },
    spec: jobSpec('exit 0', { completions: COMPLETIONS, backoffLimit: 99 }),
  })

  async function perform({ type, target, resource, amount }: Action) {
    switch (type) {
      case 'scale':
        return target !== 'daemonsets' && api(target).patch(target, { spec: { replicas: amount } })
      case 'update':
        return api(target).patch(target, { spec: { template: podTemplate(target, `v${amount}`) } }, 'merge')
      case 'delete':
        return api(target).delete(target, { propagationPolicy: amount % 2 ? 'Foreground' : 'Background' })
      case 'create':
        return create(target)
      case 'deletePod': {
        const pod = (await list('pods'))[amount * 2]
        return pod && api('pods').delete(pod.metadata.name)
      }
      case 'freeze':
        return kube.control.freeze({ resource })
      case 'thaw':
        return kube.control.thaw()
      case 'fault':
        return kube.control.failNext({
          status: amount % 2 ? 409 : 500,
          times: amount + 1,
          match: ({ method }, info) => method !== 'GET' && info.resource === resource,
        })
      case 'failNode':
        return kube.cluster.failNode('node-2')
    }
  }
  return { ...cluster, perform }
}

async function checkConvergence(maxSurge: number, actions: Action[]) {
  const { kube, api, list, clock, step, perform } = await startWorkloads(maxSurge)
  let peak = 0
  await observeStates(api('replicasets'), (all) => {
    for (const siblings of Map.groupBy(all, ({ metadata }) => metadata.ownerReferences[0].uid).values()) {
      peak = Math.max(
        peak,
        sumOf(siblings, ({ spec }) => spec.replicas),
      )
    }
  })
  for (const next of actions) {
    await perform(next).catch(ignoreStatus(404, 409, 500))
    await runTasks(next.tasks)
  }
  kube.control.thaw()
  await kube.cluster.recoverNode('node-2')
  await clock.step(1000)
  for (let i = 0; i < 6; i++) await step(20_000)

  const scales = actions.filter(({ type, target }) => type === 'scale' && target === 'deployments')
  expect(peak).toBeLessThanOrEqual(Math.max(REPLICAS, ...scales.map(({ amount }) => amount)) + maxSurge)

  const pods = await list('pods')
  for (const target of WORKLOADS) {
    const [owner] = await list(target)
    const actual = pods
      .filter(({ metadata }) => metadata.labels.app === target)
      .map((pod) => [target, pod.spec.containers[0].image, isConditionTrue(pod, 'Ready')])
    const length = owner ? (owner.spec.replicas ?? NODES) : 0
    expect(actual).toEqual(Array.from({ length }, () => [target, owner.spec.template.spec.containers[0].image, true]))
  }
  expect(await list('jobs')).toMatchObject([{ status: { succeeded: COMPLETIONS, completionTime: expect.any(String) } }])

  const all = (await Promise.all(RESOURCES.map(list))).flat().map(({ metadata }) => metadata)
  const uids = new Set(all.map(({ uid }) => uid))
  expect(all.filter(({ ownerReferences }) => ownerReferences && !uids.has(ownerReferences[0].uid))).toEqual([])
  expect(all.filter(({ deletionTimestamp, finalizers }) => deletionTimestamp || finalizers)).toEqual([])
  await kube.close()
}

test(
  'after random writes and faults, replicas match, no orphans remain and rollouts kept their surge limit',
  { timeout: 120_000 },
  () =>
    fc.assert(fc.property(fc.nat(2), fc.array(action, { minLength: 10, maxLength: 25 }), checkConvergence), {
      numRuns: 5,
    }),
)
