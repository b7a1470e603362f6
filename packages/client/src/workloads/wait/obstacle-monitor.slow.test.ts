// The obstacles of waits, as the simulated controllers, scheduler and kubelet produce them.
import { rbacRules } from '@freshread/mock-server'
import { beforeEach, describe, expect, it } from 'vitest'
import { allowWarning } from '../../../../../test/setup/warnings.ts'
import { shell, startSimulatedCluster } from '../../../test/support/clusters/simulated-cluster.ts'
import { track } from '../../../test/support/stubs/manual-server.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { waitForManifests } from './wait-for-manifests.ts'
import { waitFor, waitForCondition, waitForDeletion, waitForJob, waitForRollout } from './wait-for.ts'

beforeEach(() => allowWarning('is stuck'))

const API_VERSIONS = { Pod: 'v1', Job: 'batch/v1', Deployment: 'apps/v1', StatefulSet: 'apps/v1', DaemonSet: 'apps/v1' }
type Kind = keyof typeof API_VERSIONS

const main = (fields: object = {}) => ({ containers: [shell('main', 'sleep 100000', fields)] })
const NEVER_READY = { readinessProbe: { exec: { command: ['false'] } } }
const BAD_IMAGE = main({ image: 'missing' })
const NEEDS_SECRET = main({ envFrom: [{ secretRef: { name: 'db' } }] })
const CRASHES = { ...main(), initContainers: [shell('init', 'exit 3')] }
const TOO_LARGE = main({ resources: { requests: { cpu: '1000' } } })
const mounting = (volume: object) => ({
  ...main({ volumeMounts: [{ name: 'db', mountPath: '/db' }] }),
  volumes: [{ name: 'db', ...volume }],
})
const IN_POOL = { nodeSelector: { pool: 'new' } }
const SECRET = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'db' } }
const NO_PODS = { apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'none' }, spec: { hard: { pods: '0' } } }

function manifest(kind: Kind, pod: object, fields: object = {}, name = 'a'): KubeObject {
  const labels = { app: name }
  const template = { metadata: { labels }, spec: kind === 'Job' ? { restartPolicy: 'OnFailure', ...pod } : pod }
  const own = kind === 'Job' ? { backoffLimit: 100 } : { selector: { matchLabels: labels } }
  const spec = kind === 'Pod' ? pod : { template, ...own, ...fields }
  return { apiVersion: API_VERSIONS[kind], kind, metadata: { name, namespace: 'default' }, spec } as KubeObject
}

async function start(...objects: KubeObject[]) {
  const cluster = await startSimulatedCluster({ missing: { pullError: 'not found' } })
  const { kube, server, clock } = cluster
  const startedAt = clock.now()
  const seconds = () => (clock.now() - startedAt) / 1000
  const resource = (kind: Kind) => kube.resource(API_VERSIONS[kind], `${kind.toLowerCase()}s`, { namespace: 'default' })
  const apply = async (object: KubeObject) => {
    await kube.apply(object, { fieldManager: 'test', namespace: 'default' })
    await server.cluster.settled()
  }
  const lists: { readonly at: number; readonly url: string }[] = []
  const faults: { list?: ((url: string) => Response | undefined) | undefined } = {}
  cluster.intercept = (url) => {
    if (!url.includes('freshread=optional')) return undefined
    lists.push({ at: seconds(), url: decodeURIComponent(url) })
    return faults.list?.(url)
  }
  for (const object of objects) await apply(object)
  const wait = (kind: Kind) => {
    if (kind === 'Pod') return track(waitForCondition(cluster.pods, 'a', 'Ready'))
    return track((kind === 'Job' ? waitForJob : waitForRollout)(resource(kind), 'a'))
  }
  const stepTo = (second: number) => clock.step((second - seconds()) * 1000)
  /** Expects the only warning exactly at this time. */
  const expectWarningAt = async (second: number, cause: RegExp) => {
    await stepTo(second - 1)
    expect(cluster.warnings).toEqual([])
    await stepTo(second)
    expect(cluster.warnings).toEqual([expect.stringMatching(cause)])
  }
  const progress = (input: KubeObject | KubeObject[]) => {
    const calls: string[][] = []
    track(waitForManifests(kube, input, { onProgress: ({ pending }) => calls.push(pending.map((p) => p.message)) }))
    return () => calls.at(-1)!
  }
  const addPool = async () => {
    const nodes = kube.resource('v1', 'nodes')
    const [node] = (await nodes.list().all()).items
    await nodes.patch(node!.metadata!.name!, { metadata: { labels: { pool: 'new' } } }, 'merge')
  }
  return { ...cluster, addPool, apply, lists, faults, wait, stepTo, expectWarningAt, progress }
}

describe.each(Object.keys(API_VERSIONS) as Kind[])('a wait for a %s', (kind) => {
  it.each<[string, number, object, RegExp]>([
    ['an image that cannot be pulled', 70, BAD_IMAGE, /failed to pull and unpack image "missing"/],
    ['a container that cannot be configured', 70, NEEDS_SECRET, /CreateContainerConfigError: secret "db" not found/],
    ['a missing Secret', 70, mounting({ secret: { secretName: 'db' } }), /FailedMount: .*secret "db" not found/],
    ['a missing ConfigMap', 70, mounting({ configMap: { name: 'db' } }), /FailedMount: .*configmap "db" not found/],
    ['a crashing container', 390, CRASHES, /init container init .*exited with code 3/],
    ['an unschedulable pod', 390, TOO_LARGE, /Insufficient cpu/],
    ['a failing probe', 390, main(NEVER_READY), /readiness probe is not passing/],
  ])('warns once of %s, after %i s', async (_, second, pod, cause) => {
    const { wait, expectWarningAt, warnings, lists, stepTo } = await start(manifest(kind, pod))
    const result = wait(kind)
    await expectWarningAt(second, cause)
    expect(warnings[0]).toMatch(`FreshRead: ${kind} default/a is blocked, and the wait continues. `)
    if (kind !== 'Pod') expect(warnings[0]).toMatch('continues. Pod default/a')
    await stepTo(second + 130)
    expect(warnings).toHaveLength(1)
    expect(lists.filter(({ at }) => at > second)).toEqual([])
    expect(result.state).toBe('pending')
  })

  it.each<[string, object]>([
    ['a slow start', main({ readinessProbe: { exec: { command: ['true'] }, initialDelaySeconds: 560 } })],
    [
      'a startup probe that allows a slow start',
      main({ startupProbe: { ...NEVER_READY.readinessProbe, failureThreshold: 60 } }),
    ],
    ['a slow init container', { ...main(), initContainers: [shell('init', 'sleep 560')] }],
    ['a gated pod', { ...main(), schedulingGates: [{ name: 'example.com/queue' }] }],
  ])('reads no Events for %s, and does not warn within ten minutes', async (_, pod) => {
    const { wait, stepTo, warnings, lists } = await start(manifest(kind, pod))
    wait(kind)
    await stepTo(520)
    expect([...new Set(lists.map(({ at }) => at))]).toEqual(kind === 'Pod' ? [] : [10, 30, 70, 150, 270, 390, 510])
    expect(lists.filter(({ url }) => url.includes('/events'))).toEqual([])
    expect(warnings).toEqual([])
  })

  if (kind === 'Pod') return

  it('warns of a quota after 390 s', async () => {
    const { wait, expectWarningAt } = await start(NO_PODS, manifest(kind, main()))
    wait(kind)
    await expectWarningAt(390, /exceeded quota: none/)
  })
})

describe('a wait warns', () => {
  it('of pods that admission rejects', async () => {
    const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' }
    const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default', labels } }
    const { wait, expectWarningAt, warnings } = await start(namespace, manifest('StatefulSet', main()))
    warnings.length = 0
    wait('StatefulSet')
    await expectWarningAt(390, /violates PodSecurity/)
  })

  it('of a paused Deployment, even if it may list nothing', async () => {
    const paused = manifest('Deployment', main({ image: 'other' }), { paused: true })
    const { wait, expectWarningAt, faults } = await start(manifest('Deployment', main()), paused)
    faults.list = () => statusResponse(403)
    wait('Deployment')
    await expectWarningAt(70, /continues\. To resume the rollout, set spec\.paused to false$/)
  })

  it('of a claim whose latest Event is a warning', async () => {
    const spec = { storageClassName: 'nope', accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1' } } }
    const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'a' }, spec }
    const { kube, expectWarningAt } = await start(claim)
    track(waitForManifests(kube, claim))
    await expectWarningAt(390, /PersistentVolumeClaim default\/a: latest warning: ProvisioningFailed/)
  })

  it('of a crash loop that makes the count of ready pods go up and down', async () => {
    const pod = { containers: [shell('main', 'sleep 2; exit 3')] }
    const { wait, expectWarningAt } = await start(manifest('Deployment', pod, { replicas: 2, minReadySeconds: 30 }))
    wait('Deployment')
    await expectWarningAt(390, /exited with code 3/)
  })

  it("of a StatefulSet's old pod that blocks the update", async () => {
    const broken = manifest('StatefulSet', mounting({ secret: { secretName: 'db' } }))
    const { wait, expectWarningAt } = await start(broken, manifest('StatefulSet', main()))
    wait('StatefulSet')
    await expectWarningAt(70, /a-0: has an earlier revision .*secret "db" not found/)
  })

  it('of a blocked pod beside a failed one', async () => {
    const volume = mounting({ secret: { secretName: 'db' } })
    const pod = { ...volume, restartPolicy: 'Never', initContainers: [shell('init', 'sleep 2; exit 1')] }
    const { kube, wait, expectWarningAt, stepTo } = await start(SECRET, manifest('Job', pod))
    wait('Job')
    await stepTo(1)
    await kube.resource('v1', 'secrets').in('default').delete('db')
    await expectWarningAt(70, /secret "db" not found/)
  })

  describe.each<Kind>(['Pod', 'Deployment'])('from the first obstacle of a %s', (kind) => {
    it.each([
      ['crashes', CRASHES, 200, 390, /exited with code 3/],
      ['cannot pull its image', BAD_IMAGE, 100, 150, /failed to pull/],
    ])('if an unschedulable pod then %s', async (_, pod, scheduledAt, second, cause) => {
      const { wait, expectWarningAt, stepTo, addPool } = await start(manifest(kind, { ...pod, ...IN_POOL }))
      wait(kind)
      await stepTo(scheduledAt)
      await addPool()
      await expectWarningAt(second, cause)
    })
  })

  it('after five minutes if a missing Secret turns into crashes', async () => {
    const pod = { ...main(), initContainers: [shell('init', 'exit 3', { envFrom: [{ secretRef: { name: 'db' } }] })] }
    const { wait, expectWarningAt, stepTo, apply } = await start(manifest('Deployment', pod))
    wait('Deployment')
    await stepTo(40)
    await apply(SECRET)
    await expectWarningAt(390, /exited with code 3/)
  })

  it('from the second obstacle if a check between them found none', async () => {
    const pod = { ...BAD_IMAGE, ...IN_POOL, initContainers: [shell('init', 'sleep 70')] }
    const { wait, expectWarningAt, stepTo, addPool } = await start(manifest('Deployment', pod))
    wait('Deployment')
    await stepTo(20)
    await addPool()
    await expectWarningAt(270, /failed to pull/)
  })

  it('of a container that runs for a while between its crashes', async () => {
    const readinessProbe = { exec: { command: ['true'] }, initialDelaySeconds: 1000 }
    const pod = { containers: [shell('main', 'sleep 25; exit 3', { readinessProbe })] }
    const { wait, expectWarningAt } = await start(manifest('Deployment', pod))
    wait('Deployment')
    await expectWarningAt(390, /exited with code 3/)
  })

  it('of a startup probe that restarts its container', async () => {
    const pod = main({ startupProbe: NEVER_READY.readinessProbe })
    const { wait, expectWarningAt } = await start(manifest('Deployment', pod))
    wait('Deployment')
    await expectWarningAt(390, /CrashLoopBackOff/)
  })

  it.each<Kind>(['Job', 'Deployment'])('of a %s whose container is ready between its crashes', async (kind) => {
    const pod = { containers: [shell('main', 'sleep 45; exit 3')] }
    const { wait, expectWarningAt, stepTo } = await start(
      manifest(kind, pod, kind === 'Job' ? {} : { minReadySeconds: 100 }),
    )
    await stepTo(120)
    wait(kind)
    await expectWarningAt(120 + 390, /exited with code 3/)
  })

  it('of a claim whose provisioner is asked again after each failure', async () => {
    const spec = { storageClassName: 'nope', accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1' } } }
    const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'a' }, spec }
    const { kube, apply, expectWarningAt } = await start(claim)
    const { metadata } = await kube.resource('v1', 'persistentvolumeclaims').in('default').get('a')
    const involvedObject = { namespace: 'default', uid: metadata!.uid }
    const event = { type: 'Normal', reason: 'ExternalProvisioning', lastTimestamp: '2999-01-01T00:00:00Z' }
    await apply({ apiVersion: 'v1', kind: 'Event', metadata: { name: 'a' }, involvedObject, ...event } as KubeObject)
    track(waitForManifests(kube, claim))
    await expectWarningAt(390, /ProvisioningFailed/)
  })

  it('of a bad image beside a newer pod that is unschedulable', async () => {
    const pod = main({ image: 'missing', ports: [{ containerPort: 80, hostPort: 80 }] })
    const { wait, expectWarningAt, stepTo, apply } = await start(manifest('Deployment', pod))
    await stepTo(5)
    await apply(manifest('Deployment', pod, { replicas: 20 }))
    wait('Deployment')
    await expectWarningAt(75, /failed to pull/)
  })

  it('later after progress', async () => {
    const { wait, expectWarningAt, stepTo, apply } = await start(manifest('Deployment', BAD_IMAGE))
    wait('Deployment')
    await stepTo(50)
    await apply(manifest('Deployment', NEEDS_SECRET))
    await expectWarningAt(150, /secret "db" not found/)
  })
})

describe('a wait does not warn', () => {
  it('of a Secret that arrives within a minute, before a slow start', async () => {
    const readinessProbe = { exec: { command: ['true'] }, initialDelaySeconds: 500 }
    const pod = main({ readinessProbe, envFrom: [{ secretRef: { name: 'db' } }] })
    const { wait, stepTo, apply, warnings } = await start(manifest('Deployment', pod))
    const result = wait('Deployment')
    await stepTo(45)
    await apply(SECRET)
    await stepTo(590)
    expect(result.state).toBe('resolved')
    expect(warnings).toEqual([])
  })

  it('of a long rollout whose pods each fail their probe for a while', async () => {
    const readinessProbe = { exec: { command: ['test', '-f', '/tmp/up'] } }
    const pod = { containers: [shell('main', 'sleep 200; touch /tmp/up; sleep 100000', { readinessProbe })] }
    const { wait, stepTo, warnings } = await start(manifest('StatefulSet', pod, { replicas: 4 }))
    const result = wait('StatefulSet')
    await stepTo(900)
    expect(result.state).toBe('resolved')
    expect(warnings).toEqual([])
  })

  it("of an old ReplicaSet's pod, or a paused Deployment that has all its new pods", async () => {
    const slow = main({ readinessProbe: { exec: { command: ['true'] }, initialDelaySeconds: 500 } })
    const versions = [BAD_IMAGE, slow].map((pod) => manifest('Deployment', pod))
    const { wait, stepTo, warnings, podNames } = await start(
      ...versions,
      manifest('Deployment', slow, { paused: true }),
    )
    wait('Deployment')
    await stepTo(400)
    expect(await podNames()).toHaveLength(2)
    expect(warnings).toEqual([])
  })

  it("of an old ReplicaSet's rejected pods", async () => {
    const slow = main({ readinessProbe: { exec: { command: ['true'] }, initialDelaySeconds: 500 } })
    const versions = [{ ...slow, priorityClassName: 'typo' }, slow].map((pod) => manifest('Deployment', pod))
    const { wait, stepTo, warnings } = await start(...versions)
    wait('Deployment')
    await stepTo(400)
    expect(warnings).toEqual([])
  })

  it('of a terminating pod', async () => {
    const { pods, wait, stepTo, warnings } = await start(manifest('Pod', BAD_IMAGE))
    await pods.patch('a', { metadata: { finalizers: ['example.com/keep'] } }, 'merge')
    await pods.delete('a')
    wait('Pod')
    await stepTo(400)
    expect(warnings).toEqual([])
  })

  it("of a Job's finished pods", async () => {
    const pod = { restartPolicy: 'Never', containers: [shell('main', 'exit 3')] }
    const { wait, stepTo, warnings } = await start(manifest('Job', pod))
    const result = wait('Job')
    await stepTo(1300)
    expect(result.state).toBe('pending')
    expect(warnings).toEqual([])
  })
})

describe('a wait sends no list', () => {
  it.each([
    ['a suspended Job', { suspend: true }],
    ['a Job whose pods are ready', { parallelism: 2 }],
  ])('for %s', async (_, fields) => {
    const { wait, stepTo, lists } = await start(manifest('Job', main(), fields))
    wait('Job')
    await stepTo(400)
    expect(lists).toEqual([])
  })

  it('if the caller may be waiting for a failure', async () => {
    const { pods, jobs, stepTo, lists, warnings } = await start(manifest('Pod', BAD_IMAGE), manifest('Job', BAD_IMAGE))
    track(waitFor(pods, 'a', () => false))
    track(waitForDeletion(pods, 'a'))
    track(waitForCondition(pods, 'a', 'PodScheduled', { status: 'False' }))
    for (const type of ['Failed', 'failed', 'FailureTarget']) track(waitForCondition(jobs, 'a', type))
    await stepTo(80)
    expect(lists).toEqual([])
    expect(warnings).toEqual([])
  })
})

describe('onProgress', () => {
  it('receives the cause instead of a warning, until the object progresses', async () => {
    const object = manifest('StatefulSet', NEEDS_SECRET, { replicas: 2, minReadySeconds: 1000 })
    const { progress, stepTo, warnings, apply } = await start(object)
    const last = progress(object)
    await stepTo(9)
    expect(last()).toEqual(['0 of 2 replicas ready'])
    await stepTo(10)
    expect(last()).toEqual([expect.stringMatching(/^0 of 2 replicas ready\. Pod default\/a-0: .*"db" not found/)])
    await stepTo(160)
    await apply(SECRET)
    await stepTo(260)
    expect(last()).toEqual(['1 of 2 replicas ready'])
    expect(warnings).toEqual([])
  })

  it("loses a pod's cause when its container starts", async () => {
    const object = manifest('Pod', main({ ...NEVER_READY, envFrom: [{ secretRef: { name: 'db' } }] }))
    const { progress, stepTo, apply } = await start(object)
    const last = progress(object)
    await stepTo(160)
    expect(last()[0]).toContain('. Pod default/a: ')
    await apply(SECRET)
    await stepTo(260)
    expect(last()).toEqual(['container main is running but not ready'])
  })

  it('quotes no warning from before the containers started', async () => {
    const readinessProbe = { exec: { command: ['true'] }, initialDelaySeconds: 500 }
    const object = manifest('Deployment', main({ readinessProbe, envFrom: [{ secretRef: { name: 'db' } }] }))
    const { progress, stepTo, apply } = await start(object)
    const last = progress(object)
    await stepTo(20)
    await apply(SECRET)
    await stepTo(70)
    expect(last()).toEqual([expect.stringMatching(/container main is running but not ready$/)])
  })

  it('fails the wait if it throws for a cause', async () => {
    const object = manifest('Deployment', BAD_IMAGE)
    const { kube, run } = await start(object)
    const error = new Error('Bad image')
    const result = waitForManifests(kube, object, {
      onProgress({ pending }) {
        if (pending[0]!.message.includes('missing')) throw error
      },
    })
    await expect(run(result)).rejects.toBe(error)
  })
})

describe('a check', () => {
  const slow = main({ readinessProbe: { exec: { command: ['true'] }, initialDelaySeconds: 5000 } })

  it('examines every object of a large manifest, from shared lists', async () => {
    const pods = [...Array<object>(27).fill(slow), mounting({ secret: { secretName: 'db' } })]
    const objects = pods.map((pod, at) => manifest('StatefulSet', pod, {}, `n${at}`))
    const { kube, lists, expectWarningAt } = await start(...objects)
    track(waitForManifests(kube, objects))
    await expectWarningAt(70, /StatefulSet default\/n27 is blocked/)
    expect(lists.map(({ at }) => at)).toEqual([10, 30, 70, 70])
  })

  it('spends no turn on an object that needs no list', async () => {
    const jobs = Array.from({ length: 30 }, (_, at) => manifest('Job', main(), { suspend: true }, `n${at}`))
    const objects = [...jobs, manifest('Deployment', BAD_IMAGE)]
    const { kube, expectWarningAt } = await start(...objects)
    track(waitForManifests(kube, objects))
    await expectWarningAt(70, /Deployment default\/a is blocked/)
  })

  const FAILURES: [string, () => Response][] = [
    ['are forbidden', () => statusResponse(403)],
    ['fail', () => statusResponse(503)],
    ['hang', () => new Promise(() => {}) as never],
  ]

  it.each(FAILURES)('adds nothing if its lists %s', async (name, fault) => {
    const object = manifest('Deployment', BAD_IMAGE)
    const { progress, wait, faults, lists, stepTo, warnings } = await start(object)
    faults.list = fault
    const last = progress(object)
    const result = wait('Deployment')
    await stepTo(100)
    expect(lists).toHaveLength(name === 'are forbidden' ? 2 : 6)
    expect(last()).toEqual(['0 of 1 replicas available'])
    expect(result.state).toBe('pending')
    expect(warnings).toEqual([])
  })

  it('keeps the cause and the count if its lists fail once', async () => {
    const object = manifest('Deployment', BAD_IMAGE)
    const { progress, wait, faults, stepTo, expectWarningAt } = await start(object)
    const last = progress(object)
    wait('Deployment')
    await stepTo(20)
    faults.list = () => statusResponse(503)
    await stepTo(40)
    expect(last()[0]).toContain('failed to pull')
    faults.list = undefined
    await expectWarningAt(70, /failed to pull/)
  })

  it('needs no further permission', async () => {
    const { server, wait, stepTo, lists } = await start(manifest('Deployment', BAD_IMAGE))
    wait('Deployment')
    await stepTo(9)
    const before = rbacRules(server.journal, { user: 'admin' })
    await stepTo(40)
    expect(lists).toHaveLength(4)
    expect(rbacRules(server.journal, { user: 'admin' })).toEqual(before)
  })

  it('names an unschedulable pod without permission to list Events', async () => {
    const { wait, faults, expectWarningAt } = await start(manifest('Pod', TOO_LARGE))
    faults.list = () => statusResponse(403)
    wait('Pod')
    await expectWarningAt(390, /Unschedulable: .*Insufficient cpu/)
  })

  it('names a bad image without permission to list Events', async () => {
    const { wait, faults, expectWarningAt } = await start(manifest('Deployment', BAD_IMAGE))
    faults.list = (url) => (url.includes('/events') ? statusResponse(403) : undefined)
    wait('Deployment')
    await expectWarningAt(70, /ImagePullBackOff|ErrImagePull/)
  })
})
