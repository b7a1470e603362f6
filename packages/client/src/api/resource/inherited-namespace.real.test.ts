import { beforeAll, expect, it } from 'vitest'
import { z } from 'zod'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import { defineResource } from '../../extension.ts'
import { KubeCache, KubeClient, type ResourceClient, listTable } from '../../index.ts'

const server = startTableServer()
const Note = defineResource({
  group: 'tenants.example.com',
  kind: 'Note',
  plural: 'notes',
  versions: { v1: { spec: z.object({}) } },
})
const secretsOf = (kube: KubeClient) => kube.resource('v1', 'secrets')
const tenant = () => server.client().with({ namespace: 'tenant-a' })
const labelSelector = 'tenant'
const missing = { namespace: undefined } as object

async function namespacesIn(resource: ResourceClient): Promise<unknown[]> {
  const { items } = await resource.list({ labelSelector }).all()
  return items.map(({ metadata }) => metadata?.namespace)
}

beforeAll(async () => {
  const objects = ['tenant-a', 'tenant-b'].flatMap((namespace) => [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } },
    { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'key', namespace, labels: { tenant: namespace } } },
    {
      apiVersion: 'tenants.example.com/v1',
      kind: 'Note',
      metadata: { name: 'note', namespace, labels: { tenant: namespace } },
      spec: {},
    },
  ])
  await server.client().apply([Note.crd, ...objects], { fieldManager: 'test' })
})

it.each<[string, () => ResourceClient]>([
  ['resource()', () => secretsOf(tenant())],
  ['an undefined option', () => tenant().resource('v1', 'secrets', missing)],
  ['in(undefined)', () => secretsOf(tenant()).in(undefined as never)],
  ['a derived client', () => secretsOf(tenant().with({}))],
  ['a client derived with an undefined namespace', () => secretsOf(tenant().with(missing))],
  ['a defined resource', () => Note.client(tenant())],
])('%s inherits the namespace of with()', async (_, open) => {
  expect(await namespacesIn(open())).toEqual(['tenant-a'])
})

it.each<[string, () => ResourceClient]>([
  ["in('')", () => secretsOf(tenant()).in('')],
  ["namespace: ''", () => tenant().resource('v1', 'secrets', { namespace: '' })],
  ["with({ namespace: '' })", () => secretsOf(tenant().with({ namespace: '' }))],
  [
    "the constructor's namespace",
    () => secretsOf(new KubeClient({ ...server.connection, namespace: 'tenant-a' }).with({})),
  ],
  ['a defined resource without options', () => Note.client(server.client())],
])('%s covers all namespaces', async (_, open) => {
  expect(await namespacesIn(open())).toEqual(['tenant-a', 'tenant-b'])
})

it('an explicit namespace replaces the inherited one', async () => {
  expect(await namespacesIn(tenant().resource('v1', 'secrets', { namespace: 'tenant-b' }))).toEqual(['tenant-b'])
})

it('a table and a view have only the inherited namespace', async () => {
  expect((await listTable(secretsOf(tenant()), { labelSelector }).all()).rows).toHaveLength(1)
  const cache = new KubeCache()
  expect(await cache.of(secretsOf(tenant()), { labelSelector }).list()).toHaveLength(1)
  await cache.close()
})

it('a cluster-scoped built-in resource inherits nothing, and accepts an undefined namespace', async () => {
  expect(await tenant().resource('v1', 'namespaces').get('tenant-b')).toMatchObject({ kind: 'Namespace' })
  expect(server.client().resource('storage.k8s.io/v1', 'storageclasses', missing).namespace).toBe('')
  expect(tenant().resource('metrics.k8s.io/v1beta1', 'nodes').namespace).toBe('')
})

it('an undefined namespace throws if there is none to inherit', () => {
  const kube = new KubeClient({ ...server.connection, namespace: 'tenant-a' })
  expect(() => kube.resource('v1', 'secrets', missing)).toThrow('KubeClient.resource: option "namespace" is undefined')
  expect(() => kube.with(missing)).toThrow('KubeClient.with: option "namespace" is undefined')
})
