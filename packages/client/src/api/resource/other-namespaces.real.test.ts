import { beforeAll, expect, it, vi } from 'vitest'
import { z } from 'zod'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import { defineResource } from '../../extension.ts'
import { KubeCache, KubeClient, listTable } from '../../index.ts'

const server = startTableServer()
const Note = defineResource({
  group: 'tenants.example.com',
  kind: 'Note',
  plural: 'notes',
  versions: { v1: { spec: z.object({}) } },
})
const secretsOf = (kube: KubeClient) => kube.resource('v1', 'secrets')

async function warningsOf(call: (tenant: KubeClient, root: KubeClient) => Promise<unknown>): Promise<string[]> {
  const warn = vi.fn<(message: string) => void>()
  const root = server.client({ warn })
  await call(root.with({ namespace: 'tenant-a' }), root)
  return warn.mock.calls.flat()
}

beforeAll(async () => {
  const objects = ['tenant-a', 'tenant-b'].flatMap((namespace) => [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } },
    { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'key', namespace, labels: { tenant: namespace } } },
    { apiVersion: 'tenants.example.com/v1', kind: 'Note', metadata: { name: 'note', namespace }, spec: {} },
  ])
  await server.client().apply([Note.crd, ...objects], { fieldManager: 'test' })
})

it.each<[string, Parameters<typeof warningsOf>[0]]>([
  ['a list', (tenant) => secretsOf(tenant).list().all()],
  [
    'a list after in(undefined)',
    (tenant) =>
      secretsOf(tenant)
        .in(undefined as never)
        .list()
        .all(),
  ],
  ['a later page', (tenant) => secretsOf(tenant).list({ limit: 1 }).all()],
  ['a table', (tenant) => listTable(secretsOf(tenant)).all()],
  ['a client derived from that one', (tenant) => secretsOf(tenant.with({})).list().all()],
  ['a defined resource', (tenant) => Note.client(tenant).list().all()],
  [
    'the lists of several tenants',
    (tenant, root) =>
      Promise.all([tenant, root.with({ namespace: 'tenant-b' })].map((kube) => secretsOf(kube).list().all())),
  ],
])("warns once of another namespace's objects in %s", async (_, call) => {
  expect(await warningsOf(call)).toEqual([expect.stringMatching(/from outside "tenant-.*\.in\(''\)/)])
})

it.each<[string, Parameters<typeof warningsOf>[0]]>([
  ["in('')", (tenant) => secretsOf(tenant).in('').list().all()],
  ['in() with another namespace', (tenant) => secretsOf(tenant).in('tenant-b').list().all()],
  ["namespace: ''", (tenant) => tenant.resource('v1', 'secrets', { namespace: '' }).list().all()],
  [
    "with({ namespace: '' })",
    (tenant) =>
      secretsOf(tenant.with({ namespace: '' }))
        .list()
        .all(),
  ],
  ['only its own objects', (tenant) => secretsOf(tenant).list({ labelSelector: 'tenant=tenant-a' }).all()],
  ['a selected namespace', (tenant) => secretsOf(tenant).list({ fieldSelector: 'metadata.namespace=tenant-b' }).all()],
  ['a cluster-scoped resource', (tenant) => tenant.resource('v1', 'namespaces').list().all()],
  [
    'a namespace that with() did not set',
    (_, { session }) => {
      const configured = new KubeClient({ ...server.connection, session, namespace: 'tenant-a' })
      return secretsOf(configured.with({})).list().all()
    },
  ],
  [
    'a view that is read by namespace',
    async (tenant) => {
      const cache = new KubeCache()
      await cache.of(secretsOf(tenant)).list({ namespace: 'tenant-a' })
      await cache.close()
    },
  ],
])('does not warn of a list with %s', async (_, call) => {
  expect(await warningsOf(call)).toEqual([])
})

it('still returns every object', async () => {
  const tenant = server.client({ warn() {} }).with({ namespace: 'tenant-a' })
  const { items } = await secretsOf(tenant).list({ labelSelector: 'tenant' }).all()
  expect(items.map(({ metadata }) => metadata?.namespace)).toEqual(['tenant-a', 'tenant-b'])
})
