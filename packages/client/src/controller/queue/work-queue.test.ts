import { FakeClock } from '@freshread/core/testing'
import { expect, it } from 'vitest'
import { WorkQueue } from './work-queue.ts'

function setUp() {
  const clock = new FakeClock(1000)
  return { clock, queue: new WorkQueue(clock, { baseDelayMs: 10, maxDelayMs: 1000 }, () => {}) }
}

it('queues a key again if it was added during processing, unless that had not started', () => {
  const { queue } = setUp()
  queue.add('a')
  expect([queue.isEmpty, queue.get(), queue.isEmpty]).toEqual([false, 'a', false])
  queue.add('a')
  expect(queue.get()).toBeUndefined()
  queue.done('a')
  expect(queue.get()).toBe('a')
  queue.add('a')
  queue.markClean('a')
  queue.done('a')
  expect(queue.isEmpty).toBe(true)
})

it.each([
  [[100, 300], 100],
  [[300, 100], 100],
  [[100, Infinity], 100],
])('adds a key with the delays %j once, after %i ms', async (delays, dueMs) => {
  const { clock, queue } = setUp()
  for (const ms of delays) queue.addAfter('a', ms)
  await clock.step(dueMs - 1)
  expect(queue.depth).toBe(0)
  await clock.step(1)
  expect([queue.depth, clock.pendingTimers]).toEqual([1, 0])
})

it('skips only a backoff that is still pending', () => {
  const { clock, queue } = setUp()
  queue.addRateLimited('a')
  queue.skipBackoff(5)
  queue.done(queue.get()!)
  queue.skipBackoff(5)
  expect([queue.isEmpty, queue.failuresOf('a'), clock.pendingTimers]).toEqual([true, 1, 0])
  queue.forget('a')
  expect(queue.failuresOf('a')).toBe(0)
})

it('clear() drops keys, failures and timers', () => {
  const { clock, queue } = setUp()
  for (const key of ['a', 'b']) queue.add(key)
  queue.addRateLimited(queue.get()!)
  queue.add('c')
  queue.clear()
  expect([queue.pendingKeys(), queue.depth, queue.failuresOf('a'), clock.pendingTimers]).toEqual([[], 0, 0, 0])
})
