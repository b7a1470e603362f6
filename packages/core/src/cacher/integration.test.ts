import { getEventListeners } from 'node:events'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { ShardSelector } from '../apimachinery/shard-selector.ts'
import { delay } from '../lib/timers.ts'
import { createResourceStorage } from '../delegator/resource-storage.ts'
import { FeatureGates } from '../features/feature-gates.ts'
import type { ReadTrace } from '../storage/storage.ts'
import { FakeClock } from '../testing/fake-clock.ts'
import {
  brief,
  configMap,
  drain,
  keyOf,
  listOptions,
  names,
  setup,
  watchOptions,
  type Setup,
} from '../../test/cacher-setup.ts'

let at: Setup
afterEach(() => at.close())

const PREFIX = '/configmaps'
const emulating = (emulatedVersion: string, overrides = {}) => ({
  featureGates: new FeatureGates({ emulatedVersion, overrides }),
})
const watch = (version: string, options = {}) => at.delegator.watch(PREFIX, watchOptions(version, options))
const list = (version: string, match = '', selector = {}) =>
  at.delegator.getList(PREFIX, listOptions(version, match, selector))

async function sourceOf(version: string, match = '', selector = {}) {
  const trace: ReadTrace = {}
  await at.delegator.getList(PREFIX, { ...listOptions(version, match, selector), trace })
  return trace.source
}

describe('tuning', () => {
  it('applies blockTimeout and progressRequestPeriod to a waiting read, and passes progress errors to onError', async () => {
    const onError = vi.fn()
    at = await setup({ onError, tuning: { blockTimeout: 500, progressRequestPeriod: 200, eagerProgress: false } })
    at.kv.requestProgress = () => Promise.reject(new Error('down'))
    const trace: ReadTrace = {}
    const read = at.delegator.get(keyOf('a'), { resourceVersion: '9', trace }).catch((error: unknown) => error)
    await at.clock.step(1000)
    expect([await read, trace, onError.mock.calls.length]).toMatchObject([{ code: 504 }, { waitedMs: 500 }, 2])
  })

  it('requests progress for each consistent list at once by default', async () => {
    at = await setup()
    for (const _ of [1, 2]) {
      const version = await at.elsewhere()
      expect((await list('')).resourceVersion).toBe(String(version))
    }
  })

  it('drops the oldest events and their snapshots beyond history.maxBytes', async () => {
    at = await setup({ tuning: { history: { maxBytes: 25_000 } } })
    await at.create('a', { data: 'x'.repeat(10_000) })
    for (const letter of 'abcde') await at.update('a', { data: letter.repeat(10_000) })
    const oldestEvent = { resourceVersion: 6, recordTime: at.clock.now() }
    expect(at.resource.state()).toMatchObject({ historyLength: 2, snapshots: 2, oldestEvent })
    await at.update('a', { data: 'x'.repeat(30_000) })
    await at.remove('a')
    expect(at.resource.state()).toMatchObject({ historyLength: 1 })
  })

  it('reports history capacity changes in metrics, and empties the history on restart', async () => {
    at = await setup({ tuning: { history: { lowerBoundCapacity: 4 } } })
    const capacity = () =>
      ['', '_increase_total', '_decrease_total'].map((suffix) => at.counter(`watch_cache_capacity${suffix}`))
    expect(capacity()).toEqual([4, 0, 0])
    for (const name of 'abcdefgh') await at.create(name)
    expect(capacity()).toEqual([8, 1, 0])
    await at.clock.step(76_000)
    await at.create('i')
    expect(capacity()).toEqual([4, 1, 1])
    at.resource.restart()
    await at.clock.step(1000)
    expect(at.resource.state()).toMatchObject({ ready: true, historyLength: 0, oldestEvent: undefined })
  })

  it('rejects a history window below 75 seconds', async () => {
    at = await setup()
    await expect(setup({ tuning: { eventsHistoryWindow: 1 } })).rejects.toThrow('(1 ms) must not be below 75000 ms')
  })
})

describe('a sharded watch', () => {
  const shard = (start: string, end: string) =>
    new ShardSelector([{ key: 'object.metadata.uid', start: `0x${start}`, end: `0x${end}` }])
  const [zero, half, full] = ['0'.repeat(16), '8'.padEnd(16, '0'), '1'.padEnd(17, '0')] as const

  it.each([
    ['1.37', 16],
    ['1.38', 8],
  ])("receives only its shard's events, and Kubernetes %s counts %i events as filtered", async (version, filtered) => {
    at = await setup(emulating(version, { ShardedListAndWatch: true }))
    const shards = [shard(zero, half), shard(half, full)]
    const watches = await Promise.all([...shards, undefined].map((each) => watch('1', { shard: each, labels: 'app' })))
    expect(at.counter('apiserver_watch_shards_total')).toBe(2)
    for (let index = 0; index < 16; index++) {
      const { metadata } = configMap(`o${index}`, index % 2 ? { labels: { app: 'web' } } : {})
      await at.storage.create(keyOf(`o${index}`), { metadata: { ...metadata, uid: `${index}`.repeat(5) } })
    }
    const [low, high, all] = watches.map(brief)
    expect([...low!, ...high!].sort()).toEqual(all!.sort())
    expect([all!.length, at.counter('apiserver_watch_filtered_events_total')]).toEqual([8, filtered])
    for (const each of watches) each.stop()
    expect(at.counter('apiserver_watch_shards_total')).toBe(0)
  })
})

describe('watches', () => {
  it('with different selectors receive different events, also after one of them stops', async () => {
    at = await setup()
    const selectors = [
      { labels: 'app=a' },
      { labels: 'app=b' },
      { labels: 'app=b' },
      { labels: 'app=c' },
      { fields: 'metadata.name=b' },
    ]
    const [a, b, twin, other, named] = await Promise.all(selectors.map((selector) => watch('1', selector)))
    for (const stopped of [twin, other]) stopped!.stop()
    for (const app of ['a', 'b']) await at.create(app, { labels: { app } })
    expect([a!, b!, named!].map(brief)).toEqual([['ADDED a 2'], ['ADDED b 3'], ['ADDED b 3']])
  })

  it('replay only the past events that match their selector', async () => {
    at = await setup()
    for (const app of ['a', 'b']) await at.create(app, { labels: { app } })
    expect(brief(await watch('1', { labels: 'app=b' }))).toEqual(['ADDED b 3'])
  })

  it('of a single key start with an ADDED event only if the object exists', async () => {
    at = await setup()
    for (const name of ['a', 'ab']) await at.create(name)
    const watchKey = async (name: string) =>
      brief(await at.delegator.watch(keyOf(name), { ...watchOptions('0'), recursive: false }))
    expect([await watchKey('a'), await watchKey('b')]).toEqual([['ADDED a 2'], []])
  })

  it.each([
    ['no trigger', false, {}, 100],
    ['a trigger that they use', true, { fields: 'metadata.name=a', indexFields: ['metadata.name'] }, 10],
    ['a trigger that they do not use', true, { fields: 'metadata.name=a' }, 120],
  ])('with %s have the same buffer size as in kube-apiserver', async (_, hasTrigger, selector, size) => {
    const trigger = hasTrigger ? { field: 'metadata.name', value: () => 'a' } : undefined
    at = await setup({ trigger, tuning: { history: { capacity: 120 * 75 } } })
    const slow = await watch('1', selector)
    await at.create('a')
    for (let index = 0; index < 2 * size + 1; index++) await at.update('a', { data: `${index}` })
    await at.clock.step(200)
    expect([drain(slow).length, slow.ended]).toEqual([size, true])
  })

  it('share one bookmark timer, which fires for the earliest due watch and runs until the last watch stops', async () => {
    at = await setup()
    const timers = at.clock.pendingTimers
    const bookmarks = { allowWatchBookmarks: true }
    const [late, stopped] = [await watch('1', bookmarks), await watch('1', bookmarks)]
    const early = await watch('1', { ...bookmarks, deadline: at.clock.now() + 12_000 })
    stopped.stop()
    await at.elsewhere()
    await at.delegator.requestWatchProgress()
    expect(at.clock.pendingTimers).toBe(timers + 1)
    await at.clock.step(11_100)
    expect([brief(early), brief(late)]).toEqual([['BOOKMARK 2'], []])
    await at.clock.step(51_000)
    expect(brief(late)).toEqual(['BOOKMARK 2'])
    late.stop()
    expect(at.clock.pendingTimers).toBe(timers)
  })

  it('that cannot start end with one InternalError', async () => {
    at = await setup({ supportsProgress: false })
    const failed = await watch('', { sendInitialEvents: true, allowWatchBookmarks: true })
    expect(failed.ended).toBe(false)
    const events = []
    for await (const event of failed) events.push(event)
    expect(events).toMatchObject([{ type: 'ERROR', status: { status: 'Failure', reason: 'InternalError', code: 500 } }])
  })
})

describe('a cache that is behind', () => {
  it.each([
    ['0', ''],
    ['0', 'NotOlderThan'],
  ])('serves a single-key list with resourceVersion "%s" and match "%s" without waiting', async (version, match) => {
    at = await setup()
    await at.create('a')
    at.kv.freeze()
    await at.remove('a')
    expect(names(await at.delegator.getList(keyOf('a'), { ...listOptions(version, match), recursive: false }))).toEqual(
      ['a'],
    )
  })

  it('is bypassed by a get with skipCacheWait', async () => {
    at = await setup(emulating('1.38'))
    at.kv.freeze()
    await at.create('a')
    expect((await at.delegator.get(keyOf('a'), { skipCacheWait: true })).resourceVersion).toBe(2)
  })
})

describe('routing', () => {
  it.each([
    ['1.30', '2', 1, 'storage'],
    ['1.30', '2', 0, 'cache'],
    ['1.30', '0', 1, 'cache'],
    ['1.31', '2', 1, 'cache'],
  ])(
    'Kubernetes %s serves a NotOlderThan list at resourceVersion %s with limit %i from %s',
    async (version, resourceVersion, limit, source) => {
      at = await setup(emulating(version))
      await at.create('a')
      expect(await sourceOf(resourceVersion, 'NotOlderThan', { limit })).toBe(source)
    },
  )

  it("without snapshots, reports storage's compacted revision and serves Exact lists from storage", async () => {
    at = await setup({ ...emulating('1.33'), compactor: { compactRevision: () => 1 } })
    await at.create('a')
    at.resource.followCompaction()
    expect([at.delegator.compactRevision(), await sourceOf('2', 'Exact')]).toEqual([1, 'storage'])
  })

  it('before ResilientWatchCacheInitialization, a blocked read rejects when aborted, and gets 503 on close', async () => {
    at = await setup(emulating('1.30'))
    at.resource.restart({ delayMs: 10_000 })
    const signal = AbortSignal.abort(new Error('left'))
    await expect(at.delegator.get(keyOf('a'), { resourceVersion: '1', signal })).rejects.toBe(signal.reason)
    const blocked = list('1').catch((error: unknown) => error)
    await at.resource.close()
    at.resource.restart()
    expect(await blocked).toMatchObject({ code: 503, message: 'apiserver cacher is stopped' })
  })
})

describe('housekeeping', () => {
  it('runs on housekeepingClock, and its consistency check passes for a healthy cache', async () => {
    const housekeepingClock = new FakeClock()
    let compacted = 0
    at = await setup({ housekeepingClock, compactor: { compactRevision: () => compacted } })
    for (const name of ['a', 'b']) await at.create(name)
    await housekeepingClock.step(15_000)
    compacted = 2
    await housekeepingClock.step(345_000)
    expect(at.counter('apiserver_storage_consistency_checks_total', { status: 'success' })).toBe(1)
    expect([at.delegator.compactRevision(), at.resource.state()!.snapshots]).toEqual([2, 2])
    await at.resource.close()
    expect(housekeepingClock.pendingTimers).toBe(0)
  })

  it('reports the count and size of the objects until the cache closes', async () => {
    at = await setup()
    for (const name of ['a', 'b']) await at.create(name)
    const size = 2 * JSON.stringify((await at.delegator.get(keyOf('a'))).object).length
    const gauges = () => (
      at.metrics.toText(),
      ['objects', 'size_estimate_bytes'].map((name) => at.counter(`apiserver_resource_${name}`))
    )
    expect(gauges()).toEqual([2, size])
    await at.create('c')
    await at.resource.close()
    expect(gauges()).toEqual([2, size])
  })

  it('measures how long the cache took to fill', async () => {
    at = await setup()
    await at.clock.step(5000)
    const { range } = at.kv
    at.kv.range = (...args) => delay(at.clock, 2000).then(() => range(...args))
    at.resource.restart()
    await at.clock.step(2000)
    expect(at.metrics.toText()).toMatch(/initialization_duration_seconds_sum\{.*\} 2\n/)
  })
})

describe("a caller's AbortSignal", () => {
  it('has no listeners left after a waiting get, a watch and ready() have finished', async () => {
    at = await setup()
    const { signal } = new AbortController()
    const read = at.delegator.get(keyOf('a'), { resourceVersion: '2', signal })
    await at.create('a')
    await read
    const watcher = await watch('2', { signal })
    watcher.stop()
    at.resource.restart()
    await at.resource.ready(signal)
    expect(getEventListeners(signal, 'abort')).toEqual([])
  })

  it("aborts a consistent list's request for the current revision", async () => {
    at = await setup()
    const signal = AbortSignal.abort(new Error('left'))
    await expect(at.delegator.getList(PREFIX, { ...listOptions(''), signal })).rejects.toThrow('left')
  })
})

it.each([
  ['1.30', 0],
  ['1.31', 1],
])(
  'without ConsistentListFromCache, a streaming list on Kubernetes %s requests progress %i times',
  async (version, count) => {
    at = await setup(emulating(version, { ConsistentListFromCache: false, WatchList: true }))
    const requestProgress = vi.spyOn(at.kv, 'requestProgress')
    await watch('1', { sendInitialEvents: true, allowWatchBookmarks: true })
    await at.elsewhere()
    void watch('', { sendInitialEvents: true, allowWatchBookmarks: true })
    await at.clock.step(1000)
    const read = at.delegator.get(keyOf('a'), { resourceVersion: '9' }).catch(() => {})
    await at.clock.step(3000)
    await read
    expect(requestProgress).toHaveBeenCalledTimes(count)
  },
)

it('stops requesting progress when the last of several reads is served', async () => {
  at = await setup()
  const reads = ['2', '3'].map((resourceVersion) => at.delegator.get(keyOf('a'), { resourceVersion }))
  for (const name of ['a', 'b']) await at.create(name)
  await Promise.all(reads)
  const requestProgress = vi.spyOn(at.kv, 'requestProgress')
  await at.clock.step(1000)
  expect(requestProgress).not.toHaveBeenCalled()
})

it('sets one timer for the time when the next bookmark is due', async () => {
  at = await setup()
  const setTimeout = vi.spyOn(at.clock, 'setTimeout')
  const watcher = await watch('0', { allowWatchBookmarks: true })
  await watch('0', { allowWatchBookmarks: true })
  expect(setTimeout.mock.calls.map(([, ms]) => Math.round(ms))).toEqual([60_500])
  await at.elsewhere()
  await at.delegator.requestWatchProgress()
  await at.clock.step(60_501)
  expect(brief(watcher)).toEqual(['BOOKMARK 2'])
})

it('removes a deleted object from a field index, and still filters by a field that has no index', async () => {
  at = await setup({ indexers: { 'f:metadata.name': ({ metadata }) => [metadata.name!] } })
  for (const name of ['a', 'b']) await at.create(name)
  await at.remove('a')
  const select = async (field: string, value: string) =>
    names(await list('0', '', { fields: `${field}=${value}`, indexFields: [field] }))
  expect([await select('metadata.name', 'a'), await select('metadata.namespace', 't1')]).toEqual([[], ['b']])
})

it('a metadata.namespace selector matches no object of a cluster-scoped resource', async () => {
  at = await setup({ namespaced: false })
  await at.create('a')
  expect(names(await list('0', '', { fields: 'metadata.namespace=t1' }))).toEqual([])
})

it.each([
  ['1', undefined, 1],
  ['', true, 1],
  ['', undefined, 0],
])(
  'WatchFromStorageWithoutResourceVersion: a watch at "%s" with sendInitialEvents %s has %i cache watchers',
  async (version, sendInitialEvents, count) => {
    at = await setup(emulating('1.32', { WatchFromStorageWithoutResourceVersion: true }))
    const watcher = await watch(version, { sendInitialEvents })
    expect(at.resource.state()!.watchers).toBe(count)
    watcher.stop()
  },
)

it('under ConsistentGetFromCache, updating a missing object fails unless ignoreNotFound is set', async () => {
  at = await setup(emulating('1.38'))
  const tryUpdate = () => ({ object: configMap('a') })
  await expect(at.delegator.guaranteedUpdate(keyOf('a'), { tryUpdate })).rejects.toMatchObject({
    code: 'key not found',
  })
  expect((await at.delegator.guaranteedUpdate(keyOf('a'), { tryUpdate, ignoreNotFound: true })).resourceVersion).toBe(2)
})

it("loads the cache's objects and event history from the `beginning` option", async () => {
  at = await setup()
  await at.create('a')
  const { kvs } = await at.kv.range({ start: '/', end: '0' })
  const resource = createResourceStorage({
    kv: at.kv,
    clock: at.clock,
    groupResource: { group: '', resource: 'configmaps' },
    resourcePrefix: PREFIX,
    compactor: { compactRevision: () => 2 },
    beginning: { listed: 1, created: kvs, createdAt: 0, reached: 2, watched: 2 },
  })
  expect(resource.state()).toMatchObject({ ready: true, objects: 1, snapshots: 1 })
  expect(brief(await resource.storage.watch(PREFIX, watchOptions('1')))).toEqual(['ADDED a 2'])
  await resource.close()
})

it('close() ends the watches of a resource that has no watch cache', async () => {
  at = await setup({ watchCache: false })
  const watcher = await watch('1')
  await at.resource.close()
  expect(watcher.ended).toBe(true)
})

it('stays stopped after close, and leaves no timer', async () => {
  at = await setup()
  await watch('1', { allowWatchBookmarks: true })
  const read = at.delegator.get(keyOf('a'), { resourceVersion: '9' }).catch((error: unknown) => error)
  await at.close()
  const { cacher } = at.delegator
  cacher.ready.setPending()
  const stopped = { code: 429, message: 'apiserver cacher is stopped' }
  expect([await read, cacher.ready.check().error?.message, at.clock.pendingTimers]).toMatchObject([
    stopped,
    stopped.message,
    0,
  ])
})
