// Inputs that TypeScript rejects, but that are easy to write in JavaScript.
import { describe, expect, it, onTestFinished } from 'vitest'
import {
  CacheDelegator,
  Cacher,
  createResourceStorage,
  FeatureGates,
  MemoryKV,
  SelectionPredicate,
  Store,
} from '../index.ts'
import { FakeClock, LaggedKV } from '../testing.ts'

const pods = { groupResource: { group: '', resource: 'pods' }, resourcePrefix: '/pods' }
const pod = (name: string) => ({ apiVersion: 'v1', kind: 'Pod', metadata: { name, labels: { app: name } } })
const listOptions = (changes: object) => ({
  resourceVersion: '',
  resourceVersionMatch: '',
  predicate: new SelectionPredicate(),
  recursive: true,
  ...changes,
})

function closeLater<T extends { close(): Promise<void> }>(value: T): T {
  onTestFinished(() => value.close())
  return value
}

function optionsWith(changes: object): never {
  return { ...pods, kv: closeLater(new MemoryKV()), ...changes } as never
}

function cacherOptionsWith(changes: object): never {
  return { ...pods, storage: new Store(optionsWith({})), ...changes } as never
}

async function readyStorage(changes: object = {}) {
  const resource = closeLater(createResourceStorage(optionsWith(changes)))
  await resource.ready()
  return resource.storage
}

describe('clocks', () => {
  it('LaggedKV uses the system clock by default', async () => {
    const kv = closeLater(new LaggedKV(new MemoryKV()))
    const storage = await readyStorage({ kv })
    kv.lag(1)
    await storage.create('/pods/a', pod('a'))
    expect((await storage.getList('/pods/', listOptions({}))).items).toHaveLength(1)
  })

  it('LaggedKV throws if it is given { clock } instead of a clock', () => {
    const kv = closeLater(new MemoryKV())
    expect(() => new LaggedKV(kv, { clock: new FakeClock() } as never)).toThrow('write new LaggedKV(kv, clock)')
  })

  it('MemoryKV throws if it is given a clock instead of { clock }', () => {
    expect(() => new MemoryKV(new FakeClock() as never)).toThrow('write new MemoryKV({ clock })')
  })
})

it.each([
  [{ WatchList: false }, 'write new FeatureGates({ overrides: { WatchList: … } })'],
  [new FeatureGates(), 'the options are emulatedVersion, overrides'],
  ['WatchList=false', 'options must be an object; the options are emulatedVersion, overrides'],
])('FeatureGates throws for the invalid options %j', (options, remedy) => {
  expect(() => new FeatureGates(options as never)).toThrow(remedy)
})

describe.each([
  ['createResourceStorage', (changes: object) => closeLater(createResourceStorage(optionsWith(changes)))],
  ['CacheDelegator', (changes: object) => closeLater(new CacheDelegator(cacherOptionsWith(changes)))],
  ['Cacher', (changes: object) => closeLater(new Cacher(cacherOptionsWith(changes)))],
])('%s', (_name, create) => {
  it.each([
    [{ blockTimeout: 20 }, 'set tuning.blockTimeout'],
    [{ tuning: { capacity: 200 } }, 'set tuning.history.capacity'],
    [{ tuning: { history: { pageSize: 5 } } }, 'set tuning.pageSize'],
    [{ tuning: { blockTimeoutMs: 20 } }, '"blockTimeoutMs"; the options are blockTimeout, '],
    [{ emulatedVersion: '1.30' }, 'new FeatureGates({ emulatedVersion: … })'],
    [{ WatchList: false }, 'overrides: { WatchList: … }'],
  ])('throws for the unknown or misplaced option in %j', (options, remedy) => {
    expect(() => create(options)).toThrow(remedy)
  })

  it.each([{ WatchList: false }, 'WatchList=false'])(
    'rejects featureGates: %j, and suggests new FeatureGates()',
    (featureGates) => {
      expect(() => create({ featureGates })).toThrow('new FeatureGates({ overrides:')
    },
  )
})

it('CacheDelegator works without getAttributes', async () => {
  const storage = closeLater(new CacheDelegator(cacherOptionsWith({})))
  await storage.cacher.ready.wait()
  const resourceVersion = String((await storage.create('/pods/a', pod('a'))).resourceVersion)
  expect((await storage.getList('/pods/', listOptions({ resourceVersion }))).items).toHaveLength(1)
})

describe.each([true, false])('with watchCache: %s', (watchCache) => {
  it('rejects a numeric resourceVersion, and suggests String(resourceVersion)', async () => {
    const storage = await readyStorage({ watchCache })
    const { resourceVersion } = await storage.create('/pods/a', pod('a'))
    const numeric = { resourceVersion } as never
    const options = listOptions(numeric)
    const remedy = 'String(resourceVersion)'
    await expect(storage.getList('/pods/', options)).rejects.toThrow(remedy)
    await expect(storage.watch('/pods/', options)).rejects.toThrow(remedy)
    await expect(storage.get('/pods/a', numeric)).rejects.toThrow(remedy)
    await expect(storage.delete('/pods/a', { preconditions: numeric })).rejects.toThrow(remedy)
  })

  it.each([undefined, { resourceVersion: '0' }])(
    'rejects the incomplete list options %j, and shows a complete example',
    async (options) => {
      const storage = await readyStorage({ watchCache })
      await expect(storage.getList('/pods/', options as never)).rejects.toThrow('predicate: new SelectionPredicate()')
    },
  )

  it.each([{ label: 'app=b' }, { field: 'metadata.name=b' }])(
    'filters a list by a selector that is given as a string: %j',
    async (selectors) => {
      const storage = await readyStorage({ watchCache })
      for (const name of ['a', 'b']) await storage.create(`/pods/${name}`, pod(name))
      const predicate = new SelectionPredicate(selectors as never)
      expect((await storage.getList('/pods/', listOptions({ predicate }))).items).toMatchObject([{ key: '/pods/b' }])
    },
  )
})
