import { describe, expect, it } from 'vitest'
import { shell, startSimulatedCluster } from '../../../test/support/clusters/simulated-cluster.ts'
import { waitFor, waitForCondition, waitForDeletion, waitForRollout } from './wait-for.ts'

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
