import { describe, expect, it } from 'vitest'
import { allowWarning } from '../../../../../test/setup/warnings.ts'
import { consume } from '../../../test/support/clusters/log-node.ts'
import { shell, startSimulatedCluster } from '../../../test/support/clusters/simulated-cluster.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { restartRollout } from '../../api/resource/restart-rollout.ts'
import { waitForJob } from '../wait/wait-for.ts'
import { followLogs } from './follow-logs.ts'
import type { LogLine } from './types.ts'

const server = shell('c', 'echo up; sleep 10000')
const textOf = (lines: LogLine[]) => lines.map(({ container, line }) => `${container}: ${line}`)

it.each([
  [undefined, ['init: a', 'side: b', 'main: c']],
  ['side', ['side: b']],
])('follows init containers and sidecars (container: %s)', async (container, expected) => {
  const { createJob, jobs, run, warnings } = await startSimulatedCluster()
  await createJob({
    initContainers: [
      shell('init', 'sleep 1; echo a'),
      shell('side', 'echo b; sleep 1000', { restartPolicy: 'Always' }),
    ],
    containers: [shell('main', 'sleep 1; printf c')],
  })
  expect(textOf(await run(consume(followLogs(jobs, 'a', { container })).done))).toEqual(expected)
  expect(warnings).toEqual([])
})

it('follows each pod of a Job that fails', async () => {
  const { createJob, jobs, run, podNames } = await startSimulatedCluster()
  await createJob({ containers: [shell('c', 'echo attempt; exit 1')] }, { backoffLimit: 1 })
  const lines = await run(consume(followLogs(jobs, 'a')).done)
  expect(lines.map(({ pod }) => pod).sort()).toEqual(await podNames())
  expect(lines).toHaveLength(2)
})

it.each(['deployments', 'statefulsets', 'daemonsets'])(
  'follows %s through a rollout until their deletion',
  async (plural) => {
    const { createWorkload, clock, run, warnings, podNames } = await startSimulatedCluster()
    const resource = await createWorkload(plural, server)
    const { length } = await podNames()
    const { done } = consume(followLogs(resource, 'a'))
    await clock.step(1000)
    await restartRollout(resource, 'a')
    await clock.step(120_000)
    await resource.delete('a')
    expect(textOf(await run(done))).toEqual(Array(2 * length).fill('c: up'))
    expect(warnings).toEqual([])
  },
)

it("ignores another workload's pods with the same labels, and ends although its own keep running", async () => {
  const { createWorkload, deployments, clock, run } = await startSimulatedCluster()
  await createWorkload('deployments', server)
  await createWorkload('deployments', shell('other', 'echo up; sleep 10000'), {}, 'a-canary')
  const { done } = consume(followLogs(deployments, 'a'))
  await clock.step(1000)
  await deployments.delete('a', { propagationPolicy: 'Orphan' })
  expect(textOf(await run(done))).toEqual(['c: up'])
})

it('applies tailLines only to the logs that exist at the start', async () => {
  const { createWorkload, deployments, clock } = await startSimulatedCluster()
  await createWorkload('deployments', shell('c', 'echo 1; echo 2; sleep 10000'))
  const { values } = consume(followLogs(deployments, 'a', { tailLines: 1 }))
  await clock.step(1000)
  await deployments.patch('a', { spec: { replicas: 2 } })
  await clock.step(1000)
  expect(textOf(values)).toEqual(['c: 2', 'c: 1', 'c: 2'])
})

it('warns at its limit of streams, and reads the other logs later', async () => {
  const { createJob, jobs, clock, run, warnings } = await startSimulatedCluster()
  await createJob({ containers: [shell('c', 'echo up; sleep 10')] }, { completions: 3, parallelism: 3 })
  const { values, done } = consume(followLogs(jobs, 'a', { maxStreams: 2 }))
  await clock.step(5000)
  expect(values).toHaveLength(2)
  expect(await run(done)).toHaveLength(3)
  // Finished logs only take turns.
  expect(await run(consume(followLogs(jobs, 'a', { maxStreams: 1 })).done)).toHaveLength(3)
  expect(warnings).toEqual([expect.stringContaining('its limit of 2 open streams')])
})

it("warns of a Job's pod that was deleted unseen", async () => {
  const { createJob, jobs, pods, run, podNames, warnings } = await startSimulatedCluster()
  await createJob({ containers: [shell('c', 'echo up')] })
  await run(waitForJob(jobs, 'a'))
  await pods.delete((await podNames())[0]!)
  expect(await run(consume(followLogs(jobs, 'a')).done)).toEqual([])
  expect(warnings).toEqual(['FreshRead: followLogs has lost the lines of 1 deleted pod of Job default/a'])
})

describe('a Job that is removed when it finishes', () => {
  it.each([[/watch/], [/\?/]])('is reported as lost if that happens while %s is throttled', async (throttled) => {
    const cluster = await startSimulatedCluster()
    await cluster.createJob({ containers: [shell('c', 'sleep 1; echo up')] }, { ttlSecondsAfterFinished: 0 })
    cluster.intercept = (url) => (throttled.test(url) ? statusResponse(429) : undefined)
    const { done } = consume(followLogs(cluster.jobs, 'a'))
    await cluster.clock.step(5000)
    cluster.intercept = () => undefined
    expect(await cluster.run(done)).toEqual([])
    expect(cluster.warnings).toContainEqual(expect.stringMatching(/lost (the )?lines/))
  })

  it('causes no warning otherwise', async () => {
    const { createJob, jobs, run, warnings } = await startSimulatedCluster()
    await createJob({ containers: [shell('c', 'sleep 1; echo up')] }, { ttlSecondsAfterFinished: 0 })
    expect(textOf(await run(consume(followLogs(jobs, 'a')).done))).toEqual(['c: up'])
    expect(warnings).toEqual([])
  })
})

it('does not warn of a suspended Job, or of its deletion', async () => {
  const { createJob, jobs, clock, run, warnings } = await startSimulatedCluster()
  await createJob({ containers: [server] }, { suspend: true })
  const { done } = consume(followLogs(jobs, 'a'))
  await clock.step(60_000)
  await jobs.delete('a', { propagationPolicy: 'Background' })
  expect(await run(done)).toEqual([])
  expect(warnings).toEqual([])
})

it.each([
  ['a quota', 'exceeded quota'],
  ['a mistyped image', 'ImagePull'],
  ['its node selector', 'Unschedulable'],
  ['a missing ConfigMap', 'FailedMount'],
])('warns once if %s blocks a pod, and names the cause in the timeout', async (obstacle, cause) => {
  allowWarning('is stuck')
  const { createJob, kube, jobs, clock, run, warnings, ...cluster } = await startSimulatedCluster({
    typo: { pullError: 'not found' },
  })
  if (obstacle === 'a quota') {
    const quotas = kube.resource('v1', 'resourcequotas', { namespace: 'default' })
    await quotas.create({ metadata: { name: 'none' }, spec: { hard: { pods: '0' } } })
    await cluster.server.cluster.settled()
  }
  await createJob({
    containers: [
      {
        ...server,
        volumeMounts: [{ name: 'v', mountPath: '/v' }],
        ...(obstacle === 'a mistyped image' && { image: 'typo' }),
      },
    ],
    volumes: [{ name: 'v', ...(obstacle === 'a missing ConfigMap' && { configMap: { name: 'missing' } }) }],
    ...(obstacle === 'its node selector' && { nodeSelector: { disk: 'none' } }),
  })
  const { done } = consume(followLogs(jobs, 'a', { timeoutMs: 120_000 }))
  await clock.step(15_000)
  expect(warnings).toEqual([expect.stringMatching(`a pod cannot start.*${cause}`)])
  await expect(run(done)).rejects.toThrow(new RegExp(`the logs of Job default/a to end.*${cause}`))
  expect(warnings).toHaveLength(1)
})

it.each(['deployments', 'statefulsets', 'daemonsets'])('warns if a quota rejects the pods of %s', async (plural) => {
  allowWarning('is stuck')
  const { createWorkload, kube, clock, warnings, ...cluster } = await startSimulatedCluster()
  const quotas = kube.resource('v1', 'resourcequotas', { namespace: 'default' })
  await quotas.create({ metadata: { name: 'none' }, spec: { hard: { pods: '0' } } })
  await cluster.server.cluster.settled()
  consume(followLogs(await createWorkload(plural, server), 'a'))
  await clock.step(15_000)
  expect(warnings).toEqual([expect.stringContaining('exceeded quota')])
})

it.each([
  ['waits for a long init container', { initContainers: [{ ...server, name: 'init' }], containers: [server] }],
  ['has a broken container that is not followed', { containers: [server, { name: 'other', image: 'typo' }] }],
])('does not warn of a pod that %s', async (_, spec) => {
  allowWarning('is stuck')
  const { createJob, jobs, clock, warnings } = await startSimulatedCluster({ typo: { pullError: 'not found' } })
  await createJob(spec)
  consume(followLogs(jobs, 'a', { container: 'c' }))
  await clock.step(50_000)
  expect(warnings).toEqual([])
})

it("warns if a quota rejects a Job's second pod", async () => {
  allowWarning('is stuck')
  const { createJob, kube, jobs, clock, warnings, ...cluster } = await startSimulatedCluster()
  const quotas = kube.resource('v1', 'resourcequotas', { namespace: 'default' })
  await quotas.create({ metadata: { name: 'one' }, spec: { hard: { 'count/pods': '1' } } })
  await cluster.server.cluster.settled()
  await createJob({ containers: [shell('c', 'sleep 1')] }, { completions: 2 })
  consume(followLogs(jobs, 'a'))
  await clock.step(15_000)
  expect(warnings).toEqual([expect.stringContaining('exceeded quota')])
})

it('with endWithContainer, ends although another container keeps the pod running', async () => {
  const { pods, run, warnings } = await startSimulatedCluster()
  const spec = { restartPolicy: 'Never', containers: [shell('main', 'sleep 1; echo a'), server] }
  await pods.create({ metadata: { name: 'p' }, spec } as never)
  const lines = followLogs(pods, 'p', { container: 'main', endWithContainer: true })
  expect(textOf(await run(consume(lines).done))).toEqual(['main: a'])
  expect(await pods.get('p')).toHaveProperty('status.phase', 'Running')
  expect(warnings).toEqual([])
})

it.each([/jobs\/a/, /jobs\?.*watch/, /pods\?/, /pods\?.*watch/, /pods\/[\w-]+$/, /\/log/])(
  'throws if %s is forbidden',
  async (path) => {
    const cluster = await startSimulatedCluster()
    await cluster.createJob({ containers: [server] })
    cluster.intercept = (url) =>
      path.test(url) ? statusResponse(403, { message: 'User "u" cannot get resource "r"' }) : undefined
    await expect(cluster.run(consume(followLogs(cluster.jobs, 'a')).done)).rejects.toMatchObject({ code: 403 })
  },
)
