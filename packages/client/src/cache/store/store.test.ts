import { describe, expect, it } from 'vitest'
import { bookmark, item } from '../../../test/support/stubs/manual-server.ts'
import { digest } from '../../lib/digest.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { CHANGED, createFact } from '../../facts/facts.ts'
import { storeKey } from './object-key.ts'
import { Store, type StoreEvent } from './store.ts'

function setUp(items: KubeObject[], stopAt?: string) {
  const log: string[] = []
  const stop = new AbortController()
  const record = (type: string) => (object: KubeObject) => {
    log.push(`${type} ${object.metadata?.name} ${object.metadata?.resourceVersion}`)
    if (log.at(-1) === stopAt) stop.abort(new Error('stopped'))
  }
  const indexes = { app: ({ metadata }: KubeObject) => Object.values(metadata?.labels ?? {}) }
  const store = new Store({
    namespace: 'default',
    indexes,
    isCompact: false,
    onAdd: record('add'),
    onUpdate: record('update'),
    onDelete: record('delete'),
    onIndexError: (error) => log.push(error.message),
  })
  const replace = (version: number, objects: KubeObject[]) =>
    store.replace(
      {
        metadata: { resourceVersion: String(version) },
        items: objects.map((object) => store.prepareListed(object, undefined)),
      },
      stop.signal,
    )
  const apply = (type: StoreEvent<KubeObject>['type'], object: KubeObject) =>
    store.apply({ type, object } as StoreEvent<KubeObject>, stop.signal)
  replace(10, items)
  log.length = 0
  return { store, log, replace, apply }
}

it('advances on a bookmark without storing it, and never goes back', () => {
  const { store, log, apply } = setUp([item('a', 5)])
  apply('BOOKMARK', bookmark(12))
  apply('BOOKMARK', bookmark(11))
  apply('BOOKMARK', {})
  apply('MODIFIED', item('a', 4))
  store.skipTo('11')
  expect([store.resourceVersion, store.list(), log]).toEqual(['12', [item('a', 5)], []])
})

it('ignores events up to the version passed to skipTo(), until the next list', () => {
  const { store, log, apply, replace } = setUp([])
  store.skipTo('20')
  apply('ADDED', item('a', 20))
  apply('ADDED', item('b', 21))
  replace(5, [])
  apply('ADDED', item('c', 6))
  expect(log).toEqual(['add b 21', 'delete b 21', 'add c 6'])
})

it('reports a recreated object as a deletion and an addition, and remembers the last version of the old one', () => {
  const { store, log, replace } = setUp([item('a', 5)])
  replace(12, [item('a', 12, { uid: 'new' })])
  expect(log).toEqual(['delete a 5', 'add a 12'])
  expect(['uid-a', 'new'].map((uid) => store.removedVersion(digest(uid)))).toEqual(['5', undefined])
})

it.each(['delete a 1', 'delete b 2', 'add c 11', 'add d 12'])(
  'ends a relist when a listener stops it at "%s"',
  (at) => {
    const { store, log, replace } = setUp([item('a', 1), item('b', 2)], at)
    expect(() => replace(12, [item('c', 11), item('d', 12)])).toThrow('stopped')
    expect([log.at(-1), store.resourceVersion]).toEqual([at, '10'])
  },
)

it('keeps an index current, and names an unknown one', () => {
  const { store, apply } = setUp([item('a', 1), item('b', 2)])
  apply('MODIFIED', item('a', 11, { labels: { app: 'db' } }))
  expect(store.byIndex('app', 'web')).toEqual([item('b', 2)])
  apply('DELETED', item('a', 12))
  expect(store.byIndex('app', 'db')).toEqual([])
  expect(() => store.byIndex('tier', 'db')).toThrow('Unknown index "tier"')
})

it('compares objects without metadata by content, and accepts a list without a version', () => {
  const { store, log, apply } = setUp([])
  expect(store.hasNamespaces).toBe(false)
  for (const object of [{}, {}, { spec: 1 }] as KubeObject[]) apply('MODIFIED', object)
  expect([storeKey({}), store.hasNamespaces, log.length]).toEqual(['/', false, 2])
  store.replace({ metadata: {}, items: [] }, new AbortController().signal)
  expect([store.resourceVersion, store.size]).toEqual(['', 0])
})

describe('an exclusion', () => {
  const factAt = (sequence: number) => ({ ...createFact({ namespace: 'default', name: 'a' }, CHANGED), sequence })

  it('hides versions up to the excluded one, until the watch removes the object or delivers a newer one', () => {
    const { store, log, apply } = setUp([])
    const { exclusions } = store
    exclusions.add(factAt(1), '14')
    exclusions.add(factAt(2), '12')
    const states = () => [exclusions.size, exclusions.isHiding()]
    expect(states()).toEqual([1, false])
    apply('ADDED', item('a', 11))
    expect(states()).toEqual([1, true])
    apply('DELETED', item('a', 12))
    expect(states()).toEqual([1, false])
    apply('ADDED', item('a', 14))
    apply('MODIFIED', item('a', 15))
    expect([states(), log]).toEqual([[0, false], ['add a 15']])
  })

  it('hides every version of the latest deleted object of its name', () => {
    const { store, log, apply } = setUp([])
    store.exclusions.add(factAt(1), '12', digest('second'))
    store.exclusions.add(factAt(2), '11', digest('first'))
    store.exclusions.add(factAt(3), '13')
    apply('ADDED', item('a', 20, { uid: 'second' }))
    apply('ADDED', item('a', 21, { uid: 'third' }))
    expect(log).toEqual(['add a 21'])
  })

  it('is dropped only by a list that began after it was last added', () => {
    const { exclusions } = setUp([]).store
    for (const sequence of [5, 3]) exclusions.add(factAt(sequence), '12')
    exclusions.dropBefore(5)
    expect(exclusions.size).toBe(1)
    exclusions.dropBefore(6)
    expect(exclusions.size).toBe(0)
  })
})
