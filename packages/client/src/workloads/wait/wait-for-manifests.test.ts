import { describe, expect, it, vi } from 'vitest'
import { allowWarning } from '../../../../../test/setup/warnings.ts'
import { BASE } from '../../../test/support/clusters/cluster.ts'
import { APP_CRD, app, configMap, deployment, job } from '../../../test/support/manifests.ts'
import { track } from '../../../test/support/stubs/manual-server.ts'
import { shell, startSimulatedCluster } from '../../../test/support/clusters/simulated-cluster.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { FreshReadSession, KubeClient, type KubeObject, waitForJob } from '../../index.ts'
import { delay } from '../../lib/clock.ts'
import { type WaitForManifestsOptions, waitForManifests } from './wait-for-manifests.ts'

async function deploy(manifests: KubeObject[]) {
  allowWarning('is stuck')
  const cluster = await startSimulatedCluster({ missing: { pullError: 'not found' } })
  const applied = await cluster.run(cluster.kube.apply(manifests, { fieldManager: 'test' }))
  const urls: string[] = []
  cluster.intercept = (url) => void urls.push(url)
  return Object.assign(cluster, {
    wait: (options?: WaitForManifestsOptions) => waitForManifests(cluster.kube, applied, options),
    watches: () => urls.filter((url) => url.includes('watch=true')).map((url) => new URL(url).pathname),
    setStatus: (name: string, type: string, status: string) =>
      cluster.kube
        .resource('example.com/v1', 'apps', { namespace: 'default' })
        .status.patch(name, { status: { conditions: [{ type, status, reason: 'Why' }] } }, 'merge'),
  })
}

const nameOf = ({ kind, metadata }: KubeObject): string => `${kind}/${metadata?.name}`
const HELD = { metadata: { finalizers: ['example.com/hold'] } }

describe('resolves', () => {
  it('to the current objects in order, with one watch for each kind that can change', async () => {
    const manifests = [deployment('a'), configMap('a'), job('a', 'sleep 3'), deployment('b'), configMap('b')]
    const { wait, watches, kube, clock, run, warnings } = await deploy(manifests)
    const waiting = wait()
    await clock.step(1000)
    const changed = { ...configMap('a'), data: { color: 'red' } }
    await kube.apply(changed, { fieldManager: 'test' })
    const objects = await run(waiting)
    expect(objects.map(nameOf)).toEqual(manifests.map(nameOf))
    expect(objects.slice(0, 3)).toMatchObject([
      { status: { availableReplicas: 1 } },
      { data: { color: 'red' } },
      { status: { succeeded: 1 } },
    ])
    expect(watches().sort()).toEqual([
      '/apis/apps/v1/namespaces/default/deployments',
      '/apis/batch/v1/namespaces/default/jobs',
    ])
    expect(warnings).toEqual([])
  })

  it('without a watch or progress if everything is ready', async () => {
    const { wait, watches, clock, run } = await deploy([deployment('a'), configMap('a')])
    await clock.step(5000)
    const onProgress = vi.fn()
    await run(wait({ onProgress }))
    expect(watches()).toEqual([])
    expect(onProgress).not.toHaveBeenCalled()
  })

  it('for YAML, with the namespace for objects that have none', async () => {
    const inSystem = { ...configMap('a'), metadata: { name: 'a', namespace: 'kube-system' } }
    const { kube, run } = await deploy([inSystem, configMap('a')])
    const yaml = `
{ apiVersion: v1, kind: ConfigMap, metadata: { name: a } }
---
{ apiVersion: v1, kind: ConfigMap, metadata: { name: a, namespace: default } }
---
{ apiVersion: v1, kind: Namespace, metadata: { name: default } }`
    const objects = await run(waitForManifests(kube, yaml, { namespace: 'kube-system' }))
    expect(objects.map(({ metadata }) => metadata?.namespace)).toEqual(['kube-system', 'default', undefined])
    expect(await waitForManifests(kube, [])).toEqual([])
  })

  it('although a complete Job is removed meanwhile', async () => {
    const { wait, run, jobs } = await deploy([job('a', 'sleep 1', { ttlSecondsAfterFinished: 0 }), job('b', 'sleep 9')])
    expect(await run(wait())).toMatchObject([{ status: { succeeded: 1 } }, { status: { succeeded: 1 } }])
    await expect(jobs.get('a')).rejects.toMatchObject({ code: 404 })
  })

  it('only when all are ready at once, and reports each change', async () => {
    const { wait, setStatus, clock } = await deploy([APP_CRD, app('a'), app('b')])
    await setStatus('b', 'Ready', 'False')
    const reports: string[][] = []
    const onProgress: WaitForManifestsOptions['onProgress'] = ({ pending }) =>
      void reports.push(pending.map(({ object, message }) => `${nameOf(object)} ${message}`))
    const waiting = track(wait({ onProgress }))
    for (const [name, type] of [
      ['a', 'Unrelated'],
      ['a', 'Reconciling'],
      ['b', 'Ready'],
      ['a', 'Ready'],
    ] as const) {
      await clock.step(100)
      expect(waiting.state).toBe('pending')
      await setStatus(name, type, 'True')
    }
    await clock.step(100)
    expect(waiting.state).toBe('resolved')
    const [a, b] = ['App/a Reconciling=True: Why', 'App/b Ready=False: Why']
    expect(reports).toEqual([[b], [a, b], [a], []])
  })
})

describe('rejects while another object is pending', () => {
  const slow = job('slow', 'sleep 10000')
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec: { containers: [shell('c', 'exit 3')] } }

  it.each<[string, KubeObject, object, RegExp]>([
    ['a Job', job('a', 'exit 3'), { name: 'JobFailedError', failure: { exitCode: 3 } }, /exited with code 3/],
    [
      'a rollout',
      deployment('a', 'missing', { progressDeadlineSeconds: 5 }),
      { code: 'ERR_ROLLOUT_FAILED' },
      /Deployment default\/a failed: .*Failed to pull image/,
    ],
    ['a crash loop', pod, { code: 'ERR_OBJECT_FAILED' }, /^Pod default\/a failed .*CrashLoopBackOff/],
  ])('for %s, with its cause', async (_, manifest, expected, message) => {
    const { wait, run } = await deploy([slow, manifest])
    const error = await run(wait()).catch((cause: unknown) => cause)
    expect(error).toMatchObject(expected)
    expect(error).toHaveProperty('message', expect.stringMatching(message))
  })

  it('for a custom resource that stalls after it had no status', async () => {
    const { wait, run, clock, setStatus } = await deploy([slow, APP_CRD, app('a')])
    const failure = wait().catch((error: unknown) => error)
    await clock.step(100)
    await setStatus('a', 'Stalled', 'True')
    expect(await run(failure)).toMatchObject({
      code: 'ERR_OBJECT_FAILED',
      message: 'App default/a failed (Stalled=True: Why)',
    })
  })

  it.each<[KubeObject, string]>([
    [
      configMap('typo'),
      'configmaps "typo" not found. The wait searched the namespace "default". For objects without a namespace, pass the same "namespace" option',
    ],
    [{ ...configMap('a'), metadata: { name: 'a', namespace: 'typo' } }, 'namespaces "typo" not found'],
    [app('a'), 'no kind App'],
  ])('for the missing object %j', async (missing, message) => {
    const { kube, run } = await deploy([slow])
    await expect(run(waitForManifests(kube, [slow, missing]))).rejects.toMatchObject({
      code: 404,
      message: expect.stringContaining(message),
    })
  })

  it('for an object that is being deleted', async () => {
    const { wait, run, kube } = await deploy([slow, configMap('a')])
    const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
    await maps.patch('a', HELD, 'merge')
    await maps.delete('a')
    await expect(run(wait())).rejects.toMatchObject({
      code: 'ERR_OBJECT_DELETED',
      message: expect.stringContaining('ConfigMap default/a cannot become ready, because it is being deleted'),
    })
  })
})

it.each([deployment('a'), configMap('a')])('rejects if a ready $kind is deleted during the wait', async (manifest) => {
  const { wait, run, kube, clock } = await deploy([job('a', 'sleep 9'), manifest])
  const failure = wait().catch((error: unknown) => error)
  await clock.step(5000)
  await (await kube.kind(manifest.apiVersion!, manifest.kind!, { namespace: 'default' })).delete('a')
  expect(await run(failure)).toMatchObject({ code: 'ERR_OBJECT_DELETED' })
})

it('lists every pending object and its cause after a timeout', async () => {
  const { wait, run } = await deploy([
    configMap('a'),
    deployment('a', 'missing'),
    deployment('b'),
    job('a', 'sleep 99'),
  ])
  const error = (await run(wait({ timeoutMs: 5000 })).catch((cause: unknown) => cause)) as Error
  expect(error.name).toBe('TimeoutError')
  expect(error.message.split('\n')).toEqual([
    expect.stringMatching(/^Timed out after 5000 ms waiting for Deployment default\/a .*0 of 1 .*Failed to pull image/),
    expect.stringMatching(/^Also waiting for Job default\/a to finish \(pods: 1 active.*container c is running/),
  ])
})

it('gives the cause for a ReplicaSet and a claim', async () => {
  const spec = { accessModes: ['ReadWriteOnce'], storageClassName: 'typo', resources: { requests: { storage: '1Gi' } } }
  const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'a' }, spec }
  const { wait, run, kube } = await deploy([{ ...deployment('a', 'missing'), kind: 'ReplicaSet' }, claim])
  const { metadata } = await kube.resource('v1', 'persistentvolumeclaims', { namespace: 'default' }).get('a')
  await kube.resource('v1', 'events', { namespace: 'default' }).create({
    metadata: { name: 'a' },
    involvedObject: { namespace: 'default', uid: metadata!.uid! },
    type: 'Warning',
    reason: 'ProvisioningFailed',
  })
  await expect(run(wait({ timeoutMs: 5000 }))).rejects.toThrow(
    /Failed to pull image.*\n.*not bound.*ProvisioningFailed/,
  )
})

it('without a timeout, gives up if its first read keeps failing', async () => {
  const cluster = await deploy([configMap('a')])
  cluster.intercept = () => statusResponse(503)
  await expect(cluster.run(cluster.wait())).rejects.toMatchObject({ code: 503 })
})

it('rejects with the error of onProgress, and when the client closes', async () => {
  const { wait, run, kube, clock } = await deploy([job('a', 'sleep 99')])
  const error = new Error('A mistake')
  const onProgress = (): never => {
    throw error
  }
  await expect(run(wait({ onProgress }))).rejects.toBe(error)
  const failure = wait().catch((cause: unknown) => cause)
  await clock.step(100)
  await kube.close()
  expect(await run(failure)).toMatchObject({ code: 'ERR_CLIENT_CLOSED' })
})

it.each<[unknown, unknown, string]>([
  [[], { timeout: 5 }, 'unknown option "timeout"; did you mean "timeoutMs"?'],
  [[], { onProgress: true }, 'onProgress'],
  [[], 5000, 'Pass { timeoutMs: 5000 }'],
  [Promise.resolve([]), {}, 'The input is a promise. Add "await"'],
  [{ kind: 'Pod' }, {}, 'waitForManifests: document 1: apiVersion is missing'],
])('refuses the input %j with the options %j', async (input, options, message) => {
  const { kube } = await deploy([])
  await expect(waitForManifests(kube, input as never, options as never)).rejects.toThrow(message)
})

it.each([1, 0])('rejects if an async onProgress rejects with %i objects pending', async (count) => {
  const { wait, run, clock } = await deploy([job('a', 'sleep 3')])
  const error = new Error('A mistake')
  const onProgress: WaitForManifestsOptions['onProgress'] = async ({ pending }) => {
    await delay(clock, 500)
    if (pending.length === count) throw error
  }
  await expect(run(wait({ onProgress }))).rejects.toBe(error)
})

it('rejects for an object that has failed while its watch was down', async () => {
  const cluster = await deploy([APP_CRD, app('a'), job('a', 'sleep 3')])
  allowWarning('keeps retrying')
  cluster.intercept = (url) => (url.includes('/apps?') ? statusResponse(503) : undefined)
  const failure = cluster.wait().catch((error: unknown) => error)
  await cluster.clock.step(1000)
  await cluster.setStatus('a', 'Stalled', 'True')
  expect(await cluster.run(failure)).toMatchObject({ code: 'ERR_OBJECT_FAILED' })
})

it.each(['waitForManifests', 'waitForJob'])('%s warns and retries if list and watch are forbidden', async (name) => {
  const cluster = await deploy([job('a', 'sleep 3')])
  allowWarning('keeps retrying')
  cluster.intercept = (url) => (url.includes('/jobs?') ? statusResponse(403) : undefined)
  const limits = { timeoutMs: 5000 }
  const waiting: Promise<unknown> = name === 'waitForJob' ? waitForJob(cluster.jobs, 'a', limits) : cluster.wait(limits)
  await expect(cluster.run(waiting)).rejects.toMatchObject({ name: 'TimeoutError', cause: { code: 403 } })
  expect(cluster.warnings).toEqual([expect.stringContaining('fails and keeps retrying')])
})

it('reads 16 objects at once, and meanwhile watches a Job that is soon removed [slow]', async () => {
  const maps = Array.from({ length: 100 }, (_, index) => configMap(`c${index}`))
  const manifests = [...maps, job('a', 'sleep 2', { ttlSecondsAfterFinished: 0 })]
  const { server, clock, run } = await deploy(manifests)
  let [reading, mostReading] = [0, 0]
  const fetch = async (url: string, init: RequestInit): Promise<Response> => {
    if (url.includes('/configmaps/')) {
      mostReading = Math.max(mostReading, ++reading)
      await delay(clock, 1000)
      reading--
    }
    return server.fetch(url, init)
  }
  const kube = new KubeClient({ baseURL: BASE, fetch, session: new FreshReadSession({ clock }) })
  const objects = await run(waitForManifests(kube, manifests, { timeoutMs: 10_000 }))
  expect(objects.at(-1)).toMatchObject({ status: { succeeded: 1 } })
  expect(mostReading).toBe(16)
})

it('names an outdated condition', async () => {
  const { wait, run, kube } = await deploy([APP_CRD, app('a')])
  const apps = kube.resource('example.com/v1', 'apps', { namespace: 'default' })
  await apps.patch('a', { spec: { size: 2 } }, 'merge')
  const conditions = [{ type: 'Ready', status: 'True', observedGeneration: 1 }]
  await apps.status.patch('a', { status: { conditions } }, 'merge')
  await expect(run(wait({ timeoutMs: 500 }))).rejects.toThrow('its condition Ready describes generation 1, not 2')
})
