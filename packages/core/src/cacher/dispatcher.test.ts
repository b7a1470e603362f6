import { afterEach, describe, expect, it } from 'vitest'
import { cacherMetrics } from './metrics.ts'
import { MetricsRegistry } from '../metrics/registry.ts'
import { FakeClock } from '../testing/fake-clock.ts'
import type { CacheWatcher } from './cache-watcher.ts'
import { Dispatcher } from './dispatcher.ts'
import { WatchCacheEvent } from './event.ts'
import { brief, configMap, element, keyOf, setup, watchOptions, type Setup } from '../../test/cacher-setup.ts'
import { IndexedWatchers } from './watchers.ts'
import { yieldMacrotask } from '../lib/real-time.ts'

let at: Setup
afterEach(() => at?.close())

const watch = (rv = '1', options = {}) => at.delegator.watch('/configmaps/t1', watchOptions(rv, options))

describe('Dispatcher', () => {
  it('delivers an event synchronously', async () => {
    at = await setup()
    const watcher = await watch()
    let seen: string[] = []
    watcher.onReadable = () => (seen = brief(watcher))
    const writing = at.create('a')
    await Promise.resolve()
    await writing
    expect(seen).toEqual(['ADDED a 2'])
  })

  it('does not let a stuck watcher starve a healthy one', async () => {
    at = await setup()
    await watch()
    const reading = await watch()
    const taken: string[] = []
    reading.onReadable = () => taken.push(...brief(reading))
    for (let i = 0; i < 50; i++) await at.create(`o${i}`)
    await at.clock.step(1_000)
    expect(taken).toEqual(Array.from({ length: 50 }, (_, i) => `ADDED o${i} ${i + 2}`))
    expect(at.counter('apiserver_terminated_watchers_total')).toBe(1)
  })

  it('shares one time budget among all stuck watchers', async () => {
    at = await setup()
    for (let i = 0; i < 50; i++) await watch()
    await at.clock.step(60_000)
    const start = at.clock.now()
    for (let i = 0; i < 30; i++) await at.create(`o${i}`)
    let spent: number | undefined
    const reading = await watch('31')
    reading.onReadable = () => (spent ??= at.clock.now() - start)
    await at.create('last')
    await at.clock.step(1_000)
    expect(spent).toBe(100)
    expect(at.counter('apiserver_terminated_watchers_total')).toBe(50)
    expect(at.resource.state()!.watchers).toBe(1)
  })

  it('lets a terminated watcher deliver its queued initial-events-end bookmark', async () => {
    at = await setup()
    for (let i = 10; i < 22; i++) await at.create(`o${i}`)
    const initial = { sendInitialEvents: true, allowWatchBookmarks: true }
    const slow = await at.delegator.watch('/configmaps/t1', watchOptions('', initial))
    // A bookmark comes in behind the initial events.
    await at.clock.step(2_000)
    for (let i = 22; i < 32; i++) await at.create(`o${i}`)
    await at.clock.step(1_000)
    expect(at.counter('apiserver_terminated_watchers_total')).toBe(1)
    expect(at.resource.state()!.watchers).toBe(0)
    const added = Array.from({ length: 21 }, (_, i) => `ADDED o${i + 10} ${i + 2}`)
    expect(brief(slow)).toEqual([...added.slice(0, 12), 'END 13', ...added.slice(12)])
    expect(slow.ended).toBe(true)
  })

  it('waits for a blocked watcher for as long as the budget allows', async () => {
    at = await setup()
    const slow = await watch()
    await at.clock.step(60_000)
    const timers = at.clock.pendingTimers
    for (let i = 0; i < 22; i++) await at.create(`o${i}`)
    await at.clock.step(99)
    expect(brief(slow)).toHaveLength(21)
    await at.clock.step(0)
    expect(brief(slow)).toEqual(['ADDED o21 23'])
    await at.clock.step(1_000)
    expect(at.resource.state()!.watchers).toBe(1)
    expect(at.clock.pendingTimers).toBe(timers)
  })

  it('does not terminate a reading watcher during a burst of 1,000 events', async () => {
    at = await setup()
    const watcher = await watch()
    const taken: string[] = []
    const reading = (async () => {
      for await (const event of watcher) {
        if (event.type !== 'ADDED') continue
        taken.push(event.object.object.metadata.name!)
        if (taken.length === 1_000) return
      }
    })()
    at.kv.freeze()
    for (let i = 0; i < 1_000; i++) await at.create(`o${i}`)
    // All of them come within one call, with no chance for the reader in between.
    at.kv.thaw()
    await reading
    expect(taken).toEqual(Array.from({ length: 1_000 }, (_, i) => `o${i}`))
    expect(at.counter('apiserver_terminated_watchers_total')).toBe(0)
  })

  it('keeps up with large writes that never yield to the event loop, and loses none', async () => {
    at = await setup()
    await at.create('a')
    const watcher = await watch('2')
    let received = 0
    watcher.onReadable = () => (received += brief(watcher).length)
    let largestBacklog = 0
    for (let written = 1; written <= 400; written++) {
      const data = { k: String(written).padEnd(written > 256 ? 200_000 : 0) }
      await at.delegator.guaranteedUpdate(keyOf('a'), {
        tryUpdate: (stored) => ({ object: { ...stored!.object, data } }),
      })
      largestBacklog = Math.max(largestBacklog, written - received)
    }
    await at.clock.step(0)
    expect(largestBacklog).toBeLessThan(100)
    expect(received).toBe(400)
  })

  it('delivers each queued event once to a watch that starts during dispatch', async () => {
    at = await setup()
    await watch()
    await at.clock.step(60_000)
    for (let i = 0; i < 30; i++) await at.create(`o${i}`)
    // Its history holds what is still queued for the stuck one.
    const late = await watch('1')
    const taken = brief(late)
    late.onReadable = () => taken.push(...brief(late))
    await at.clock.step(1_000)
    await at.create('last')
    expect(taken).toEqual([...Array.from({ length: 30 }, (_, i) => `ADDED o${i} ${i + 2}`), 'ADDED last 32'])
  })

  it('lets the cache lag while it waits for a watcher, and catch up afterwards', async () => {
    at = await setup()
    await watch()
    await at.clock.step(60_000)
    for (let i = 0; i < 200; i++) await at.create(`o${i}`)
    // 21 taken in, one waits, 100 in the queue; the rest stays with the storage.
    expect(at.resource.state()!.resourceVersion).toBe(1 + 21 + 1 + 50)
    await at.clock.step(100)
    expect(at.resource.state()!.resourceVersion).toBe(201)
  })

  it('offers an event only to watchers that might match it', async () => {
    at = await setup({
      trigger: { field: 'spec.nodeName', value: (object) => (object as { data?: { k?: string } }).data?.k ?? '' },
      getAttributes: (object) => {
        const { labels, name = '', namespace = '' } = object.metadata
        const node = (object as { data?: { k?: string } }).data?.k ?? ''
        return { labels, fields: { 'metadata.name': name, 'metadata.namespace': namespace, 'spec.nodeName': node } }
      },
    })
    const node = (name: string) =>
      at.delegator.watch(
        '/configmaps',
        watchOptions('1', { fields: `spec.nodeName=${name}`, indexFields: ['spec.nodeName'] }),
      )
    const [n1, n2] = [await node('n1'), await node('n2')]
    const named = await at.delegator.watch('/configmaps', watchOptions('1', { fields: 'metadata.name=a' }))
    const namespaced = await at.delegator.watch('/configmaps/t2', watchOptions('1', { namespace: 't2' }))
    await at.create('a', { data: 'n1' })
    await at.update('a', { data: 'n2' })
    await at.update('a', { data: 'n2', labels: { app: 'x' } })
    await at.create('b', { namespace: 't2', data: 'n3' })
    expect(brief(n1)).toEqual(['ADDED a 2', 'DELETED a 3'])
    expect(brief(n2)).toEqual(['ADDED a 3', 'MODIFIED a 4'])
    expect(brief(named)).toEqual(['ADDED a 2', 'MODIFIED a 3', 'MODIFIED a 4'])
    expect(brief(namespaced)).toEqual(['ADDED b 5'])
  })

  it('ends a watcher that stops during dispatch', async () => {
    at = await setup()
    const watchers = await Promise.all([watch(), watch(), watch()])
    for (const watcher of watchers) watcher.onReadable = () => watchers.forEach((other) => other.stop())
    await at.create('a')
    expect(watchers.map((watcher) => watcher.ended)).toEqual([true, true, true])
    expect(at.resource.state()!.watchers).toBe(0)
    await at.create('b')
  })

  it('lets a watcher write from its onReadable callback', async () => {
    at = await setup()
    const watcher = await watch()
    const seen: string[] = []
    let written: Promise<unknown> | undefined
    watcher.onReadable = () => {
      seen.push(...brief(watcher))
      written ??= at.delegator.create(keyOf('b'), configMap('b'))
    }
    await at.create('a')
    await written
    await at.clock.step(0)
    expect(seen).toEqual(['ADDED a 2', 'ADDED b 3'])
  })

  it.each([
    ['after yielding', [], { version: 256, dispatched: 256 }],
    ['only between revisions', [257, 258], { version: 256, dispatched: 258 }],
  ])('sends due bookmarks %s while events are still queued', async (_when, same: number[], expected) => {
    const clock = new FakeClock()
    const metrics = cacherMetrics(new MetricsRegistry(), { group: '', resource: 'configmaps' })
    const bookmarks: object[] = []
    const dispatcher = new Dispatcher({
      clock,
      metrics,
      watchers: new IndexedWatchers(),
      onBookmarks: (version) => void bookmarks.push({ version, dispatched: metrics.eventsDispatched.value }),
    })
    let version = 0
    for (let event = 1; event <= 300; event++) {
      if (!same.includes(event)) version = event
      dispatcher.event(new WatchCacheEvent('ADDED', element('a', version), undefined, version, 0, 0))
    }
    dispatcher.bookmarks()
    expect(bookmarks).toEqual([])
    await yieldMacrotask()
    expect(bookmarks).toEqual([expected])
  })

  it('counts an event and its resourceVersion update as two dispatches', async () => {
    at = await setup()
    await at.create('a')
    await at.create('b')
    expect(at.counter('apiserver_watch_cache_events_received_total')).toBe(2)
    expect(at.counter('apiserver_watch_cache_events_dispatched_total')).toBe(4)
    await at.delegator.requestWatchProgress()
    expect(at.counter('apiserver_watch_cache_events_dispatched_total')).toBe(5)
  })

  it('never sends a watcher a decreasing resourceVersion', async () => {
    at = await setup()
    for (let i = 0; i < 5; i++) await at.create(`o${i}`)
    for (let round = 0; round < 20; round++) {
      const watcher = await watch(String(2 + (round % 4)))
      await at.update(`o${round % 5}`, { data: String(round) })
      const versions = brief(watcher).map((text) => Number(text.split(' ')[2]))
      expect(versions).toEqual(versions.toSorted((a, b) => a - b))
      expect(new Set(versions).size).toBe(versions.length)
      expect(versions[0]).toBeGreaterThan(2 + (round % 4))
      watcher.stop()
    }
  })
})

describe('Dispatcher, blocked by a watcher', () => {
  /** Creates a dispatcher with a full time budget. Its only watcher blocks until `makeRoom` is called. */
  async function blocked() {
    const clock = new FakeClock()
    const room = { isFree: false }
    const log: string[] = []
    const watcher = {
      filter: () => true,
      offer: () => (room.isFree ? 'delivered' : 'blocked'),
      forget: () => void log.push('ended'),
    } as unknown as CacheWatcher
    const watchers = new IndexedWatchers()
    watchers.add(watcher, { scope: { namespace: '', name: '' }, triggerValue: undefined, selection: '' })
    const metrics = cacherMetrics(new MetricsRegistry(), { group: '', resource: 'configmaps' })
    const onBookmarks = (version: number) => void log.push(`bookmark ${version}`)
    const dispatcher = new Dispatcher({ clock, metrics, watchers, onBookmarks, queueSize: 2 })
    await clock.step(2000)
    const send = async (version: number) => {
      dispatcher.event(new WatchCacheEvent('ADDED', element('a', version), undefined, version, 0, 0))
      await clock.step(0)
    }
    const makeRoom = async () => {
      room.isFree = true
      watcher.onRoom?.()
      await clock.step(0)
      room.isFree = false
    }
    await send(5)
    return { clock, dispatcher, log, send, makeRoom }
  }

  it('reports isFull when its queue is full, and advances to the last queued version once unblocked', async () => {
    const { dispatcher, log, makeRoom } = await blocked()
    dispatcher.progress(5)
    expect(dispatcher.isFull).toBe(false)
    dispatcher.progress(7)
    expect(dispatcher.isFull).toBe(true)
    await makeRoom()
    dispatcher.bookmarks()
    expect([dispatcher.isFull, log]).toEqual([false, ['bookmark 7']])
  })

  it('keeps its unused time budget for the next blocked watcher', async () => {
    const { clock, log, send, makeRoom } = await blocked()
    await clock.step(40)
    await makeRoom()
    expect(clock.pendingTimers).toBe(0)
    await send(6)
    await clock.step(61)
    expect(log).toEqual([])
    await clock.step(1)
    expect(log).toEqual(['ended'])
  })

  it.each([
    ['keeps running', () => {}, ['bookmark 5']],
    ['is refilled', (dispatcher: Dispatcher) => dispatcher.replaced(20), ['bookmark 20']],
    ['closes', (dispatcher: Dispatcher) => dispatcher.close(), []],
  ])(
    'once unblocked, sends a current bookmark unless the cache has closed (the cache %s)',
    async (_, meanwhile, expected) => {
      const { dispatcher, log, makeRoom } = await blocked()
      meanwhile(dispatcher)
      dispatcher.bookmarks()
      await makeRoom()
      expect(log).toEqual(expected)
    },
  )
})
