import { expect, it } from 'vitest'
import { startCluster } from '../../../../test/cluster.ts'
import { podTemplate, runTasks, workload } from '../../../../test/workloads.ts'

it("status writes stay batched while pods change, even if the ReplicaSet's annotations change too", async () => {
  const { kube, api, list, step } = await startCluster()
  const template = podTemplate('web')
  Object.assign(template.spec, { schedulerName: 'none' })
  await api('replicasets').create(workload('web', { replicas: 40, template }))
  await step(0)
  const before = (await kube.control.state()).revision

  const status = { conditions: [{ type: 'Ready', status: 'True' }] }
  const pods = await list('pods')
  for (const [index, { metadata }] of pods.entries()) {
    await api('pods').status.patch(metadata.name!, { status })
    await api('replicasets').patch('web', { metadata: { annotations: { count: String(index) } } })
    await runTasks(1)
  }
  await step(0)

  expect(await list('replicasets.apps')).toMatchObject([{ status: { readyReplicas: 40 } }])
  const statusWrites = (await kube.control.state()).revision - before - 2 * pods.length
  expect(statusWrites).toBeLessThan(6)
})
