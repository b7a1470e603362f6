import { describe, expect, it } from 'vitest'
import { FakeClock } from '../testing/fake-clock.ts'
import { BookmarkTimeBuckets, type BookmarkReceiver } from './bookmarks.ts'

interface Receiver extends BookmarkReceiver {
  readonly name: string
}

function receiver(name: string, time: (now: number) => number | 'immediately' | undefined): Receiver {
  return { name, nextBookmarkTime: (now) => time(now) }
}

function pop(buckets: BookmarkTimeBuckets<Receiver>): string[] {
  return buckets.popExpired().map(({ name }) => name)
}

describe('BookmarkTimeBuckets', () => {
  it('returns each watcher within a second of its due time', async () => {
    const clock = new FakeClock()
    const buckets = new BookmarkTimeBuckets<Receiver>(clock)
    buckets.add(receiver('8s', (now) => now + 8_000))
    buckets.add(receiver('18s', (now) => now + 18_000))
    await clock.step(7_999)
    expect(pop(buckets)).toEqual([])
    await clock.step(1)
    expect(pop(buckets)).toEqual(['8s'])
    await clock.step(9_000)
    expect(pop(buckets)).toEqual([])
    await clock.step(1_000)
    expect(pop(buckets)).toEqual(['18s'])
    expect(buckets.size).toBe(0)
  })

  it('returns a watcher at most once per second, even if its bookmark is due immediately', async () => {
    const clock = new FakeClock()
    const buckets = new BookmarkTimeBuckets<Receiver>(clock)
    const waiting = receiver('waiting', () => 'immediately')
    buckets.add(waiting)
    expect(pop(buckets)).toEqual(['waiting'])
    buckets.add(waiting)
    expect(pop(buckets)).toEqual([])
    await clock.step(1_000)
    expect(pop(buckets)).toEqual(['waiting'])
  })

  it('rejects a watcher that needs no more bookmarks', () => {
    const buckets = new BookmarkTimeBuckets<Receiver>(new FakeClock())
    expect(buckets.add(receiver('done', () => undefined))).toBe(false)
    expect(buckets.size).toBe(0)
  })

  it('does not return a deleted watcher', async () => {
    const clock = new FakeClock()
    const buckets = new BookmarkTimeBuckets<Receiver>(clock)
    const [a, b] = [receiver('a', (now) => now), receiver('b', (now) => now)]
    buckets.add(a)
    buckets.add(b)
    buckets.delete(a)
    buckets.delete(a)
    expect(buckets.size).toBe(1)
    expect(pop(buckets)).toEqual(['b'])
  })

  it('keeps working after a pause that outlasts every scheduled bookmark', async () => {
    const clock = new FakeClock()
    const buckets = new BookmarkTimeBuckets<Receiver>(clock)
    buckets.add(receiver('late', (now) => now + 1_000))
    await clock.step(3_600_000)
    expect(pop(buckets)).toEqual(['late'])
    buckets.add(receiver('past', () => 0))
    expect(pop(buckets)).toEqual([])
    await clock.step(1_000)
    expect(pop(buckets)).toEqual(['past'])
  })
})

it('reports when the next bookmark is due, and returns the earliest watcher first', async () => {
  const clock = new FakeClock(10_000)
  const buckets = new BookmarkTimeBuckets(clock)
  const [late, early, earliest] = [5500, 3500, 2500].map((ms) => ({ ms, nextBookmarkTime: (now: number) => now + ms }))
  for (const watcher of [late!, early!, earliest!]) buckets.add(watcher)
  expect(buckets.nextDueAt).toBe(12_000)
  buckets.delete(earliest!)
  expect(buckets.nextDueAt).toBe(13_000)
  await clock.step(5000)
  expect([buckets.popExpired(), buckets.nextDueAt]).toEqual([[early, late], Infinity])
})
