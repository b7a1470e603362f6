import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { nextTask, startTimer, systemClock } from './clock.ts'
import { withDeadline } from './deadline.ts'

const DAY_MS = 86_400_000

// Unlike FakeClock, these timers overflow as the platform's do.
beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

it('fires a timer beyond the platform range on time, unless it is cancelled', () => {
  const [kept, cancelled] = [vi.fn(), vi.fn()]
  startTimer(systemClock, kept, 60 * DAY_MS)
  const cancel = startTimer(systemClock, cancelled, 60 * DAY_MS)
  vi.advanceTimersByTime(60 * DAY_MS - 1)
  expect(kept).not.toHaveBeenCalled()
  cancel()
  vi.advanceTimersByTime(1)
  expect(kept).toHaveBeenCalledOnce()
  expect(cancelled).not.toHaveBeenCalled()
})

it.each([
  [-1, true],
  [0, true],
  [30 * DAY_MS, false],
  [Infinity, false],
])('a deadline of %d ms has expired after a day: %s', async (timeoutMs, expired) => {
  await withDeadline(systemClock, { timeoutMs }, async (signal) => {
    vi.advanceTimersByTime(DAY_MS)
    expect(signal!.aborted).toBe(expired)
  })
  expect(vi.getTimerCount()).toBe(0)
})

it('nextTask runs after pending microtasks while timers are faked', async () => {
  const callback = vi.fn()
  nextTask(callback)
  await Promise.resolve()
  expect(callback).not.toHaveBeenCalled()
  await new Promise<void>((resolve) => callback.mockImplementation(resolve))
  expect(callback).toHaveBeenCalledOnce()
})
