import { afterEach, beforeEach, expect, it } from 'vitest'
import { widgetDefinition } from '../../../mock-server/test/widgets.ts'
import { type Cluster, settle, startCluster } from '../../test/cluster.ts'
import { clientOf } from '../../test/kube.ts'
import type { KubeClient } from './kube-client.ts'
import { isNotFound } from './kube-error.ts'
import type { KubeObject } from '../protocol/kube-types.ts'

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

it('finds a custom resource that came later, and fills in what its objects lack', async () => {
  await expect(run(kube.kind('example.com/v1', 'Widget'))).rejects.toThrow('does not serve this API version')
  await run(
    kube.apply(widgetDefinition({ 'x-kubernetes-preserve-unknown-fields': true }, { subresources: { status: {} } })),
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
