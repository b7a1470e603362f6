import { expect, it, onTestFinished } from 'vitest'
import { settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { clientOf } from '../../../test/support/kube.ts'
import { stubClient } from '../../../test/support/stubs/stub-client.ts'
import { timestamp } from '../values/timestamp.ts'
import type { Deployment } from '../types/objects.generated.ts'
import type { WriteOptions } from './resource-client.ts'
import { restartRollout } from './restart-rollout.ts'

const ANNOTATION = 'kubectl.kubernetes.io/restartedAt'

async function setUp({ plural = 'deployments', spec = {}, annotations = {} } = {}) {
  const cluster = await startCluster()
  onTestFinished(() => cluster.close())
  const { clock } = cluster
  const resource = clientOf(cluster).resource<Deployment>('apps/v1', plural, { namespace: 'default' })
  const labels = { app: 'web' }
  const template = { metadata: { labels, annotations }, spec: { containers: [{ name: 'c', image: 'i' }] } }
  const object = { metadata: { name: 'web' }, spec: { selector: { matchLabels: labels }, template, ...spec } }
  await settle(clock, resource.create(object))
  return {
    clock,
    restart: (options?: WriteOptions, name = 'web') => settle(clock, restartRollout(resource, name, options)),
    read: () => settle(clock, resource.get('web')),
  }
}

const annotationsOf = ({ spec }: Deployment) => spec.template.metadata?.annotations

it.each(['deployments', 'statefulsets', 'daemonsets'])(
  'annotates the template of %s as kubectl does',
  async (plural) => {
    const { restart, clock } = await setUp({ plural, annotations: { other: 'kept' } })
    const expected = { other: 'kept', [ANNOTATION]: timestamp(clock.now()) }
    const restarted = await restart()
    expect(annotationsOf(restarted)).toEqual(expected)
    expect(restarted.metadata?.managedFields?.map(({ manager }) => manager)).toContain('kubectl-rollout')
  },
)

it('gives each restart within one second a value of its own', async () => {
  const { restart } = await setUp()
  const restarts = [await restart(), await restart(), await restart()]
  expect(new Set(restarts.map((object) => annotationsOf(object)?.[ANNOTATION])).size).toBe(3)
})

it.each(['9999-01-01T00:00:00Z', 'yesterday'])('replaces the value %s with the current time', async (previous) => {
  const { restart, clock } = await setUp({ annotations: { [ANNOTATION]: previous } })
  const now = timestamp(clock.now())
  expect(annotationsOf(await restart())?.[ANNOTATION]).toBe(now)
})

it('refuses a paused Deployment', async () => {
  const { restart, read } = await setUp({ spec: { paused: true } })
  await expect(restart()).rejects.toMatchObject({
    code: 'ERR_ROLLOUT_PAUSED',
    message: 'Cannot restart the paused Deployment default/web; set spec.paused to false first',
  })
  expect((await read()).metadata?.generation).toBe(1)
})

it('stores nothing in a dry run', async () => {
  const { restart, read } = await setUp()
  expect(annotationsOf(await restart({ dryRun: 'All' }))).toHaveProperty([ANNOTATION])
  expect((await read()).metadata?.generation).toBe(1)
})

it('reports a missing object', async () => {
  const { restart } = await setUp()
  await expect(restart({}, 'typo')).rejects.toThrow('deployments.apps "typo" not found')
})

it.each([
  ['apps/v1', 'replicasets'],
  ['batch/v1', 'cronjobs'],
  ['apps.kruise.io/v1beta1', 'statefulsets'],
])('refuses %s %s without a request', async (apiVersion, plural) => {
  const { kube, requests } = stubClient(() => Response.json({}))
  await expect(restartRollout(kube.resource(apiVersion, plural), 'web')).rejects.toThrow(
    `got ${plural} of ${apiVersion}`,
  )
  expect(requests).toEqual([])
})

it('refuses an unknown option without a request', async () => {
  const { kube, requests } = stubClient(() => Response.json({}))
  const deployments = kube.resource('apps/v1', 'deployments', { namespace: 'default' })
  await expect(restartRollout(deployments, 'web', { dryrun: 'All' } as object)).rejects.toThrow('did you mean "dryRun"')
  expect(requests).toEqual([])
})
