import { expect, it, vi } from 'vitest'
import type { Clock } from './clock.ts'
import { startReplyTimer } from './reply-timer.ts'

it('counts at most a second for each turn of the event loop, however late it is', () => {
  const timers: [callback: () => void, ms: number][] = []
  const clock: Clock = { now: () => 0, setTimeout: (...timer) => timers.push(timer), clearTimeout() {} }
  const onTimeout = vi.fn()
  startReplyTimer(clock, onTimeout, 2500)
  for (const [callback] of timers) {
    expect(onTimeout).not.toHaveBeenCalled()
    callback()
  }
  expect([timers.map(([, ms]) => ms), onTimeout.mock.calls.length]).toEqual([[1000, 1000, 500], 1])
})

it('cancels the step that is running', () => {
  const callbacks: (() => void)[] = []
  const clearTimeout = vi.fn()
  const clock: Clock = { now: () => 0, setTimeout: (callback) => callbacks.push(callback), clearTimeout }
  const cancel = startReplyTimer(clock, () => {}, 2500)
  callbacks[0]!()
  cancel()
  expect(clearTimeout).toHaveBeenCalledExactlyOnceWith(2)
})
