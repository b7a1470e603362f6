// The causes of failed waits, as the simulated controllers, scheduler and kubelet produce them.
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer } from '@freshread/mock-server'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { allowWarning } from '../../../../../../test/setup/warnings.ts'
import { KubeClient } from '../../../api/kube-client.ts'
import { FreshReadSession } from '../../../session/fresh-read-session.ts'
import { JobFailedError, waitFor, waitForCondition, waitForJob, waitForRollout } from '../../wait/wait-for.ts'

const images = { app: {}, missing: { pullError: 'not found' }, absent: { pullError: 'not found' } }
const limits = { timeoutMs: 20_000 }
const labels = { app: 'web' }
const container = (fields = {}) => ({ name: 'main', image: 'app', ...fields })
const podSpec = (fields = {}) => ({ containers: [container(fields)] })
const exit = (code: number) => ({ command: ['sh', '-c', `exit ${code}`] })

const KINDS = {
  pods: ['v1', 'Pod'],
  jobs: ['batch/v1', 'Job'],
  deployments: ['apps/v1', 'Deployment'],
  statefulsets: ['apps/v1', 'StatefulSet'],
  daemonsets: ['apps/v1', 'DaemonSet'],
} as const
type Plural = keyof typeof KINDS

function manifest(plural: Plural, pod: object, fields: object = {}) {
  const [apiVersion, kind] = KINDS[plural]
  const template = { metadata: { labels }, spec: plural === 'jobs' ? { restartPolicy: 'OnFailure', ...pod } : pod }
  const workload = { template, ...(plural !== 'jobs' && { selector: { matchLabels: labels } }), ...fields }
  return { apiVersion, kind, metadata: { name: 'web' }, spec: plural === 'pods' ? pod : workload }
}

async function start(clock?: FakeClock, step = (ms: number): Promise<unknown> => clock!.step(ms)) {
  allowWarning(/is stuck after/)
  const server = createKubeServer({ ...(clock && { clock }), cluster: { images } })
  onTestFinished(() => server.close())
  const session = new FreshReadSession(clock && { clock })
  const fetch = (url: string, init: RequestInit) => server.fetch(new Request(url, init))
  const kube = new KubeClient({ baseURL: 'http://kube.test', namespace: 'default', session, fetch })
  const resource = (plural: Plural) => kube.resource<object>(KINDS[plural][0], plural, { namespace: 'default' })
  return {
    server,
    resource,
    async apply(object: object) {
      await kube.apply(object, { fieldManager: 'test' })
      await server.cluster.settled()
    },
    /** Steps the clock exactly to the timeout, as a program's test would. */
    async failure(plural: Plural, wait = plural === 'jobs' ? waitForJob : plural === 'pods' ? ready : waitForRollout) {
      const failed = wait(resource(plural), 'web', limits).then(
        () => new Error('The wait has succeeded'),
        (error: Error) => error,
      )
      await step(limits.timeoutMs)
      return failed
    },
  }
}

const ready: typeof waitForJob = (pods, name, options) => waitForCondition(pods, name, 'Ready', options)

describe.each(Object.keys(KINDS) as Plural[])('a wait for %s', (plural) => {
  it.each<[string, object, RegExp]>([
    [
      'an image that cannot be pulled',
      podSpec({ image: 'missing' }),
      /container main is waiting: (ImagePullBackOff|ErrImagePull).*latest warning: Failed.*Failed to pull image "missing"/,
    ],
    [
      'a crash loop',
      podSpec(exit(3)),
      /container main is waiting: CrashLoopBackOff \(restarts: \d, last exited with code 3\); latest warning: BackOff: Back-off restarting/,
    ],
    [
      'an init container that crashes',
      {
        ...podSpec(),
        initContainers: [container({ name: 'ok', ...exit(0) }), container({ name: 'init', ...exit(4) })],
      },
      /init container init is waiting: CrashLoopBackOff .*exited with code 4/,
    ],
    [
      'an init container that does not end',
      { ...podSpec(), initContainers: [container({ name: 'init', command: ['sleep', '1000'] })] },
      /init container init is still running/,
    ],
    [
      'a failing probe',
      podSpec({ command: ['sleep', '1000'], readinessProbe: { exec: { command: ['false'] } } }),
      /container main is running but not ready; latest warning: Unhealthy: Readiness probe failed/,
    ],
    [
      'a Secret that is missing from the environment',
      podSpec({ envFrom: [{ secretRef: { name: 'db' } }] }),
      /container main is waiting: CreateContainerConfigError: secret "db" not found; latest warning: Failed/,
    ],
    [
      'a Secret that is missing from a volume',
      {
        ...podSpec({ volumeMounts: [{ name: 'db', mountPath: '/db' }] }),
        volumes: [{ name: 'db', secret: { secretName: 'db' } }],
      },
      /container main is waiting: ContainerCreating; latest warning: FailedMount: .*secret "db" not found/,
    ],
    [
      'an unschedulable pod',
      podSpec({ resources: { requests: { cpu: '1000' } } }),
      /Unschedulable: 0\/1 nodes are available: 1 Insufficient cpu.*latest warning: FailedScheduling/,
    ],
  ])('names the pod and %s', async (_, pod, cause) => {
    const { apply, failure } = await start(new FakeClock())
    await apply(manifest(plural, pod))
    const error = await failure(plural)
    expect(error).toBeInstanceOf(DOMException)
    expect(error).toMatchObject({ name: 'TimeoutError', code: 23 })
    expect(error.message).toMatch(/^Timed out after 20000 ms waiting for .*\)\. Pod default\/web[\w-]*: /)
    expect(error.message).toMatch(cause)
  })

  if (plural === 'pods') return

  it('quotes an exceeded quota', async () => {
    const { apply, failure } = await start(new FakeClock())
    await apply({ apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'few' }, spec: { hard: { pods: '0' } } })
    await apply(manifest(plural, podSpec()))
    expect((await failure(plural)).message).toMatch(
      /default\/web[\w-]*: latest warning: FailedCreate: .*exceeded quota: few/,
    )
  })
})

describe('after an update from one broken revision to another', () => {
  it.each<[Plural, object]>([
    ['deployments', {}],
    ['daemonsets', { updateStrategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } }],
    ['statefulsets', { replicas: 2, podManagementPolicy: 'Parallel' }],
  ])('blames the new pod of %s', async (plural, fields) => {
    const { apply, failure, resource, server } = await start(new FakeClock())
    await apply(manifest(plural, podSpec({ image: 'missing' }), fields))
    await apply(manifest(plural, podSpec({ readinessProbe: { exec: { command: ['false'] } } }), fields))
    if (plural === 'statefulsets') await resource('pods').delete('web-1')
    await server.cluster.settled()
    const { message } = await failure(plural)
    expect(message).toContain('is running but not ready')
    expect(message).not.toContain('missing')
  })

  it('blames an earlier ReplicaSet once a rollback has made it current', async () => {
    const { apply, failure } = await start(new FakeClock())
    for (const image of ['missing', 'absent', 'missing']) await apply(manifest('deployments', podSpec({ image })))
    const { message } = await failure('deployments')
    expect(message).toContain('"missing"')
    expect(message).not.toContain('absent')
  })

  it('blames no pod of a paused Deployment', async () => {
    const { apply, failure } = await start(new FakeClock())
    await apply(manifest('deployments', podSpec({ image: 'missing' })))
    await apply(manifest('deployments', podSpec(), { paused: true }))
    expect((await failure('deployments')).message).toMatch(/\(0 of 1 replicas updated, paused\)$/)
  })

  it('says that an old pod blocks a StatefulSet', async () => {
    const { apply, failure } = await start(new FakeClock())
    await apply(manifest('statefulsets', podSpec({ image: 'missing' })))
    await apply(manifest('statefulsets', podSpec()))
    expect((await failure('statefulsets')).message).toMatch(/\)\. Pod default\/web-0: has an earlier revision and/)
  })
})

it('explains an exceeded progress deadline, also in the stack', async () => {
  const { apply, failure } = await start(new FakeClock())
  await apply(manifest('deployments', podSpec({ image: 'missing' }), { progressDeadlineSeconds: 5 }))
  const error = await failure('deployments')
  expect(error).toHaveProperty('code', 'ERR_ROLLOUT_FAILED')
  expect(error.message).toMatch(/exceeded its progress deadline\. Pod default\/web-.*"missing"/)
  expect(error.stack).toContain(error.message)
})

it.each<[string, object, object, RegExp]>([
  [
    'whose pod has failed',
    { ...podSpec(exit(3)), restartPolicy: 'Never' },
    { backoffLimit: 0 },
    /BackoffLimitExceeded.*\)\. Pod default\/web-\w+: container main exited with code 3$/,
  ],
  [
    'that has deleted its pod at its deadline',
    podSpec({ image: 'missing' }),
    { activeDeadlineSeconds: 5 },
    /DeadlineExceeded.*\)\. Pod default\/web-\w+: deleted; latest warning: .*Failed to pull image "missing"/,
  ],
])('explains the failure of a Job %s', async (_, pod, fields, message) => {
  const { apply, failure } = await start(new FakeClock())
  await apply(manifest('jobs', pod, fields))
  const error = await failure('jobs')
  expect(error).toBeInstanceOf(JobFailedError)
  expect(error).toMatchObject({ code: 'ERR_JOB_FAILED', job: { kind: 'Job' } })
  expect(error.message).toMatch(message)
})

it('says that a slow Job is running', async () => {
  const { apply, failure } = await start(new FakeClock())
  await apply(manifest('jobs', podSpec({ command: ['sleep', '1000'] })))
  expect((await failure('jobs')).message).toMatch(
    /\(pods: 1 active, 0 succeeded, 0 failed\)\. Pod default\/web-\w+: container main is running$/,
  )
})

it.each<[string, Plural, typeof waitForJob]>([
  ['waitFor', 'pods', (pods, name, options) => waitFor(pods, name, () => false, options) as never],
  ['waitForCondition', 'deployments', (all, name, options) => waitForCondition(all, name, 'Available', options)],
])('explains a timeout of %s on %s', async (_, plural, wait) => {
  const { apply, failure } = await start(new FakeClock())
  await apply(manifest(plural, podSpec({ image: 'missing' })))
  expect((await failure(plural, wait)).message).toContain('Failed to pull image "missing"')
})

it("finds the cause under vitest's fake timers", async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const { apply, failure } = await start(undefined, (ms) => vi.advanceTimersByTimeAsync(ms + 60_000))
  await apply(manifest('deployments', podSpec({ image: 'missing' })))
  expect((await failure('deployments')).message).toContain('Failed to pull image "missing"')
})
