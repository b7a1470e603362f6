import { setImmediate } from 'node:timers/promises'
import { expect, it, onTestFinished, vi } from 'vitest'
import { systemClock } from './clock.ts'
import { PauseDetector, pauseDetectorOf } from './pauses.ts'

/** A detector whose timer has just fired a minute late. */
function afterLateTick() {
  let now = 0
  const timers: (() => void)[] = []
  const detector = new PauseDetector({ now: () => now, setTimeout: (tick) => timers.push(tick), clearTimeout() {} })
  const listener = vi.fn<(pausedMs: number) => void>()
  const unsubscribe = detector.subscribe(listener)
  now = 60_000
  timers.pop()!()
  return { detector, listener, timers, unsubscribe }
}

it('reports a pause only after the event loop has read the network', async () => {
  const { detector, listener } = afterLateTick()
  expect(listener).not.toHaveBeenCalled()
  expect(detector.unreportedMs).toBe(60_000)
  await setImmediate()
  expect(listener).toHaveBeenCalledExactlyOnceWith(60_000)
})

it('starts no timer if its last listener leaves before the report', async () => {
  const { timers, unsubscribe } = afterLateTick()
  unsubscribe()
  await setImmediate()
  expect(timers).toEqual([])
})

it('does not take the end of fake timers for a pause of a custom clock', () => {
  vi.useFakeTimers({ now: 0 })
  const detector = pauseDetectorOf({ ...systemClock })!
  onTestFinished(detector.subscribe(() => {}))
  vi.useRealTimers()
  expect(detector.unreportedMs).toBe(0)
})
