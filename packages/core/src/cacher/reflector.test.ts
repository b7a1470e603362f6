import { describe, expect, it } from 'vitest'
import {
  newInternalError,
  newResourceExpired,
  newTooLargeResourceVersionError,
  newTooManyRequests,
} from '../apimachinery/api-errors.ts'
import type { StatusError } from '../apimachinery/status.ts'
import { isError } from '../apimachinery/thrown.ts'
import { KVError } from '../storage/kv.ts'
import type { Watch, WatchEvent } from '../storage/storage.ts'
import { StoreWatch } from '../storage/store-watch.ts'
import { FakeClock } from '../testing/fake-clock.ts'
import type { CacheBeginning } from './cacher-options.ts'
import type { ListedState, ListerWatcher, ReflectorWatchOptions } from './lister-watcher.ts'
import { Reflector } from './reflector.ts'
import { stored } from '../../test/cacher-setup.ts'

type Pushed = StoreWatch<WatchEvent, never>

function newWatch(): Pushed {
  return new StoreWatch<WatchEvent, never>(
    (event) => event as WatchEvent<never>,
    (error) => ({ type: 'ERROR', status: (error as StatusError).status }),
    () => {},
  )
}

const end = (resourceVersion: number): WatchEvent => ({ type: 'BOOKMARK', resourceVersion, initialEventsEnd: true })
const added = (name: string, rv: number): WatchEvent => ({ type: 'ADDED', object: stored(name, rv) })

function newReflector(options: { watchList?: boolean } = {}) {
  const clock = new FakeClock()
  const log: string[] = []
  const asked: string[] = []
  const watches: (Pushed | Error)[] = []
  const lists: (ListedState | Error)[] = []
  const controller = new AbortController()
  const backpressure = { isFull: false, onRoom: undefined as (() => void) | undefined }
  let fault: Error | undefined
  const source = {
    list: async () => {
      asked.push('list')
      const state = lists.shift() ?? new Error('no list')
      if (isError(state)) throw state
      return state
    },
    watch: async ({ resourceVersion, sendInitialEvents }: ReflectorWatchOptions) => {
      asked.push(`${sendInitialEvents ? 'watch-list' : 'watch'} ${resourceVersion}`)
      const watch = watches.shift() ?? newWatch()
      if (isError(watch)) throw watch
      return watch as Watch
    },
  }
  const reflector = new Reflector({
    clock,
    listerWatcher: source as unknown as ListerWatcher,
    store: {
      replace: (objects, rv) => log.push(`replace ${objects.map(({ object }) => object.metadata.name)} ${rv}`),
      processEvent: (type, { object, resourceVersion }) => {
        if (fault !== undefined) throw fault
        log.push(`${type} ${object.metadata.name} ${resourceVersion}`)
      },
      updateResourceVersion: (rv) => log.push(`at ${rv}`),
    },
    backpressure,
    watchList: options.watchList ?? true,
    random: () => 0,
  })
  const outcome: { done: boolean; error?: Error } = { done: false }
  const start = (beginning?: CacheBeginning): void =>
    void reflector.listAndWatch(controller.signal, beginning).then(
      () => (outcome.done = true),
      (error: Error) => Object.assign(outcome, { done: true, error }),
    )
  return {
    clock,
    log,
    asked,
    watches,
    lists,
    backpressure,
    outcome,
    start,
    fail: (error: Error) => (fault = error),
    abort: () => controller.abort(new Error('stop')),
  }
}

describe('Reflector', () => {
  it('fills the store from a streaming list, and continues on the same watch', async () => {
    const at = newReflector()
    const watch = newWatch()
    at.watches.push(watch)
    for (const event of [added('a', 2), added('b', 3), end(5)]) watch.push(event)
    at.start()
    await at.clock.step(0)
    watch.push({ type: 'MODIFIED', object: stored('a', 6) })
    watch.push({ type: 'DELETED', object: stored('b', 7) })
    watch.push({ type: 'BOOKMARK', resourceVersion: 9, initialEventsEnd: false })
    expect(at.log).toEqual(['replace a,b 5', 'MODIFIED a 6', 'at 6', 'DELETED b 7', 'at 7', 'at 9'])
    expect(at.asked).toEqual(['watch-list '])
    at.abort()
    await at.clock.step(0)
    expect(at.outcome).toEqual({ done: true })
    expect(watch.closed).toBe(true)
  })

  it('fills the store from a list when streaming lists are disabled or rejected', async () => {
    for (const watchList of [true, false]) {
      const at = newReflector({ watchList })
      if (watchList) at.watches.push(new Error('sendInitialEvents is forbidden'))
      at.lists.push({ items: [stored('a', 2)], resourceVersion: 4 })
      at.start()
      await at.clock.step(0)
      expect(at.log).toEqual(['replace a 4'])
      expect(at.asked.slice(watchList ? 1 : 0)).toEqual(['list', 'watch 4'])
      at.abort()
    }
  })

  it('throws when the list fails', async () => {
    const at = newReflector({ watchList: false })
    at.lists.push(new Error('no luck'))
    at.start()
    await at.clock.step(0)
    expect(at.outcome.error?.message).toBe('failed to list <unspecified>: no luck')
  })

  it('restarts a streaming list that ends before its initial events are complete', async () => {
    const at = newReflector()
    const [first, second] = [newWatch(), newWatch()]
    at.watches.push(first, second)
    first.push(added('a', 2))
    first.end()
    second.push(added('b', 3))
    second.push(end(4))
    at.start()
    await at.clock.step(800)
    expect(at.log).toEqual(['replace b 4'])
    at.abort()
  })

  it('retries a streaming list whose resourceVersion is expired or too large', async () => {
    for (const error of [newResourceExpired('gone'), newTooLargeResourceVersionError(5, 2, 1)]) {
      const at = newReflector()
      const [first, second] = [newWatch(), newWatch()]
      at.watches.push(first, second)
      first.fail(error)
      second.push(end(2))
      at.start()
      await at.clock.step(800)
      expect(at.log).toEqual(['replace  2'])
      expect(at.asked).toEqual(['watch-list ', 'watch-list '])
      at.abort()
    }
  })

  it('falls back to a list when a streaming list fails with another error', async () => {
    const at = newReflector()
    const first = newWatch()
    at.watches.push(first)
    at.lists.push({ items: [], resourceVersion: 4 })
    first.fail(newInternalError('no'))
    at.start()
    await at.clock.step(0)
    expect(at.asked).toEqual(['watch-list ', 'list', 'watch 4'])
    at.abort()
  })

  it('backs off exponentially while storage is unavailable', async () => {
    const at = newReflector()
    const times: number[] = []
    const start = at.clock.now()
    at.watches.push(...Array.from({ length: 8 }, () => new KVError('unavailable', 'away')))
    at.start()
    for (let i = 0; i < 1_000 && at.watches.length > 0; i++) {
      const left = at.watches.length
      await at.clock.step(100)
      if (at.watches.length < left) times.push(at.clock.now() - start)
    }
    expect(times).toEqual([800, 2_400, 5_600, 12_000, 24_800, 50_400, 80_400])
    at.abort()
  })

  it('resumes from the last resourceVersion when the watch ends', async () => {
    const at = newReflector()
    const [first, second] = [newWatch(), newWatch()]
    at.watches.push(first, second)
    first.push(end(2))
    first.push(added('a', 3))
    at.start()
    await at.clock.step(0)
    first.end()
    await at.clock.step(0)
    second.push(added('b', 4))
    expect(at.asked).toEqual(['watch-list ', 'watch 3'])
    expect(at.log).toEqual(['replace  2', 'ADDED a 3', 'at 3', 'ADDED b 4', 'at 4'])
    at.abort()
  })

  it('returns when a watch ends immediately without events', async () => {
    const at = newReflector({ watchList: false })
    const watch = newWatch()
    at.lists.push({ items: [], resourceVersion: 4 })
    at.watches.push(watch)
    watch.end()
    at.start()
    await at.clock.step(0)
    expect(at.outcome).toEqual({ done: true })
  })

  it.each([
    ['stops watching after 410 Expired', newResourceExpired('gone'), true],
    ['stops watching after an error that is not retriable', newTooLargeResourceVersionError(1, 1, 1), true],
    ['backs off and resumes after 429', newTooManyRequests('slow down', 1), false],
    ['resumes after an internal error', newInternalError('no leader'), false],
  ])('%s', async (_name, error, gone) => {
    const at = newReflector()
    const watch = newWatch()
    at.watches.push(watch)
    watch.push(end(2))
    at.start()
    await at.clock.step(0)
    watch.fail(error)
    await at.clock.step(1_000)
    expect(at.outcome).toEqual({ done: gone })
    expect(at.asked.slice(1)).toEqual(gone ? [] : ['watch 2'])
    at.abort()
  })

  it('throws when an event cannot be applied', async () => {
    const at = newReflector()
    const watch = newWatch()
    at.watches.push(watch)
    watch.push(end(2))
    at.start()
    await at.clock.step(0)
    at.fail(new Error('cannot'))
    watch.push(added('a', 3))
    await at.clock.step(0)
    expect(at.outcome.error?.message).toBe('cannot')
    expect(watch.closed).toBe(true)
  })

  it('pauses under backpressure, but finishes the current revision', async () => {
    const at = newReflector()
    const watch = newWatch()
    at.watches.push(watch)
    watch.push(end(2))
    at.start()
    await at.clock.step(0)
    watch.push(added('a', 3))
    at.backpressure.isFull = true
    for (const event of [added('b', 3), added('c', 4), added('d', 5)]) watch.push(event)
    expect(at.log.slice(1)).toEqual(['ADDED a 3', 'at 3', 'ADDED b 3', 'at 3'])
    at.backpressure.isFull = false
    at.backpressure.onRoom!()
    expect(at.log.slice(5)).toEqual(['ADDED c 4', 'at 4', 'ADDED d 5', 'at 5'])
    at.abort()
  })

  it('does nothing if the signal is already aborted', async () => {
    const at = newReflector()
    at.abort()
    at.start()
    await at.clock.step(0)
    expect(at.outcome).toEqual({ done: true })
    expect(at.asked).toEqual([])
  })
})

describe('Reflector, after its initial sync', () => {
  async function listed(...watches: (Pushed | Error)[]) {
    const at = newReflector({ watchList: false })
    at.lists.push({ items: [], resourceVersion: 4 })
    at.watches.push(...watches)
    at.start()
    await at.clock.step(0)
    return at
  }

  it.each([
    ['a 429', newTooManyRequests('busy', 1), 2],
    ['unavailable storage', new KVError('unavailable', 'down'), 2],
    ['closed storage', new KVError('closed', 'closed'), 1],
    ['another error', Object.assign(new Error('failed'), { code: 'unavailable' }), 1],
  ])('retries opening its watch only after a transient error: %s', async (_, error, attempts) => {
    const at = await listed(error)
    await at.clock.step(800)
    expect(at.asked.slice(1)).toEqual(Array(attempts).fill('watch 4'))
    expect(at.outcome).toEqual({ done: attempts === 1 })
  })

  it.each([
    [999, true],
    [1000, false],
  ])('stops only if an empty watch ends within one second (after %i ms, stops: %s)', async (ms, done) => {
    const watch = newWatch()
    const at = await listed(watch)
    await at.clock.step(ms)
    watch.end()
    await at.clock.step(0)
    expect(at.outcome).toEqual({ done })
  })

  it('applies a bookmark of the current revision although the dispatcher is full', async () => {
    const watch = newWatch()
    const at = await listed(watch)
    watch.push(added('a', 5))
    at.backpressure.isFull = true
    for (const resourceVersion of [5, 6]) watch.push({ type: 'BOOKMARK', resourceVersion, initialEventsEnd: false })
    expect(at.log.slice(1)).toEqual(['ADDED a 5', 'at 5', 'at 5'])
  })
})

it('Reflector applies deletions and ignores plain bookmarks among the initial events', async () => {
  const at = newReflector()
  const watch = newWatch()
  at.watches.push(watch)
  const plain = { ...end(3), initialEventsEnd: false }
  for (const event of [added('a', 2), plain, added('b', 4), { ...added('a', 5), type: 'DELETED' }, end(5)]) {
    watch.push(event as WatchEvent)
  }
  at.start()
  await at.clock.step(0)
  expect(at.log).toEqual(['replace b 5'])
})

it.each([
  [[2, 3, 4], 4, ['ADDED o2 2', 'ADDED o3 3', 'ADDED o4 4']],
  [[2, 3, 4], 5, ['ADDED o2 2', 'ADDED o3 3', 'ADDED o4 4', 'at 5']],
  [[], 1, []],
])(
  'Reflector starts from the preloaded versions %j at revision %i, without listing or applying them twice',
  async (versions, reached, log) => {
    const at = newReflector()
    const watch = newWatch()
    at.watches.push(watch)
    for (const version of [...versions, 6]) watch.push(added(`o${version}`, version))
    at.start({ listed: 1, created: versions.map((rv) => stored(`o${rv}`, rv)), createdAt: 0, reached, watched: 1 })
    await at.clock.step(0)
    expect([at.log, at.asked]).toEqual([['replace  1', ...log, 'ADDED o6 6', 'at 6'], ['watch 1']])
  },
)

it.each([true, false])('Reflector ends quietly when it is aborted while filling (watchList: %s)', async (watchList) => {
  const at = newReflector({ watchList })
  at.watches.push(new Error('aborted'))
  at.start()
  at.abort()
  await at.clock.step(0)
  expect([at.outcome, at.asked.length]).toEqual([{ done: true }, 1])
})

it('Reflector closes a watch that opens after the abort, without applying it', async () => {
  const at = newReflector({ watchList: false })
  const watch = newWatch()
  watch.push(added('a', 2))
  at.watches.push(watch)
  at.start({ listed: 1, created: [], createdAt: 0, reached: 1, watched: 1 })
  at.abort()
  await at.clock.step(0)
  expect([at.outcome, at.log, watch.ended]).toEqual([{ done: true }, ['replace  1'], true])
})
