import { describe, expect, it } from 'vitest'
import { isTooLargeResourceVersion } from '../apimachinery/guards.ts'
import type { StatusError } from '../apimachinery/status.ts'
import { FakeClock } from '../testing/fake-clock.ts'
import { Freshness } from './freshness.ts'
import { yieldMacrotask } from '../lib/real-time.ts'

function newFreshness(clock = new FakeClock()) {
  const samples: (number | undefined)[] = []
  let begun = 0
  const freshness = new Freshness({ clock, onWait: () => begun++, onDone: (waited) => samples.push(waited) })
  return { clock, freshness, samples, begun: () => begun }
}

function outcome(promise: Promise<number> | undefined): { value?: number; error?: unknown } {
  const result: { value?: number; error?: unknown } = {}
  promise?.then(
    (value) => (result.value = value),
    (error: unknown) => (result.error = error),
  )
  return result
}

describe('Freshness', () => {
  it('serves 10,000 reads at resourceVersion 0 without a timer or a histogram observation', () => {
    const { clock, freshness, samples, begun } = newFreshness()
    for (let i = 0; i < 10_000; i++) expect(freshness.waitUntilFresh(i % 2 === 0 ? 0 : 0n)).toBeUndefined()
    expect(clock.pendingTimers).toBe(0)
    expect(samples).toEqual([])
    expect(begun()).toBe(0)
  })

  it('returns immediately for a version that is already reached', () => {
    const { freshness } = newFreshness()
    freshness.advance(5)
    expect(freshness.waitUntilFresh(5)).toBeUndefined()
    expect(freshness.waitUntilFresh(4n)).toBeUndefined()
  })

  it('resolves with the time waited when the version is reached', async () => {
    const { clock, freshness, samples } = newFreshness()
    const wait = freshness.waitUntilFresh(2n)
    await clock.step(1_000)
    freshness.advance(3)
    expect(await wait).toBe(1_000)
    expect(samples).toEqual([1_000])
    expect(clock.pendingTimers).toBe(0)
  })

  it('wakes only satisfied waiters, ordered by version and then by arrival', async () => {
    const { freshness } = newFreshness()
    const order: string[] = []
    for (const [name, version] of [
      ['c', 9],
      ['a', 7],
      ['d', 9],
      ['b', 8],
      ['e', 10],
    ] as const) {
      void freshness.waitUntilFresh(version)!.then(() => order.push(name))
    }
    freshness.advance(9)
    await Promise.resolve()
    await Promise.resolve()
    expect(order).toEqual(['a', 'b', 'c', 'd'])
    expect(freshness.waiting).toBe(1)
  })

  it.each([
    ['reached', (freshness: Freshness) => freshness.advance(5)],
    ['not reached in time', (_: Freshness, clock: FakeClock) => clock.step(3_000)],
  ])('yields to the event loop while releasing many waiters whose version is %s', async (_, letGo) => {
    const { clock, freshness } = newFreshness()
    let ended = 0
    const waits = Array.from({ length: 10_000 }, () => freshness.waitUntilFresh(5)!.finally(() => ended++))
    const all = Promise.allSettled(waits)
    await letGo(freshness, clock)
    await yieldMacrotask()
    expect(ended).toBeGreaterThan(0)
    expect(ended).toBeLessThan(10_000)
    expect(freshness.waiting).toBe(0)
    await all
    expect(ended).toBe(10_000)
  })

  it('retains no waiters after they time out', async () => {
    const { clock, freshness } = newFreshness()
    // Each version is waited for by one who came early and one who came late.
    const waits: (Promise<number> | undefined)[] = []
    for (const half of [1, 2]) {
      for (const version of [9, 7, 8]) waits.push(freshness.waitUntilFresh(version))
      if (half === 1) await clock.step(2_000)
    }
    const results = Promise.allSettled(waits)
    await clock.step(1_000)
    expect(freshness.waiting).toBe(3)
    freshness.advance(8)
    expect(freshness.waiting).toBe(1)
    await clock.step(2_000)
    expect((await results).map(({ status }) => status === 'fulfilled')).toEqual([
      false,
      false,
      false,
      false,
      true,
      true,
    ])
    expect(clock.pendingTimers).toBe(0)
  })

  it('times out after three seconds, and reports the current version', async () => {
    const { clock, freshness, samples } = newFreshness()
    freshness.advance(80)
    const result = outcome(freshness.waitUntilFresh(1_000_000))
    await clock.step(2_000)
    freshness.advance(81)
    await clock.step(999)
    expect(result.error).toBeUndefined()
    await clock.step(1)
    expect(isTooLargeResourceVersion(result.error)).toBe(true)
    expect((result.error as StatusError).status).toMatchObject({
      message: 'Timeout: Too large resource version: 1000000, current: 81',
      details: { retryAfterSeconds: 1 },
      code: 504,
    })
    expect(samples).toEqual([expect.closeTo(3_000, 0)])
    expect(samples[0]).toBeGreaterThan(3_000)
  })

  it('waits for the largest possible version, and prints it exactly in the error', async () => {
    const { clock, freshness } = newFreshness()
    const result = outcome(freshness.waitUntilFresh(18446744073709551615n))
    freshness.advance(Number.MAX_SAFE_INTEGER)
    await clock.step(3_000)
    expect((result.error as Error).message).toContain('version: 18446744073709551615, current: 9007199254740991')
  })

  it('succeeds when the version is reached exactly at the deadline', async () => {
    const { clock, freshness } = newFreshness()
    // Armed first, so it fires first of the two.
    clock.setTimeout(() => freshness.advance(2), 3_000)
    const result = outcome(freshness.waitUntilFresh(2))
    await clock.step(3_000)
    expect(result).toEqual({ value: 3_000 })
  })

  it('uses one timer for any number of waiters', async () => {
    const { clock, freshness } = newFreshness()
    const waits = Array.from({ length: 10_000 }, (_, i) => freshness.waitUntilFresh(10 + i))
    const results = Promise.allSettled(waits)
    expect(clock.pendingTimers).toBe(1)
    await clock.step(3_000)
    expect((await results).every(({ status }) => status === 'rejected')).toBe(true)
    expect(freshness.waiting).toBe(0)
    expect(clock.pendingTimers).toBe(0)
  })

  it('gives each waiter its own three seconds', async () => {
    const { clock, freshness } = newFreshness()
    const first = outcome(freshness.waitUntilFresh(2))
    await clock.step(1_000)
    const second = outcome(freshness.waitUntilFresh(3))
    await clock.step(2_000)
    expect([first.error !== undefined, second.error !== undefined]).toEqual([true, false])
    await clock.step(1_000)
    expect(second.error).toBeDefined()
  })

  it('resets its timer when the timer fires early', async () => {
    const clock = new FakeClock()
    let timers = 0
    const early = {
      now: () => clock.now(),
      setTimeout: (callback: () => void, ms: number) => clock.setTimeout(callback, timers++ === 0 ? ms - 1 : ms),
      clearTimeout: (handle: unknown) => clock.clearTimeout(handle),
    }
    const freshness = new Freshness({ clock: early, blockTimeout: 100 })
    const result = outcome(freshness.waitUntilFresh(2))
    await clock.step(99)
    expect(result.error).toBeUndefined()
    expect(clock.pendingTimers).toBe(1)
    await clock.step(1)
    expect(result.error).toBeDefined()
  })

  it('rejects an aborted read immediately, but records its wait time only when the version or timeout is reached', async () => {
    const { clock, freshness, samples } = newFreshness()
    const controller = new AbortController()
    const result = outcome(freshness.waitUntilFresh(2, controller.signal))
    const late = outcome(freshness.waitUntilFresh(3, controller.signal))
    await clock.step(500)
    controller.abort(new Error('gone'))
    await clock.step(0)
    expect([result.error, late.error]).toMatchObject([{ message: 'gone' }, { message: 'gone' }])
    expect(samples).toEqual([])
    await clock.step(500)
    freshness.advance(2)
    await clock.step(2_000)
    expect(samples).toEqual([1_000, expect.any(Number)])
    expect(clock.pendingTimers).toBe(0)
  })

  it('reports a timed-out wait as longer than the timeout', async () => {
    const { clock, freshness, samples } = newFreshness()
    outcome(freshness.waitUntilFresh(2))
    await clock.step(3_000)
    expect(samples[0]).toBeGreaterThan(3_000)
  })

  it('removes its abort listener when the wait ends', async () => {
    const { freshness } = newFreshness()
    const controller = new AbortController()
    let listeners = 0
    const { signal } = controller
    const add = signal.addEventListener.bind(signal)
    const remove = signal.removeEventListener.bind(signal)
    Object.assign(signal, {
      addEventListener: (...args: Parameters<typeof add>) => (listeners++, add(...args)),
      removeEventListener: (...args: Parameters<typeof remove>) => (listeners--, remove(...args)),
    })
    const wait = freshness.waitUntilFresh(2, signal)
    expect(listeners).toBe(1)
    freshness.advance(2)
    await wait
    expect(listeners).toBe(0)
  })

  it('rejects an already aborted signal without waiting', async () => {
    const { freshness, begun } = newFreshness()
    await expect(freshness.waitUntilFresh(2, AbortSignal.abort(new Error('gone')))).rejects.toThrow('gone')
    expect(begun()).toBe(0)
  })

  it('rejects current and future waits after close', async () => {
    const { clock, freshness } = newFreshness()
    const result = outcome(freshness.waitUntilFresh(2))
    freshness.close(() => new Error('stopped'))
    await clock.step(0)
    expect(result.error).toMatchObject({ message: 'stopped' })
    await expect(freshness.waitUntilFresh(2)).rejects.toThrow('stopped')
    expect(freshness.waitUntilFresh(0)).toBeUndefined()
    expect(clock.pendingTimers).toBe(0)
  })

  it('handles a waiter that is released while it is being added', async () => {
    const clock = new FakeClock()
    const freshness: Freshness = new Freshness({ clock, onWait: () => freshness.advance(9) })
    expect(await freshness.waitUntilFresh(9)).toBe(0)
    expect(clock.pendingTimers).toBe(0)
  })

  it('keeps its heap valid through any mix of waits, aborts, timeouts and advances', async () => {
    const { clock, freshness } = newFreshness()
    // A fixed linear congruence instead of chance.
    let seed = 7
    const next = (below: number): number => (seed = (seed * 1_103_515_245 + 12_345) % 2_147_483_648) % below
    const open = new Map<number, { version: number; deadline: number; abort: AbortController }>()
    let version = 0
    let early = 0
    for (let i = 0; i < 2_000; i++) {
      const action = next(10)
      if (action < 6) {
        const abort = new AbortController()
        const wanted = version + 1 + next(50)
        open.set(i, { version: wanted, deadline: clock.now() + 3_000, abort })
        freshness.waitUntilFresh(wanted, abort.signal)!.then(
          () => {
            if (wanted > version) early++
            open.delete(i)
          },
          () => open.delete(i),
        )
      } else if (action < 8) {
        version += next(10)
        freshness.advance(version)
      } else if (action < 9) {
        const [id] = [...open.keys()].slice(next(open.size + 1))
        if (id !== undefined) open.get(id)!.abort.abort(new Error('gone'))
      } else await clock.step(next(200))
      await Promise.resolve()
    }
    await clock.step(0)
    expect(early).toBe(0)
    // Those whose reader is gone keep their place.
    expect(freshness.waiting).toBeGreaterThanOrEqual(open.size)
    for (const { version: wanted, deadline } of open.values()) {
      expect(wanted).toBeGreaterThan(version)
      expect(deadline).toBeGreaterThan(clock.now())
    }
    await clock.step(3_000)
    expect(freshness.waiting).toBe(0)
  })
})

describe('a large group of waiters', () => {
  it('is released in order of arrival, 256 in each turn of the event loop', async () => {
    const freshness = new Freshness({ clock: new FakeClock() })
    const released: number[] = []
    const arrivals = Array.from({ length: 600 }, (_, index) => index)
    for (const index of arrivals) void freshness.waitUntilFresh(5)!.then(() => released.push(index))
    freshness.advance(5)
    const counts = new Set<number>()
    for (await Promise.resolve(); released.length < 600; await yieldMacrotask()) counts.add(released.length)
    expect([[...counts], released]).toEqual([[256, 512], arrivals])
  })

  it('times out with the version that each one requested', async () => {
    const clock = new FakeClock()
    const freshness = new Freshness({ clock })
    const results = Promise.allSettled([5, 5, 6].map(async (version) => freshness.waitUntilFresh(version)))
    expect(clock.pendingTimers).toBe(1)
    await clock.step(3000)
    expect(await results).toMatchObject(
      [5, 5, 6].map((version) => ({ reason: { message: expect.stringContaining(`: ${version},`) } })),
    )
  })

  it('is rejected with the error that close() receives', async () => {
    const freshness = new Freshness({ clock: new FakeClock() })
    const waiting = freshness.waitUntilFresh(5)
    freshness.close(new Error('closed'))
    await expect(waiting).rejects.toHaveProperty('message', 'closed')
  })
})
