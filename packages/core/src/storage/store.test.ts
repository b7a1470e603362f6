import { describe, expect, it, vi } from 'vitest'
import type { StatusError } from '../apimachinery/status.ts'
import { interpretGetError } from './interpret.ts'
import { LabelSelector } from '../apimachinery/label-selector.ts'
import { SelectionPredicate } from './selection-predicate.ts'
import type { KubeObject } from '../apimachinery/types.ts'
import { FakeClock } from '../testing/fake-clock.ts'
import { MemoryKV } from './memory/memory-kv.ts'
import type { StorageObserver } from './observer.ts'
import type { ListOptions, WatchEvent } from './storage.ts'
import { Store, type StoreOptions } from './store.ts'
import { StoredObject } from './stored-object.ts'
import { StoredValue } from './value.ts'

const groupResource = { group: 'apps', resource: 'widgets' }
const all: ListOptions = {
  resourceVersion: '',
  resourceVersionMatch: '',
  recursive: true,
  predicate: SelectionPredicate.everything,
}

function setUp(options: Partial<StoreOptions> = {}) {
  const clock = new FakeClock()
  const kv = new MemoryKV({ clock })
  const store = new Store({ kv, clock, groupResource, resourcePrefix: '/widgets', ...options })
  const create = (name: string, more: Partial<KubeObject> = {}, ttlSeconds = 0) =>
    store.create(`/widgets/ns/${name}`, { metadata: { name, namespace: 'ns' }, ...more }, { ttlSeconds })
  return { clock, kv, store, create }
}

describe('Store', () => {
  it('rejects an invalid prefix', () => {
    for (const resourcePrefix of ['', '/', 'widgets']) expect(() => setUp({ resourcePrefix })).toThrow(TypeError)
  })

  it('skips an update that changes nothing, even if the decoder changes the value', async () => {
    const { store, create } = setUp({ decode: ({ object }) => ({ metadata: object.metadata }) })
    const created = await create('a', { legacy: true })
    const updated = await store.guaranteedUpdate('/widgets/ns/a', { tryUpdate: (current) => current! })
    expect(updated.resourceVersion).toBe(created.resourceVersion)
  })

  it('with rewriteDecoded, writes a no-op update once if the decoder changed the stored value', async () => {
    const { store, create } = setUp({ decode: ({ object }) => ({ metadata: object.metadata }), rewriteDecoded: true })
    const touch = () => store.guaranteedUpdate('/widgets/ns/a', { tryUpdate: (current) => current! })
    const created = await create('a', { legacy: true })
    const rewritten = await touch()
    expect(rewritten.resourceVersion).toBeGreaterThan(created.resourceVersion)
    expect((await touch()).resourceVersion).toBe(rewritten.resourceVersion)
  })

  it('stores its keys under pathPrefix', async () => {
    for (const pathPrefix of ['other', '/other', '/other/']) {
      const { kv, store, create } = setUp({ pathPrefix })
      await create('a')
      expect((await kv.get('/other/widgets/ns/a')).kv).toBeDefined()
      expect((await store.getList('/widgets', all)).items.map((item) => item.key)).toEqual(['/widgets/ns/a'])
    }
  })

  it('shares one object and its encoding among all readers of a version', async () => {
    const { store, create } = setUp()
    const watch = await store.watch('/widgets', all)
    const created = await create('a')
    expect(await store.get('/widgets/ns/a')).toBe(created)
    expect((await store.getList('/widgets', all)).items[0]).toBe(created)
    const event = watch.poll()!
    expect(event.type === 'ADDED' && event.object).toBe(created)
  })

  it('deletes objects when their TTL expires', async () => {
    const { clock, store, create } = setUp()
    const watch = await store.watch('/widgets', all)
    await create('a', {}, 100)
    await store.guaranteedUpdate('/widgets/ns/b', {
      ignoreNotFound: true,
      tryUpdate: () => ({ object: { metadata: { name: 'b' } }, ttlSeconds: 100 }),
    })
    // An update without a time to live keeps the object.
    await create('c', {}, 100)
    await store.guaranteedUpdate('/widgets/ns/c', {
      tryUpdate: (current) => ({ object: { ...current!.object, spec: 1 } }),
    })
    await clock.step(110_000)
    const { items } = await store.getList('/widgets', all)
    expect(items.map((item) => item.key)).toEqual(['/widgets/ns/c'])
    const events: WatchEvent[] = []
    for (let event = watch.poll(); event !== undefined; event = watch.poll()) events.push(event)
    const deleted = events.flatMap((event) => (event.type === 'DELETED' ? [event.object] : []))
    expect(deleted.map(({ key }) => key)).toEqual(['/widgets/ns/a', '/widgets/ns/b'])
    expect(deleted[0]!.resourceVersion).toBe(deleted[1]!.resourceVersion)
  })

  it('requests a new lease if a restored backup lacks the previous lease', async () => {
    const { clock, kv, store, create } = setUp()
    const snapshot = kv.snapshot()
    await create('a', {}, 100)
    kv.restore(snapshot)
    await create('a', {}, 100)
    await store.guaranteedUpdate('/widgets/ns/a', {
      tryUpdate: (current) => ({ object: { ...current!.object, spec: 1 }, ttlSeconds: 100 }),
    })
    await clock.step(110_000)
    expect(await store.get('/widgets/ns/a', { ignoreNotFound: true })).toBeUndefined()
  })

  it('increases the page size when a selector filters out many objects', async () => {
    const limits: number[] = []
    class CountingKV extends MemoryKV {
      override range(options: Parameters<MemoryKV['range']>[0]): ReturnType<MemoryKV['range']> {
        limits.push(options.limit!)
        return super.range(options)
      }
    }
    const { store, create } = setUp({ kv: new CountingKV() })
    for (let i = 0; i < 100; i++) await create(`w${i}`)
    await store.create('/widgets/ns/z', { metadata: { name: 'z', labels: { rare: '' } } })
    const predicate = new SelectionPredicate({ label: LabelSelector.parse('rare'), limit: 1 })
    const { items } = await store.getList('/widgets', { ...all, predicate })
    expect(items.map((item) => item.key)).toEqual(['/widgets/ns/z'])
    expect(limits).toEqual([1, 2, 4, 8, 16, 32, 64])
    limits.length = 0
    await store.getList('/widgets', { ...all, predicate: new SelectionPredicate({ limit: 5 }) })
    await store.getList('/widgets', all)
    expect(limits).toEqual([5, 0])
  })

  it('aborts a list when its signal aborts', async () => {
    const { store, create } = setUp()
    await create('a')
    const aborted = new AbortController()
    const getAttributes = (): never => expect.unreachable()
    const predicate = new SelectionPredicate({ label: LabelSelector.parse('x'), getAttributes })
    const list = store.getList('/widgets', { ...all, predicate, signal: aborted.signal })
    aborted.abort(new Error('gone'))
    await expect(list).rejects.toMatchObject({ code: 'request timeout', key: '/registry/widgets/ns/a' })
  })

  it('starts no watch in the KV store if the signal aborts while the initial objects are read', async () => {
    const { kv, store } = setUp()
    const kvWatch = vi.spyOn(kv, 'watch')
    const aborted = new AbortController()
    const range = kv.range.bind(kv)
    vi.spyOn(kv, 'range').mockImplementation((request) => range(request).finally(() => aborted.abort()))
    await store.watch('/widgets', { ...all, signal: aborted.signal })
    expect(kvWatch).not.toHaveBeenCalled()
  })

  it('counts its objects', async () => {
    const { kv, store, create } = setUp()
    await create('a')
    await create('b')
    await kv.txn({ key: '/registry/widgets2/x', expectedRevision: 0, put: StoredValue.fromText('{}') })
    expect(await store.stats()).toEqual({ objectCount: 2 })
  })

  it("returns the compactor's revision, or 0 without a compactor", () => {
    expect(setUp().store.compactRevision()).toBe(0)
    expect(setUp({ compactor: { compactRevision: () => 7 } }).store.compactRevision()).toBe(7)
  })

  it('records that storage served a read', async () => {
    const { store, create } = setUp()
    await create('a')
    const trace = {}
    await store.get('/widgets/ns/a', { trace })
    expect(trace).toEqual({ source: 'storage' })
  })

  describe('without the WatchList feature', () => {
    it('sends initial events only to a watch without a resourceVersion', async () => {
      const { store, create } = setUp({ watchList: false })
      const { resourceVersion } = await create('a')
      const initial = await store.watch('/widgets', all)
      expect(initial.poll()?.type).toBe('ADDED')
      const predicate = new SelectionPredicate({ allowWatchBookmarks: true })
      const asked = { ...all, predicate, sendInitialEvents: true, resourceVersion: String(resourceVersion) }
      expect((await store.watch('/widgets', asked)).poll()).toBeUndefined()
    })
  })

  describe('with corrupt data', () => {
    async function setUpCorrupt() {
      const made = setUp()
      const { kv, create } = made
      await create('a')
      for (const [name, text] of [
        ['b', 'k8s\0…'],
        ['c', '{}'],
        ['d', 'null'],
      ] as const) {
        await kv.txn({ key: `/registry/widgets/ns/${name}`, expectedRevision: 0, put: StoredValue.fromText(text) })
      }
      return made
    }

    it('reports the corruption on a get', async () => {
      const { store } = await setUpCorrupt()
      const error = await store.get('/widgets/ns/c').catch((error: unknown) => error)
      expect(error).toMatchObject({
        code: 'corrupt object',
        message:
          'StorageError: corrupt object, Code: 7, Key: /widgets/ns/c, ResourceVersion: 0, AdditionalErrorMsg: object not decodable revision=4: no metadata',
      })
      expect((interpretGetError(error, groupResource, 'c') as StatusError).reason).toBe('InternalError')
    })

    it('reports encrypted data as unreadable', async () => {
      const { kv, store } = setUp()
      const key = '/registry/widgets/ns/e'
      const value = StoredValue.fromBytes(new TextEncoder().encode('k8s:enc:aescbc:v1:key1:…'))
      await kv.txn({ key, expectedRevision: 0, put: value })
      const why =
        'ResourceVersion: 0, AdditionalErrorMsg: data from the storage is not transformable revision=0: identity transformer tried to read encrypted data'
      await expect(store.get('/widgets/ns/e')).rejects.toThrow(why)
      await expect(store.getList('/widgets', all)).rejects.toThrow(why)
    })

    it('reads any data that its decoder accepts', async () => {
      const { kv } = setUp()
      const decode = ({ text }: StoredValue) => ({ metadata: { name: text } })
      const store = new Store({ kv, groupResource, resourcePrefix: '/widgets', decode })
      await kv.txn({ key: '/registry/widgets/ns/x', expectedRevision: 0, put: StoredValue.fromText('x') })
      expect((await store.get('/widgets/ns/x')).object).toEqual({ metadata: { name: 'x', resourceVersion: '2' } })
    })

    it('names every corrupt object on a list', async () => {
      const { store } = await setUpCorrupt()
      const error = (await store.getList('/widgets', all).catch((error: unknown) => error)) as StatusError
      const { details, message, reason, code } = error.status
      expect({ reason, code }).toEqual({ reason: 'StorageReadError', code: 500 })
      expect(message).toMatch(
        /^failed to read one or more widgets\.apps from the storage: StorageError: corrupt object, Code: 7, Key: \/registry\/widgets\/ns\/b, .* \(and 2 more\)$/,
      )
      expect(details).toMatchObject({ name: 'list', group: 'apps', kind: 'widgets' })
      expect(details!.causes!.map((cause) => cause.field)).toEqual(
        ['b', 'c', 'd'].map((n) => `/registry/widgets/ns/${n}`),
      )
    })

    it('stops a list after 100 corrupt objects', async () => {
      const { kv, store } = setUp()
      for (let i = 0; i < 150; i++) {
        await kv.txn({ key: `/registry/widgets/ns/${i}`, expectedRevision: 0, put: StoredValue.fromText('x') })
      }
      const error = (await store.getList('/widgets', all).catch((error: unknown) => error)) as StatusError
      expect(error.message).toMatch(/\(and 99 more\)$/)
      expect(error.status.details!.causes!.at(-1)).toEqual({
        reason: 'FieldValueTooMany',
        message: 'too many errors, the list is truncated',
      })
    })

    it('ends a watch when a corrupt object is deleted', async () => {
      const { kv, store } = await setUpCorrupt()
      const watch = await store.watch('/widgets', { ...all, resourceVersion: String(kv.revision) })
      await kv.txn({ key: '/registry/widgets/ns/c', expectedRevision: 4, put: undefined })
      const event = watch.poll()
      expect(event).toMatchObject({
        type: 'ERROR',
        status: {
          code: 500,
          reason: 'StorageReadError',
          message: 'saw a DELETED event, but object data is corrupt - object not decodable revision=4: no metadata',
        },
      })
      expect(watch.ended).toBe(true)
    })
  })

  describe('metrics', () => {
    function observed() {
      const seen: unknown[] = []
      const observer: StorageObserver = {
        request: (operation, _resource, _ms, error) => seen.push(error === undefined ? operation : [operation, error]),
        list: (_resource, { durationMs: _ms, ...cost }) => seen.push(cost),
        eventReceived: () => seen.push('event'),
        bookmarkReceived: () => seen.push('bookmark'),
        decodeError: () => seen.push('decode error'),
      }
      return { ...setUp({ observer }), seen, take: () => seen.splice(0) }
    }

    it('record each KV request by operation', async () => {
      const { store, create, take } = observed()
      await create('a')
      await store.get('/widgets/ns/a')
      await store.currentResourceVersion()
      await store.guaranteedUpdate('/widgets/ns/a', {
        tryUpdate: (current) => ({ object: { ...current!.object, spec: 1 } }),
      })
      await store.stats()
      await store.delete('/widgets/ns/a')
      expect(take()).toEqual([
        'create',
        'get',
        'getCurrentResourceVersion',
        'updateGet',
        'update',
        'listWithCount',
        'deleteGet',
        'delete',
      ])
    })

    it('count the cost of a list, even if it fails', async () => {
      const { kv, store, create, take } = observed()
      for (const name of ['a', 'b', 'c']) await create(name)
      take()
      const predicate = new SelectionPredicate({ label: LabelSelector.parse('x'), limit: 2 })
      await store.getList('/widgets', { ...all, predicate })
      await store.getList('/widgets', all)
      expect(take()).toEqual([
        'list',
        'list',
        { fetched: 3, evaluated: 3, returned: 0, streamed: false },
        'listStream',
        { fetched: 3, evaluated: 3, returned: 3, streamed: true },
      ])
      const tooOld = { ...all, resourceVersion: '1', resourceVersionMatch: 'Exact' }
      await kv.compact(kv.revision)
      await store.getList('/widgets', tooOld).catch(() => undefined)
      expect(take()).toMatchObject([
        ['listStream', { code: 'compacted' }],
        { fetched: 0, evaluated: 0, returned: 0, streamed: true },
      ])
    })

    it('count the events that watches receive', async () => {
      const { kv, store, create, take } = observed()
      await store.watch('/widgets', { ...all, resourceVersion: '1', progressNotify: true })
      await create('a')
      await kv.requestProgress()
      expect(take()).toEqual(['event', 'create', 'bookmark'])
    })
  })
})

it('dropForm removes a cached encoding completely, even after other encodings were dropped or replaced', () => {
  const stored = new StoredObject('/pods/a', 1, { metadata: { name: 'a' } })
  stored.keepForm('json', 'first')
  stored.keepForm('table', 'old')
  stored.dropForm('json')
  stored.keepForm('table', 'new')
  expect(stored.form('table')).toBe('new')
  stored.dropForm('table')
  expect(stored.form('table')).toBeUndefined()
})
