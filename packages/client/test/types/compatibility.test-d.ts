// Code written for releases without type inference. Checked by `pnpm check types`, and never run.
import {
  Controller,
  Informer,
  KubeClient,
  type KubeObject,
  LeaderElector,
  type Manifest,
  type ManifestType,
  type ResourceClient,
  type StatusClient,
  setControllerReference,
  waitFor,
} from '@freshread/client'
import { listQuery, objectQuery } from '@freshread/client/tanstack-query'
import { parseManifests } from '@freshread/client/yaml'
import type { V1Pod } from '@kubernetes/client-node'
import { expectTypeOf, test } from 'vitest'

interface OwnPod extends KubeObject {
  spec: { nodeName: string }
}

declare const kube: KubeClient
declare const object: KubeObject
declare const model: V1Pod
const pods = kube.resource('v1', 'pods')
const deployments = kube.resource('apps/v1', 'deployments')

test('a type argument overrides inference', async () => {
  expectTypeOf(kube.resource<V1Pod>('v1', 'pods')).toEqualTypeOf<ResourceClient<V1Pod>>()
  expectTypeOf(await kube.kind<OwnPod>('v1', 'Pod')).toEqualTypeOf<ResourceClient<OwnPod>>()
  expectTypeOf<ReturnType<KubeClient['resource']>>().toEqualTypeOf<ResourceClient>()
})

test('the expected type overrides inference', async () => {
  const own: ResourceClient<OwnPod> = kube.resource('v1', 'pods')
  const models: ResourceClient<V1Pod> = await kube.kind('v1', 'Pod')
  const generic = <T extends KubeObject>(plural: string): ResourceClient<T> => kube.resource('v1', plural)
  return [own, models, generic, new Informer<OwnPod>(kube.resource('v1', 'pods'))]
})

test('writes accept any object', async () => {
  const incomplete = { metadata: { name: 'a' }, spec: { replicas: 1 } }
  await deployments.create(incomplete)
  await deployments.create({ metadata: { name: 'a' } })
  await pods.create(model)
  await pods.in('a').update(object)
  await pods.status.update(object)
  await pods.apply(model)
  await pods.createOrUpdate(object, (current: KubeObject) => current)
  await new Informer(deployments).resource.update(object)
})

test('inferred clients fit where untyped ones did', async () => {
  const clients: ResourceClient[] = [pods, deployments]
  const informer = new Informer(pods)
  const informers: Informer[] = [informer, ...[pods, deployments].map((client) => new Informer(client))]
  for (const client of [pods, deployments]) await client.update(await client.get('a'))
  await waitFor(pods, 'a', (pod: KubeObject | undefined) => pod !== undefined)
  const leases = kube.resource('coordination.k8s.io/v1', 'leases')
  return [clients, informers, new LeaderElector(leases, { name: 'a', identity: 'a' })]
})

test('clients of different kinds can be mixed', async () => {
  const inferred = new Controller({ informer: new Informer(pods), async reconcile() {} })
  const controller: Controller = inferred
  for (const informer of [new Informer(pods), new Informer(deployments)]) {
    controller.owns(informer).watches(informer, ({ metadata }) => [metadata?.name ?? ''])
    informer.on('add', (added) => added.metadata?.name)
  }
  for (const client of [pods, deployments]) {
    expectTypeOf(new Informer(client)).toEqualTypeOf<Informer>()
    await waitFor(client, 'a', (current) => current?.metadata?.name === 'a')
    objectQuery(client, 'a')
    listQuery(client)
  }
})

test('results can be cast', async () => [
  (await pods.get('a')) as OwnPod,
  (await deployments.get('a')) as { spec: { replicas: number } },
  (await deployments.get('a')) as Record<string, unknown>,
  pods as ResourceClient<OwnPod>,
])

test('a subclass can override the methods', () =>
  class extends KubeClient {
    override resource<T extends KubeObject = KubeObject>(apiVersion: string, plural: string): ResourceClient<T> {
      return super.resource<T>(apiVersion, plural, { namespace: 'a' })
    }
    override apply(input: string | KubeObject | readonly KubeObject[]): Promise<KubeObject[]> {
      return super.apply(input)
    }
  })

test('suggested names do not restrict the arguments', async () => {
  const resource = <Version extends string, Plural extends string>(apiVersion: Version, plural: Plural) =>
    kube.resource<Version, Plural>(apiVersion, plural)
  const kind = <Version extends string, Kind extends string>(apiVersion: Version, name: Kind) =>
    kube.kind(apiVersion, name)
  expectTypeOf(resource('v1', 'pods')).toEqualTypeOf(pods)
  expectTypeOf(await kind('v1', 'Pod')).toEqualTypeOf(pods)
})

test('a patch can be any value', async () => {
  expectTypeOf<Parameters<typeof pods.patch>[1]>().toBeUnknown()
  expectTypeOf<Parameters<StatusClient<OwnPod>['patch']>[1]>().toBeUnknown()
  await pods.patch('a', object as unknown)
  await pods.patch('a', { spec: { nodeName: null, newField: 1, containers: [{ $patch: 'delete' }] } })
  for (const client of [pods, deployments]) await client.status.patch('a', { status: 1 })
  const fake: Pick<ResourceClient<OwnPod>, 'patch'> = { patch: async (_name, patch) => patch as OwnPod }
  return fake
})

test('suggested fields do not restrict a manifest or change its type', async () => {
  const load = <T = { apiVersion: 'v1'; kind: 'Pod' }>(): T => object as T
  const apply = <M extends Manifest>(input: M | readonly M[]): Promise<ManifestType<M>[]> => kube.apply(input)
  const expected = [await pods.get('a')]
  expectTypeOf(await kube.apply({ apiVersion: 'v1', kind: 'Pod', spec: { containers: 1 }, a: 1 })).toEqualTypeOf(
    expected,
  )
  expectTypeOf(await apply({ apiVersion: 'v1', kind: 'Pod' })).toEqualTypeOf(expected)
  expectTypeOf(await kube.apply(load())).toEqualTypeOf(expected)
  expectTypeOf(await kube.apply([load(), load()])).toEqualTypeOf(expected)
})

test('a manifest that a generic function returns keeps its kind', async () => {
  const expected = [await pods.get('a')]
  const owner = expected[0]!
  const listed = await kube.apply([setControllerReference(owner, { apiVersion: 'v1', kind: 'Pod' })])
  expectTypeOf(listed).toEqualTypeOf(expected)
  const mapped = await kube.apply(
    ['a'].map((name) => setControllerReference(owner, { apiVersion: 'v1', kind: 'Pod', metadata: { name } })),
  )
  expectTypeOf(mapped).toEqualTypeOf(expected)
})

test('parseManifests keeps its result type as a callback', async () => {
  type Objects = ReturnType<typeof parseManifests<KubeObject & Record<string, unknown>>>
  const transform = <T>(parse: (text: string, context: unknown) => T): T => parse('', {})
  expectTypeOf([''].flatMap(parseManifests)).toEqualTypeOf<Objects>()
  expectTypeOf(await Promise.resolve('').then(parseManifests)).toEqualTypeOf<Objects>()
  expectTypeOf(transform(parseManifests)).toEqualTypeOf<Objects>()
})
