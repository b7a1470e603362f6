import v8 from 'node:v8'
import { expect, it, onTestFinished, vi } from 'vitest'
import { captureWarnings, startCluster } from '../../../../test/cluster.ts'
import { jobSpec, podTemplate, runTasks, workload } from '../../../../test/workloads.ts'

it('maxPods stops concurrent controllers at the limit, also behind a frozen cache [slow]', async () => {
  const warnings = captureWarnings()
  const { kube, api, list, step } = await startCluster({ maxPods: 6 })
  kube.control.freeze({ resource: 'pods' })
  await Promise.all([
    api('replicasets').create(workload('web', { replicas: 1_000_000 })),
    api('statefulsets').create(workload('db', { replicas: 1_000_000, podManagementPolicy: 'Parallel' })),
    api('jobs').create({ metadata: { name: 'job' }, spec: jobSpec('sleep 99', { parallelism: 1_000_000 }) }),
  ])
  await runTasks(20)
  kube.control.thaw()
  await step(0)
  expect(await kube.dump('pods')).toHaveLength(6)
  const message = expect.stringMatching(/ReplicaSet default\/web .* limit of 6 pods.*cluster.maxPods/)
  expect(await list('replicasets.apps')).toMatchObject([
    { status: { conditions: [{ reason: 'FailedCreate', message }] } },
  ])
  expect(warnings).toHaveLength(3)

  await api('statefulsets').delete('db')
  await api('jobs').delete('job', { propagationPolicy: 'Background' })
  await api('replicasets').patch('web', { spec: { replicas: 5 } })
  await step(1000)
  expect(await list('replicasets.apps')).toMatchObject([{ status: { readyReplicas: 5 } }])
})

it('a workload that alone exceeds maxPods stops at 500 pods, until it is scaled to fit [slow]', async () => {
  const warnings = captureWarnings()
  const { api, list, step } = await startCluster({ maxPods: 600 })
  const template = podTemplate('web')
  // Name a scheduler that does not exist, so that the pods never start and the test stays fast.
  Object.assign(template.spec, { schedulerName: 'none' })
  await api('replicasets').create(workload('web', { replicas: 1_000_000, template }))
  await step(0)
  expect(await list('replicasets.apps')).toMatchObject([{ status: { replicas: 500 } }])
  expect(warnings).toEqual([expect.stringContaining('limit of 600 pods')])

  await api('replicasets').patch('web', { spec: { replicas: 501 } })
  await step(1000)
  expect(await list('replicasets.apps')).toMatchObject([{ status: { replicas: 501 } }])
})

it.each([
  [10, ['may run out of memory']],
  [26, ['may run out of memory', 'limit of 25 pods']],
])('without maxPods, %i replicas cause the warnings %j if the heap fits only 25 pods', async (replicas, expected) => {
  const statistics = { ...v8.getHeapStatistics(), heap_size_limit: 250_000 }
  const spy = vi.spyOn(v8, 'getHeapStatistics').mockReturnValue(statistics)
  onTestFinished(() => spy.mockRestore())
  const warnings = captureWarnings()
  const { api, list, step } = await startCluster()
  await api('replicasets').create(workload('web', { replicas }))
  await step(0)
  expect(warnings).toEqual(expected.map((text) => expect.stringContaining(text)))
  if (replicas < 25) expect(await list('replicasets.apps')).toMatchObject([{ status: { replicas } }])
})
