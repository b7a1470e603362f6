// Checked by `pnpm check types`, and never run.
import {
  Controller,
  Informer,
  type KubeClient,
  type KubeObject,
  type ResourceClient,
  type Wire,
  setControllerReference,
  waitFor,
  waitForCondition,
  waitForRollout,
} from '@freshread/client'
import { listQuery, objectQuery } from '@freshread/client/tanstack-query'
import type {
  ConfigMap,
  Deployment,
  Event,
  EventsV1Event,
  Pod,
  PodCondition,
  Secret,
  ServiceAccountTokenRequest,
  TokenRequest,
} from '@freshread/client/types'
import type * as k8s from '@kubernetes/client-node'
import type { QueryClient } from '@tanstack/query-core'
import type * as k8s1 from 'client-node-1'
import { expectTypeOf, test } from 'vitest'
import type { Stored } from '../../src/index.ts'

interface Gizmo extends KubeObject {
  spec: { size: number }
}

declare module '@freshread/client' {
  interface CustomKinds {
    'types.test/v1/Gizmo': Gizmo
  }
  interface CustomResources {
    'types.test/v1/gizmos': Gizmo
    'v1/componentstatuses': Gizmo
  }
}

declare const kube: KubeClient
declare const queryClient: QueryClient
declare const text: string
const pods = kube.resource('v1', 'pods')
const deployments = await kube.kind('apps/v1', 'Deployment')

test('every method returns the inferred type', async () => {
  expectTypeOf(await deployments.get('a')).toEqualTypeOf<Stored<Deployment>>()
  expectTypeOf(await pods.in('b').status.get('a')).toEqualTypeOf<Stored<Pod>>()
  expectTypeOf((await pods.list().all()).items).toEqualTypeOf<Stored<Pod>[]>()
  expectTypeOf(await pods.patch('a', {})).toEqualTypeOf<Stored<Pod>>()
  await pods.createOrUpdate({}, (pod) => void expectTypeOf(pod).toEqualTypeOf<Pod>())
  for await (const event of pods.watch())
    if (event.type === 'ADDED') expectTypeOf(event.object).toEqualTypeOf<Stored<Pod>>()
})

test('the group selects between kinds of one name', async () => {
  expectTypeOf(await kube.resource('v1', 'events').get('a')).toEqualTypeOf<Stored<Event>>()
  expectTypeOf(await kube.resource('events.k8s.io/v1', 'events').get('a')).toEqualTypeOf<Stored<EventsV1Event>>()
})

test('unknown and computed names fall back to KubeObject', async () => {
  expectTypeOf(await kube.resource('other.test/v1', 'pods').get('a')).toEqualTypeOf<Stored<KubeObject>>()
  expectTypeOf(await kube.resource('v1', text).get('a')).toEqualTypeOf<Stored<KubeObject>>()
  expectTypeOf(await kube.apply(text, { fieldManager: 'test' })).toEqualTypeOf<Stored<KubeObject>[]>()
  expectTypeOf(await kube.apply(JSON.parse(text), { fieldManager: 'test' })).toEqualTypeOf<Stored<KubeObject>[]>()
})

test('a type argument overrides inference', async () => {
  expectTypeOf(kube.resource<k8s.V1Pod>('v1', 'pods')).toEqualTypeOf<ResourceClient<k8s.V1Pod>>()
  expectTypeOf(await kube.kind<Gizmo>('v1', 'Pod')).toEqualTypeOf<ResourceClient<Gizmo>>()
})

test("writes accept client-node's models, and objects of an unknown kind", async () => {
  const client = kube.resource('v1', 'pods')
  for (const object of [{} as k8s.V1Pod, {} as KubeObject]) {
    expectTypeOf(await client.create(object)).toEqualTypeOf<Stored<Pod>>()
    expectTypeOf(await client.update(object)).toEqualTypeOf<Stored<Pod>>()
    expectTypeOf(await client.apply(object, { fieldManager: 'test' })).toEqualTypeOf<Stored<Pod>>()
  }
})

test('a manifest with a controller reference keeps its kind', async () => {
  const owned = await kube.apply([setControllerReference({} as Deployment, { apiVersion: 'v1', kind: 'Pod' })], {
    fieldManager: 'test',
  })
  expectTypeOf(owned).toEqualTypeOf<Stored<Pod>[]>()
})

test('apply infers from apiVersion and kind', async () => {
  const applied = await kube.apply(
    [
      { apiVersion: 'v1', kind: 'ConfigMap', data: { a: 'b' } },
      { apiVersion: 'v1', kind: 'Secret' },
    ],
    { fieldManager: 'test' },
  )
  expectTypeOf(applied).toEqualTypeOf<Stored<ConfigMap | Secret>[]>()
})

test('informers, controllers, waits and queries keep the type', async () => {
  const informer = new Informer(kube.resource('v1', 'pods'), { indexes: { node: (pod) => [pod.spec?.nodeName ?? ''] } })
  expectTypeOf(informer).toEqualTypeOf<Informer<Pod>>()
  expectTypeOf(new Informer(await kube.kind('v1', 'Pod'))).toEqualTypeOf<Informer<Pod>>()
  expectTypeOf(new Controller({ for: informer, async reconcile() {} })).toEqualTypeOf<Controller<Pod>>()
  await waitFor(kube.resource('v1', 'pods'), 'a', (pod) => pod?.status?.phase === 'Running')
  expectTypeOf(await waitForCondition(pods, 'a', 'Ready')).toEqualTypeOf<Stored<Pod>>()
  expectTypeOf(await waitForRollout(deployments, 'a')).toEqualTypeOf<Stored<Deployment>>()
  expectTypeOf(await queryClient.fetchQuery(objectQuery(kube.resource('v1', 'pods'), 'a'))).toEqualTypeOf<Stored<Pod>>()
  expectTypeOf(queryClient.getQueryData(listQuery(pods).queryKey)?.items).toEqualTypeOf<Stored<Pod>[] | undefined>()
})

test('writes check object literals', async () => {
  await pods.create({ spec: { containers: [{ name: 'a', image: 'a' }] } })
  await deployments.apply({ metadata: { name: 'a' }, spec: { replicas: 2 } }, { fieldManager: 'test' })
  // @ts-expect-error misspelt field
  await pods.create({ spec: { containers: [{ name: 'a', imag: 'a' }] } })
  // @ts-expect-error missing containers
  await pods.create({ metadata: { name: 'a' }, spec: {} })
  // @ts-expect-error wrong type
  await deployments.apply({ metadata: { name: 'a' }, spec: { replicas: '2' } }, { fieldManager: 'test' })
  // @ts-expect-error an explicit type accepts nothing else
  await kube.resource<Gizmo>('a.test/v1', 'gizmos').create({ metadata: {} })
})

test("a service account's token request does not replace the CSI driver's", () => {
  expectTypeOf<keyof ServiceAccountTokenRequest>().toEqualTypeOf<
    'apiVersion' | 'kind' | 'metadata' | 'spec' | 'status'
  >()
  expectTypeOf<keyof TokenRequest>().toEqualTypeOf<'audience' | 'expirationSeconds'>()
})

test('timestamps are strings', async () => {
  expectTypeOf((await pods.get('a')).metadata?.creationTimestamp).toEqualTypeOf<string | undefined>()
  expectTypeOf<PodCondition['lastProbeTime']>().toEqualTypeOf<string | null | undefined>()
})

test('Wire converts the models of client-node', async () => {
  const pod = await kube.resource<Wire<k8s.V1Pod>>('v1', 'pods').get('a')
  expectTypeOf(pod.metadata?.creationTimestamp).toEqualTypeOf<string | undefined>()
  expectTypeOf(pod.status?.conditions?.[0]?.lastProbeTime).toEqualTypeOf<string | null | undefined>()
  expectTypeOf<Wire<k8s1.V1LeaseSpec>['renewTime']>().toEqualTypeOf<string | null | undefined>()
  expectTypeOf<keyof Wire<k8s.V1NetworkPolicyIngressRule>>().toEqualTypeOf<'from' | 'ports'>()
  expectTypeOf<'$ref' | 'x-kubernetes-list-type'>().toExtend<keyof Wire<k8s.V1JSONSchemaProps>>()
  expectTypeOf<'schema'>().toExtend<keyof Wire<k8s.V1CustomResourceDefinitionVersion>>()
})

test('registered types are inferred, and override built-in ones', async () => {
  expectTypeOf(await (await kube.kind('types.test/v1', 'Gizmo')).get('a')).toEqualTypeOf<Stored<Gizmo>>()
  expectTypeOf(await kube.resource('types.test/v1', 'gizmos').get('a')).toEqualTypeOf<Stored<Gizmo>>()
  expectTypeOf(
    await kube.apply({ apiVersion: 'types.test/v1', kind: 'Gizmo' }, { fieldManager: 'test' }),
  ).toEqualTypeOf<Stored<Gizmo>[]>()
  expectTypeOf(await kube.resource('v1', 'componentstatuses').get('a')).toEqualTypeOf<Stored<Gizmo>>()
})

test("a resource's apply needs a fieldManager", async () => {
  const pods = kube.resource('v1', 'pods')
  // @ts-expect-error -- the options are missing
  await pods.apply({ metadata: { name: 'a' } })
  // @ts-expect-error -- fieldManager is missing
  await pods.status.apply({ metadata: { name: 'a' } }, { force: true })
})
