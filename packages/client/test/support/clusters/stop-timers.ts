import type { FakeClock } from '@freshread/core/testing'
import { onTestFinished } from 'vitest'

/**
 * Stops a clock's timers when the test ends. A test that times out keeps stepping its clock, so its background writes
 * would otherwise reach a closed server, and reject during a later test.
 *
 * Call this after registering the server's clean-up, because `onTestFinished` callbacks run in reverse order.
 */
export function stopTimersWithTest(clock: FakeClock): void {
  let hasEnded = false
  const schedule = clock.setTimeout.bind(clock)
  clock.setTimeout = (callback, ms) =>
    schedule(() => {
      if (!hasEnded) callback()
    }, ms)
  onTestFinished(async () => {
    hasEnded = true
    // Let the writes that are in flight finish.
    await clock.step(0)
  })
}
