import { describe, expect, test } from 'vitest'
import { delay } from '../lib/timers.ts'
import { FakeClock } from './fake-clock.ts'

describe('FakeClock.step', () => {
  test('fires due timers in order, each at its own time', async () => {
    const clock = new FakeClock(0)
    const fired: string[] = []
    clock.setTimeout(() => fired.push(`b at ${clock.now()}`), 20)
    clock.setTimeout(() => fired.push(`a at ${clock.now()}`), 10)
    clock.setTimeout(() => fired.push('late'), 31)
    await clock.step(30)
    expect(fired).toEqual(['a at 10', 'b at 20'])
    expect([clock.now(), clock.pendingTimers]).toEqual([30, 1])
  })

  test('starts a nested timer at the time of the timer that created it', async () => {
    const clock = new FakeClock(0)
    const times: number[] = []
    const chain = async (): Promise<void> => {
      for (let i = 0; i < 3; i++) {
        await delay(clock, 10)
        times.push(clock.now())
      }
    }
    const done = chain()
    await clock.step(30)
    await done
    expect(times).toEqual([10, 20, 30])
  })

  test.each([[[]], [[50, 5000]]])('never runs backwards if steps overlap, with timers at %j', async (delays) => {
    const clock = new FakeClock(0)
    const times: number[] = []
    for (const ms of delays) clock.setTimeout(() => times.push(clock.now()), ms)
    await Promise.all([10_000, 100].map((ms) => clock.step(ms).then(() => times.push(clock.now()))))
    expect(times).toEqual(times.toSorted((a, b) => a - b))
    expect(clock.now()).toBe(10_000)
  })

  test('does not fire a cleared timer', async () => {
    const clock = new FakeClock()
    let fired = false
    clock.clearTimeout(clock.setTimeout(() => (fired = true), 1))
    await clock.step(2)
    expect([fired, clock.pendingTimers]).toEqual([false, 0])
  })

  test.each([-1, Number.NaN, '5' as unknown as number])('refuses a step of %s', async (ms) => {
    await expect(new FakeClock().step(ms)).rejects.toThrow(`step: ms must be a number of milliseconds ≥ 0, got ${ms}`)
  })
})
