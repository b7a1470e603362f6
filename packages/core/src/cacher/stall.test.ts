import { afterEach, describe, expect, it } from 'vitest'
import { FeatureGates } from '../features/feature-gates.ts'
import type { WatchEvent } from '../storage/storage.ts'
import { drain, setup, watchOptions, type Setup } from '../../test/cacher-setup.ts'

let at: Setup
afterEach(() => at.close())

async function start(overrides = {}) {
  const featureGates = new FeatureGates({ emulatedVersion: '1.38', overrides })
  at = await setup({ featureGates, tuning: { history: { upperBoundCapacity: 100 } } })
}

const watch = (options = {}) => at.delegator.watch('/configmaps', watchOptions('1', options))
const versions = (events: WatchEvent[]) =>
  events.map((event) => ('object' in event ? event.object.resourceVersion : event.type))

async function write(count: number, prefix = 'a', labels = {}) {
  const written = []
  for (let i = 0; i < count; i++) written.push(await at.create(`${prefix}${i}`, { labels }))
  await at.clock.step(1000)
  return written
}

describe('a slow watcher under WatchCacheStallResume', () => {
  it('receives every event once and in order, across repeated stalls', async () => {
    await start()
    const slow = await watch()
    for (const round of [1, 2]) {
      const before = await write(60, `before${round}-`)
      expect(at.counter('apiserver_watch_cache_stalled_watchers')).toBe(1)
      const received = Array.from({ length: 30 }, () => slow.poll()!)
      const during = await write(10, `during${round}-`)
      expect(versions([...received, ...drain(slow)])).toEqual([...before, ...during])
      expect(at.counter('apiserver_watch_cache_stalled_watchers')).toBe(0)
      expect(at.counter('apiserver_watch_cache_watcher_stalls_total')).toBe(round)
    }
    expect(slow.ended).toBe(false)
  })

  it('keeps its selector, and gets no bookmark ahead of missed events', async () => {
    await start()
    const slow = await watch({ labels: 'app=x', allowWatchBookmarks: true })
    const selected = await write(60, 'a', { app: 'x' })
    await write(5, 'b')
    const received = Array.from({ length: 5 }, () => slow.poll()!)
    await at.clock.step(65_000)
    expect(versions([...received, ...drain(slow)])).toEqual(selected)
  })

  it('gets its buffered events and then 410 once the history has dropped its next event', async () => {
    await start()
    const slow = await watch()
    const written = await write(150)
    const events = drain(slow)
    expect(versions(events)).toEqual([...written.slice(0, 21), 'ERROR'])
    expect(events.at(-1)).toMatchObject({ status: { code: 410, message: 'too old resource version: 22 (51)' } })
    expect(slow.ended).toBe(true)
    expect(at.counter('apiserver_terminated_watchers_total')).toBe(1)
    expect(at.counter('apiserver_watch_cache_stalled_watchers')).toBe(0)
  })

  it('no longer counts as stalled when it stops', async () => {
    await start()
    const slow = await watch()
    await write(60)
    slow.stop()
    expect(at.counter('apiserver_watch_cache_stalled_watchers')).toBe(0)
    expect(at.metrics.toText()).toContain('stage="watcher_queue_latency"')
  })

  it('is closed without an error when the gate is off', async () => {
    await start({ WatchCacheStallResume: false })
    const slow = await watch()
    const written = await write(60)
    await at.clock.step(1000)
    expect(versions(drain(slow))).toEqual(written.slice(0, 10))
    expect(slow.ended).toBe(true)
  })
})
