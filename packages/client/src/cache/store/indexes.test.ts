import { describe, expect, it, onTestFinished } from 'vitest'
import { item, manualServer } from '../../../test/support/stubs/manual-server.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { Informer } from '../informer.ts'
import { KubeCache } from '../views/kube-cache.ts'

const unlabelled = (name: string, version: number) => item(name, version, { labels: undefined })
const names = (objects: KubeObject[]) => objects.map(({ metadata }) => metadata?.name)
const app = ({ metadata }: KubeObject) => [metadata!.labels!['app']!]

describe.each<[string, (object: KubeObject) => unknown, string]>([
  ['throws', app, 'Cannot read properties'],
  ['returns nothing', ({ metadata }) => metadata?.labels?.['app'], 'expected an array of strings, got undefined'],
  ['returns a number', ({ metadata }) => (metadata?.labels ? new Set(['web']) : 7), 'array of strings, got a number'],
])('an index function that %s for one object', (_, index, reason) => {
  const indexes = { app: index as typeof app, all: () => ['all'] }

  it('leaves it out of that index, reports it and continues', async () => {
    const server = manualServer([unlabelled('a', 1), item('b', 2)])
    const { informer, errors } = await server.follow({ indexes })
    await server.send('MODIFIED', unlabelled('b', 11))
    await server.send('ADDED', item('c', 12))
    expect(names(informer.store.byIndex('app', 'web'))).toEqual(['c'])
    expect(names(informer.store.byIndex('all', 'all'))).toEqual(['a', 'b', 'c'])
    expect(errors).toEqual(
      ['a', 'b'].map((name) => expect.stringMatching(`^Index "app" failed for default/${name},.*${reason}`)),
    )
    expect([informer.connection, informer.lastError, server.takeRequests()]).toEqual(['live', undefined, []])
    await server.send('MODIFIED', item('a', 13))
    expect(names(informer.store.byIndex('app', 'web'))).toEqual(['c', 'a'])
  })

  it.each(['memory', 'the server'])('leaves it out of a read from %s, and warns', async (source) => {
    const server = manualServer([unlabelled('a', 1), item('b', 2)])
    if (source !== 'memory') server.overrides.set('watch', () => statusResponse(403))
    const cache = new KubeCache()
    onTestFinished(() => cache.close())
    const view = cache.of(server.maps, { indexes, watchList: false })
    view.subscribe(() => {})
    await server.clock.step(0)
    const reading = view.byIndex('app', 'web')
    await server.clock.step(0)
    expect(names(await reading)).toEqual(['b'])
    expect(server.warnings).toContainEqual(expect.stringContaining('Index "app" failed for default/a'))
    expect(server.warnings).toContainEqual(expect.stringMatching(/\n +at /))
    expect(cache.stats().fromServer).toBe(source === 'memory' ? 0 : 1)
  })
})

describe('an index function that fails for a while', () => {
  function flaky(failures: number) {
    const calls = { count: 0 }
    const index = (object: KubeObject) => {
      if (++calls.count <= failures) throw new Error('not ready')
      return app(object)
    }
    return { calls, indexes: { app: index } }
  }

  it('is retried when the index is read, and reported once', async () => {
    const { informer, errors } = await manualServer([item('a', 1), item('b', 2)]).follow({ indexes: flaky(1).indexes })
    expect(names(informer.store.byIndex('app', 'web'))).toEqual(['b', 'a'])
    expect(errors).toHaveLength(1)
  })

  it('is retried for a frozen view, with an object that it may change', async () => {
    const server = manualServer([item('a', 1)])
    const { indexes } = flaky(1)
    const cache = new KubeCache()
    onTestFinished(() => cache.close())
    const marking = (object: KubeObject) => indexes.app(Object.assign(object, { isIndexed: true }))
    const view = cache.of(server.maps, { indexes: { app: marking }, watchList: false })
    view.onChange(() => {})
    await server.clock.step(0)
    expect(names(await view.byIndex('app', 'web'))).toEqual(['a'])
  })

  it('is not retried for an object that has gone', async () => {
    const server = manualServer([item('a', 1)])
    const { informer } = await server.follow({ indexes: flaky(1).indexes })
    await server.send('DELETED', item('a', 11))
    expect(informer.store.byIndex('app', 'web')).toEqual([])
  })

  it('is retried once for each object, then ten times for each read, and recovers for every object', async () => {
    const { calls, indexes } = flaky(610)
    const items = Array.from({ length: 300 }, (_, number) => item(`a${number}`, 1))
    const { informer } = await manualServer(items).follow({ indexes })
    expect(informer.store.byIndex('app', 'web')).toEqual([])
    expect(calls.count).toBe(600)
    expect(informer.store.byIndex('app', 'web')).toEqual([])
    expect(calls.count).toBe(610)
    expect(informer.store.byIndex('app', 'web')).toHaveLength(300)
  })
})

it('warns of ten failures at most, and of each object once', async () => {
  const server = manualServer([unlabelled('a', 1)])
  const { warnings } = server
  const informer = new Informer(server.maps, { indexes: { app }, watchList: false }).start()
  onTestFinished(() => informer.stop())
  await server.clock.step(0)
  await server.send('MODIFIED', unlabelled('a', 11))
  expect(warnings).toHaveLength(1)
  for (let version = 12; version < 30; version++) await server.send('ADDED', unlabelled(`b${version}`, version))
  expect([warnings.length, warnings.at(-1)]).toEqual([10, expect.stringContaining('Further failures are not logged')])
})

it('names the object for which a transform throws, and does not store it', async () => {
  const server = manualServer([item('a', 1)])
  const { informer, errors } = await server.follow({ transform: (object) => void app(object) })
  await server.send('ADDED', unlabelled('b', 11))
  expect(errors).toEqual([expect.stringContaining('"transform" failed for default/b: Cannot read properties')])
  expect([names(informer.store.list()), informer.store.resourceVersion]).toEqual([['a'], '10'])
})
