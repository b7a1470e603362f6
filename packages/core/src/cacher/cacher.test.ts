import { afterEach, describe, expect, it } from 'vitest'
import { isResourceExpired } from '../apimachinery/guards.ts'
import type { StatusError } from '../apimachinery/status.ts'
import { FeatureGates } from '../features/feature-gates.ts'
import type { KVWatchResponse } from '../storage/kv.ts'
import { Store } from '../storage/store.ts'
import { MemoryKV } from '../storage/memory/memory-kv.ts'
import { FakeClock } from '../testing/fake-clock.ts'
import { StoredValue } from '../storage/value.ts'
import { Cacher } from './cacher.ts'
import {
  brief,
  configMap,
  keyOf,
  listOptions,
  names,
  setup,
  watchOptions,
  type Setup,
} from '../../test/cacher-setup.ts'
import { defaultNamespaceScopedAttributes } from '../storage/selection-predicate.ts'

let at: Setup
afterEach(() => at?.close())

const watch = (rv: string, options = {}) => at.delegator.watch('/configmaps/t1', watchOptions(rv, options))
const list = (rv = '', match = '', selector = {}) =>
  at.delegator.getList('/configmaps/t1', listOptions(rv, match, selector))

/**
 * Creates a, b and c at versions 2 to 4, and d in another namespace at 5. Then writes to another resource at 6, and
 * requests a progress notification for the cache.
 */
async function populated(options: Parameters<typeof setup>[0] = {}): Promise<void> {
  at = await setup(options)
  for (const name of ['a', 'b', 'c']) await at.create(name)
  await at.create('d', { namespace: 't2' })
  await at.elsewhere()
  await at.delegator.requestWatchProgress()
}

const state = ['ADDED a 2', 'ADDED b 3', 'ADDED c 4']

it('estimates the total size of the objects from a sample', async () => {
  at = await setup()
  expect(at.delegator.cacher.estimatedSize()).toBe(0)
  for (let i = 10; i < 50; i++) await at.create(`a${i}`)
  await at.delegator.requestWatchProgress()
  const one = JSON.stringify(at.delegator.cacher.peek('/configmaps/t1/a20')!.object).length
  const size = at.delegator.cacher.estimatedSize()
  expect(size).toBeGreaterThan(39 * one)
  expect(size).toBeLessThan(41 * one)
})

describe('Cacher.watch', () => {
  // resourceVersion, sendInitialEvents, bookmarks, what comes at once.
  it.each([
    ['', true, true, [...state, 'END 6']],
    ['', true, false, state],
    ['', false, true, []],
    ['', false, false, []],
    ['', undefined, true, state],
    ['', undefined, false, state],
    ['0', true, true, [...state, 'END 6']],
    ['0', true, false, state],
    ['0', false, true, []],
    ['0', false, false, []],
    ['0', undefined, true, state],
    ['0', undefined, false, state],
    ['1', true, true, [...state, 'END 6']],
    ['1', true, false, state],
    ['1', false, true, state],
    ['1', false, false, state],
    ['1', undefined, true, state],
    ['1', undefined, false, state],
    ['3', true, true, [...state, 'END 6']],
    ['3', false, true, ['ADDED c 4']],
    ['3', undefined, false, ['ADDED c 4']],
    ['6', true, true, [...state, 'END 6']],
    ['6', true, false, state],
    ['6', false, false, []],
    ['6', undefined, true, []],
  ])(
    'given resourceVersion %j, sendInitialEvents %j and allowWatchBookmarks %j, first sends %j',
    async (rv, send, bookmarks, expected) => {
      await populated()
      const options = { sendInitialEvents: send, allowWatchBookmarks: bookmarks }
      const watcher = await watch(rv, options)
      expect(brief(watcher)).toEqual(expected)
      await at.create('z')
      expect(brief(watcher)).toEqual(['ADDED z 7'])
    },
  )

  it('sends only the initial-events-end bookmark for an empty resource', async () => {
    at = await setup()
    const watcher = await watch('', { sendInitialEvents: true, allowWatchBookmarks: true })
    expect(brief(watcher)).toEqual(['END 1'])
  })

  it('sends nothing until the cache passes a future resourceVersion', async () => {
    await populated()
    const watcher = await watch('8')
    await at.create('x')
    await at.create('y')
    expect(brief(watcher)).toEqual([])
    await at.create('z')
    expect(brief(watcher)).toEqual(['ADDED z 9'])
  })

  it('starts after the current storage revision even if the cache lags', async () => {
    await populated()
    at.kv.freeze()
    await at.create('x')
    const watcher = await watch('', { sendInitialEvents: false })
    await at.create('y')
    at.kv.thaw()
    expect(brief(watcher)).toEqual(['ADDED y 8'])
  })

  it('watches a single object when given its key', async () => {
    await populated()
    const watcher = await at.delegator.watch(keyOf('b'), {
      ...watchOptions('', { sendInitialEvents: true, allowWatchBookmarks: true }),
      recursive: false,
      namespace: 't1',
      name: 'b',
    })
    expect(brief(watcher)).toEqual(['ADDED b 3', 'END 6'])
    const byKeyAlone = await at.delegator.watch(keyOf('b'), { ...watchOptions('6'), recursive: false })
    await at.create('bb')
    await at.remove('b')
    expect(brief(watcher)).toEqual(['DELETED b 8'])
    expect(brief(byKeyAlone)).toEqual(['DELETED b 8'])
  })

  it('watches the cluster-scoped Namespace "x" when the request has both name=x and namespace=x', async () => {
    at = await setup({
      groupResource: { group: '', resource: 'namespaces' },
      resourcePrefix: '/namespaces',
      namespaced: false,
    })
    const watcher = await at.delegator.watch('/namespaces/x', {
      ...watchOptions('1', { namespace: 'x', fields: 'metadata.name=x' }),
      recursive: false,
      name: 'x',
    })
    for (const name of ['w', 'x']) await at.delegator.create(`/namespaces/${name}`, { metadata: { name } })
    expect(brief(watcher)).toEqual(['ADDED x 3'])
  })

  it('does not confuse names that share a prefix', async () => {
    at = await setup()
    const watcher = await at.delegator.watch('/configmaps/t', watchOptions('1'))
    await at.create('a')
    expect(brief(watcher)).toEqual([])
  })

  it('returns 410 for a resourceVersion older than the history', async () => {
    at = await setup({ tuning: { history: { upperBoundCapacity: 100 } } })
    for (let i = 0; i < 110; i++) await at.create(`o${i}`)
    expect((await watch('11')).poll()).toMatchObject({ object: { resourceVersion: 12 } })
    const refused = await watch('10')
    expect(brief(refused)).toEqual(['ERROR 410 too old resource version: 10 (11)'])
    expect(refused.ended).toBe(true)
  })

  it('rejects a malformed resourceVersion before the watch starts', async () => {
    at = await setup()
    await expect(watch('abc')).rejects.toThrow('strconv.ParseUint: parsing "abc": invalid syntax')
  })

  it('fails a streaming list if storage does not support progress requests', async () => {
    at = await setup({ supportsProgress: false })
    const refused = await watch('', { sendInitialEvents: true, allowWatchBookmarks: true })
    expect(brief(refused)).toEqual([
      'ERROR 500 a watch stream was requested by the client but the required storage feature RequestWatchProgress is disabled',
    ])
  })

  it('ignores sendInitialEvents when WatchList is disabled', async () => {
    await populated({ featureGates: new FeatureGates({ overrides: { WatchList: false } }) })
    expect(brief(await watch('6', { sendInitialEvents: true, allowWatchBookmarks: true }))).toEqual([])
  })

  it('closes immediately if the cache restarted while the watch was waiting', async () => {
    await populated()
    at.kv.freeze()
    await at.elsewhere()
    const pending = watch('7', { sendInitialEvents: true })
    await at.clock.step(500)
    at.resource.restart()
    await at.clock.step(0)
    const watcher = await pending
    expect(brief(watcher)).toEqual([])
    expect(watcher.ended).toBe(true)
  })

  it('ends when its signal aborts, even while it is waiting', async () => {
    await populated()
    const controller = new AbortController()
    const running = await watch('6', { signal: controller.signal })
    const waiting = watch('100', { sendInitialEvents: true, signal: controller.signal })
    await at.clock.step(0)
    controller.abort(new Error('gone'))
    const ended = await waiting
    expect(brief(ended)).toEqual([])
    expect([running.ended, ended.ended]).toEqual([true, true])
    // The one that waited keeps its place until its time is over, as upstream's does.
    expect(at.resource.state()).toMatchObject({ watchers: 0, waiters: 1 })
    await at.clock.step(3_000)
    expect(at.resource.state()).toMatchObject({ watchers: 0, waiters: 0 })
  })

  it('delivers all deletions of one revision, regardless of when the watch started', async () => {
    at = await setup()
    const lease = await at.kv.grantLease(10)
    for (const name of ['a', 'b', 'c']) {
      const put = StoredValue.fromObject(configMap(name))
      await at.kv.txn({ key: `/registry${keyOf(name)}`, expectedRevision: 0, put, lease })
    }
    const before = await watch('4')
    await at.clock.step(20_000)
    const after = await watch('4')
    const deleted = ['DELETED a 5', 'DELETED b 5', 'DELETED c 5']
    expect(brief(before)).toEqual(deleted)
    expect(brief(after)).toEqual(deleted)
  })
})

describe('Bookmarks', () => {
  it('arrive about once a minute with the current resourceVersion of the cache', async () => {
    await populated()
    const watcher = await watch('4', { allowWatchBookmarks: true })
    const without = await watch('4')
    await at.clock.step(59_000)
    expect(brief(watcher)).toEqual([])
    await at.clock.step(2_000)
    expect(brief(watcher)).toEqual(['BOOKMARK 6'])
    await at.clock.step(61_000)
    expect(brief(watcher)).toEqual(['BOOKMARK 6'])
    expect(brief(without)).toEqual([])
  })

  it('are not sent until the cache advances past the start of the watch', async () => {
    await populated()
    const watcher = await watch('6', { allowWatchBookmarks: true })
    await at.clock.step(180_000)
    expect(brief(watcher)).toEqual([])
  })

  it('reflect progress notifications', async () => {
    await populated()
    const watcher = await watch('6', { allowWatchBookmarks: true, deadline: at.clock.now() + 4_000 })
    await at.elsewhere()
    await at.delegator.requestWatchProgress()
    await at.clock.step(3_000)
    expect(brief(watcher)).toEqual(['BOOKMARK 7'])
    await at.clock.step(600_000)
    expect(brief(watcher)).toEqual([])
  })

  it('have a resourceVersion between those of the surrounding events', async () => {
    await populated()
    const watcher = await watch('6', { allowWatchBookmarks: true, deadline: at.clock.now() + 3_000 })
    await at.create('x')
    await at.clock.step(1_100)
    await at.create('y')
    expect(brief(watcher)).toEqual(['ADDED x 7', 'BOOKMARK 7', 'ADDED y 8'])
  })

  it('use no timer while no watcher requests them', async () => {
    await populated()
    const before = at.clock.pendingTimers
    const watcher = await watch('6', { allowWatchBookmarks: true })
    expect(at.clock.pendingTimers).toBe(before + 1)
    watcher.stop()
    expect(at.clock.pendingTimers).toBe(before)
  })
})

describe('Cacher.getList', () => {
  it('ignores the limit only at resourceVersion 0', async () => {
    await populated()
    expect(names(await list('0', '', { limit: 1 }))).toEqual(['a', 'b', 'c'])
    expect(names(await list('0', 'NotOlderThan', { limit: 1 }))).toEqual(['a', 'b', 'c'])
    const page = await list('6', 'NotOlderThan', { limit: 1 })
    expect([names(page), page.remainingItemCount]).toEqual([['a'], 2])
    // `00` is version 0 as well, but not to those who look at the text.
    expect(names(await list('00', '', { limit: 1 }))).toEqual(['a'])
    expect(names(await list('00', 'NotOlderThan', { limit: 1 }))).toEqual(['a'])
  })

  it('returns no continue token when the items exactly fill the limit', async () => {
    await populated()
    expect(await list('', '', { limit: 3 })).toMatchObject({ continue: '', remainingItemCount: undefined })
  })

  it('returns a continue token when unexamined objects remain, even if none of them matches', async () => {
    await populated()
    const page = await list('', '', { limit: 1, fields: 'metadata.name=a' })
    expect(names(page)).toEqual(['a'])
    expect(page.remainingItemCount).toBeUndefined()
    const last = await list('', '', { limit: 1, fields: 'metadata.name=a', continue: page.continue })
    expect(last).toMatchObject({ items: [], continue: '', resourceVersion: page.resourceVersion })
  })

  it('returns a resourceVersion for an empty list', async () => {
    await populated()
    expect(await at.delegator.getList('/configmaps/none', listOptions('0'))).toMatchObject({
      items: [],
      resourceVersion: '6',
      continue: '',
    })
  })

  it('lists one object by its key', async () => {
    await populated()
    const one = await at.delegator.getList(keyOf('b'), { ...listOptions('0'), recursive: false })
    expect(names(one)).toEqual(['b'])
    const none = await at.delegator.getList(keyOf('zz'), { ...listOptions(''), recursive: false })
    expect(none).toMatchObject({ items: [], resourceVersion: '6' })
  })

  it('uses an index when the selector allows it, and records the index in the trace', async () => {
    await populated({
      indexers: { 'l:app': (object) => [object.metadata.labels?.app ?? ''] },
    })
    await at.update('c', { labels: { app: 'x' } })
    await at.update('a', { labels: { app: 'x' } })
    await at.update('d', { namespace: 't2', labels: { app: 'x' } })
    const trace = {}
    const result = await at.delegator.getList('/configmaps/t1', {
      ...listOptions('0', '', { labels: 'app=x', indexLabels: ['app'] }),
      trace,
    })
    expect(names(result)).toEqual(['a', 'c'])
    expect(trace).toEqual({ source: 'cache', index: 'l:app' })
    const labels = { storage: 'watchcache', index: 'l:app' }
    expect(at.counter('apiserver_storage_list_fetched_objects_total', labels)).toBe(2)
    expect(names(await list('0', '', { labels: 'app!=x', indexLabels: ['app'] }))).toEqual(['b'])
  })

  it('returns the exact state at a resourceVersion', async () => {
    await populated()
    await at.remove('b')
    await at.update('a', { data: 'x' })
    expect(names(await list('4', 'Exact'))).toEqual(['a', 'b', 'c'])
    expect(names(await list('7', 'Exact'))).toEqual(['a', 'c'])
    const legacy = await list('3', '', { limit: 10 })
    expect([names(legacy), legacy.resourceVersion]).toEqual([['a', 'b'], '3'])
    expect((await list('3')).resourceVersion).toBe('8')
  })

  it('never returns an item that is newer than the list', async () => {
    at = await setup()
    for (let i = 0; i < 30; i++) {
      const [result] = await Promise.all([list('0'), at.create(`o${i}`), at.elsewhere()])
      for (const item of result.items) expect(item.resourceVersion).toBeLessThanOrEqual(Number(result.resourceVersion))
    }
  })

  it('reads the resourceVersion and the items atomically under concurrent writes', async () => {
    at = await setup()
    await at.create('one')
    const lists: ReturnType<typeof list>[] = []
    const ones: ReturnType<typeof list>[] = []
    const writes: Promise<unknown>[] = []
    // One write in each microtask; even ones make an object, odd ones change the same one.
    for (let i = 0; i < 100; i++) {
      const wanted = String(2 + i + (i % 3))
      lists.push(list(wanted, 'NotOlderThan'))
      ones.push(at.delegator.getList(keyOf('one'), { ...listOptions(wanted, 'NotOlderThan'), recursive: false }))
      writes.push(i % 2 === 0 ? at.create(`o${i}`) : at.update('one', { data: String(i) }))
      await Promise.resolve()
    }
    await Promise.all(writes)
    for (let i = 0; i < 4; i++) await at.create(`last${i}`)
    for (const result of await Promise.all(lists)) {
      const exact = await list(result.resourceVersion, 'Exact')
      expect(result.items.map(({ resourceVersion }) => resourceVersion)).toEqual(
        exact.items.map(({ resourceVersion }) => resourceVersion),
      )
    }
    for (const result of await Promise.all(ones)) {
      const exact = await list(result.resourceVersion, 'Exact', { fields: 'metadata.name=one' })
      expect(result.items[0]!.resourceVersion).toBe(exact.items[0]!.resourceVersion)
    }
  })

  it('rejects an aborted read immediately, and still measures its wait', async () => {
    await populated()
    const controller = new AbortController()
    const read = at.delegator.getList('/configmaps', { ...listOptions('100'), signal: controller.signal })
    await at.clock.step(10)
    expect(at.resource.state()!.waiters).toBe(1)
    controller.abort(new Error('gone'))
    await expect(read).rejects.toThrow('gone')
    expect(at.waits().count).toBe(0)
    await at.clock.step(3_000)
    expect(at.resource.state()!.waiters).toBe(0)
    expect(at.waits().count).toBe(1)
  })
})

describe('Cacher.get', () => {
  it('returns the cached object at resourceVersion 0, and waits for a newer version', async () => {
    await populated()
    at.kv.freeze()
    await at.update('a', { data: 'x' })
    expect((await at.delegator.get(keyOf('a'), { resourceVersion: '0' })).resourceVersion).toBe(2)
    const read = at.delegator.get(keyOf('a'), { resourceVersion: '7' })
    await at.clock.step(500)
    at.kv.thaw()
    expect((await read).resourceVersion).toBe(7)
    expect(at.waits().sum).toBe(0.5)
  })

  it('returns undefined for a missing object only with ignoreNotFound', async () => {
    await populated()
    expect(await at.delegator.get(keyOf('zz'), { resourceVersion: '0', ignoreNotFound: true })).toBeUndefined()
    await expect(at.delegator.get(keyOf('zz'), { resourceVersion: '0' })).rejects.toThrow(
      `StorageError: key not found, Code: 1, Key: ${keyOf('zz')}, ResourceVersion: 6`,
    )
  })
})

describe('Cacher', () => {
  it('rejects a history window that is too short', () => {
    const clock = new FakeClock()
    const kv = new MemoryKV({ clock })
    const groupResource = { group: '', resource: 'configmaps' }
    const storage = new Store({ kv, clock, groupResource, resourcePrefix: '/configmaps' })
    const options = { storage, clock, groupResource, resourcePrefix: '/configmaps' }
    expect(
      () =>
        new Cacher({
          ...options,
          getAttributes: defaultNamespaceScopedAttributes,
          tuning: { eventsHistoryWindow: 74_999 },
        }),
    ).toThrow(TypeError)
    return kv.close()
  })

  it('ends watches on restart, and rejects reads until it is ready again', async () => {
    await populated()
    const watcher = await watch('6')
    at.resource.restart()
    expect(watcher.ended).toBe(true)
    expect(brief(watcher)).toEqual([])
    expect(() => at.delegator.readinessCheck()).toThrow('storage not ready')
    await expect(list()).rejects.toMatchObject({ code: 429 })
    await at.resource.ready()
    expect(names(await list('0'))).toEqual(['a', 'b', 'c'])
    expect(brief(await watch('5'))).toEqual(['ERROR 410 too old resource version: 5 (6)'])
    expect(() => at.delegator.readinessCheck()).not.toThrow()
  })

  it('loads the current state on restart even if the storage watch is frozen', async () => {
    await populated()
    at.kv.freeze()
    await at.create('e')
    at.resource.restart()
    await at.resource.ready()
    expect(names(await list('0'))).toEqual(['a', 'b', 'c', 'e'])
    await at.create('f')
    expect(names(await list('0'))).toEqual(['a', 'b', 'c', 'e'])
    at.kv.thaw()
    expect(names(await list('0'))).toEqual(['a', 'b', 'c', 'e', 'f'])
  })

  it('releases a waiting read when a restart reaches its resourceVersion', async () => {
    await populated()
    at.kv.freeze()
    await at.create('e')
    const read = list('7')
    await at.clock.step(100)
    at.resource.restart()
    expect(names(await read)).toEqual(['a', 'b', 'c', 'e'])
  })

  it('resumes from its last resourceVersion when the storage watch ends', async () => {
    await populated()
    const watcher = await watch('6')
    await at.clock.step(2_000)
    at.kv.breakWatches({ type: 'error', error: new Error('etcdserver: no leader') })
    await at.create('e')
    await at.clock.step(200)
    expect(brief(watcher)).toEqual(['ADDED e 7'])
    expect(at.resource.state()).toMatchObject({ ready: true, listResourceVersion: 1 })
    expect(at.counter('apiserver_watch_cache_initializations_total')).toBe(1)
  })

  it('relists after the storage watch has failed for 30 seconds', async () => {
    await populated()
    const error: KVWatchResponse = { type: 'error', error: new Error('etcdserver: no leader') }
    for (let i = 0; i < 30; i++) {
      at.kv.breakWatches(error)
      await at.clock.step(1_000)
    }
    expect(at.resource.state()!.listResourceVersion).toBe(1)
    at.kv.breakWatches(error)
    await at.clock.step(1_000)
    at.kv.breakWatches(error)
    await at.clock.step(0)
    expect(at.resource.state()!.ready).toBe(false)
    await at.clock.step(1_000)
    expect(at.resource.state()).toMatchObject({ ready: true, listResourceVersion: 6 })
  })

  it('resets the retry window after a minute without errors', async () => {
    await populated()
    const error: KVWatchResponse = { type: 'error', error: new Error('etcdserver: no leader') }
    for (let i = 0; i < 3; i++) {
      at.kv.breakWatches(error)
      await at.clock.step(20_000)
      at.kv.breakWatches(error)
      await at.clock.step(61_000)
    }
    expect(at.resource.state()).toMatchObject({ ready: true, listResourceVersion: 1 })
  })

  it('rejects reads with the cause while storage is unreadable', async () => {
    await populated({ featureGates: new FeatureGates({ overrides: { WatchListClient: false } }) })
    const range = at.kv.range
    at.kv.range = () => Promise.reject(new Error('no luck'))
    at.resource.restart()
    await at.clock.step(0)
    const why = 'storage is (re)initializing: failed to list <unspecified>: no luck'
    await expect(list('0')).rejects.toMatchObject({ status: { message: why, code: 429 } })
    await expect(watch('')).rejects.toMatchObject({ status: { message: why, code: 429 } })
    await at.clock.step(20_000)
    expect(at.counter('apiserver_watch_cache_initialization_errors_total')).toBe(21)
    await expect(list('0')).rejects.toMatchObject({ status: { details: { retryAfterSeconds: 3 } } })
    at.kv.range = range
    await at.clock.step(1_000)
    expect(names(await list('0'))).toEqual(['a', 'b', 'c'])
  })

  it('fills the cache from lists when WatchListClient is disabled', async () => {
    at = await setup()
    for (let i = 0; i < 25; i++) await at.create(`o${String(i).padStart(2, '0')}`)
    const gates = new FeatureGates({ overrides: { WatchListClient: false } })
    const before = at
    await before.resource.close()
    const { createResourceStorage } = await import('../delegator/resource-storage.ts')
    const resource = createResourceStorage({
      kv: at.kv,
      clock: at.clock,
      groupResource: { group: '', resource: 'configmaps' },
      resourcePrefix: '/configmaps',
      featureGates: gates,
      tuning: { pageSize: 10 },
    })
    await resource.ready()
    expect(resource.state()).toMatchObject({ objects: 25, listResourceVersion: 26 })
    await at.create('z')
    expect(resource.state()).toMatchObject({ objects: 26, resourceVersion: 27 })
    await resource.close()
  })

  it('ends watches without an error on close, and leaks nothing', async () => {
    await populated()
    const watcher = await watch('6', { allowWatchBookmarks: true })
    const waiting = list('100').catch((error: StatusError) => error.status)
    await at.clock.step(10)
    await at.resource.close()
    await at.resource.close()
    expect([watcher.ended, brief(watcher)]).toEqual([true, []])
    // It may come back, and others like it may be there.
    const status = { code: 429, message: 'apiserver cacher is stopped', details: { retryAfterSeconds: 1 } }
    expect(await waiting).toMatchObject(status)
    expect(at.resource.state()).toMatchObject({ ready: false, watchers: 0, waiters: 0 })
    await expect(watch('6')).rejects.toMatchObject({ code: 429 })
    await at.kv.close()
    expect(at.clock.pendingTimers).toBe(0)
  })

  it('relists instead of dropping an object that it cannot process', async () => {
    let broken = true
    at = await setup({
      getAttributes: (object) => {
        if (broken && object.metadata.name === 'bad') throw new Error('no attributes')
        return defaultNamespaceScopedAttributes(object)
      },
    })
    await at.create('bad')
    await at.clock.step(0)
    expect(at.resource.state()!.ready).toBe(false)
    broken = false
    await at.clock.step(1_000)
    expect(names(await list('0'))).toEqual(['bad'])
  })

  it('keeps snapshots until storage reports a compaction past them, which can drop even the newest snapshot', async () => {
    let compacted = 0
    await populated({ compactor: { compactRevision: () => compacted } })
    expect(names(await list('3', 'Exact'))).toEqual(['a', 'b'])
    compacted = 5
    await at.clock.step(14_999)
    // What counts is what the cache has followed, not what the storage knows.
    expect(at.delegator.compactRevision()).toBe(0)
    expect(names(await list('3', 'Exact'))).toEqual(['a', 'b'])
    await at.clock.step(1)
    expect(at.delegator.compactRevision()).toBe(5)
    await at.kv.compact(5)
    await expect(list('3', 'Exact')).rejects.toSatisfy(isResourceExpired)
    const trace = {}
    await at.delegator.getList('/configmaps', { ...listOptions('5', 'Exact'), trace })
    expect(trace).toEqual({ source: 'cache' })
    // An idle resource is left with none: its exact reads go to the storage.
    compacted = 6
    at.resource.followCompaction()
    const idle = {}
    await at.delegator.getList('/configmaps', { ...listOptions('5', 'Exact'), trace: idle })
    expect(idle).toEqual({ source: 'storage' })
  })
})
