import type { KubeServerOptions } from '@freshread/mock-server'
import { describe, expect, it } from 'vitest'
import { FreshReadSession, Informer } from '../index.ts'
import { listQuery } from '../integrations/tanstack/tanstack-query.ts'
import { isInShard, parseShardSelector } from '../api/values/shard-selector.ts'
import { WEB, labelled, namesOf, setUpCache } from '../../test/support/clusters/cache-setup.ts'
import { type ConfigMap, clientOf } from '../../test/support/kube.ts'

const HALF = '0x8000000000000000'
const LOWER = { shardSelector: `shardRange(object.metadata.uid, '0x0000000000000000', '${HALF}')` }
const UPPER = { shardSelector: `shardRange(object.metadata.uid, '${HALF}', '0x10000000000000000')` }
const LOWER_NAMESPACES = { shardSelector: LOWER.shardSelector.replace('uid', 'namespace') }

const isLower = ({ metadata }: ConfigMap): boolean => isInShard(parseShardSelector(LOWER.shardSelector), metadata)

describe.each<[string, KubeServerOptions, boolean]>([
  ['shards', { featureGates: { ShardedListAndWatch: true } }, false],
  ['shards by default', { emulatedVersion: '1.38' }, false],
  ['ignores shardSelector', {}, true],
  ['predates shardSelector', { emulatedVersion: '1.31' }, true],
])('on a server that %s', (_, options, ignores) => {
  /** The lower shard has `low-1` and `low-2`, and the upper one `high-1` and `high-2`. */
  async function setUp() {
    const setup = await setUpCache(options)
    const { run, others, cluster } = setup
    /** Uids are random, so this creates the object until it is in the shard that its name gives. */
    const create = async (name: string, resource = others, wantsLower = name.startsWith('low')): Promise<ConfigMap> => {
      const created = await run(resource.create(labelled(name)))
      if (isLower(created) === wantsLower) return created
      await run(resource.delete(name))
      return create(name, resource, wantsLower)
    }
    for (const name of ['high-1', 'high-2', 'low-1', 'low-2']) await create(name)
    const warnings: string[] = []
    const kube = clientOf(cluster, { warn: (message) => warnings.push(message) })
    const warned = kube.resource<ConfigMap>('v1', 'configmaps', { namespace: 'default' })
    const remaining = async () => namesOf((await run(others.list().all())).items)
    return { ...setup, create, warned, warnings, remaining }
  }
  const expectedWarnings = ignores ? [expect.stringMatching(/ignores "shardSelector" for configmaps/)] : []

  it('lists one shard, and warns once if the server sends more', async () => {
    const { warned, warnings, run } = await setUp()
    const lower = await run(warned.list({ ...WEB, ...LOWER }).all())
    expect(namesOf(lower.items)).toEqual(['low-1', 'low-2'])
    expect(lower.metadata.shardInfo).toEqual(ignores ? undefined : { selector: LOWER.shardSelector })
    const upper = await run(warned.list({ ...UPPER, limit: 1, metadataOnly: true }).all())
    expect(namesOf(upper.items)).toEqual(['high-1', 'high-2'])
    expect(warnings).toEqual(expectedWarnings)
  })

  it.each([true, false])('follows one shard with an informer, with watchList %s', async (watchList) => {
    const { warned, warnings, others, run } = await setUp()
    const informer = new Informer(warned, { ...WEB, ...LOWER, watchList }).start()
    await run(informer.whenSynced())
    const updated: unknown[] = []
    const second = new Promise((resolve) =>
      informer.on('update', ({ metadata }) => resolve(updated.push(metadata.name))),
    )
    for (const name of ['high-1', 'low-1']) await run(others.patch(name, { data: { n: '1' } }))
    await run(second)
    informer.stop()
    expect([namesOf(informer.store.list()), updated]).toEqual([['low-1', 'low-2'], ['low-1']])
    expect(warnings).toEqual(expectedWarnings)
  })

  it('deletes only the selected objects of the shard', async () => {
    const { maps, others, run, remaining } = await setUp()
    await run(others.patch('low-2', labelled('low-2', 'db')))
    await run(maps.deleteCollection({ ...LOWER, dryRun: 'All' }))
    expect(await remaining()).toHaveLength(4)
    expect(namesOf((await run(maps.deleteCollection({ ...WEB, ...LOWER }))).items)).toEqual(['low-1'])
    expect(await remaining()).toEqual(['high-1', 'high-2', 'low-2'])
    await expect(run(maps.in('').deleteCollection(LOWER))).rejects.toThrow('A namespace is required')
  })

  it('does not delete an object of another shard that replaces a listed one', async () => {
    const { maps, others, run, cluster, create, remaining } = await setUp()
    let release: (() => void) | undefined
    const listed = new Promise<void>((onListed) => {
      cluster.instead.push(async (request) => {
        const response = await cluster.kube.fetch(request)
        onListed()
        await new Promise<void>((resolve) => (release = resolve))
        return response
      })
    })
    const deletion = maps.deleteCollection({ ...WEB, ...LOWER })
    await run(listed)
    await run(others.delete('low-1'))
    await create('low-1', others, false)
    release!()
    expect(namesOf((await run(deletion)).items)).toEqual(['low-2'])
    expect(await remaining()).toEqual(['high-1', 'high-2', 'low-1'])
  })

  it('serves each shard from its own view, which reflects writes without a request', async () => {
    const { cache, maps, run, reads, control, create } = await setUp()
    const [lower, upper] = [cache.of(maps, LOWER), cache.of(maps, UPPER)]
    await run(Promise.all([lower.waitForSession(), upper.waitForSession()]))
    control.lag(200)
    await create('low-3', maps)
    await run(maps.delete('low-1'))
    await create('low-1', maps, false)
    expect(namesOf(await run(lower.list()))).toEqual(['low-2', 'low-3'])
    expect(namesOf(await run(upper.list()))).toEqual(['high-1', 'high-2', 'low-1'])
    control.freeze()
    await run(maps.patch('high-1', { data: { n: '1' } }))
    expect(await lower.get('high-1')).toBeUndefined()
    expect([cache.stats().fromServer, reads.includes('get')]).toEqual([0, false])
  })

  it('returns only the shard when a read goes to the server, also for a token', async () => {
    const { cache, maps, others, run, control, create } = await setUp()
    const lower = cache.of(maps, LOWER)
    await run(lower.waitForSession())
    control.lag(1500)
    for (const name of ['high-3', 'low-3']) await create(name)
    const session = new FreshReadSession().fromToken(others.client.session.toToken())
    const reads = [lower.get('high-3', { session }), lower.get('low-3', { session }), lower.list({ session })] as const
    const [high, low, listed] = await run(Promise.all(reads))
    expect([high, low?.metadata.name, namesOf(listed)]).toEqual([undefined, 'low-3', ['low-1', 'low-2', 'low-3']])
    expect(cache.stats().fromServer).toBeGreaterThan(0)
  })

  it('does not treat a list with a shardSelector as a list of all objects', async () => {
    const { cache, cluster, maps, others, run, control } = await setUp()
    const all = cache.of(maps)
    await run(all.waitForSession())
    await run(cache.of(maps, UPPER).waitForSession())
    control.lag(500)
    await run(others.delete('low-1'))
    await run(others.create(labelled('marker', 'db')))
    await run(others.delete('marker'))
    await run(maps.list(LOWER).all())
    expect(namesOf(await run(all.list()))).toEqual(['high-1', 'high-2', 'low-2'])
    // The version of this list is one that no event of ConfigMaps carries.
    await run(
      clientOf(cluster)
        .resource('v1', 'secrets', { namespace: 'default' })
        .create({ metadata: { name: 's' } }),
    )
    await run(maps.list(LOWER).all())
    expect(namesOf(await run(all.list()))).toEqual(['high-1', 'high-2', 'low-2'])
    expect(namesOf(await run(cache.of(maps, UPPER).list()))).toEqual(['high-1', 'high-2'])
    expect(cache.stats().fromServer).toBe(0)
  })

  it('shards by namespace, and narrows a cached list in memory', async () => {
    const { cache, kube, maps, run } = await setUp()
    const view = cache.of(maps.in(''), { ...WEB, ...LOWER_NAMESPACES })
    for (const name of ['a-shard', 'b-shard']) {
      await run(kube.resource('v1', 'namespaces').create({ metadata: { name } }))
      await run(maps.in(name).create(labelled(`in-${name}`)))
      expect(namesOf(await run(view.list()))).toEqual(['in-a-shard'])
    }
    expect(namesOf(await run(cache.of(maps).list(UPPER)))).toEqual(['high-1', 'high-2'])
  })
})

describe('shardSelector', () => {
  it.each([' ', 'shardRange(object.metadata.uid, 0, 1)', []])('rejects %j before any request', async (invalid) => {
    const { cache, maps, cluster } = await setUpCache()
    const options = { shardSelector: invalid as string }
    const calls = [
      () => maps.list(options).all(),
      () => maps.watch(options).next(),
      () => maps.deleteCollection(options),
      () => new Informer(maps, options),
      () => cache.of(maps, options),
      () => cache.of(maps).list(options),
    ]
    for (const call of calls) await expect((async () => call())()).rejects.toThrow(/shard ?selector/i)
    expect(cluster.sent).toEqual([])
  })

  it('is part of a query key', async () => {
    const { maps } = await setUpCache()
    expect(listQuery(maps, LOWER).queryKey).not.toEqual(listQuery(maps, UPPER).queryKey)
  })
})
