import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { widgetDefinition } from '../../../../../test/support/widgets.ts'
import { type Cluster, settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { clientOf } from '../../../test/support/kube.ts'
import { waitForDeletion } from '../../workloads/wait/wait-for.ts'
import { sharedState } from '../../lib/shared-state.ts'
import type { KubeClient } from '../kube-client.ts'
import { isNotFound } from '../kube-error.ts'
import { transportOf } from '../transport/transport.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'

let cluster: Cluster
let kube: KubeClient
const run = <T>(promise: Promise<T>): Promise<T> => settle(cluster.clock, promise)
beforeEach(async () => {
  cluster = await startCluster()
  kube = clientOf(cluster)
})
afterEach(() => cluster.close())

it('finds the resource of a kind, and asks once for each version', async () => {
  const deployments = await run(kube.kind('apps/v1', 'Deployment', { namespace: 'default' }))
  expect([deployments.apiVersion, deployments.name, deployments.namespace]).toEqual([
    'apps/v1',
    'deployments',
    'default',
  ])
  const [sets, nodes] = await run(
    Promise.all([kube.kind('apps/v1', 'StatefulSet'), kube.kind('v1', 'Node', { namespace: 'n' })]),
  )
  expect([sets.name, nodes.name, nodes.namespace]).toEqual(['statefulsets', 'nodes', ''])
  expect(cluster.sent).toEqual(['/apis/apps/v1', '/api/v1'])
})

it('says what there is when a kind or a version does not exist', async () => {
  const error = await run(kube.kind('apps/v1', 'Deploymentt')).catch((error: unknown) => error)
  expect(isNotFound(error)).toBe(true)
  expect(String(error)).toMatch(/no kind Deploymentt in apps\/v1: available kinds: .*\bDeployment\b/)
  await expect(run(kube.kind('apps/v7', 'Deployment'))).rejects.toThrow('does not serve this API version')
})

it('keeps nothing of a version that does not exist', async () => {
  await run(kube.kind('apps/v1', 'Deployment'))
  await expect(run(kube.kind('apps/v7', 'Deployment'))).rejects.toThrow('does not serve')
  const caches = sharedState('discovery', () => new WeakMap<object, Map<string, unknown>>())
  expect([...caches.get(transportOf(kube).link)!.keys()]).toEqual(['apps/v1'])
})

it('finds a custom resource that came later, and fills in what its objects lack', async () => {
  await expect(run(kube.kind('example.com/v1', 'Widget'))).rejects.toThrow('does not serve this API version')
  await run(
    kube.apply(widgetDefinition({ 'x-kubernetes-preserve-unknown-fields': true }, { subresources: { status: {} } }), {
      fieldManager: 'test',
    }),
  )
  const found = await run(
    kube.kind<KubeObject & { size?: number }>('example.com/v1', 'Widget', { namespace: 'default' }),
  )
  const made = await run(found.create({ metadata: { name: 'a' }, size: 1 }))
  expect(made).toMatchObject({ apiVersion: 'example.com/v1', kind: 'Widget', size: 1 })

  const byPlural = clientOf(cluster).resource<KubeObject & { size?: number }>('example.com/v1', 'widgets', {
    namespace: 'default',
  })
  expect(await run(byPlural.create({ metadata: { name: 'b' } }))).toMatchObject({ kind: 'Widget' })
  const { metadata } = await run(byPlural.get('b'))
  expect(await run(byPlural.update({ metadata: metadata!, size: 2 }))).toMatchObject({ size: 2 })
  expect(await run(byPlural.apply({ metadata: { name: 'c' }, size: 3 }, { fieldManager: 'me' }))).toMatchObject({
    size: 3,
  })
  const { kind: _, apiVersion, ...untyped } = await run(byPlural.get('c'))
  expect(await run(byPlural.status.update({ ...untyped, size: 4 }))).toMatchObject({ kind: 'Widget', apiVersion })
  expect(cluster.sent.filter((path) => path === '/apis/example.com/v1')).toHaveLength(3)
})

it('asks for no kind where the server knows it', async () => {
  await run(kube.resource('v1', 'configmaps', { namespace: 'default' }).create({ metadata: { name: 'a' } }))
  expect(cluster.sent).toHaveLength(1)
})

describe('after another client recreates a CRD', () => {
  const widget = { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'a' } }
  const definition = (scope: string, plural = 'widgets', kind = 'Widget'): KubeObject => {
    const crd: KubeObject & { spec?: object } = widgetDefinition()
    const spec = { ...crd.spec, scope, names: { plural, kind } }
    return { ...crd, metadata: { name: `${plural}.example.com` }, spec } as KubeObject
  }
  async function recreate(before: KubeObject, after?: KubeObject): Promise<void> {
    const other = clientOf(cluster)
    const crds = other.resource('apiextensions.k8s.io/v1', 'customresourcedefinitions')
    await run(other.apply(before, { fieldManager: 'test' }))
    await run(kube.apply(widget, { fieldManager: 'test' }))
    await run(crds.delete('widgets.example.com'))
    await run(waitForDeletion(crds, 'widgets.example.com'))
    if (after) await run(other.apply(after, { fieldManager: 'test' }))
  }

  it.each([
    ['Namespaced', 'Cluster', 'widgets', undefined],
    ['Cluster', 'Namespaced', 'widgets', 'default'],
    ['Namespaced', 'Namespaced', 'things', 'default'],
  ])('applies an object whose resource changed from %s to %s %s', async (before, after, plural, namespace) => {
    await recreate(definition(before), definition(after, plural))
    const [stored] = await run(kube.apply(widget, { fieldManager: 'test' }))
    expect(stored!.metadata!.namespace).toBe(namespace)
    expect(await run(kube.kind('example.com/v1', 'Widget'))).toMatchObject({ name: plural })
  })

  it('finds the new resource of a kind once a request to the old one has failed', async () => {
    await recreate(definition('Namespaced'), definition('Namespaced', 'things'))
    const list = async () => (await kube.kind('example.com/v1', 'Widget')).list().all()
    await expect(run(list())).rejects.toMatchObject({ code: 404 })
    expect(await run(list())).toMatchObject({ items: [] })
  })

  it('finds the new kind of a resource once the server has rejected the old one', async () => {
    await recreate(definition('Cluster'), definition('Cluster', 'widgets', 'Gadget'))
    const create = () => run(kube.resource('example.com/v1', 'widgets').create({ metadata: { name: 'a' } }))
    await expect(create()).rejects.toThrow('Widget')
    expect(await create()).toMatchObject({ kind: 'Gadget' })
  })

  it('reports a kind that is gone', async () => {
    await recreate(definition('Namespaced'))
    await expect(run(kube.apply(widget, { fieldManager: 'test' }))).rejects.toMatchObject({
      code: 'ERR_APPLY_FAILED',
      message: expect.stringContaining('no kind Widget'),
    })
  })
})

it('keeps its cache when only an object is missing', async () => {
  const get = async () => (await kube.kind('v1', 'Node')).get('a')
  for (const _ of [1, 2]) await expect(run(get())).rejects.toMatchObject({ code: 404 })
  expect(cluster.sent.filter((path) => path === '/api/v1')).toHaveLength(1)
})
