import { describe, expect, it } from 'vitest'
import { plainPod, startCluster } from '../../../test/cluster.ts'
import { jobSpec, workload } from '../../../test/workloads.ts'

const sh = (script: string) => ({ containers: [{ name: 'app', image: 'busybox', command: ['sh', '-c', script] }] })
const conditionOf = (status: { conditions: { type: string; status: string }[] }, type: string) =>
  status.conditions.find((condition) => condition.type === type)!

async function setUp(spec?: object) {
  const cluster = await startCluster()
  const pods = cluster.api('pods')
  if (spec) await pods.create(plainPod('p', spec))
  await cluster.settled()
  const status = async (name = 'p') => (await pods.get(name)).status
  const patch = async (change: object, name = 'p') => {
    await pods.status.patch(name, { status: change })
    await cluster.settled()
  }
  return { ...cluster, pods, status, patch }
}

describe.each([
  ['Failed', 'PodFailed'],
  ['Succeeded', 'PodCompleted'],
])('a test sets the phase %s', (phase, reason) => {
  it.each(['Always', 'OnFailure', 'Never'])('stops the containers permanently under %s', async (restartPolicy) => {
    const sidecar = { name: 'sidecar', image: 'app', restartPolicy: 'Always' }
    const { patch, status, step } = await setUp({ restartPolicy, initContainers: [sidecar] })
    await patch({ phase, reason: 'Evicted' })
    await step(600_000)
    const stopped = [{ ready: false, started: false, restartCount: 0, state: { terminated: {} } }]
    const after = await status()
    expect(after).toMatchObject({
      phase,
      reason: 'Evicted',
      containerStatuses: stopped,
      initContainerStatuses: stopped,
    })
    expect(conditionOf(after, 'Ready')).toMatchObject({ status: 'False', reason })
    expect(conditionOf(after, 'ContainersReady')).toMatchObject({ status: 'False', reason })
  })

  it.each(['deployments', 'statefulsets', 'daemonsets'] as const)('%s replace the pod', async (resource) => {
    const { api, list, patch, settled, step } = await setUp()
    await api(resource).create(workload('web'))
    await api('services').create({
      metadata: { name: 'web' },
      spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
    })
    await settled()
    const [old] = await list('pods')
    await patch({ phase }, old.metadata.name)
    await step(2000)
    const running = (await list('pods')).filter(({ status }) => status.phase === 'Running')
    expect(running).toHaveLength(1)
    expect(running[0].metadata.uid).not.toBe(old.metadata.uid)
    const slice = (await list('endpointslices')).find(({ metadata }) => metadata.name.startsWith('web'))
    expect(slice.endpoints).toMatchObject([{ targetRef: { uid: running[0].metadata.uid } }])
  })

  it('a Job counts the pod as succeeded or failed in its status', async () => {
    const { api, list, patch, settled, step } = await setUp()
    await api('jobs').create({ metadata: { name: 'j' }, spec: jobSpec('sleep 3600', { backoffLimit: 0 }) })
    await settled()
    await patch({ phase }, (await list('pods'))[0].metadata.name)
    await step(2000)
    expect((await api('jobs').get('j')).status).toMatchObject({ [phase.toLowerCase()]: 1, ready: 0 })
  })
})

it('a pod set to Failed is unready at once, and a container that ignores SIGTERM is killed after the grace period', async () => {
  const { patch, status, step } = await setUp(sh('trap "" TERM; while true; do sleep 100; done'))
  await patch({ phase: 'Failed' })
  expect(conditionOf(await status(), 'Ready').status).toBe('False')
  expect((await status()).containerStatuses).toMatchObject([{ ready: false, state: { running: {} } }])
  await step(30_000)
  expect((await status()).containerStatuses).toMatchObject([{ state: { terminated: { exitCode: 137 } } }])
})

describe('the exit code', () => {
  const COMPLETED = [{ state: { terminated: { exitCode: 0, reason: 'Completed' } } }]
  const missing = [{ configMapRef: { name: 'none' } }]

  it.each([
    ['ends at SIGTERM', sh('sleep 3600')],
    ['ignores SIGTERM', sh('trap "" TERM; while true; do sleep 100; done')],
    ['waits for a restart', sh('exit 1')],
    ['has not started', { containers: [{ name: 'app', image: 'app', envFrom: missing }] }],
  ])('is 0 in a Succeeded pod whose container %s', async (_, spec) => {
    const { patch, status, step } = await setUp(spec)
    await patch({ phase: 'Succeeded' })
    await step(30_000)
    expect((await status()).containerStatuses).toMatchObject(COMPLETED)
  })

  it('is 0 for the init container of a Succeeded pod', async () => {
    const { patch, status } = await setUp({ initContainers: [{ ...sh('sleep 3600').containers[0], name: 'init' }] })
    await patch({ phase: 'Succeeded' })
    expect((await status()).initContainerStatuses).toMatchObject(COMPLETED)
  })

  it('is 143 in a Failed pod whose image is not simulated', async () => {
    const { patch, status } = await setUp({})
    await patch({ phase: 'Failed' })
    expect((await status()).containerStatuses).toMatchObject([{ state: { terminated: { exitCode: 143 } } }])
  })

  it.each([
    ['Failed', 42],
    ['Succeeded', 143],
  ])('is kept if a test patches it into the status (phase %s, code %i)', async (phase, exitCode) => {
    const { patch, status } = await setUp({})
    const [container] = (await status()).containerStatuses
    const state = { terminated: { exitCode, reason: 'OOMKilled' } }
    await patch({ phase, containerStatuses: [{ ...container, state }] })
    expect((await status()).containerStatuses).toMatchObject([{ ready: false, state }])
  })

  it.each([
    ['Failed', 0],
    ['Succeeded', 3],
  ])("is kept if the script's SIGTERM trap sets it (phase %s, code %i)", async (phase, exitCode) => {
    const { patch, status, step } = await setUp(sh(`trap "exit ${exitCode}" TERM; while true; do sleep 1; done`))
    await patch({ phase })
    await step(2000)
    expect((await status()).containerStatuses).toMatchObject([{ state: { terminated: { exitCode } } }])
  })
})

it('never starts the containers of a pending pod whose phase is set to Failed', async () => {
  const { api, patch, status, step } = await setUp({
    containers: [{ name: 'app', image: 'app', envFrom: [{ configMapRef: { name: 'late' } }] }],
  })
  await patch({ phase: 'Failed' })
  await api('configmaps').create({ metadata: { name: 'late' } })
  await step(600_000)
  expect((await status()).containerStatuses).toMatchObject([
    { state: { terminated: { reason: 'ContainerStatusUnknown' } } },
  ])
})

it('adds no container statuses to a pod that is loaded as Succeeded', async () => {
  const { kube, list, settled, status } = await setUp()
  const [node] = await list('nodes')
  await kube.load({ ...plainPod('p', { nodeName: node.metadata.name }), status: { phase: 'Succeeded' } })
  await settled()
  expect((await status()).containerStatuses).toBeUndefined()
})
