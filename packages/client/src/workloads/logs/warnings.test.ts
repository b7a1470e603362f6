import { expect, it } from 'vitest'
import { consume } from '../../../test/support/clusters/log-node.ts'
import { shell, startSimulatedCluster } from '../../../test/support/clusters/simulated-cluster.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { followLogs } from '../../index.ts'

it('reports a lasting outage once, although its error changes', async () => {
  const cluster = await startSimulatedCluster()
  const { jobs, clock, warnings } = cluster
  cluster.intercept = () => statusResponse(503, { message: `unavailable at ${clock.now()}` })
  consume(followLogs(jobs, 'a'))
  const ofLogs = () => warnings.filter((warning) => warning.includes('cannot read from the API server'))
  await clock.step(59_000)
  expect(ofLogs()).toEqual([])
  await clock.step(130_000)
  expect(ofLogs()).toHaveLength(1)
})

it('warns that a Job has no pods only after it is resumed', async () => {
  const cluster = await startSimulatedCluster()
  const { kube, server, jobs, clock, warnings } = cluster
  const quotas = kube.resource('v1', 'resourcequotas', { namespace: 'default' })
  await quotas.create({ metadata: { name: 'none' }, spec: { hard: { pods: '0' } } })
  await server.cluster.settled()
  await cluster.createJob({ containers: [shell('c', 'true')] })
  await server.cluster.settled()
  await jobs.patch('a', { spec: { suspend: true } }, 'merge')
  consume(followLogs(jobs, 'a'))
  await clock.step(15_000)
  expect(warnings).toEqual([])
  await jobs.patch('a', { spec: { suspend: false } }, 'merge')
  await clock.step(15_000)
  expect(warnings).toEqual([expect.stringMatching('a pod cannot start.*exceeded quota')])
})
