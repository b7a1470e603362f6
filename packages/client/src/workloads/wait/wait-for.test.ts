import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { BASE, type Cluster, settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { clientOf } from '../../../test/support/kube.ts'
import { INITIAL_EVENTS_END, bookmark, item, manualServer, track } from '../../../test/support/stubs/manual-server.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { KubeClient } from '../../api/kube-client.ts'
import { describeState, hasCondition } from '../status/object-state.ts'
import { rolloutStatusOf } from '../status/rollout-status.ts'
import { waitFor, waitForCondition, waitForDeletion, waitForJob, waitForRollout } from './wait-for.ts'

describe('against a server', () => {
  let cluster: Cluster
  beforeEach(async () => void (cluster = await startCluster()))
  afterEach(() => cluster.close())
  const run = <T>(promise: Promise<T>) => settle(cluster.clock, promise)
  const resource = (apiVersion: string, name: string, namespace = 'default') =>
    clientOf(cluster).resource<{ metadata: object; spec?: object; status?: object }>(apiVersion, name, { namespace })
  const spec = { containers: [{ name: 'c', image: 'i' }] }
  const limits = { timeoutMs: 2000 }

  it('waits for a condition of an object that does not exist yet', async () => {
    const pods = resource('v1', 'pods')
    const ready = waitForCondition(pods, 'a', 'ready')
    await expect(run(waitForCondition(pods, 'a', 'Ready', limits))).rejects.toThrow(
      'default/a to have Ready=True (not found)',
    )
    await run(pods.create({ metadata: { name: 'a' }, spec }))
    await expect(run(waitFor(pods, 'a', () => false, limits))).rejects.toThrow(
      'Timed out after 2000 ms waiting for Pod default/a (last phase: Pending)',
    )
    const status = { conditions: [{ type: 'Ready', status: 'True' }] }
    await run(pods.status.patch('a', { status }))
    expect(await run(ready)).toMatchObject({ status })
  })

  it('waits for a deletion and names the finalizers that block it', async () => {
    const maps = resource('v1', 'configmaps')
    await run(maps.create({ metadata: { name: 'a', finalizers: ['example.com/x'] } }))
    await run(waitForDeletion(maps, 'a', { uid: 'an earlier object' }))
    await run(maps.delete('a'))
    const deleted = waitForDeletion(maps, 'a')
    await expect(run(waitForDeletion(maps, 'a', limits))).rejects.toThrow('finalizers: example.com/x')
    await run(maps.patch('a', { metadata: { finalizers: null } }))
    await run(deleted)
    await run(waitForDeletion(maps, 'a'))
  })

  it('waits for the object in the option deleted while it is terminating', async () => {
    const maps = resource('v1', 'configmaps')
    await run(maps.create({ metadata: { name: 'a', finalizers: ['example.com/x'] } }))
    const deleted = await run(maps.delete('a'))
    await expect(run(waitForDeletion(maps, 'a', { deleted, ...limits }))).rejects.toThrow(/example.com\/x\)$/)
    await expect(run(waitForDeletion(maps, 'a', limits))).rejects.toThrow(/example.com\/x\)$/)
  })

  it.each([undefined, null, { kind: 'Status' }])(
    'says that an object that is not terminating may be a new one, if deleted is %j',
    async (deleted) => {
      const maps = resource('v1', 'configmaps')
      await run(maps.create({ metadata: { name: 'a' } }))
      await run(maps.delete('a'))
      await run(maps.create({ metadata: { name: 'a' } }))
      await expect(run(waitForDeletion(maps, 'a', { deleted, ...limits }))).rejects.toThrow(
        /may be a new object.* the option "deleted"/,
      )
    },
  )

  it('does not suspect a new object if it knows the uid', async () => {
    const maps = resource('v1', 'configmaps')
    await run(maps.create({ metadata: { name: 'a' } }))
    const deleted = await run(maps.delete('a', { dryRun: 'All' }))
    await expect(run(waitForDeletion(maps, 'a', { deleted, ...limits }))).rejects.toThrow(/no phase or conditions\)$/)
  })

  it('waits for a rollout, and rejects at its progress deadline', async () => {
    const deployments = resource('apps/v1', 'deployments')
    const setStatus = (status: object) => run(deployments.status.patch('a', { status }))
    await expect(run(waitForRollout(deployments, 'a'))).rejects.toMatchObject({ code: 404 })
    const labels = { a: 'b' }
    await run(
      deployments.create({
        metadata: { name: 'a' },
        spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
      }),
    )
    const rolledOut = waitForRollout(deployments, 'a')
    await setStatus({ observedGeneration: 1, replicas: 1, updatedReplicas: 1 })
    await expect(run(waitForRollout(deployments, 'a', limits))).rejects.toThrow(
      'Deployment default/a to roll out (0 of 1 replicas available)',
    )
    await setStatus({ readyReplicas: 1, availableReplicas: 1 })
    expect(await run(rolledOut)).toMatchObject({ status: { availableReplicas: 1 } })
    await setStatus({ conditions: [{ type: 'Progressing', status: 'False', reason: 'ProgressDeadlineExceeded' }] })
    await expect(run(waitForRollout(deployments, 'a'))).rejects.toMatchObject({
      code: 'ERR_ROLLOUT_FAILED',
      message: expect.stringContaining('exceeded its progress deadline'),
    })
  })

  it('reports a namespace that is omitted or does not exist', async () => {
    const maps = resource('v1', 'configmaps', 'typo')
    await expect(run(waitForCondition(maps, 'a', 'Ready'))).rejects.toThrow('namespaces "typo" not found')
    await expect(run(waitFor(maps, 'a', Boolean, limits))).rejects.toThrow('namespaces "typo" not found')
    await expect(run(waitForDeletion(maps.in(''), 'a'))).rejects.toThrow('A namespace is required')
  })

  it.each([
    ['', ['default', 'kube-system']],
    ['default', ['kube-system']],
    ['kube-system', ['default', 'kube-system']],
    ['', ['kube-system']],
    ['', []],
  ])('rejects without a namespace, with the default %j and objects in %j', async (namespace, existing) => {
    const { session } = clientOf(cluster)
    const fetch = (url: string, init: RequestInit) => cluster.fetch(new Request(url, init))
    const maps = new KubeClient({ baseURL: BASE, session, namespace, fetch }).resource('v1', 'configmaps')
    for (const each of existing) await run(maps.in(each).create({ metadata: { name: 'a' } }))
    const expected = { code: 400, message: expect.stringContaining('A namespace is required for configmaps') }
    await expect(run(waitFor(maps, 'a', Boolean))).rejects.toMatchObject(expected)
    await expect(run(waitForCondition(maps, 'a', 'Ready'))).rejects.toMatchObject(expected)
  })

  it.each([
    ['an async condition', async () => false],
    ['a condition whose promise rejects', () => Promise.reject(new Error('late'))],
  ])('rejects %s', async (_, condition) => {
    const waiting = waitFor(resource('v1', 'configmaps'), 'a', condition as never)
    await expect(run(waiting)).rejects.toThrow(/^waitFor: the condition returned a promise.* Remove "async"/)
  })

  it("rejects a condition type in kubectl's syntax", async () => {
    await expect(waitForCondition(resource('v1', 'pods'), 'a', 'condition=Ready')).rejects.toThrow('Pass only the type')
  })

  it('waits for a cluster-scoped object that does not exist yet', async () => {
    const namespaces = clientOf(cluster).resource('v1', 'namespaces')
    const waiting = waitFor(namespaces, 'late', Boolean)
    await cluster.clock.step(1000)
    await run(namespaces.create({ metadata: { name: 'late' } }))
    expect(await run(waiting)).toHaveProperty('metadata.name', 'late')
  })

  it('needs no namespace for a cluster-scoped object', async () => {
    const warn = vi.fn()
    const found = await run(waitFor(clientOf(cluster, { warn }).resource('v1', 'namespaces'), 'default', Boolean))
    expect(found).toHaveProperty('metadata.name', 'default')
    expect(warn).not.toHaveBeenCalled()
  })

  it.each([
    [['SuccessCriteriaMet', 'Complete'], { kind: 'Job' }],
    [['FailureTarget', 'Failed'], { name: 'JobFailedError', code: 'ERR_JOB_FAILED', job: { kind: 'Job' } }],
    [
      ['FailureTarget'],
      { code: 'ERR_OBJECT_DELETED', message: 'Job default/a was deleted before its result was seen' },
    ],
  ])('ends the wait for a Job that reaches %j and is then deleted', async (types, expected) => {
    const jobs = resource('batch/v1', 'jobs')
    await expect(run(waitForJob(jobs, 'a'))).rejects.toMatchObject({ code: 404 })
    await run(
      jobs.create({ metadata: { name: 'a' }, spec: { template: { spec: { ...spec, restartPolicy: 'Never' } } } }),
    )
    const outcome = waitForJob(jobs, 'a').catch((error: unknown) => error)
    await expect(run(waitForJob(jobs, 'a', limits))).rejects.toThrow('waiting for Job default/a to finish')
    const startTime = '2026-01-01T00:00:00Z'
    const conditions = types.map((type) => ({ type, status: 'True' }))
    await run(
      jobs.status.patch('a', {
        status: { conditions, startTime, ...(types.includes('Complete') && { completionTime: startTime }) },
      }),
    )
    await run(jobs.delete('a', { propagationPolicy: 'Background' }))
    expect(await run(outcome)).toMatchObject(expected)
  })

  const failWith = (message: string) => () =>
    Promise.reject(new TypeError(message, { cause: { code: 'ECONNREFUSED' } }))
  it.each([
    ['(last error: fetch failed: ECONNREFUSED)', failWith('fetch failed')],
    ['(last error: connect ECONNREFUSED)', failWith('connect ECONNREFUSED')],
    ['(last error: HTTP 503)', async () => new Response(null, { status: 503 })],
    ['(last error: HTTP 429)', async () => new Response(null, { status: 429 })],
  ])('reports %s when it times out between retries', async (expected, fetch) => {
    const { session } = clientOf(cluster)
    const pods = new KubeClient({ baseURL: BASE, session, fetch }).resource('v1', 'pods', { namespace: 'default' })
    await expect(run(waitFor(pods, 'a', Boolean, { timeoutMs: 1000 }))).rejects.toThrow(expected)
    await expect(run(waitForCondition(pods, 'a', 'Ready', { timeoutMs: 1000 }))).rejects.toThrow(expected)
    expect(session.listenerCount('response')).toBe(0)
  })

  it("reports neither a failure that it has recovered from, nor another object's", async () => {
    const pods = resource('v1', 'pods')
    cluster.kube.control.failNext({ status: 503, match: { verb: 'watch' } })
    cluster.kube.control.fail({ status: 503, match: { name: 'b' } })
    const [result] = await run(
      Promise.allSettled([waitFor(pods, 'a', Boolean, limits), pods.get('b', { waitForServerMs: 0 })]),
    )
    expect(result).toHaveProperty('reason.message', expect.stringContaining('default/a (not found)'))
  })

  it('treats selector syntax in a name as text', async () => {
    const roles = resource('rbac.authorization.k8s.io/v1', 'roles')
    const metadata = { name: 'cn=a,ou=b' }
    await run(roles.create({ metadata }))
    expect(await run(waitFor(roles, metadata.name, Boolean, limits))).toMatchObject({ metadata })
  })
})

it('ignores a condition from an earlier generation', () => {
  const status = { conditions: [{ type: 'Ready', status: 'True', observedGeneration: 1 }] }
  expect([1, 2].map((generation) => hasCondition({ metadata: { generation }, status }, 'Ready', 'True'))).toEqual([
    true,
    false,
  ])
})

const replicas = (readyReplicas: number, updatedReplicas: number) => ({ readyReplicas, updatedReplicas })
const daemons = (updatedNumberScheduled: number, numberAvailable: number) => ({
  desiredNumberScheduled: 1,
  updatedNumberScheduled,
  numberAvailable,
})
const partition = (at: number) => ({ updateStrategy: { rollingUpdate: { partition: at } } })
const progress = { type: 'Progressing', status: 'True', reason: 'NewReplicaSetAvailable' }
const exceeded = { type: 'Progressing', status: 'False', reason: 'ProgressDeadlineExceeded' }

it.each([
  ['deployments', {}, { observedGeneration: 1 }, 'progressing: its controller has not observed the latest spec'],
  ['deployments', {}, { updatedReplicas: 1 }, 'progressing: 1 of 2 replicas updated'],
  ['deployments', { paused: true }, {}, 'progressing: 0 of 2 replicas updated, paused'],
  [
    'deployments',
    {},
    { replicas: 3, updatedReplicas: 2, availableReplicas: 3 },
    'progressing: 1 of 3 replicas still old',
  ],
  ['deployments', { replicas: 0 }, { conditions: [progress, { ...exceeded, type: 'Other' }] }, 'complete: complete'],
  [
    'deployments',
    {},
    { conditions: [{ ...progress, type: 'Available' }, exceeded] },
    'failed: it exceeded its progress deadline',
  ],
  ['statefulsets', {}, replicas(1, 2), 'progressing: 1 of 2 replicas ready'],
  ['statefulsets', partition(1), replicas(2, 1), 'complete: complete'],
  ['statefulsets', partition(0), replicas(2, 1), 'progressing: 1 of 2 replicas updated'],
  [
    'statefulsets',
    {},
    { ...replicas(2, 0), currentRevision: 'a', updateRevision: 'b' },
    'progressing: 0 of 2 replicas updated',
  ],
  ['statefulsets', {}, { ...replicas(2, 0), currentRevision: 'a', updateRevision: 'a' }, 'complete: complete'],
  ['daemonsets', {}, daemons(0, 1), 'progressing: 0 of 1 pods updated'],
  ['daemonsets', {}, daemons(1, 0), 'progressing: 0 of 1 pods available'],
  ['daemonsets', {}, daemons(1, 1), 'complete: complete'],
  [
    'daemonsets',
    { updateStrategy: { type: 'OnDelete' } },
    {},
    'failed: the OnDelete strategy has no rollout to wait for',
  ],
])('judges %s with %j and %j as "%s"', (resource, spec, status, expected) => {
  const workload = {
    metadata: { generation: 2 },
    spec: { replicas: 2, ...spec },
    status: { observedGeneration: 2, ...status },
  }
  const { phase, detail } = rolloutStatusOf(resource)(workload)
  expect(`${phase}: ${detail}`).toBe(expected)
})

it('treats an object without a status as not ready', () => {
  expect([hasCondition({}, 'Ready', 'True'), rolloutStatusOf('deployments')({}).phase]).toEqual([false, 'progressing'])
})

it.each<[object, string]>([
  [{}, 'it exists, with no phase or conditions'],
  [{ metadata: { deletionTimestamp: 'now' } }, 'terminating, finalizers: none'],
  [{ metadata: { deletionTimestamp: 'now', finalizers: ['a', 'b'] } }, 'terminating, finalizers: a, b'],
  [{ status: { conditions: [null, exceeded] } }, 'Progressing=False: ProgressDeadlineExceeded'],
  [
    {
      metadata: { generation: 2 },
      status: { observedGeneration: 1, conditions: [{ type: 'Ready', status: 'True', message: 'up' }] },
    },
    'Ready=True: up: outdated',
  ],
  [
    {
      status: {
        initContainerStatuses: [{ name: 'a', state: { waiting: { reason: 'ErrImagePull' } } }],
        containerStatuses: [{ name: 'b', state: { waiting: {} } }, { name: 'c', state: {} }, { name: 'd' }],
      },
    },
    'container a: ErrImagePull; container b: waiting',
  ],
])('describes %j as "%s"', (object, expected) => {
  expect(describeState(object)).toBe(expected)
})

it('names bad input and the remedy', async () => {
  const { kube, maps } = manualServer()
  const jobs = kube.resource('batch/v1', 'jobs')
  const typo = { timeout: 1 } as never
  const calls: [() => unknown, string][] = [
    [() => waitFor(maps, 'a', 'Ready' as never), 'condition must be a function'],
    [() => waitFor(maps, 'a/b', Boolean), 'Invalid name "a/b"'],
    [() => waitForCondition(maps, 'a', ''), 'expected a condition type'],
    [() => waitForCondition(maps, 'a', {} as never), 'expected a condition type'],
    [
      () => waitForCondition(maps, 'a', 'Ready', { status: true as never }),
      'waitForCondition: option "status" must be a string',
    ],
    [() => waitForDeletion(maps, 'a', typo), 'waitForDeletion: unknown option'],
    [() => waitForRollout(maps, 'a', typo), 'waitForRollout: unknown option'],
    [() => waitForRollout(maps, 'a'), 'expected deployments, statefulsets or daemonsets, got configmaps'],
    [() => waitForJob(undefined as never, 'a'), 'expected a client for Jobs'],
    [() => waitForJob(jobs, 'a', typo), 'waitForJob: unknown option'],
  ]
  for (const [call, message] of calls) await expect((async () => call())()).rejects.toThrow(message)
})

describe('against a manual server', () => {
  it('ignores other objects from a server that ignores the field selector, and then closes its watch', async () => {
    const { maps, clock, send, watches } = manualServer()
    const found = waitFor(maps, 'a', Boolean)
    await clock.step(0)
    await send('BOOKMARK', bookmark(10, INITIAL_EVENTS_END))
    await send('ADDED', item('b', 11))
    await send('ADDED', item('a', 12))
    expect([await found, watches.size]).toEqual([item('a', 12), 0])
  })

  it('needs one GET for an object that is already deleted', async () => {
    const { maps, takeRequests } = manualServer()
    await waitForDeletion(maps, 'a')
    expect(takeRequests()).toEqual(['get'])
  })

  it.each([
    ['deployments', waitForRollout, [], 'The rollout of ConfigMap default/a failed: it was deleted'],
    ['jobs', waitForJob, [item('a', 9, { uid: 'new' })], 'ConfigMap default/a was deleted before its result was seen'],
    [
      'jobs',
      waitForJob,
      [{ ...item('a', 9), status: { conditions: [{ type: 'Failed', status: 'True' }] } }],
      'Job default/a failed (Failed=True)',
    ],
  ])('ends a wait for %s when the watch shows a failure', async (resource, wait, items, message) => {
    const { kube, clock, send } = manualServer([item('a', 5)])
    const waiting = track(wait(kube.resource('apps/v1', resource, { namespace: 'default' }), 'a'))
    await clock.step(0)
    for (const object of items) await send('ADDED', object)
    await send('BOOKMARK', bookmark(10, INITIAL_EVENTS_END))
    expect(waiting.state).toBe(message)
  })

  const leaderChanged = () => statusResponse(500, { message: 'etcdserver: leader changed' })
  const refused = () => Promise.reject(new TypeError('fetch failed', { cause: { code: 'ECONNREFUSED' } }))

  it.each([leaderChanged, refused, () => statusResponse(503), () => statusResponse(429)])(
    'outlasts transient failure %# of its first GET',
    async (fail) => {
      const { maps, clock, overrides } = manualServer()
      overrides.set('get', fail)
      const waiting = track(waitForDeletion(maps, 'a', { timeoutMs: 300_000 }))
      await clock.step(120_000)
      expect(waiting.state).toBe('pending')
      overrides.clear()
      await clock.step(30_000)
      expect(waiting.state).toBe('resolved')
    },
  )

  it('reports a lasting failure of its first GET at its timeout, or else after waitForServerMs', async () => {
    const { maps, clock, overrides } = manualServer()
    overrides.set('get', leaderChanged)
    const waits = [{}, { timeoutMs: 70_000 }].map((limits) => track(waitForCondition(maps, 'a', 'Ready', limits)))
    await clock.step(50_000)
    expect(waits).toEqual([{ state: 'pending' }, { state: 'pending' }])
    await clock.step(20_000)
    expect(waits[0]!.state).toMatch(/^etcdserver: leader changed/)
    expect(waits[1]!.state).toMatch(/^Timed out .*last error: HTTP 500/)
  })

  it.each([400, 403])('rejects at once if its first GET returns a permanent %i', async (code) => {
    const { maps, overrides } = manualServer()
    overrides.set('get', () => statusResponse(code))
    await expect(waitForCondition(maps, 'a', 'Ready', { timeoutMs: 1000 })).rejects.toMatchObject({ code })
  })

  it('checks the namespace of a missing object once, and names the last state and error', async () => {
    const { maps, clock, send, overrides, takeRequests } = manualServer()
    const waiting = track(waitFor(maps, 'a', () => false, { timeoutMs: 1000 }))
    await clock.step(0)
    await send('BOOKMARK', bookmark(10, INITIAL_EVENTS_END))
    await send('ADDED', item('a', 11))
    await send('DELETED', item('a', 12))
    expect(takeRequests()).toEqual(['watch-list', 'get'])
    overrides.set('watch', () => statusResponse(500, { message: 'failed' }))
    await send('ERROR', { kind: 'Status', code: 503 })
    await clock.step(500)
    overrides.set('watch', () => new Promise(() => {})).set('watch-list', () => new Promise(() => {}))
    await clock.step(500)
    expect(waiting.state).toContain('ConfigMap default/a (not found; last error: failed')
  })

  it('does not blame a timeout on the failures of other requests', async () => {
    const { kube, maps, clock, overrides } = manualServer()
    for (const kind of ['get', 'list']) overrides.set(kind, () => statusResponse(400))
    const waiting = track(waitFor(maps, 'a', Boolean, { timeoutMs: 10 }))
    await clock.step(0)
    const secrets = kube.resource('v1', 'secrets', { namespace: 'default' })
    await Promise.allSettled([maps.in('other').get('a'), secrets.get('a'), maps.list().all()])
    await clock.step(10)
    expect(waiting.state).toBe('Timed out after 10 ms waiting for configmaps default/a (no response yet)')
  })
})
