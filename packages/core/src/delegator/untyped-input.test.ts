// Inputs that TypeScript rejects, but that are easy to write in JavaScript.
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { expectWarning } from '../../../../test/setup/warnings.ts'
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
  const kv = closeLater(new MemoryKV())
  return { ...pods, kv, storage: new Store({ ...pods, kv }), ...changes } as never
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

  it('LaggedKV warns if it is given { clock } instead of a clock', async () => {
    expectWarning('new LaggedKV(kv, clock)')
    const kv = closeLater(new LaggedKV(new MemoryKV(), { clock: new FakeClock() } as never))
    const storage = await readyStorage({ kv })
    kv.freeze()
    await storage.create('/pods/a', pod('a'))
    await expect.poll(() => kv.pending).toBe(1)
  })

  it('MemoryKV warns if it is given a clock instead of { clock }', () => {
    expectWarning('new MemoryKV({ clock })')
    closeLater(new MemoryKV(new FakeClock() as never))
  })
})

it.each([
  [{ WatchList: false }, 'new FeatureGates({ overrides: { WatchList: … } })'],
  [{ featureGates: { WatchList: false } }, 'featureGates. Its options are emulatedVersion and overrides'],
  ['WatchList=false', 'ignores its argument'],
])('FeatureGates warns about the invalid options %j, and keeps its defaults', (options, warning) => {
  expectWarning(warning)
  expect(new FeatureGates(options as never).enabled('WatchList')).toBe(true)
})

describe.each([
  ['createResourceStorage', (changes: object) => closeLater(createResourceStorage(optionsWith(changes)))],
  ['CacheDelegator', (changes: object) => closeLater(new CacheDelegator(optionsWith(changes)))],
  ['Cacher', (changes: object) => closeLater(new Cacher(optionsWith(changes)))],
])('%s', (_name, create) => {
  it.each([
    [{ blockTimeout: 20 }, 'Set tuning.blockTimeout'],
    [{ tuning: { capacity: 200 } }, 'Set tuning.history.capacity'],
    [{ tuning: { history: { pageSize: 5 } } }, 'Set tuning.pageSize'],
    [{ tuning: { blockTimeoutMs: 20 } }, 'blockTimeoutMs. Its options are blockTimeout, '],
    [{ emulatedVersion: '1.30' }, 'new FeatureGates({ emulatedVersion: … })'],
    [{ WatchList: false }, 'overrides: { WatchList: … }'],
  ])('warns once about the unknown or misplaced option in %j', (options, warning) => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
    onTestFinished(() => warn.mockRestore())
    create(options)
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining(warning))
  })

  it.each([{ WatchList: false }, 'WatchList=false'])(
    'rejects featureGates: %j, and suggests new FeatureGates()',
    (featureGates) => {
      expect(() => create({ featureGates })).toThrow('new FeatureGates({ overrides:')
    },
  )
})

it('CacheDelegator works without getAttributes', async () => {
  const storage = closeLater(new CacheDelegator(optionsWith({})))
  await storage.cacher.ready.wait()
  const resourceVersion = String((await storage.create('/pods/a', pod('a'))).resourceVersion)
  expect((await storage.getList('/pods/', listOptions({ resourceVersion }))).items).toHaveLength(1)
})

describe.each([true, false])('with watchCache: %s', (watchCache) => {
  it('rejects a numeric resourceVersion, and suggests String(resourceVersion)', async () => {
    const storage = await readyStorage({ watchCache })
    const { resourceVersion } = await storage.create('/pods/a', pod('a'))
    const options = listOptions({ resourceVersion })
    const remedy = 'String(resourceVersion)'
    await expect(storage.getList('/pods/', options)).rejects.toThrow(remedy)
    await expect(storage.watch('/pods/', options)).rejects.toThrow(remedy)
    await expect(storage.get('/pods/a', options)).rejects.toThrow(remedy)
    await expect(storage.delete('/pods/a', { preconditions: options })).rejects.toThrow(remedy)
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

it.each(['label', 'field'])('SelectionPredicate warns about the option %sSelector', (name) => {
  expectWarning(`Name it ${name}.`)
  expect(new SelectionPredicate({ [`${name}Selector`]: 'a=b' }).empty).toBe(true)
})
