import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { BASE, type Cluster, settle, startCluster } from '../../test/cluster.ts'
import { clientOf } from '../../test/kube.ts'
import { KubeClient } from '../api/kube-client.ts'
import { hasCondition } from './object-state.ts'
import { rolloutStatusOf } from './rollout-status.ts'
import { waitFor, waitForCondition, waitForDeletion, waitForJob, waitForRollout } from './wait-for.ts'

describe('against a server', () => {
  let cluster: Cluster
  beforeEach(async () => void (cluster = await startCluster()))
  afterEach(() => cluster.close())
  const run = <T>(promise: Promise<T>) => settle(cluster.clock, promise)
  const resource = (apiVersion: string, name: string, namespace = 'default') =>
    clientOf(cluster).resource<{ metadata: object; spec?: object }>(apiVersion, name, { namespace })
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
    await expect(run(waitForRollout(deployments, 'a'))).rejects.toThrow('exceeded its progress deadline')
  })

  it('reports a namespace that is omitted or does not exist', async () => {
    const maps = resource('v1', 'configmaps', 'typo')
    await expect(run(waitForCondition(maps, 'a', 'Ready'))).rejects.toThrow('namespaces "typo" not found')
    await expect(run(waitFor(maps, 'a', Boolean, limits))).rejects.toThrow('namespaces "typo" not found')
    await expect(run(waitForDeletion(maps.in(''), 'a'))).rejects.toThrow('A namespace is required')
  })

  it.each([
    ['', ['default', 'kube-system'], undefined],
    ['default', ['kube-system'], 'kube-system'],
    ['default', ['kube-public', 'kube-system'], undefined],
    ['kube-system', ['default', 'kube-system'], 'kube-system'],
    ['', ['kube-system'], 'kube-system'],
  ])('across namespaces, with the default %j and objects in %j, follows %s', async (namespace, existing, expected) => {
    const warn = vi.fn()
    const { session } = clientOf(cluster, { warn })
    const fetch = (url: string, init: RequestInit) => cluster.fetch(new Request(url, init))
    const maps = new KubeClient({ baseURL: BASE, session, namespace, fetch }).resource('v1', 'configmaps')
    for (const each of existing) await run(maps.in(each).create({ metadata: { name: 'a' } }))
    const found = run(waitFor(maps, 'a', Boolean))
    if (expected) expect(await found).toHaveProperty('metadata.namespace', expected)
    else await expect(found).rejects.toThrow('A namespace is required for configmaps')
    expect(warn).toHaveBeenCalledTimes(expected ? 1 : 0)
  })

  it('warns of an unknown option, and needs no namespace for a cluster-scoped object', async () => {
    const warn = vi.fn()
    await run(
      waitFor(clientOf(cluster, { warn }).resource('v1', 'namespaces'), 'default', Boolean, { timeout: 5 } as object),
    )
    expect(warn.mock.calls).toEqual([['waitFor: ignoring unknown option "timeout"; did you mean "timeoutMs"?']])
  })

  it.each([
    [['SuccessCriteriaMet', 'Complete'], { kind: 'Job' }],
    [['FailureTarget', 'Failed'], { name: 'JobFailedError', job: { kind: 'Job' } }],
    [['FailureTarget'], { message: 'Job default/a was deleted before its result was seen' }],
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
    const [result] = await run(Promise.allSettled([waitFor(pods, 'a', Boolean, limits), pods.get('b')]))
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

it.each([
  ['deployments', {}, { observedGeneration: 1, updatedReplicas: 2, availableReplicas: 2 }, 'progressing'],
  ['deployments', {}, { replicas: 3, updatedReplicas: 2, availableReplicas: 3 }, 'progressing'],
  ['statefulsets', { rollingUpdate: { partition: 1 } }, { readyReplicas: 2, updatedReplicas: 1 }, 'complete'],
  ['statefulsets', { rollingUpdate: { partition: 0 } }, { readyReplicas: 2, updatedReplicas: 1 }, 'progressing'],
  ['statefulsets', {}, { readyReplicas: 2, currentRevision: 'a', updateRevision: 'b' }, 'progressing'],
  ['daemonsets', {}, { desiredNumberScheduled: 1, updatedNumberScheduled: 1 }, 'progressing'],
  ['daemonsets', {}, { desiredNumberScheduled: 1, updatedNumberScheduled: 1, numberAvailable: 1 }, 'complete'],
  ['daemonsets', { type: 'OnDelete' }, {}, 'failed'],
])('judges %s with %j and %j as %s', (resource, updateStrategy, status, phase) => {
  const workload = {
    metadata: { generation: 2 },
    spec: { replicas: 2, updateStrategy },
    status: { observedGeneration: 2, ...status },
  }
  expect(rolloutStatusOf(resource)(workload).phase).toBe(phase)
})
