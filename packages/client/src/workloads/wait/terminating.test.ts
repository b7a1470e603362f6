import { expect, it } from 'vitest'
import { shell, startSimulatedCluster } from '../../../test/support/clusters/simulated-cluster.ts'
import { waitForCondition, waitForRollout } from './wait-for.ts'

const HELD = { metadata: { finalizers: ['example.com/hold'] } }

async function deleteDeployment() {
  const cluster = await startSimulatedCluster()
  await cluster.createWorkload('deployments', { name: 'c', image: 'web' })
  await cluster.run(waitForRollout(cluster.deployments, 'a'))
  await cluster.deployments.patch('a', HELD, 'merge')
  await cluster.deployments.delete('a')
  await cluster.server.cluster.settled()
  return cluster
}

it('waitForRollout rejects an object that is being deleted', async () => {
  const { deployments, run } = await deleteDeployment()
  await expect(run(waitForRollout(deployments, 'a'))).rejects.toMatchObject({
    code: 'ERR_OBJECT_DELETED',
    message: expect.stringContaining('call waitForDeletion'),
  })
})

it('waitForCondition waits for the replacement of an object that is being deleted', async () => {
  const { deployments, createWorkload, clock, run, warnings } = await deleteDeployment()
  const waiting = waitForCondition(deployments, 'a', 'Available')
  await clock.step(1000)
  await deployments.patch('a', { metadata: { finalizers: null } }, 'merge')
  await createWorkload('deployments', { name: 'c', image: 'web' })
  expect((await run(waiting)).metadata).not.toHaveProperty('deletionTimestamp')
  expect(warnings).toEqual([])
})

it('waitForCondition names a deletion that lasts, in a warning and in its timeout', async () => {
  const { deployments, run, warnings } = await deleteDeployment()
  const waiting = waitForCondition(deployments, 'a', 'Available', { timeoutMs: 12_000 })
  await expect(run(waiting)).rejects.toThrow('terminating, finalizers: example.com/hold')
  expect(warnings).toEqual([expect.stringContaining('keeps waiting for a new object')])
})

const [BEFORE, DELETED, AFTER] = ['2026-01-01T00:00:00Z', '2026-01-01T00:00:05Z', '2026-01-01T00:00:09Z']
it.each<[string, 'True' | 'False', string, string]>([
  ['Ready', 'True', BEFORE, 'TimeoutError'],
  ['Ready', 'True', AFTER, 'TimeoutError'],
  ['Provisioned', 'True', BEFORE, 'TimeoutError'],
  ['Complete', 'True', BEFORE, 'TimeoutError'],
  ['Ready', 'False', BEFORE, 'success'],
  ['DisruptionTarget', 'True', BEFORE, 'success'],
  ['Deleting', 'True', BEFORE, 'success'],
  ['BackedUp', 'True', DELETED, 'success'],
  ['BackupReady', 'True', AFTER, 'success'],
  ['CleanedUp', 'True', '', 'success'],
])("a wait for a terminating object's %s=%s since %s ends in %s", async (type, status, lastTransitionTime, result) => {
  const cluster = await startSimulatedCluster()
  const metadata = { name: 'a', deletionTimestamp: DELETED }
  cluster.intercept = (url) =>
    url.includes('watch=true')
      ? new Response(new ReadableStream())
      : Response.json({ metadata, status: { conditions: [{ type, status, lastTransitionTime }] } })
  const sandboxes = cluster.kube.resource('example.com/v1', 'sandboxes', { namespace: 'default' })
  const waiting = waitForCondition(sandboxes, 'a', type, { status, timeoutMs: 100 }).then(() => 'success')
  expect(await cluster.run(waiting.catch((error: Error) => error.name))).toBe(result)
})

it.each([{ ttlSecondsAfterFinished: 0 }, { ttlSecondsAfterFinished: 3600 }, {}])(
  'a complete Job with %j counts while it is being deleted',
  async (spec) => {
    const { createJob, jobs, clock, run, warnings } = await startSimulatedCluster()
    await createJob({ containers: [shell('c', 'sleep 1')] }, spec)
    await jobs.patch('a', HELD, 'merge')
    await clock.step(5000)
    await jobs.delete('a', { propagationPolicy: 'Background' })
    expect(await run(waitForCondition(jobs, 'a', 'Complete'))).toHaveProperty('metadata.deletionTimestamp')
    expect(warnings).toEqual([])
  },
)
