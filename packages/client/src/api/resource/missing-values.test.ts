// An unset variable must not widen a call. Each table has every entry point that accepts the value.
import { KubeConfig } from '@kubernetes/client-node'
import { serve } from '@freshread/mock-server/http'
import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import { configMap, namespace, setUpDeployment } from '../../../test/support/clusters/deploy-setup.ts'
import { makeKubeClient } from '../../client-node.ts'
import { defineResource } from '../../extension.ts'
import { KubeCache, type KubeClient, deleteManifests, diffManifests, listTable, waitForDeletion } from '../../index.ts'
import { listQuery, objectQuery } from '../../tanstack-query.ts'

const Site = defineResource({
  group: 'example.com',
  kind: 'Site',
  plural: 'sites',
  versions: { v1: { spec: z.object({}) } },
})
const MANAGER = { fieldManager: 'test' }
const secrets = (kube: KubeClient) => kube.resource('v1', 'secrets')

describe.each<
  [
    string,
    (
      kube: KubeClient,
      namespace: never,
    ) => Promise<{ namespace: string | undefined }> | { namespace: string | undefined },
  ]
>([
  ['resource()', (kube, value) => kube.resource('v1', 'secrets', { namespace: value })],
  ['kind()', (kube, value) => kube.kind('v1', 'Secret', { namespace: value })],
  ['with()', (kube, value) => kube.with({ namespace: value })],
  ['in()', (kube, value) => secrets(kube).in(value)],
  ['in() after kind()', async (kube, value) => (await kube.kind('v1', 'Secret')).in(value)],
  [
    'in() of a custom resource with a namespace',
    (kube, value) => kube.resource('example.com/v1', 'sites').in('a').in(value),
  ],
  ["a defined resource's client()", (kube, value) => Site.client(kube, { namespace: value })],
  ["in() of a defined resource's client", (kube, value) => Site.client(kube).in(value)],
])('%s', (_, open) => {
  it.each([undefined, null])('refuses the namespace %s', async (value) => {
    const { kube } = setUpDeployment()
    await expect(async () => open(kube, value as never)).rejects.toThrow(/namespace.*(undefined|null)/)
  })

  it('inherits the namespace of with() in place of undefined', async () => {
    const tenant = setUpDeployment().kube.with({ namespace: 'tenant' })
    expect((await open(tenant, undefined as never)).namespace).toBe('tenant')
  })

  it("accepts '' for all namespaces", async () => {
    expect((await open(setUpDeployment().kube, '' as never)).namespace).toBe('')
  })
})

it('accepts a missing namespace for a resource that is not known to be namespaced', async () => {
  const { kube } = setUpDeployment()
  expect(kube.resource('v1', 'nodes').in(undefined as never).namespace).toBe('')
  expect(kube.resource('example.com/v1', 'sites').in(undefined as never).namespace).toBe('')
  expect((await kube.kind('v1', 'Node', { namespace: undefined as never })).namespace).toBe('')
})

describe.each<[string, (kube: KubeClient, input: object[]) => Promise<unknown>]>([
  ['apply', (kube, input) => kube.apply(input, MANAGER)],
  ['apply with prune', (kube, input) => kube.apply(input, { ...MANAGER, prune: { applySet: 'shop' } })],
  ['diffManifests', (kube, input) => diffManifests(kube, input, MANAGER)],
])('%s of a client from with({ namespace })', (name, call) => {
  const [FOR_DEFAULT, ADD_ON] = [configMap('a', { namespace: 'default' }), configMap('b', { namespace: 'kube-system' })]

  it.each([[[FOR_DEFAULT]], [[ADD_ON, FOR_DEFAULT]]])('refuses manifests for another namespace (%#)', async (input) => {
    const { kube, failure, writes } = setUpDeployment()
    const { message } = await failure(call(kube.with({ namespace: 'staging' }), input))
    // With `prune`, the objects' namespace would start a new ApplySet.
    expect(message).toContain(`pass namespace: '${name.includes('prune') ? 'staging' : 'default'}'`)
    expect(writes()).toEqual([])
  })

  it('accepts objects in kube-system', async () => {
    const { kube, run } = setUpDeployment()
    expect(await run(call(kube.with({ namespace: 'default' }), [ADD_ON]))).toHaveLength(1)
  })
})

it("makeKubeClient puts a manifest without a namespace in the context's", async () => {
  await using served = await serve({ port: 0, tls: true })
  const config = new KubeConfig()
  config.loadFromString(served.kubeconfig)
  Object.assign(config.getContextObject(config.getCurrentContext())!, { namespace: 'shop' })
  await using kube = makeKubeClient(config)
  await kube.apply([namespace('shop'), configMap('a'), configMap('a', { namespace: 'default' })], MANAGER)
  await deleteManifests(kube, configMap('a'))
  const { items } = await (await kube.kind('v1', 'ConfigMap')).list({ fieldSelector: 'metadata.name=a' }).all()
  expect(items.map(({ metadata }) => metadata.namespace)).toEqual(['default'])
})

it.each<[string, (kube: KubeClient, selection: object) => unknown]>([
  ['list', (kube, selection) => secrets(kube).list(selection).all()],
  ['watch', (kube, selection) => secrets(kube).watch(selection).next()],
  ['listTable', (kube, selection) => listTable(secrets(kube), selection).all()],
  ['deleteCollection', (kube, selection) => secrets(kube).in('default').deleteCollection(selection)],
  ['request', (kube, selection) => kube.request({ method: 'GET', path: '/api/v1/secrets', query: selection as {} })],
  ['listQuery', (kube, selection) => listQuery(secrets(kube), selection).queryFn({} as never)],
  ['a view', (kube, selection) => new KubeCache().of(secrets(kube), selection).list()],
])('%s refuses labelSelector: null', async (_, call) => {
  const { kube, sent } = setUpDeployment()
  await expect(async () => call(kube, { labelSelector: null })).rejects.toThrow(/labelSelector.*null/)
  expect(sent).toEqual([])
})

it('objectQuery refuses a namespace, which it would drop', () => {
  const query = objectQuery as (...args: unknown[]) => unknown
  expect(() => query(secrets(setUpDeployment().kube), 'a', { namespace: 'shop' })).toThrow('resource.in(namespace)')
})

it('waitForDeletion treats an empty uid as none', async () => {
  const { kube, run, failure } = setUpDeployment()
  await run(kube.apply(configMap('a'), MANAGER))
  const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
  expect(await failure(waitForDeletion(maps, 'a', { uid: '', timeoutMs: 500 }))).toMatchObject({ name: 'TimeoutError' })
})
