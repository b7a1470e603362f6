import { getEventListeners, once } from 'node:events'
import { mock } from 'node:test'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { systemClock } from './system-clock.ts'
import { delay, monotonicNow, pause } from './timers.ts'

beforeEach(() => void vi.resetModules())

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
  mock.timers.reset()
})

async function orderOfTasks(yieldMacrotask: () => Promise<void>): Promise<string[]> {
  const order: string[] = []
  const yielded = yieldMacrotask().then(() => order.push('task'))
  void Promise.resolve()
    .then(() => Promise.resolve())
    .then(() => order.push('microtask'))
  await yielded
  return order
}

it.each([
  ['immediates', true],
  ['message channels, as in browsers', false],
])('yieldMacrotask resolves after pending microtasks, with %s', async (_name, immediates) => {
  if (!immediates) {
    vi.stubGlobal('setImmediate', undefined)
    vi.spyOn(process, 'getBuiltinModule').mockReturnValue(undefined)
  }
  const { yieldMacrotask } = await import('./real-time.ts')
  expect(await orderOfTasks(yieldMacrotask)).toEqual(['microtask', 'task'])
})

it('yieldMacrotask resolves under fake timers', async () => {
  const { yieldMacrotask } = await import('./real-time.ts')
  vi.useFakeTimers({ toFake: ['setTimeout', 'setImmediate', 'setInterval', 'Date'] })
  expect(await orderOfTasks(yieldMacrotask)).toEqual(['microtask', 'task'])
})

const fakeTimers = [
  { name: 'vitest', install: () => vi.useFakeTimers(), advance: vi.advanceTimersByTime },
  {
    name: 'setTimeout only',
    install: () => vi.useFakeTimers({ toFake: ['setTimeout'] }),
    advance: vi.advanceTimersByTime,
  },
  { name: 'node:test', install: () => mock.timers.enable(), advance: (ms: number) => mock.timers.tick(ms) },
]

describe.each(fakeTimers)('with fake timers ($name)', ({ install, advance }) => {
  it('monotonic time advances with the fake timers, and does not go back when they are removed', () => {
    const before = monotonicNow(systemClock)
    install()
    expect(monotonicNow(systemClock)).toBe(before)
    advance(60_000)
    expect(monotonicNow(systemClock)).toBe(before + 60_000)
    vi.useRealTimers()
    mock.timers.reset()
    expect(monotonicNow(systemClock)).toBe(before + 60_000)
  })

  it('pauseRealTime waits in real time even if it is imported after the timers are faked', async () => {
    install()
    const { pauseRealTime } = await import('./real-time.ts')
    // No fake timer replaces process.uptime().
    const start = process.uptime()
    await pauseRealTime(30)
    expect(process.uptime() - start).toBeGreaterThan(0.02)
  })

  it('FakeClock.step fires timers even if FakeClock is imported after the timers are faked', async () => {
    install()
    const { FakeClock } = await import('../testing/fake-clock.ts')
    const clock = new FakeClock()
    const callback = vi.fn()
    clock.setTimeout(callback, 5)
    await clock.step(5)
    expect(callback).toHaveBeenCalledOnce()
  })
})

it.each(['2000-01-01', '2100-01-01'])('monotonic time ignores setting the date to %s', (date) => {
  vi.useFakeTimers()
  const before = monotonicNow(systemClock)
  vi.setSystemTime(date)
  expect(monotonicNow(systemClock)).toBe(before)
})

it('monotonic time follows real timers while Date and performance are frozen', async () => {
  vi.useFakeTimers({ toFake: ['Date', 'performance'] })
  const before = monotonicNow(systemClock)
  await delay(systemClock, 5)
  expect(monotonicNow(systemClock)).toBe(before + 5)
})

it('a copy of systemClock measures durations with its own now()', () => {
  expect(monotonicNow({ ...systemClock, now: () => 42 })).toBe(42)
})

it('pause() calls of any length share one abort listener, and leave no timer or listener after an abort', async () => {
  vi.useFakeTimers()
  const controller = new AbortController()
  const ended: number[] = []
  const waits = [0, 5, 2 ** 32, Infinity].map((ms) =>
    pause(systemClock, ms, controller.signal).then(() => ended.push(ms)),
  )
  await vi.advanceTimersByTimeAsync(2 ** 32 - 1)
  expect(ended).toEqual([0, 5])
  expect(getEventListeners(controller.signal, 'abort')).toHaveLength(1)
  controller.abort()
  await Promise.all(waits)
  expect([vi.getTimerCount(), getEventListeners(controller.signal, 'abort')]).toEqual([0, []])
})

it.each(fakeTimers)('realTimeoutSignal aborts in real time if it is imported under $name', async ({ install }) => {
  install()
  const { realTimeoutSignal } = await import('./real-time.ts')
  const [soon, late] = [realTimeoutSignal(0), realTimeoutSignal(2 ** 32)]
  await once(soon, 'abort')
  expect(late.aborted).toBe(false)
})
