import { describe, expect, it } from 'vitest'
import { shell, startSimulatedCluster } from '../../../test/support/clusters/simulated-cluster.ts'
import { waitFor, waitForCondition, waitForDeletion, waitForRollout } from './wait-for.ts'

const HELD = { metadata: { finalizers: ['example.com/hold'] } }

describe('an object that is being deleted', () => {
  async function deleteDeployment() {
    const cluster = await startSimulatedCluster()
    await cluster.createWorkload('deployments', { name: 'c', image: 'web' })
    await cluster.run(waitForRollout(cluster.deployments, 'a'))
    await cluster.deployments.patch('a', HELD, 'merge')
    await cluster.deployments.delete('a')
    await cluster.server.cluster.settled()
    return cluster
  }

  it('causes a warning in waitForRollout', async () => {
    const { deployments, run, warnings } = await deleteDeployment()
    await run(waitForRollout(deployments, 'a'))
    expect(warnings).toEqual([expect.stringMatching(/Deployment default\/a .* being deleted.* waitForDeletion/)])
  })

  const [BEFORE, DELETED, AFTER] = ['2026-01-01T00:00:00Z', '2026-01-01T00:00:05Z', '2026-01-01T00:00:09Z']
  it.each<[string, 'True' | 'False', string, number]>([
    ['Ready', 'True', BEFORE, 1],
    ['Ready', 'True', AFTER, 1],
    ['Provisioned', 'True', BEFORE, 1],
    ['Ready', 'False', BEFORE, 0],
    ['DisruptionTarget', 'True', BEFORE, 0],
    ['Deleting', 'True', BEFORE, 0],
    ['BackedUp', 'True', DELETED, 0],
    ['BackupReady', 'True', AFTER, 0],
    ['CleanedUp', 'True', '', 0],
  ])('with %s=%s since %s causes %i warnings', async (type, status, lastTransitionTime, count) => {
    const cluster = await startSimulatedCluster()
    const metadata = { name: 'a', deletionTimestamp: DELETED }
    cluster.intercept = () =>
      Response.json({ metadata, status: { conditions: [{ type, status, lastTransitionTime }] } })
    const sandboxes = cluster.kube.resource('example.com/v1', 'sandboxes', { namespace: 'default' })
    await cluster.run(waitForCondition(sandboxes, 'a', type, { status }))
    expect(cluster.warnings).toHaveLength(count)
  })

  it.each([
    [{ ttlSecondsAfterFinished: 0 }, 0],
    [{ ttlSecondsAfterFinished: 3600 }, 1],
    [{}, 1],
  ])('that is a complete Job with %j causes %i warnings', async (spec, count) => {
    const { createJob, jobs, clock, run, warnings } = await startSimulatedCluster()
    await createJob({ containers: [shell('c', 'sleep 1')] }, spec)
    await jobs.patch('a', HELD, 'merge')
    await clock.step(5000)
    await jobs.delete('a', { propagationPolicy: 'Background' })
    await run(waitForCondition(jobs, 'a', 'Complete'))
    expect(warnings).toHaveLength(count)
  })
})

describe('a condition that will never be true', () => {
  it.each([
    ['exit 0', 0],
    ['exit 3', 0],
    ['exit 0', 5000],
    ['exit 3', 5000],
  ])('causes no warning in a race for a Job with "%s" that starts after %i ms', async (exit, delayMs) => {
    const { createJob, jobs, kube, clock, run, warnings } = await startSimulatedCluster()
    await createJob({ containers: [shell('c', `sleep 1; ${exit}`)] })
    await clock.step(delayMs)
    const sameJobs = kube.resource('batch/v1', 'jobs', { namespace: 'default' })
    await run(Promise.race([waitForCondition(jobs, 'a', 'Complete'), waitForCondition(sameJobs, 'a', 'Failed')]))
    await clock.step(5000)
    expect(warnings).toEqual([])
  })

  it('causes a warning if the other waits have ended, concern another Job or lose too', async () => {
    const { createJob, jobs, clock, run, warnings } = await startSimulatedCluster()
    await createJob({ containers: [shell('c', 'exit 3')] })
    await run(waitForCondition(jobs, 'a', 'Failed'))
    const limits = { timeoutMs: 3000 }
    const waits = Promise.allSettled([
      waitForCondition(jobs, 'a', 'Complete', limits),
      waitForCondition(jobs, 'a', 'Archived', limits),
      waitForCondition(jobs, 'b', 'Failed', limits),
    ])
    await clock.step(1000)
    await run(waits)
    expect(warnings).toEqual([expect.stringContaining('will never have Complete=True')])
  })
})

it.each<[string, Function, unknown?]>([
  ['waitFor', waitFor, Boolean],
  ['waitForCondition', waitForCondition, 'Ready'],
  ['waitForDeletion', waitForDeletion],
  ['waitForRollout', waitForRollout],
])('%s names a missing await', async (name, wait, argument) => {
  const call = async () => wait(Promise.resolve(), 'a', argument)
  await expect(call()).rejects.toThrow(new RegExp(`^${name}: .* await kube.kind`))
})
