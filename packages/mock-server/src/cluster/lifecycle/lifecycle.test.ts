import type { KubeObject } from '@freshread/client'
import { describe, expect, onTestFinished, test } from 'vitest'
import { plainPod, startCluster } from '../../../test/cluster.ts'
import { createKubeServer } from '../../index.ts'
import { crd as baseCrd, configMap } from '../../../../../test/support/objects.ts'

const HOLD = { finalizers: ['example.com/hold'] }
const RELEASE = { metadata: { finalizers: null } }
const ownedBy = (...owners: KubeObject[]) => ({
  ownerReferences: owners.map(({ apiVersion = '', kind = '', metadata: { name = '', uid = '' } = {} }) => ({
    apiVersion,
    kind,
    name,
    uid,
    blockOwnerDeletion: true,
  })),
})
const crd = baseCrd('Widget', { versions: [{ schema: { openAPIV3Schema: { type: 'object' } } }] })

async function collectorAlone() {
  const cluster = await startCluster(false, { controllers: ['garbagecollector'] })
  const maps = cluster.api('configmaps')
  const names = async (resource = 'configmaps') => {
    await cluster.settled()
    return (await cluster.list(resource)).map(({ metadata }) => metadata.name)
  }
  return { ...cluster, maps, names, create: (name: string, metadata = {}) => maps.create(configMap(name, metadata)) }
}

describe('garbage collection', () => {
  test('cascades in the background, and keeps an object that has another owner', async () => {
    const { maps, create, names } = await collectorAlone()
    const [a, b] = [await create('a'), await create('b')]
    await create('grandchild', ownedBy(await create('child', ownedBy(a))))
    await create('shared', ownedBy(a, b))
    await maps.delete('a')
    expect(await names()).toEqual(['b', 'shared'])
    expect((await maps.get('shared')).metadata).toMatchObject(ownedBy(b))
    expect(await names('nodes')).toEqual([])
  })

  test('keeps an owner during Foreground deletion until its dependents are gone', async () => {
    const { maps, create, names } = await collectorAlone()
    await create('c', { ...HOLD, ...ownedBy(await create('b', ownedBy(await create('a')))) })
    await maps.delete('a', { propagationPolicy: 'Foreground' })
    expect(await names()).toEqual(['a', 'b', 'c'])
    await maps.patch('c', RELEASE)
    expect(await names()).toEqual([])
  })

  test('completes the Foreground deletion of two objects that own each other', async () => {
    const { maps, create, names } = await collectorAlone()
    await maps.patch('a', { metadata: ownedBy(await create('b', ownedBy(await create('a')))) }, 'merge')
    await maps.delete('a', { propagationPolicy: 'Foreground' })
    expect(await names()).toEqual([])
  })

  test('orphans a dependent even if it is missing from a frozen cache', async () => {
    const { kube, clock, api, maps, create, names } = await collectorAlone()
    kube.control.freeze({ resource: 'secrets' })
    await api('secrets').create({ metadata: { name: 'child', ...ownedBy(await create('a')) } })
    await maps.delete('a', { propagationPolicy: 'Orphan' })
    await clock.step(10)
    kube.control.thaw()
    expect(await names()).toEqual([])
    expect((await api('secrets').get('child')).metadata.ownerReferences).toBeUndefined()
  })

  test.each([false, true])(
    'deletes a dependent only if its owner is deleted, not merely missing from a frozen cache (deleted: %s)',
    async (isDeleted) => {
      const { kube, clock, api, create, names } = await collectorAlone()
      kube.control.freeze({ resource: 'secrets' })
      await create('child', ownedBy(await api('secrets').create({ metadata: { name: 'owner' } })))
      await clock.step(10)
      if (isDeleted) await api('secrets').delete('owner')
      kube.control.thaw()
      expect(await names()).toEqual(isDeleted ? [] : ['child'])
    },
  )

  test('handles custom resources as owners and dependents, even after their CRD is deleted and recreated', async () => {
    const { kube, client, maps, create, names } = await collectorAlone()
    const widgets = client.resource('example.com/v1', 'widgets', { namespace: 'default' })
    await create('early', ownedBy({ apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'x', uid: '1' } }))
    expect(await names()).toEqual(['early'])
    for (let round = 0; round < 2; round++) {
      await kube.load(crd)
      await widgets.create({ metadata: { name: 'owned', ...ownedBy(await create('a')) } })
      await create('child', ownedBy(await widgets.create({ metadata: { name: 'owner' } })))
      await maps.delete('a')
      expect([await names('widgets.example.com'), await names()]).toEqual([['owner'], ['child']])
      await client.resource(crd.apiVersion, 'customresourcedefinitions').delete(crd.metadata.name)
      expect(await names()).toEqual([])
    }
  })

  test.each(['Background', 'Foreground'] as const)(
    'deletes the dependents of a deleted built-in FlowSchema (%s)',
    async (propagationPolicy) => {
      const { client, create, names } = await collectorAlone()
      const schemas = client.resource('flowcontrol.apiserver.k8s.io/v1', 'flowschemas')
      await create('child', ownedBy(await schemas.get('probes')))
      expect(await names()).toEqual(['child'])
      await schemas.delete('probes', { propagationPolicy })
      expect(await names()).toEqual([])
      expect(await names('flowschemas')).not.toContain('probes')
    },
  )

  test('does not watch a resource that has only built-in objects until the first write to that resource', async () => {
    const { kube, client, settled } = await startCluster({ visibleTraffic: true })
    const watches = () => kube.journal.entries({ verb: 'watch', resource: 'priorityclasses' })
    expect(watches()).toHaveLength(0)
    await client.resource('scheduling.k8s.io/v1', 'priorityclasses').create({ metadata: { name: 'new' } })
    await settled()
    expect(watches()).toHaveLength(1)
  })

  test('deletes a restored object with a missing owner, even if its revision predates the built-in objects', async () => {
    const source = createKubeServer()
    onTestFinished(() => source.close())
    const owner = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'gone', uid: '1' } }
    const metadata = { name: 'child', ...ownedBy(owner) }
    await source.load({ apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass', metadata, provisioner: 'a' })
    // The RBAC policy gives this server more initial objects.
    const target = await startCluster(false, { controllers: ['garbagecollector'], authorize: 'rbac' })
    await target.kube.control.restore(source.control.snapshot())
    await target.settled()
    expect(await target.list('storageclasses')).toEqual([])
  })

  test('keeps dependents that come before their owner in the same load()', async () => {
    const { kube, names } = await collectorAlone()
    const owner = configMap('owner', { uid: 'owner' })
    const children = Array.from({ length: 30 }, (_, i) => configMap(`c${i}`, { uid: `c${i}`, ...ownedBy(owner) }))
    await kube.load([...children, owner])
    expect(await names()).toHaveLength(31)
  })
})

test.each([true, false])('empties a namespace, pods first, and reports what remains (cluster: %s)', async (cluster) => {
  const { kube, api, settled } = await startCluster(cluster, { controllers: ['namespace', 'garbagecollector'] })
  const inTeam = { namespace: 'team' }
  const widget = { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'w', ...inTeam } }
  await kube.load([
    crd,
    widget,
    configMap('c', inTeam),
    plainPod('p', { schedulerName: 'none' }, { ...inTeam, ...HOLD }),
  ])
  await api('namespaces').delete('team')
  await settled()
  expect((await api('namespaces').get('team')).status.conditions.slice(3)).toMatchObject([
    { message: 'Some resources are remaining: pods. has 1 resource instances' },
    { message: 'Some content in the namespace has finalizers remaining: example.com/hold in 1 resource instances' },
  ])
  await expect(api('configmaps', 'team').get('c')).resolves.toBeDefined()
  await api('pods', 'team').patch('p', RELEASE)
  await settled()
  expect((await kube.dump()).filter(({ metadata }) => (metadata.namespace ?? metadata.name) === 'team')).toEqual([])
})

test('without a cluster, terminates a namespace while the caches are frozen', async () => {
  const { kube, api, clock } = await startCluster(false, { controllers: ['namespace', 'garbagecollector'] })
  await kube.load(configMap('c', { namespace: 'team' }))
  kube.control.freeze()
  await api('namespaces').delete('team')
  await clock.step(0)
  expect((await kube.dump('namespaces')).map(({ metadata }) => metadata.name)).not.toContain('team')
})
