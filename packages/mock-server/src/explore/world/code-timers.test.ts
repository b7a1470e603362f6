import { createClock } from '@sinonjs/fake-timers'
import { expect, test, vi } from 'vitest'
import { CodeTimers } from './code-timers.ts'

test.each(['setTimeout', 'setInterval'] as const)('forgets a disposed timer of %s', (set) => {
  const clock = createClock(0)
  const timers = new CodeTimers(clock)
  const callback = vi.fn()
  {
    using _timer = clock[set](callback, 500) as unknown as Disposable
    expect(timers.size).toBe(1)
  }
  clock.tick(1000)
  expect(timers.size).toBe(0)
  expect(callback).not.toHaveBeenCalled()
})
