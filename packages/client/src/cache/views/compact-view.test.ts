import { LabelSelector } from '@freshread/core'
import { array, assert, constantFrom, property, record } from 'fast-check'
import { describe, expect, it, onTestFinished } from 'vitest'
import { INITIAL_EVENTS_END, bookmark, item, manualServer } from '../../../test/support/stubs/manual-server.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { KubeCache } from './kube-cache.ts'
import { storeKey } from '../store/object-key.ts'
import { Controller } from '../../controller/controller.ts'
import type { CacheView } from './cache-view.ts'
import { acceptingSharedParts } from './view-of-informers.ts'
import type { ViewOptions } from './view-options.ts'

type Item = KubeObject & { data?: { list: string[] } }

const withData = (name: string, version: number, list = ['b', 'a']): Item => ({
  ...item(name, version),
  data: { list },
})
const EXPIRED = { kind: 'Status', code: 410, reason: 'Expired' }

async function setUp(items: Item[], options: ViewOptions<Item> = {}) {
  const server = manualServer(items)
  const cache = new KubeCache()
  onTestFinished(() => cache.close())
  const view = cache.of<Item>(server.maps.in(''), { watchList: false, ...options })
  view.subscribe(() => {})
  await server.clock.step(0)
  const relist = async (): Promise<void> => {
    await server.send('ERROR', EXPIRED)
    await server.clock.step(1000)
  }
  return { server, cache, view, relist, items: () => view.getSnapshot().items! }
}

const step = record({
  action: constantFrom('set', 'set', 'set', 'delete', 'recreate'),
  isWatched: constantFrom(true, true, true, false),
  namespace: constantFrom('a', 'a-b', 'b'),
  name: constantFrom('x', 'x-1', 'y'),
  labels: constantFrom<object | undefined>(undefined, { app: '' }, { app: 'web' }, { tier: 'db', app: 'web' }),
  list: array(constantFrom('p', 'q'), { maxLength: 2 }),
  read: record({
    namespace: constantFrom(undefined, 'a', 'a-b'),
    labelSelector: constantFrom('', 'app=web', 'app=', 'app in (web,)', 'app=web,tier=db', 'app!=web', 'app,tier==db'),
  }),
})

it('returns what a plain map would, and keeps the identity of unchanged objects [slow]', async () => {
  const indexes = { list: ({ data }: Item) => data!.list }
  const agrees = property(array(step, { minLength: 15, maxLength: 30 }), async (steps) => {
    const { server, cache, view, relist, items } = await setUp([], { indexes })
    const model = new Map<string, Item>()
    for (const { action, isWatched, namespace, name, labels, list, read } of steps) {
      const key = `${namespace}/${name}`
      const earlier = items()
      const version = ++server.storage.version
      const uid = (action !== 'recreate' && model.get(key)?.metadata?.uid) || `uid-${version}`
      const object = { ...item(name, version, { namespace, uid, labels }), data: { list } }
      if (action === 'delete') model.delete(key)
      else model.set(key, object)
      const all = (server.storage.items = [...model.keys()].sort().map((each) => model.get(each)!))
      await (isWatched ? server.send(action === 'delete' ? 'DELETED' : 'MODIFIED', object) : relist())

      const selected = all.filter(
        ({ metadata }) =>
          (read.namespace ?? metadata?.namespace) === metadata?.namespace &&
          LabelSelector.parse(read.labelSelector).matches(metadata?.labels),
      )
      const listed = await view.list(read)
      expect(listed).toEqual(selected)
      // Copies share nothing with the store.
      for (const { data } of listed) data!.list.push('changed')
      expect(await view.byIndex('list', 'p', read)).toEqual(selected.filter(({ data }) => data!.list.includes('p')))
      expect(JSON.stringify(items())).toBe(JSON.stringify(all))
      expect([items(), ...items().map(({ data }) => data!.list)].every(Object.isFrozen)).toBe(true)
      expect(earlier.filter((each) => storeKey(each) !== key && !items().includes(each))).toEqual([])
    }
    expect(cache.stats().fromServer).toBe(0)
    await cache.close()
  })
  await assert(agrees, { numRuns: 20 })
})

/** The `data` of each stored object, as a controller receives it. */
function storedData(view: CacheView<Item>): unknown[] {
  const data: unknown[] = []
  view.onChange(acceptingSharedParts<Item>((object) => data.push(object!.data)))()
  return data
}

/** How many objects and arrays can be reached by more than one path. */
function countShared(root: object): number {
  const all = [root]
  for (const part of all) all.push(...Object.values(part).filter((member) => member && typeof member === 'object'))
  return all.length - new Set(all).size
}

describe.each([{}, { transform: (object: Item) => void delete object.kind }])('equal parts (%o)', (options) => {
  const equalItems = () => [withData('b', 1), withData('c', 2), withData('e', 3, ['own'])]

  it('are shared with a neighbour or an earlier version, even after a read', async () => {
    const { server, view } = await setUp(equalItems(), options)
    await view.list()
    const [shared, , own] = storedData(view)
    await server.send('ADDED', withData('a', 11))
    await server.send('ADDED', withData('d', 12))
    await server.send('MODIFIED', withData('e', 13, ['own']))
    expect(storedData(view).map((data) => [shared, own].indexOf(data))).toEqual([0, 0, 0, 0, 1])
  })

  it('are not shared in a snapshot, so that editing one row of its clone changes no other', async () => {
    const { server, items, relist } = await setUp(equalItems(), options)
    expect(countShared(items())).toBe(0)
    await server.send('ADDED', withData('a', 11))
    expect(countShared(items())).toBe(0)
    server.storage.items = [withData('x', 12), withData('y', 13)]
    await relist()
    const rows = structuredClone(items())
    rows[0]!.data!.list.push('edited')
    expect(rows[1]!.data!.list).toEqual(['b', 'a'])
  })

  it.each([
    ['has loaded', true],
    ['has not started', false],
  ])('are not shared in onChange of a view that %s', async (_, isLoaded) => {
    const { server, cache, view: loaded } = await setUp(equalItems(), options)
    const view = isLoaded ? loaded : cache.of<Item>(server.maps, { watchList: false, ...options })
    const received = new Set<Item | undefined>()
    view.onChange((object, before) => received.add(object).add(before))
    await server.clock.step(0)
    await server.send('MODIFIED', withData('b', 11))
    await server.send('DELETED', withData('c', 12))
    received.delete(undefined)
    expect(received.size).toBe(5)
    expect(countShared([...received])).toBe(0)
    expect([...received].filter((object) => !Object.isFrozen(object!.data))).toEqual([])
  })

  it("stay shared under a controller, but not in its callbacks' arguments", async () => {
    const { server, view } = await setUp(equalItems(), options)
    const received: unknown[] = []
    const keep = (...objects: unknown[]) => received.push(...objects) > 0
    const stop = new AbortController()
    const running = new Controller({ for: view, filter: keep, predicate: keep, async reconcile() {} })
      .watches(view, (object) => (keep(object) ? [] : []), { predicate: keep })
      .run({ signal: stop.signal })
    await server.clock.step(0)
    await server.send('MODIFIED', withData('b', 11))
    stop.abort()
    await running
    expect(received.length).toBeGreaterThan(12)
    expect(countShared(received)).toBe(0)
    expect(received.filter((object) => !Object.isFrozen((object as Item | undefined)?.metadata))).toEqual([])
    expect(new Set(storedData(view)).size).toBe(2)
  })
})

it('keeps in a snapshot the instance that a transform has added', async () => {
  class Summary {
    isReady = true
  }
  const transform = (object: Item) => ({ ...object, summary: new Summary() })
  const { items } = await setUp([withData('a', 1), withData('b', 2)], { transform })
  expect(items()[1]).toHaveProperty('summary', expect.any(Summary))
})

it("leaves an Informer's objects unshared and unfrozen", async () => {
  const server = manualServer([withData('a', 1), withData('b', 2)])
  const { informer } = await server.follow()
  await server.send('ADDED', withData('c', 11))
  const parts = informer.store.list().map((object: Item) => object.data)
  expect([new Set(parts).size, parts.some(Object.isFrozen)]).toEqual([3, false])
})

it('lets an index function change its argument', async () => {
  const indexes = { first: ({ data }: Item) => [data!.list.sort()[0]!] }
  const { server, view, items } = await setUp([withData('a', 1, ['a', 'b'])], { indexes })
  expect(items()).toHaveLength(1)
  await server.send('ADDED', withData('b', 11, ['a', 'b']))
  expect([(await view.byIndex('first', 'a')).length, server.warnings]).toEqual([2, []])
})

it.each([true, false])('retains nothing of an object that has gone (watchList: %s) [slow]', async (watchList) => {
  const objects = ['a', 'b', 'c'].map((name, index) => withData(name, index + 1, [name]))
  const { server, view } = await setUp(objects, { watchList, indexes: { all: () => ['all'] } })
  if (watchList) {
    for (const object of objects) await server.send('ADDED', object)
    await server.send('BOOKMARK', bookmark(10, INITIAL_EVENTS_END))
  }
  await view.list({ labelSelector: 'app=web' })
  const parts = storedData(view).map((data) => new WeakRef(data as object))
  await server.send('MODIFIED', withData('b', 11))
  await server.send('DELETED', withData('c', 12))
  await server.send('BOOKMARK', bookmark(13))
  expect(storedData(view)).toHaveLength(2)
  await new Promise((resolve) => setImmediate(resolve))
  globalThis.gc!()
  expect(parts.map((part) => part.deref())).toEqual([{ list: ['a'] }, undefined, undefined])
})

it.each([
  [2000, null],
  [2001, '500'],
])('relists %d objects at the known resourceVersion with limit=%s', async (count, limit) => {
  const objects = Array.from({ length: count }, (_, index) => item(`a${index}`, 1))
  const { server } = await setUp(objects, { resyncMs: 100 })
  await server.clock.step(100)
  const { searchParams } = new URL(server.requests.findLast(({ url }) => !url.includes('watch='))!.url)
  expect([searchParams.get('resourceVersion'), searchParams.get('limit')]).toEqual(['10', limit])
})
