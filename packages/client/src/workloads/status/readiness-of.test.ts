import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { allowWarning } from '../../../../../test/setup/warnings.ts'
import { shell, startSimulatedCluster } from '../../../test/support/clusters/simulated-cluster.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { type Readiness, explainReadiness, readinessOf, waitForRollout } from '../../index.ts'

const KINDS = {
  Pod: 'v1',
  ConfigMap: 'v1',
  PersistentVolumeClaim: 'v1',
  Job: 'batch/v1',
  Deployment: 'apps/v1',
  ReplicaSet: 'apps/v1',
  StatefulSet: 'apps/v1',
  DaemonSet: 'apps/v1',
  CustomResourceDefinition: 'apiextensions.k8s.io/v1',
  App: 'example.com/v1',
}
type Kind = keyof typeof KINDS

const objectOf = (kind: Kind, status: unknown, spec: unknown = {}, metadata: object = {}) => ({
  apiVersion: KINDS[kind],
  kind,
  metadata: { name: 'a', generation: 2, ...metadata },
  spec,
  status,
})
const condition = (type: string, status = 'True', reason?: string) => ({ conditions: [{ type, status, reason }] })
const observed = (fields: object) => ({ observedGeneration: 2, ...fields })
const counts = (availableReplicas: number) => observed({ replicas: 3, updatedReplicas: 3, availableReplicas })
const waiting = (reason: string) => [{ name: 'c', state: { waiting: { reason } } }]
const ON_DELETE = { replicas: 2, updateStrategy: { type: 'OnDelete' } }
/** The revisions are equal before and after a `Recreate`, and also if it is undone while the old pods terminate. */
const recreated = (updatedReplicas: number) =>
  objectOf(
    'StatefulSet',
    observed({ replicas: 2, readyReplicas: 2, updatedReplicas, currentRevision: 'a', updateRevision: 'a' }),
    { replicas: 2, updateStrategy: { type: 'Recreate' } },
  )

describe('readinessOf', () => {
  it.each<[string, Readiness['state'], string, ReturnType<typeof objectOf>]>([
    ['a rolled-out Deployment', 'ready', '', objectOf('Deployment', counts(3), { replicas: 3 })],
    ['zero replicas', 'ready', '', objectOf('Deployment', observed({}), { replicas: 0 })],
    ['a rollout', 'progressing', '1 of 3 replicas available', objectOf('Deployment', counts(1), { replicas: 3 })],
    [
      'an exceeded deadline',
      'failed',
      'it exceeded its progress deadline',
      objectOf('Deployment', observed(condition('Progressing', 'False', 'ProgressDeadlineExceeded'))),
    ],
    ['a completed Job', 'ready', '', objectOf('Job', condition('Complete'))],
    ['a running Job', 'progressing', 'pods: 1 active, 0 succeeded, 0 failed', objectOf('Job', { active: 1 })],
    [
      'a failed Job',
      'failed',
      'pods: 0 active, 0 succeeded, 0 failed; Failed=True',
      objectOf('Job', condition('Failed')),
    ],
    [
      'a bad image',
      'progressing',
      'container c is waiting: ErrImagePull',
      objectOf('Pod', { phase: 'Pending', containerStatuses: waiting('ErrImagePull') }),
    ],
    ['a failed pod', 'failed', 'Evicted', objectOf('Pod', { phase: 'Failed', reason: 'Evicted' })],
    [
      'a ready pod that is being deleted',
      'terminating',
      'it is being deleted',
      objectOf('Pod', { phase: 'Running', ...condition('Ready') }, {}, { deletionTimestamp: '2026-01-01T00:00:00Z' }),
    ],
    ['a ConfigMap', 'unknown', 'it has no Ready condition', objectOf('ConfigMap', undefined)],
    [
      'a custom resource without Ready',
      'unknown',
      'it has no Ready condition',
      objectOf('App', condition('Available')),
    ],
    ['a degraded custom resource', 'progressing', 'it has Degraded=True', objectOf('App', condition('Degraded'))],
    ['a ready custom resource', 'ready', '', objectOf('App', condition('Ready'))],
    ['an unready custom resource', 'progressing', 'Ready=False', objectOf('App', condition('Ready', 'False'))],
    ['a stalled custom resource', 'failed', 'Stalled=True', objectOf('App', condition('Stalled'))],
    ['Recreate with new pods', 'ready', '', recreated(2)],
    ['an undone Recreate whose pods still terminate', 'progressing', '0 of 2 replicas updated', recreated(0)],
    ['OnDelete with ready, old pods', 'ready', '', objectOf('StatefulSet', observed({ readyReplicas: 2 }), ON_DELETE)],
    [
      'OnDelete with too few ready pods',
      'progressing',
      '1 of 2 replicas ready',
      objectOf('StatefulSet', observed({ readyReplicas: 1 }), ON_DELETE),
    ],
    [
      'OnDelete during a scale-down',
      'progressing',
      'scaling down from 3 to 2 replicas',
      objectOf('StatefulSet', observed({ replicas: 3, readyReplicas: 2 }), ON_DELETE),
    ],
    [
      'OnDelete before it is observed',
      'progressing',
      'its controller has not observed the latest spec',
      objectOf('StatefulSet', { readyReplicas: 2 }, ON_DELETE),
    ],
    ['a malformed status', 'unknown', 'its status is malformed', objectOf('Pod', { containerStatuses: 3 })],
  ])('calls %s %s', (_, state, message, object) => {
    expect(readinessOf(object)).toEqual({ state, message })
  })

  it('prefers a false Ready to Reconciling, and adds a bad condition', () => {
    const conditions = [
      { type: 'Reconciling', status: 'True', reason: 'Retrying' },
      { type: 'Ready', status: 'False', reason: 'Creating' },
      { type: 'Synced', status: 'False', message: 'access denied' },
    ]
    expect(readinessOf({ apiVersion: 'example.com/v1', kind: 'Bucket', status: { conditions } })).toEqual({
      state: 'progressing',
      message: 'Ready=False: Creating; Synced=False: access denied',
    })
  })

  it.each([{ kind: 'Pod' }, { apiVersion: 'v1' }, {}])('throws for %j', (object) => {
    expect(() => readinessOf(object as never)).toThrow(TypeError)
    expect(() => readinessOf(object as never)).toThrow(/^readinessOf: .*raw list lack both, so add them/)
  })

  it('never throws for an odd status or spec', async () => {
    const fields =
      'conditions type status reason message phase observedGeneration replicas containerStatuses state waiting'
    const words = fc.constantFrom('Ready', 'True', 'False', 'Failed', 'Running', 'Stalled', 'OnDelete')
    const keys = fc.constantFrom(...fields.split(' '), 'updateStrategy', 'toString')
    const { odd } = fc.letrec((tie) => ({
      odd: fc.oneof(
        { maxDepth: 4 },
        fc.oneof(words, fc.constantFrom(null, true, 0, 2)),
        fc.array(tie('odd'), { maxLength: 3, size: 'max' }),
        fc.dictionary(keys, tie('odd'), { maxKeys: 6, size: 'max' }),
      ),
    }))
    const property = fc.property(fc.constantFrom(...(Object.keys(KINDS) as Kind[])), odd, odd, (kind, status, spec) => {
      expect(readinessOf(objectOf(kind, status, spec))).toEqual({
        state: expect.stringMatching(/^(ready|progressing|failed|unknown)$/),
        message: expect.any(String),
      })
    })
    await fc.assert(property, { seed: 1, numRuns: 2000 })
  })
})

describe('explainReadiness', () => {
  async function startBlocked() {
    allowWarning('is stuck')
    const cluster = await startSimulatedCluster({ missing: { pullError: 'not found' } })
    await cluster.createWorkload('deployments', { name: 'c', image: 'missing' })
    return { ...cluster, cluster, object: await cluster.deployments.get('a') }
  }

  it('gives the cause that a timeout names', async () => {
    const { deployments, object, run } = await startBlocked()
    const { message } = await run(waitForRollout(deployments, 'a', { timeoutMs: 500 })).catch((error) => error)
    const cause = await explainReadiness(deployments, object)
    expect(cause).toContain('Failed to pull image "missing"')
    expect(message).toBe(`${message.split('). ')[0]}). ${cause}`)
  })

  it('names a bad image from the cache if that lags by more than the time limit', async () => {
    const { server, kube, deployments, object, run } = await startBlocked()
    server.control.lag(2500)
    await kube
      .resource('v1', 'configmaps')
      .in('default')
      .create({ metadata: { name: 'other' } })
    expect(await run(explainReadiness(deployments, object))).toContain('"missing"')
  })

  it('reads consistently if the cache does not lag', async () => {
    const { server, deployments, object } = await startBlocked()
    await explainReadiness(deployments, object)
    expect(server.journal.reads(({ url }) => url.includes('resourceVersion=1&'))).toEqual([])
  })

  it('ignores the old Events of a ready object', async () => {
    const { kube, pods, clock } = await startSimulatedCluster()
    const containers = [shell('c', 'sleep 1000', { envFrom: [{ secretRef: { name: 'db' } }] })]
    await pods.create({ metadata: { name: 'a' }, spec: { containers } } as never)
    await clock.step(1000)
    expect(await explainReadiness(pods, await pods.get('a'))).toContain('secret "db" not found')
    await kube.resource('v1', 'secrets', { namespace: 'default' }).create({ metadata: { name: 'db' } })
    await clock.step(20_000)
    expect(await explainReadiness(pods, await pods.get('a'))).toBe('')
  })

  it('names a missing permission', async () => {
    const { cluster, deployments, object } = await startBlocked()
    cluster.intercept = () => statusResponse(403)
    expect(await explainReadiness(deployments, object)).toBe('For more detail, allow "list" on replicasets')
  })

  it('rejects if its signal aborts or its client closes', async () => {
    const { cluster, kube, deployments, object } = await startBlocked()
    cluster.intercept = () => new Promise(() => {}) as never
    const controller = new AbortController()
    const aborted = explainReadiness(deployments, object, { signal: controller.signal })
    controller.abort()
    await expect(aborted).rejects.toBe(controller.signal.reason)
    const closed = explainReadiness(deployments, object).catch((error: unknown) => error)
    await kube.close()
    expect(await closed).toHaveProperty('code', 'ERR_CLIENT_CLOSED')
  })

  it('rejects wrong arguments', async () => {
    const { kube, pods, deployments, object } = await startBlocked()
    const view = { list: () => Promise.resolve([]) }
    for (const wrong of [kube, view, object])
      await expect(explainReadiness(wrong as never, object)).rejects.toThrow('the first argument must be a resource')
    await expect(explainReadiness(deployments, null as never)).rejects.toThrow('got null')
    await expect(explainReadiness(deployments, Promise.resolve(object) as never)).rejects.toThrow('await it')
    await expect(explainReadiness(pods, object)).rejects.toThrow('the client for the kind Deployment, got pods')
    await expect(explainReadiness(deployments, { metadata: {} })).rejects.toThrow(
      'explainReadiness: expected an object',
    )
    await expect(explainReadiness(deployments, object, { timeoutMs: 1 } as never)).rejects.toThrow('"timeoutMs"')
  })
})
