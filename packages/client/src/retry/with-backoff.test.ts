import { FakeClock } from '@freshread/core/testing'
import { expect, it, vi } from 'vitest'
import { type BackoffOptions, retryWithBackoff } from './with-backoff.ts'

/** Starts a call that throws the number of each of its first three attempts. */
function start(options: Partial<BackoffOptions> = {}) {
  const clock = new FakeClock(0)
  const times: number[] = []
  const call = async (): Promise<string> => {
    if (times.push(clock.now()) <= 3) throw times.length
    return 'done'
  }
  const defaults: BackoffOptions = { clock, signal: undefined, initialMs: 100, delayAfter: (_, ms) => ms }
  return { clock, times, result: retryWithBackoff(call, { ...defaults, ...options }) }
}

it('doubles the delay on the injected clock until the call succeeds', async () => {
  const { clock, times, result } = start()
  await clock.step(700)
  expect(await result).toBe('done')
  expect(times).toEqual([0, 100, 300, 700])
})

it('rejects with the thrown value itself when delayAfter returns undefined', async () => {
  await expect(start({ delayAfter: () => undefined }).result).rejects.toBe(1)
})

it("ends a delay with the signal's reason", async () => {
  const controller = new AbortController()
  const { clock, result } = start({ signal: controller.signal })
  await clock.step(50)
  controller.abort('stopped')
  await expect(result).rejects.toBe('stopped')
})

it('passes each delay to wait instead of starting a timer', async () => {
  const wait = vi.fn(async () => {})
  await start({ delayAfter: (_, ms) => ms + 1, wait }).result
  expect(wait.mock.calls).toEqual([
    [101, 0],
    [201, 1],
    [401, 2],
  ])
})
