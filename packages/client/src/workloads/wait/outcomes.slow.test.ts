// What the waits report about failed pods, Jobs and rollouts.
import { beforeEach, describe, expect, it } from 'vitest'
import { allowWarning } from '../../../../../test/setup/warnings.ts'
import { track } from '../../../test/support/stubs/manual-server.ts'
import { shell, startSimulatedCluster } from '../../../test/support/clusters/simulated-cluster.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { evictPod } from '../pod-eviction.ts'
import { podLogs } from '../logs/pod-logs.ts'
import { waitForCondition, waitForJob, waitForRollout } from './wait-for.ts'

beforeEach(() => allowWarning('is stuck'))

const images = { missing: { pullError: 'not found' } }
const fails = shell('c', 'sleep 1; exit 3')
const sleeps = shell('other', 'sleep 1000')
const exit = { container: 'c', exitCode: 3, reason: 'Error' }

describe("a Job's failure", () => {
  it.each<[string, object, object, object]>([
    ['a container', { containers: [fails] }, {}, exit],
    [
      'the container that keeps failing',
      { restartPolicy: 'OnFailure', containers: [shell('other', 'sleep 1000'), fails] },
      { backoffLimit: 2 },
      exit,
    ],
    ['an init container', { initContainers: [fails], containers: [sleeps] }, {}, exit],
    [
      'a container beside a sidecar',
      { initContainers: [{ ...sleeps, restartPolicy: 'Always' }], containers: [fails] },
      {},
      exit,
    ],
    ['a pod that the Job has deleted', { restartPolicy: 'OnFailure', containers: [fails] }, { backoffLimit: 1 }, exit],
    [
      'a pod that never started',
      { containers: [{ name: 'c', image: 'missing' }] },
      { activeDeadlineSeconds: 5 },
      { reason: 'DeadlineExceeded' },
    ],
    ['the deadline', { containers: [sleeps] }, { activeDeadlineSeconds: 5 }, { reason: 'DeadlineExceeded' }],
  ])('names %s', async (_, pod, spec, expected) => {
    const { createJob, jobs, run } = await startSimulatedCluster(images)
    await createJob(pod, spec)
    const { failure } = await run(waitForJob(jobs, 'a')).catch((error) => error)
    expect(failure).toEqual({ pod: expect.stringMatching(/^a-/), ...expected })
  })

  it.each([
    [true, 'EvictionByEvictionAPI'],
    [false, undefined],
  ])('survives an eviction (the old version is readable: %s)', async (isReadable, reason) => {
    const cluster = await startSimulatedCluster()
    cluster.intercept = (url) => (!isReadable && url.includes('Exact') ? statusResponse(410) : undefined)
    await cluster.createJob({ containers: [sleeps] })
    const failed = waitForJob(cluster.jobs, 'a').catch((error) => error)
    await cluster.clock.step(1000)
    const [pod] = await cluster.podNames()
    await evictPod(cluster.pods, pod!)
    const { failure, message } = await cluster.run(failed)
    expect(failure.pod).toBe(pod)
    expect(failure.reason).toBe(reason)
    expect(message).toContain(reason ?? `${pod}: deleted`)
    expect(cluster.warnings).toEqual([])
  })
})

it.each<['pods' | 'jobs', string, number]>([
  ['pods', 'Ready', 1],
  ['jobs', 'complete', 1],
  ['jobs', 'Archived', 0],
])('a wait on failed %s for %s continues, with %i warnings', async (plural, type, count) => {
  const cluster = await startSimulatedCluster()
  await cluster.createJob({ containers: [fails] })
  await cluster.clock.step(5000)
  const name = plural === 'jobs' ? 'a' : (await cluster.podNames())[0]!
  const waiting = track(waitForCondition(cluster[plural], name, type))
  await cluster.clock.step(100)
  expect(waiting.state).toBe('pending')
  expect(cluster.warnings).toEqual(Array(count).fill(expect.stringMatching(/will never have .* exited with code 3/)))
})

describe('after a Deployment has exceeded its deadline', () => {
  async function failRollout(first: string) {
    const cluster = await startSimulatedCluster(images)
    const { createWorkload, deployments, run } = cluster
    await createWorkload('deployments', { name: 'c', image: first }, { progressDeadlineSeconds: 10 })
    const setImage = (value: string) =>
      deployments.patch('a', [{ op: 'replace', path: '/spec/template/spec/containers/0/image', value }], 'json')
    await setImage('missing:2')
    await expect(run(waitForRollout(deployments, 'a'))).rejects.toThrow('progress deadline')
    return Object.assign(cluster, { setImage })
  }

  /** Serves the state between the controller's first and second update. */
  async function rollBack(cluster: Awaited<ReturnType<typeof failRollout>>, image: string, mayList = true) {
    const changed = await cluster.setImage(image)
    const leftOver = {
      ...changed,
      status: {
        ...(changed as unknown as { status: object }).status,
        observedGeneration: changed.metadata!.generation,
      },
    }
    cluster.intercept = (url) => {
      if (url.endsWith('/deployments/a')) return Response.json(leftOver)
      return !mayList && url.includes('replicasets') ? statusResponse(403) : undefined
    }
    return cluster.run(waitForRollout(cluster.deployments, 'a'))
  }

  it.each([true, false])('a rollback succeeds (may list ReplicaSets: %s)', async (mayList) => {
    expect(await rollBack(await failRollout('web'), 'web', mayList)).toMatchObject({ status: { replicas: 1 } })
  })

  it('a rollback to another broken image fails after its own deadline', async () => {
    const cluster = await failRollout('missing:1')
    const startedAt = cluster.clock.now()
    await expect(rollBack(cluster, 'missing:1')).rejects.toMatchObject({ code: 'ERR_ROLLOUT_FAILED' })
    expect(cluster.clock.now() - startedAt).toBeGreaterThanOrEqual(9000)
    const later = cluster.run(waitForRollout(cluster.deployments, 'a', { timeoutMs: 5000 }))
    await expect(later).rejects.toMatchObject({ code: 'ERR_ROLLOUT_FAILED' })
  })

  it('a later wait for the same rollout fails at once', async () => {
    const { deployments, clock } = await failRollout('web')
    const waiting = track(waitForRollout(deployments, 'a'))
    await clock.step(500)
    expect(waiting.state).toContain('progress deadline')
  })
})

describe('waitForStart', () => {
  async function startPod(init: object) {
    const cluster = await startSimulatedCluster()
    await cluster.pods.create({
      metadata: { name: 'p' },
      spec: { restartPolicy: 'Never', initContainers: [init], containers: [shell('main', 'echo up')] },
    } as never)
    return {
      ...cluster,
      log: podLogs(cluster.pods, 'p', { waitForStart: true }).catch((error: Error) => error.message),
    }
  }

  it('outlasts an outage', async () => {
    const { server, clock, run, log } = await startPod(shell('c', 'sleep 5'))
    await clock.step(1000)
    const end = server.control.outage()
    await clock.step(90_000)
    void end()
    expect(await run(log)).toBe('up\n')
  })

  it("reports an init container's failure", async () => {
    const { run, log } = await startPod(fails)
    expect(await run(log)).toContain('init container c exited with code 3')
  })
})
