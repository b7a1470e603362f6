import { getEventListeners } from 'node:events'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { breakConnection, settle } from '../../../test/support/clusters/cluster.ts'
import { INITIAL_EVENTS_END, bookmark, item, manualServer, track } from '../../../test/support/stubs/manual-server.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { wrapFetch } from '../../adapters/fetch/fetch.ts'
import { delay } from '../../lib/clock.ts'
import { FreshReadSession, KubeCache, type KubeCacheOptions, type KubeObject, type ViewOptions } from '../../index.ts'

const WEB = { labelSelector: 'app=web' }
const DB = { labels: { app: 'db' } }
const SERVER = 'http://kube.test'

/** A cache whose view has loaded `items` at version 10. */
async function setUp(items: KubeObject[] = [], options: ViewOptions<KubeObject> = {}, policy?: KubeCacheOptions) {
  const server = manualServer(items)
  const cache = new KubeCache(policy)
  onTestFinished(() => cache.close())
  const view = cache.of(server.maps, { watchList: false, ...options })
  await view.waitForSession()
  await server.clock.step(0)
  server.takeRequests()
  /** A write that may have been applied. */
  const loseWrite = async (name: string) => {
    server.overrides.set('write', breakConnection)
    // Without the option, the next write would be held back until a probe has succeeded.
    await expect(server.maps.patch(name, {}, 'merge', { waitForServerMs: 0 })).rejects.toThrow('fetch failed')
    server.takeRequests()
  }
  return { ...server, cache, view, loseWrite }
}

describe('waitForSession', () => {
  it('waits for an object that the session has read, but not for a list', async () => {
    const { view, maps, storage, clock, send, takeRequests } = await setUp()
    Object.assign(storage, { version: 12, items: [item('a', 11)] })
    await maps.list().all()
    await view.waitForSession()
    await maps.get('a')
    const waiting = track(view.waitForSession())
    await clock.step(500)
    expect([waiting.state, takeRequests()]).toEqual(['pending', ['list', 'get']])
    await send('ADDED', item('a', 11))
    expect(waiting.state).toBe('resolved')
  })

  it('looks up an object whose 404 the session has seen, and then waits for its deletion', async () => {
    const { view, maps, storage, clock, send, takeRequests } = await setUp([item('a', 5)])
    storage.items = []
    await expect(maps.get('a')).rejects.toMatchObject({ code: 404 })
    const waiting = track(view.waitForSession())
    await clock.step(0)
    expect([waiting.state, takeRequests()]).toEqual(['pending', ['get', 'metadata get']])
    await send('DELETED', item('a', 11))
    expect(waiting.state).toBe('resolved')
  })

  it('ignores a late ADDED event after a write has moved the object out of the selector', async () => {
    const { view, write, send } = await setUp([], WEB)
    await write(item('a', 12, DB))
    await view.waitForSession()
    await send('ADDED', item('a', 11))
    expect(view.getSnapshot().items).toEqual([])
  })

  it('ignores a late ADDED event for a deleted object, even after an earlier DELETED event', async () => {
    const { view, remove, send } = await setUp([item('a', 5)], WEB)
    await remove('a')
    await send('DELETED', item('a', 11))
    await view.waitForSession()
    await send('ADDED', item('a', 12))
    expect(view.getSnapshot().items).toEqual([])
  })

  it.each([
    ['another namespace', item('a', 11, { namespace: 'other' }), {}],
    ['a name that the field selector excludes', item('b', 11), { fieldSelector: 'metadata.name=a' }],
  ])('ignores a write to %s', async (_, object, options) => {
    const { view, write, takeRequests } = await setUp([], options)
    await write(object)
    await view.waitForSession()
    expect(takeRequests()).toEqual([])
  })

  it('waits 100 ms for the watch, then sends requests, if only the server can evaluate the field selector', async () => {
    const { view, write, storage, clock, send, takeRequests } = await setUp([], { fieldSelector: 'source=x' })
    storage.version = 12
    await write(item('a', 11))
    const first = track(view.waitForSession())
    await clock.step(99)
    await send('ADDED', item('a', 11))
    expect([first.state, takeRequests()]).toEqual(['resolved', []])
    await write(item('b', 12))
    track(view.waitForSession())
    await clock.step(100)
    expect(takeRequests()).toEqual(['get', 'metadata list'])
  })

  it.each([
    [8, Array(8).fill('metadata get')],
    [9, ['metadata list']],
  ])('after %i writes whose responses were lost, sends %j without waiting', async (count, expected) => {
    const names = Array.from({ length: count }, (_, index) => `m${index}`)
    const { view, loseWrite, takeRequests } = await setUp(names.map((name) => item(name, 5)))
    for (const name of names) await loseWrite(name)
    await view.waitForSession()
    expect(takeRequests()).toEqual(expected)
  })

  it('lists by name if a GET returns 404 after a write whose response was lost', async () => {
    const { view, loseWrite, requests, takeRequests } = await setUp()
    await loseWrite('a')
    await view.waitForSession()
    expect(takeRequests()).toEqual(['metadata get', 'metadata list'])
    expect(requests.at(-1)!.url).toMatch(/\?fieldSelector=metadata.name%3Da$/)
  })

  it('rejects with the error of its lookup', async () => {
    const { view, loseWrite, overrides, clock } = await setUp()
    await loseWrite('a')
    overrides.set('metadata get', () => statusResponse(500, { details: { name: 'a' } }))
    await expect(settle(clock, view.waitForSession())).rejects.toMatchObject({ code: 500 })
  })

  it('sends a list if a matching write is missing from the store although the watch has passed its version', async () => {
    const { view, write, takeRequests } = await setUp([item('a', 5)], WEB)
    await write(item('a', 5))
    await write(item('b', 6, DB))
    await view.waitForSession()
    expect(takeRequests()).toEqual([])
    await write(item('c', 7))
    await view.waitForSession()
    expect(takeRequests()).toEqual(['metadata list'])
  })

  it.each([
    [SERVER, []],
    ['http://alias.test', ['metadata list']],
  ])('after importPins() from the server %s for another resource, sends %j', async (cluster, expected) => {
    const { view, kube, takeRequests } = await setUp()
    kube.session.importPins({ version: 1, servers: { [cluster]: { secrets: '20' } } })
    await view.waitForSession()
    expect(takeRequests()).toEqual(expected)
  })

  it('rejects when the cache closes, which aborts its request', async () => {
    const { view, cache, overrides, requests, clock } = await setUp()
    overrides.set('metadata list', () => new Promise(() => {}))
    const waiting = track(view.waitForServer())
    await clock.step(0)
    await cache.close()
    await clock.step(0)
    expect([waiting.state, requests.at(-1)!.signal.aborted]).toEqual(['The Informer of configmaps is stopped', true])
  })
})

describe('a get from the server', () => {
  it.each([403, 405])('lists by name if GET returns %i, and checks the result itself', async (code) => {
    const { view, loseWrite, overrides, storage, takeRequests } = await setUp()
    await loseWrite('a')
    overrides.set('get', () => statusResponse(code))
    storage.items = [{}, item('b', 11), item('a', 12, { namespace: 'other' }), item('a', 13)]
    expect([await view.get('a'), takeRequests()]).toEqual([item('a', 13), ['get', 'list']])
  })

  it('rejects with a 404 that means the resource type is missing', async () => {
    const { view, loseWrite, overrides } = await setUp()
    await loseWrite('a')
    overrides.set('get', () => new Response('404 page not found', { status: 404 }))
    await expect(view.get('a')).rejects.toMatchObject({ code: 404 })
  })

  it('requests only metadata for a metadataOnly view', async () => {
    const { view, loseWrite, takeRequests } = await setUp([], { metadataOnly: true })
    await loseWrite('a')
    expect([await view.get('a'), takeRequests()]).toEqual([undefined, ['metadata get']])
  })

  it('is sent once per name, and later gets wait for the watch to deliver the returned version', async () => {
    const { view, loseWrite, storage, send, takeRequests } = await setUp()
    for (const name of ['a', 'b']) await loseWrite(name)
    storage.items = [item('a', 11), item('b', 12)]
    expect(await Promise.all([view.get('a'), view.get('b')])).toEqual(storage.items)
    const read = view.get('a')
    await send('ADDED', item('a', 11))
    expect([await read, takeRequests()]).toEqual([item('a', 11), ['get', 'get']])
  })
})

it('does not let one view return an older state than another has shown', async () => {
  const { view, cache, maps, clock, watches, send } = await setUp([item('a', 5), item('b', 6)])
  const lagging = cache.of(maps, { ...WEB, watchList: false })
  await lagging.waitForSession()
  await clock.step(0)
  const [fast, slow] = watches
  watches.delete(slow!)
  const events = [
    ['MODIFIED', item('a', 11)],
    ['DELETED', item('b', 12)],
  ] as const
  for (const [type, object] of events) await send(type, object)
  expect(await view.list()).toEqual([item('a', 11)])
  const reads = [lagging.get('a'), lagging.get('b')]
  watches.add(slow!).delete(fast!)
  for (const [type, object] of events) await send(type, object)
  expect(await Promise.all(reads)).toEqual([item('a', 11), undefined])
})

describe('a read for another session', () => {
  const pinOf = (session: FreshReadSession) => session.exportPins().servers[SERVER]?.['configmaps']

  it.each([
    ['a', '5'],
    ['absent', '10'],
    [undefined, '10'],
  ])('of %s pins that session at %s', async (name, pin) => {
    const { view } = await setUp([item('a', 5)])
    const session = new FreshReadSession()
    await (name ? view.get(name, { session }) : view.list({ session }))
    expect(pinOf(session)).toBe(pin)
  })

  it.each([
    ['a', '11'],
    [undefined, '12'],
  ])('of %s from the server pins that session at %s', async (name, pin) => {
    const { view, write, storage, clock } = await setUp()
    await write(item('a', 11))
    Object.assign(storage, { version: 12, items: [item('a', 11)] })
    const session = new FreshReadSession()
    void (name ? view.get(name, { session }) : view.list({ session }))
    await clock.step(25_000)
    expect(pinOf(session)).toBe(pin)
  })
})

describe('a waiting read', () => {
  it.each([
    [403, ['get']],
    [500, []],
  ])('goes to the server at once only if the watch is refused: %i', async (code, expected) => {
    const { view, write, send, takeRequests } = await setUp()
    await write(item('a', 11))
    track(view.get('a'))
    await send('ERROR', { kind: 'Status', code })
    expect(takeRequests()).toEqual(expected)
  })

  it('goes to the server at once if the first list fails', async () => {
    const { cache, maps, overrides } = await setUp([item('a', 5)])
    overrides.set('list', () => statusResponse(500))
    expect(await cache.of(maps, { ...WEB, watchList: false }).get('a')).toEqual(item('a', 5))
  })

  it('rejects when its signal aborts or its timeout ends', async () => {
    const { view, write, clock, takeRequests } = await setUp()
    await write(item('a', 11))
    const stop = new AbortController()
    const reads = [track(view.get('a', { signal: stop.signal })), track(view.get('a', { timeoutMs: 5 }))]
    stop.abort(new Error('left'))
    await clock.step(5)
    expect(reads).toEqual([
      { state: 'left' },
      { state: 'Timed out after 5 ms waiting for a read from a view of configmaps' },
    ])
    await expect(view.get('b', { signal: stop.signal })).rejects.toThrow('left')
    expect(takeRequests()).toEqual([])
  })

  it('sends both label selectors in its list, and does not reuse that result for an unfiltered list', async () => {
    const { view, write, storage, clock, requests, takeRequests } = await setUp([], WEB, { waitMs: 1000 })
    await write(item('a', 11))
    storage.version = 11
    void view.list({ labelSelector: ' tier=front ' })
    await clock.step(1000)
    expect(new URL(requests.at(-1)!.url).searchParams.get('labelSelector')).toBe('app=web,tier=front')
    await view.list()
    await view.list()
    expect(takeRequests()).toEqual(['list', 'list'])
  })
})

describe('a view', () => {
  it('sorts the items by namespace once all namespaces have loaded, and reports the error of any', async () => {
    const { cache, maps, overrides, clock } = await setUp()
    let isForbidden = true
    overrides.set('list', ({ url }) => {
      const namespace = url.split('/').at(-2)!
      if (isForbidden && namespace === 'b') return statusResponse(403)
      return Response.json({ metadata: { resourceVersion: '10' }, items: [item('x', 5, { namespace })] })
    })
    const view = cache.of(maps, { namespaces: ['b', 'a', 'a-1'], watchList: false })
    view.subscribe(() => {})
    expect(view.getSnapshot().error).toBeUndefined()
    await clock.step(0)
    expect(view.getSnapshot()).toMatchObject({ items: undefined, connection: 'connecting', error: { code: 403 } })
    isForbidden = false
    await clock.step(1000)
    const { items } = view.getSnapshot()
    expect(items!.map(({ metadata }) => metadata!.namespace)).toEqual(['a-1', 'a', 'b'])
    expect(view.getSnapshot().items).toBe(items)
    await expect(view.get('x')).rejects.toThrow('A namespace is required for configmaps: call get("x", { namespace })')
    expect(cache.of(maps, { namespaces: [] }).getSnapshot().items).toEqual([])
  })

  it('has an id that ignores the order of indexes and explicit defaults', async () => {
    const { cache, maps } = await setUp()
    const [a, b] = [() => ['a'], () => ['b']]
    const defaults = { labelSelector: '', fieldSelector: '', metadataOnly: false, watchList: 'auto' } as const
    const { id } = cache.of(maps, { indexes: { a, b } })
    expect(cache.of(maps, { ...defaults, indexes: { b, a } }).id).toBe(id)
    expect(cache.of(maps.in('other'), { indexes: { a, b } }).id).not.toBe(id)
  })

  it('reports existing objects and changes until the listener unsubscribes', async () => {
    const { view, send } = await setUp([item('a', 5)])
    const [onChange, onSnapshot] = [vi.fn(), vi.fn()]
    const subscriptions = [view.onChange(onChange), view.subscribe(onSnapshot)]
    await send('MODIFIED', item('a', 11))
    for (const unsubscribe of subscriptions) unsubscribe()
    for (const [index, type] of ['ADDED', 'MODIFIED', 'DELETED'].entries()) await send(type, item('b', 12 + index))
    expect(onChange.mock.calls).toEqual([
      [item('a', 5), undefined],
      [item('a', 11), item('a', 5)],
    ])
    expect(onSnapshot).toHaveBeenCalledTimes(1)
  })

  it.each([
    ['a wait', 5000, false, false, 1],
    ['a read and a subscription', 5000, true, true, 1],
    ['a subscription', 5000, false, true, 0],
    ['a subscription with idleMs: Infinity', Infinity, false, true, 1],
  ])(
    'keeps its watch a second after its last use, unless it had only subscribers and a finite idleMs: %s',
    async (_, idleMs, reads, subscribes, open) => {
      const { view, clock, watches } = await setUp([], {}, { idleMs })
      if (reads) await view.list()
      if (subscribes) view.subscribe(() => {})()
      await clock.step(1000)
      expect(watches.size).toBe(open)
    },
  )

  it('keeps running past idleMs for a new subscriber, and does not restart after close()', async () => {
    const { view, cache, clock } = await setUp([], {}, { idleMs: 100 })
    const unsubscribe = view.subscribe(() => {})
    await clock.step(1000)
    expect(view.connection).toBe('live')
    await cache.close()
    unsubscribe()
    view.subscribe(() => {})
    await expect(view.list()).rejects.toMatchObject({
      name: 'AbortError',
      message: expect.stringContaining('is closed'),
    })
    await clock.step(0)
    expect([view.connection, clock.pendingTimers]).toEqual(['stopped', 0])
  })

  it('needs a namespace for get once a write has shown that the resource has them', async () => {
    const { cache, maps, write } = await setUp()
    const view = cache.of(maps.in(''), { watchList: false })
    expect(await view.get('a')).toBeUndefined()
    await write(item('b', 11))
    await expect(view.get('a')).rejects.toThrow('A namespace is required')
  })
})

describe('a view whose watch lags behind another of its session', () => {
  /** Only `view` receives events. It loads with a WatchList. */
  async function setUpPair(items: KubeObject[]) {
    const server = await setUp(items, WEB)
    server.watches.clear()
    const view = server.cache.of(server.maps, { watchList: true })
    view.subscribe(() => {})
    await server.clock.step(0)
    for (const object of items) await server.send('ADDED', object)
    await server.send('BOOKMARK', bookmark(10, INITIAL_EVENTS_END))
    server.takeRequests()
    return { ...server, lagging: server.view, view }
  }

  it('waits for an event that the other view has received, unless its selector excludes the object', async () => {
    const { lagging, send, clock, takeRequests } = await setUpPair([item('a', 5)])
    await send('ADDED', item('b', 11, DB))
    expect(await lagging.list()).toEqual([item('a', 5)])
    await send('DELETED', item('a', 12))
    const read = track(lagging.get('a'))
    await clock.step(999)
    expect([read.state, takeRequests()]).toEqual(['pending', []])
  })

  it('does not return an object that the other has found deleted with a GET', async () => {
    const { view, lagging, storage, loseWrite, clock, takeRequests } = await setUpPair([item('a', 5)])
    await loseWrite('a')
    storage.items = []
    expect(await view.get('a')).toBeUndefined()
    const read = track(lagging.get('a'))
    await clock.step(999)
    expect([read.state, takeRequests()]).toEqual(['pending', ['get']])
  })

  it('sends no further list for a collection delete once both views have listed', async () => {
    const { view, lagging, maps, storage, takeRequests } = await setUpPair([])
    await maps.deleteCollection()
    storage.version = 11
    await lagging.list()
    storage.version = 12
    await view.list()
    takeRequests()
    await lagging.list()
    storage.version = 13
    await view.list()
    await lagging.list()
    expect(takeRequests()).toEqual([])
  })
})

it('sends no second get or list while one from before the latest write is in flight', async () => {
  const { view, maps, overrides, loseWrite, clock, takeRequests } = await setUp()
  for (const kind of ['get', 'metadata list']) overrides.set(kind, () => new Promise(() => {}))
  for (const round of [1, 2]) {
    await loseWrite('a')
    track(view.get('a'))
    await clock.step(0)
    expect(takeRequests()).toEqual(round === 1 ? ['get'] : [])
  }
  overrides.delete('write')
  for (const round of [1, 2]) {
    await maps.deleteCollection({ waitForServerMs: 0 })
    track(view.waitForSession())
    await clock.step(0)
    expect(takeRequests()).toEqual(round === 1 ? ['write', 'metadata list'] : ['write'])
  }
})

it("sends one GET for two reads after another session's write has lost its response", async () => {
  const { view, clock, takeRequests } = await setUp()
  const session = new FreshReadSession({ clock })
  const lost = wrapFetch(breakConnection, session)
  await expect(lost(`${SERVER}/api/v1/namespaces/default/configmaps/a`, { method: 'PUT' })).rejects.toThrow(
    'fetch failed',
  )
  for (const _ of [1, 2]) expect(await view.get('a', { session })).toBeUndefined()
  expect(takeRequests()).toEqual(['get'])
})

it('sends a GET for an object whose write was in flight when storage was restored', async () => {
  const { view, maps, overrides, storage, clock, takeRequests } = await setUp()
  overrides.set('write', () => delay(clock, 100).then(() => Response.json(item('a', 11))))
  void maps.patch('a', {})
  storage.version = 4
  await maps.list().all()
  await clock.step(100)
  takeRequests()
  expect([await view.get('a'), takeRequests()]).toEqual([undefined, ['get']])
})

it('ignores a collection delete in another namespace, and a 404 that names a namespace', async () => {
  const { view, cache, maps, takeRequests } = await setUp()
  const all = cache.of(maps.in(''), { watchList: false })
  await all.list()
  await expect(maps.in('other').get('b')).rejects.toMatchObject({ code: 404 })
  expect(await all.get('a')).toBeUndefined()
  await maps.in('other').deleteCollection()
  takeRequests()
  await view.waitForSession()
  expect(takeRequests()).toEqual([])
})

it('does not make waitForSession wait for an object that the session saw only in a watch', async () => {
  const { view, maps, overrides, takeRequests } = await setUp()
  overrides.set('watch', () => new Response(`${JSON.stringify({ type: 'ADDED', object: item('a', 11) })}\n`))
  for await (const event of maps.watch()) expect(event.type).toBe('ADDED')
  await view.waitForSession()
  expect(takeRequests()).toEqual(['watch'])
})

it('waits for a scale write, whose response has a uid but no labels', async () => {
  const { view, write, clock, takeRequests } = await setUp()
  await write({ ...item('a', 11), kind: 'Scale' })
  const waiting = track(view.waitForSession())
  await clock.step(500)
  expect([waiting.state, takeRequests()]).toEqual(['pending', []])
})

it('sends one slow lookup to the server without treating the watch as stalled', async () => {
  const { view, maps, overrides, write, clock, takeRequests } = await setUp()
  await maps.deleteCollection()
  overrides.set('metadata list', () => new Promise(() => {}))
  const { signal } = new AbortController()
  track(view.list({ signal }))
  await clock.step(1000)
  await write(item('a', 11))
  track(view.get('a'))
  await clock.step(999)
  expect([takeRequests(), getEventListeners(signal, 'abort').length]).toEqual([['write', 'metadata list'], 1])
})

it('names the method that received a wrong option', async () => {
  const { view, cache, maps, kube } = await setUp()
  const typo = { typo: 1 } as never
  const calls: [() => unknown, string][] = [
    [() => new KubeCache(typo), 'KubeCache: unknown option'],
    [() => cache.of(typo), 'KubeCache.of: expected a resource'],
    [() => cache.of(maps, typo), 'KubeCache.of: unknown option'],
    [() => cache.of(maps, { namespaces: ['a', 1 as never] }), 'must be an array of namespace names'],
    [() => view.get('a', typo), 'CacheView.get: unknown option'],
    [() => view.list(kube.with({ token: 'alice' })), 'pass it as { as: client }'],
    [() => view.list(typo), 'CacheView.list: unknown option'],
    [() => view.list({ maxWaitMs: 1 } as never), 'pass "waitMs" to new KubeCache()'],
    [() => view.list({ namespace: 'a/b' }), 'Invalid namespace'],
    [() => view.byIndex('app', 'a', typo), 'CacheView.byIndex: unknown option'],
    [() => view.byIndex('app', 'a'), 'add it to the "indexes" option of cache.of()'],
    [() => cache.of(maps, { namespaces: [] }).get('a'), 'A namespace is required'],
  ]
  for (const [call, message] of calls) {
    await expect((async () => call())()).rejects.toHaveProperty('message', expect.stringContaining(message))
  }
})

describe('after many changes', () => {
  const many = (count: number) => Array.from({ length: count }, (_, index) => item(`m${index}`, 5))

  it.each([
    [32, Array(32).fill('metadata get')],
    [33, ['metadata list']],
  ])('after %i conflicts among 100 objects, a list sends %j', async (count, expected) => {
    const { view, maps, overrides, takeRequests } = await setUp(many(100))
    overrides.set('write', () => statusResponse(409))
    await Promise.allSettled(many(count).map((object) => maps.create(object)))
    takeRequests()
    await view.list()
    expect(takeRequests()).toEqual(expected)
  })

  it('waitForSession sends no request for 1,100 deletions that the watch has delivered', async () => {
    const { view, remove, send, takeRequests } = await setUp(many(1100))
    for (let index = 0; index < 1100; index++) {
      await remove(`m${index}`)
      await send('DELETED', item(`m${index}`, 11 + index))
    }
    await view.waitForSession()
    expect(takeRequests()).toEqual([])
  })

  it('reads replace more than 1,000 unconfirmed 404s with one list', async () => {
    const { view, maps, takeRequests } = await setUp()
    await Promise.allSettled(many(1001).map(({ metadata }) => maps.get(metadata!.name!)))
    takeRequests()
    for (const _ of [1, 2, 3]) await view.list()
    expect(takeRequests()).toEqual(['metadata list'])
  })
})
