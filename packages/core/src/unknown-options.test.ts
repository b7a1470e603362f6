// Every public function, constructor and method that takes options throws for an unknown one.
import { describe, expect, it, onTestFinished } from 'vitest'
import * as contract from './contract.ts'
import * as etcd from './etcd.ts'
import * as core from './index.ts'
import * as testing from './testing.ts'

const pods = { groupResource: { group: '', resource: 'pods' }, resourcePrefix: '/pods' }
const pod = { metadata: { name: 'a' } }
const list = {
  resourceVersion: '',
  resourceVersionMatch: '',
  predicate: new core.SelectionPredicate(),
  recursive: true,
}
const metric = { name: 'a', help: 'A' }

/** Passes `extra` among otherwise valid options. */
type Call<Target = void> = (extra: object, target: Target) => unknown

function closeLater<T extends { close(): Promise<void> }>(value: T): T {
  onTestFinished(() => value.close())
  return value
}

const newKV = (): core.MemoryKV => closeLater(new core.MemoryKV())
const newStore = (): core.Store => closeLater(new core.Store({ ...pods, kv: newKV() }))
const newResource = (extra: object): core.ResourceStorage =>
  closeLater(core.createResourceStorage({ ...pods, kv: newKV(), ...extra }))
const newCacher = (extra: object): core.Cacher =>
  closeLater(new core.Cacher({ ...pods, storage: newStore(), ...extra }))

/** A name before the first space or dot is an export. */
const CALLS: Readonly<Record<string, Call>> = {
  createResourceStorage: newResource,
  'createResourceStorage without a cache, tuning': (extra) => newResource({ watchCache: false, tuning: extra }),
  'createResourceStorage tuning.history': (extra) => newResource({ tuning: { history: extra } }),
  'createResourceStorage restart': (extra) => newResource({}).restart(extra),
  'createResourceStorage without a cache, restart': (extra) => newResource({ watchCache: false }).restart(extra),
  CacheDelegator: (extra) => closeLater(new core.CacheDelegator({ ...pods, storage: newStore(), ...extra })),
  Cacher: newCacher,
  'Cacher tuning': (extra) => newCacher({ tuning: extra }),
  Store: (extra) => new core.Store({ ...pods, kv: newKV(), ...extra }),
  'Store.stats': (extra) => newStore().stats(extra),
  MemoryKV: (extra) => closeLater(new core.MemoryKV(extra)),
  FeatureGates: (extra) => new core.FeatureGates(extra),
  SelectionPredicate: (extra) => new core.SelectionPredicate(extra),
  'SelectionPredicate.with': (extra) => list.predicate.with(extra),
  'MetricsRegistry.counter': (extra) => new core.MetricsRegistry().counter({ ...metric, ...extra }),
  'MetricsRegistry.gauge': (extra) => new core.MetricsRegistry().gauge({ ...metric, ...extra }),
  'MetricsRegistry.histogram': (extra) => new core.MetricsRegistry().histogram({ ...metric, buckets: [1], ...extra }),
  StatusError: (extra) => new core.StatusError(core.errorToStatus(new Error('a')), extra),
  StorageError: (extra) => new core.StorageError('key exists', '/pods/a', extra),
  KVError: (extra) => new core.KVError('other', 'a', extra),
  // Without an endpoint, these calls cannot open a connection.
  'EtcdKV.connect': (extra) => etcd.EtcdKV.connect({ endpoints: [], ...extra }),
  'EtcdKV.connect tls': (extra) => etcd.EtcdKV.connect({ endpoints: [], tls: extra }),
  'EtcdKV.connect user': (extra) =>
    etcd.EtcdKV.connect({ endpoints: [], user: { name: 'a', password: 'b', ...extra } }),
  describeStorage: (extra) => contract.describeStorage('a', () => expect.unreachable(), extra),
}

const WITHOUT_OPTIONS =
  `delay describeKV errorToStatus FakeClock FieldSelector isResourceExpired isTooLargeResourceVersion
  isTooManyRequests LabelRequirement LabelSelector LaggedKV StoredObject StoredValue`.split(/\s+/)

const STORAGE_CALLS: Readonly<Record<string, Call<core.Storage>>> = {
  create: (extra, storage) => storage.create('/pods/b', pod, extra),
  get: (extra, storage) => storage.get('/pods/a', extra),
  'get from the cache': (extra, storage) => storage.get('/pods/a', { resourceVersion: '0', ...extra }),
  getList: (extra, storage) => storage.getList('/pods/', { ...list, ...extra }),
  watch: (extra, storage) => storage.watch('/pods/', { ...list, ...extra }),
  delete: (extra, storage) => storage.delete('/pods/a', extra),
  'delete preconditions': (extra, storage) => storage.delete('/pods/a', { preconditions: extra }),
  guaranteedUpdate: (extra, storage) =>
    storage.guaranteedUpdate('/pods/a', { tryUpdate: () => ({ object: pod }), ...extra }),
  currentResourceVersion: (extra, storage) => storage.currentResourceVersion(extra),
}

const KV_CALLS: Readonly<Record<string, Call<core.KV>>> = {
  get: (extra, kv) => kv.get('a', extra),
  range: (extra, kv) => kv.range({ start: 'a', end: 'b', ...extra }),
  txn: (extra, kv) => kv.txn({ key: 'a', expectedRevision: 0, put: undefined, ...extra }),
  watch: (extra, kv) => kv.watch({ key: 'a', startRevision: 1, onResponse() {}, ...extra }),
}

async function expectRefusal<Target>(call: Call<Target>, target: Target): Promise<void> {
  const refusal = {
    name: 'TypeError',
    message: expect.stringMatching(/: unknown option "nonsense"; the options are \w+/),
  }
  await expect(async () => call({ nonsense: 1 }, target)).rejects.toMatchObject(refusal)
}

it('the tables name each function and class of the public entry points', () => {
  const exported = Object.entries({ ...core, ...contract, ...etcd, ...testing })
  const callable = exported.filter(([, value]) => typeof value === 'function').map(([name]) => name)
  const listed = [...Object.keys(CALLS).map((title) => title.split(/[ .]/)[0]), ...WITHOUT_OPTIONS]
  expect(new Set(listed)).toEqual(new Set(callable))
})

it.each(Object.entries(CALLS))('%s throws for an unknown option', (_, call) => expectRefusal(call, undefined))

describe.each([
  ['a Store', { watchCache: false }],
  ['a CacheDelegator', {}],
  ['a CacheDelegator of 1.38', { featureGates: new core.FeatureGates({ emulatedVersion: '1.38' }) }],
])('in %s', (_title, options) => {
  it.each(Object.entries(STORAGE_CALLS))('%s throws for an unknown option, and writes nothing', async (_, call) => {
    const resource = newResource(options)
    await resource.ready()
    const { resourceVersion } = await resource.storage.create('/pods/a', pod)
    await expectRefusal(call, resource.storage)
    expect(await resource.storage.currentResourceVersion()).toBe(resourceVersion)
  })
})

describe.each([
  ['a MemoryKV', newKV],
  ['a LaggedKV', () => new testing.LaggedKV(newKV())],
])('in %s', (_title, create) => {
  it.each(Object.entries(KV_CALLS))('%s throws for an unknown option', (_, call) => expectRefusal(call, create()))
})

it('an unknown option whose value is undefined passes', () => {
  expect(new core.SelectionPredicate({ nonsense: undefined, limit: 5 } as object).limit).toBe(5)
})
