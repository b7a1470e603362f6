import { expectTypeOf, test } from 'vitest'
import { Controller, Informer, KubeCache, KubeClient, type MergePatch, waitForRollout } from '../../src/index.ts'
import { useLiveList } from '../../src/react.ts'
import type { Deployment } from '../../src/types.ts'

const kube = new KubeClient({ baseURL: 'https://kube.test' })
const deployments = kube.resource('apps/v1', 'deployments', { namespace: 'default' })
const view = new KubeCache().of(deployments)

test('results have a name', async () => {
  expectTypeOf((await deployments.get('a')).metadata.name).toBeString()
  expectTypeOf((await deployments.list().all()).items[0]!.metadata.name).toBeString()
  expectTypeOf((await deployments.status.patch('a', { status: {} })).metadata.name).toBeString()
  expectTypeOf((await waitForRollout(deployments, 'a')).metadata.name).toBeString()
  expectTypeOf((await view.list())[0]!.metadata.name).toBeString()
  expectTypeOf(useLiveList(view).items![0]!.metadata.name).toBeString()
  new Informer(deployments).on('add', ({ metadata }) => expectTypeOf(metadata.name).toBeString())
  return new Controller({ for: view, reconcile: async ({ metadata }) => void expectTypeOf(metadata.name).toBeString() })
})

test('a copy can drop the uid and the version', async () => {
  const copy = await deployments.get('a')
  delete copy.metadata.uid
  delete copy.metadata.resourceVersion
  expectTypeOf(deployments.create).toBeCallableWith(copy)
})

test('a patch is checked against the type', async () => {
  // @ts-expect-error a typo
  await deployments.patch('a', { spec: { replica: 3 } })
  // @ts-expect-error the wrong depth
  await deployments.scale.patch('a', { replicas: 3 })
  const patch: MergePatch<Deployment> = {
    metadata: { labels: { old: null } },
    spec: { strategy: { $retainKeys: ['type'] } },
  }
  const pod = { '$setElementOrder/containers': [{ name: 'a' }] }
  await deployments.patch('a', { spec: { template: { spec: pod } } }, 'strategic')
  await deployments.patch('a', { metadata: { '$deleteFromPrimitiveList/finalizers': ['a/b'] } }, 'strategic')
  for (const each of [patch, '{}', [{ op: 'remove', path: '/spec' }]]) await deployments.patch('a', each)
  expectTypeOf(deployments.patch('a', JSON.parse('{}') as unknown)).resolves.toHaveProperty('spec')
})

test('an unregistered kind accepts any top-level field', async () => {
  const widgets = kube.resource('example.com/v1', 'unknowns')
  await widgets.patch('a', { size: 1 })
  expectTypeOf(widgets.create({ metadata: { name: 'a' }, size: 1 })).resolves.toHaveProperty('metadata')
})
