import { expect, it } from 'vitest'
import type { CacheWatcher } from './cache-watcher.ts'
import { WatchCacheEvent } from './event.ts'
import { element } from '../../test/cacher-setup.ts'
import { IndexedWatchers } from './watchers.ts'

const PLACES = [
  ['', ''],
  ['t1', ''],
  ['t1', 'a'],
  ['', 'a'],
  ['t2', ''],
  ['', 'b'],
  ['', '', 'n1'],
  ['', '', 'n2'],
] as const

function setUp() {
  const watchers = new IndexedWatchers({ field: 'node', value: ({ metadata }) => metadata.labels?.node ?? '' })
  const added = PLACES.map(([namespace, name, triggerValue]) => {
    const watcher = { id: triggerValue ?? `${namespace}/${name}` } as CacheWatcher & { id: string }
    watchers.add(watcher, { scope: { namespace, name }, triggerValue, selection: '' })
    return watcher
  })
  /** Returns the watcher ids of each group that is a candidate for an event. */
  const concerned = (fields: Record<string, string>, node: string) => {
    const event = new WatchCacheEvent('ADDED', { ...element('a', 2, { labels: { node } }), fields }, undefined, 2, 0, 0)
    return [...watchers.concerned(event)].map((group) =>
      added
        .filter((one) => group.watchers.has(one))
        .map(({ id }) => id)
        .join(),
    )
  }
  return { watchers, added, concerned }
}

const both = { 'metadata.namespace': 't1', 'metadata.name': 'a' }

it.each([
  [both, 'n1', ['t1/a', 't1/', '/a', '/', 'n1']],
  [{ 'metadata.name': 'a' }, 'n3', ['/a', '/']],
  [{ 'metadata.namespace': 't1' }, 'n2', ['t1/', '/', 'n2']],
])('offers an event with the fields %j and node %s once to each of the watchers %j', (fields, node, expected) => {
  expect(setUp().concerned(fields, node)).toEqual(expected)
})

it('stops offering events to watchers that were deleted', () => {
  const { watchers, added, concerned } = setUp()
  for (const watcher of added.slice(1)) watchers.delete(watcher)
  expect(concerned(both, 'n1')).toEqual(['/'])
})
