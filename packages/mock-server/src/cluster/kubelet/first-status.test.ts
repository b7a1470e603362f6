import { expect, it, vi } from 'vitest'
import { plainPod, startCluster } from '../../../test/cluster.ts'
import { observeStates } from '../../../test/workloads.ts'
import type { Pod } from '../framework/objects.ts'

const SLEEP = { name: 'app', image: 'busybox', command: ['sleep', '1h'] }
const exec = (...command: string[]) => ({ exec: { command } })

/** Creates a pod, and returns each status in which it has the phase Running. */
async function runningStatuses(spec: object): Promise<Pod['status'][]> {
  const images = { server: () => new Promise<void>(() => {}), crash: () => 1 }
  const { api, settled } = await startCluster({ images })
  const seen: Pod[] = []
  await observeStates<Pod>(api('pods'), (pods) => seen.push(...pods))
  await api('pods').create(plainPod('a', spec))
  await settled()
  const { metadata } = await api('pods').get('a')
  await vi.waitFor(() => expect(seen.at(-1)?.metadata.resourceVersion).toBe(metadata.resourceVersion))
  return seen.map(({ status }) => status).filter(({ phase }) => phase === 'Running')
}

it.each([
  ['a command', { containers: [SLEEP] }],
  ['an image function', { containers: [{ name: 'app', image: 'server' }] }],
  ['a liveness probe', { containers: [{ ...SLEEP, livenessProbe: exec('true') }] }],
  ['two containers', { containers: [SLEEP, { ...SLEEP, name: 'other' }] }],
  ['a sidecar', { initContainers: [{ ...SLEEP, name: 'side', restartPolicy: 'Always' }], containers: [SLEEP] }],
])('a pod with %s is started and ready in its only Running status', async (_, spec) => {
  const statuses = await runningStatuses(spec)
  expect(statuses).toMatchObject([{ containerStatuses: spec.containers.map(() => ({ started: true, ready: true })) }])
  expect(statuses[0]!.conditions).toContainEqual(expect.objectContaining({ type: 'Ready', status: 'True' }))
})

it.each([
  ['readiness probe', { readinessProbe: exec('true') }, true],
  ['startup probe', { startupProbe: exec('true') }, false],
  ['postStart hook', { lifecycle: { postStart: exec('true') } }, false],
])('a container with a %s becomes ready in a later status', async (_, fields, started) => {
  const statuses = await runningStatuses({ containers: [{ ...SLEEP, ...fields }] })
  expect(statuses[0]!.containerStatuses).toMatchObject([{ started, ready: false }])
  expect(statuses.at(-1)!.containerStatuses).toMatchObject([{ started: true, ready: true }])
})

it.each([
  ['command', { ...SLEEP, command: ['sh', '-c', 'exit 1'] }],
  ['image function', { name: 'app', image: 'crash' }],
])('a container whose %s fails at once is reported as running, but never as ready', async (_, container) => {
  const reported = (await runningStatuses({ containers: [container] })).flatMap((status) => status.containerStatuses!)
  expect(reported[0]!.state).toHaveProperty('running')
  expect(reported.filter(({ ready, started }) => ready || started)).toEqual([])
})
