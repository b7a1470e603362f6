import { getEventListeners } from 'node:events'
import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it } from 'vitest'
import { anySignal } from './any-signal.ts'
import {
  type CallDeadline,
  DeadlineEnforcer,
  abortable,
  deadlineOf,
  hasHiddenDeadline,
  inheritDeadline,
  ownSignal,
  recordDeadline,
  withDeadline,
} from './deadline.ts'

const newSignal = () => new AbortController().signal
const forever = (signal: AbortSignal | undefined) => abortable(new Promise<never>(() => {}), signal)

describe('a deadline below a parent', () => {
  it.each([
    // The parent's timeout, its age, the own timeout, and the expected total and remainder.
    ['keeps an earlier one', 100, 0, 500, 100, 100],
    ['keeps one that has less time left', 1000, 900, 500, 1000, 100],
    ['keeps one that has passed', 100, 300, 500, 100, -200],
    ['replaces a later one', 1000, 100, 500, 500, 500],
    ['replaces an endless one', Infinity, 0, 500, 500, 500],
    ['does not lift one with Infinity', 100, 0, Infinity, 100, 100],
  ])('%s', async (_, parentMs, ageMs, ownMs, timeoutMs, remainingMs) => {
    const [clock, parent, signal] = [new FakeClock(), newSignal(), newSignal()]
    recordDeadline(parent, clock, parentMs)
    await clock.step(ageMs)
    recordDeadline(signal, clock, ownMs, parent)

    expect(deadlineOf(signal)!.timeoutMs).toBe(timeoutMs)
    expect(deadlineOf(signal)!.remainingMs()).toBe(remainingMs)
  })

  it.each([
    ['no signal', undefined, false],
    ["the client's own signal", ownSignal(newSignal()), false],
    ["an application's signal", newSignal(), true],
  ])('with %s has a hidden timeout only if that signal may have one', (_, parent, isHidden) => {
    const [recorded, inherited] = [newSignal(), newSignal()]
    recordDeadline(recorded, new FakeClock(), 100, parent)
    inheritDeadline(inherited, parent)

    expect(hasHiddenDeadline(recorded)).toBe(isHidden)
    expect(hasHiddenDeadline(inherited)).toBe(isHidden)
    expect(deadlineOf(inherited)).toBeUndefined()
  })
})

describe('an enforcer of 100 ms', () => {
  type Steps = (enforcer: DeadlineEnforcer, clock: FakeClock) => unknown
  const attempt: Steps = (enforcer) => enforcer.startAttempt(30, 10)

  it.each<[CallDeadline['interrupts'], string, Steps, number | undefined]>([
    ['call', 'is left alone', () => {}, 100],
    ['call', 'starts an attempt', attempt, 100],
    ['call', 'ends an attempt', (enforcer) => enforcer.endAttempt(), 100],
    ['call', 'ends the call', (enforcer) => enforcer.endCall(), undefined],
    ['call', 'restarts', (enforcer, clock) => clock.setTimeout(() => enforcer.restart(), 60), 160],
    ['attempts', 'is left alone', () => {}, undefined],
    ['attempts', 'starts an attempt', attempt, 30],
    ['attempts', 'ends an attempt', (enforcer, clock) => [attempt(enforcer, clock), enforcer.endAttempt()], undefined],
    ['attempts', 'ends the call', (enforcer, clock) => [attempt(enforcer, clock), enforcer.endCall()], 30],
    ['nothing', 'starts an attempt', attempt, undefined],
  ])('for %j that %s', async (interrupts, _, steps, expected) => {
    const [clock, signal] = [new FakeClock(), newSignal()]
    const start = clock.now()
    let expiredAt: number | undefined
    const expiry = { createError: () => new Error('late'), interrupt: () => void (expiredAt = clock.now() - start) }
    steps(new DeadlineEnforcer({ timeoutMs: 100, interrupts, clock }, signal, undefined, expiry), clock)
    await clock.step(1000)

    expect(expiredAt).toBe(expected)
    expect(deadlineOf(signal)?.timeoutMs).toBe(interrupts === 'call' ? 100 : undefined)
  })

  it('gives an attempt a grace period after the process has been suspended', async () => {
    const fake = new FakeClock()
    let sleptMs = 0
    const clock = {
      now: () => fake.now() + sleptMs,
      setTimeout: fake.setTimeout.bind(fake),
      clearTimeout: fake.clearTimeout.bind(fake),
    }
    const expiry = { createError: () => new Error('late'), interrupt() {} }
    const enforcer = new DeadlineEnforcer(
      { timeoutMs: 100, interrupts: 'attempts', clock },
      newSignal(),
      undefined,
      expiry,
    )
    enforcer.startAttempt(30, 10)
    sleptMs = 5000
    await fake.step(39)
    expect(enforcer.error).toBeUndefined()
    await fake.step(1)
    expect(enforcer.error).toEqual(new Error('late'))
  })
})

describe('withDeadline', () => {
  it.each([100, 0, -5])('rejects after %i ms, and names the goal and the last failure', async (timeoutMs) => {
    const clock = new FakeClock()
    const limits = { timeoutMs, lastFailure: () => new Error('refused') }
    const result = withDeadline(clock, limits, forever, () => 'Pod a').catch((error: unknown) => error)
    await clock.step(Math.max(timeoutMs, 0))

    expect(await result).toMatchObject({ name: 'TimeoutError', message: expect.stringMatching(/for Pod a.*refused/) })
  })

  it.each([Number.NaN, '100'])('refuses the timeout %j', async (timeoutMs) => {
    await expect(withDeadline(new FakeClock(), { timeoutMs } as never, forever)).rejects.toThrow('timeoutMs')
  })

  it.each([undefined, Infinity])("passes on the caller's signal with the timeout %s", async (timeoutMs) => {
    const signal = newSignal()
    expect(await withDeadline(new FakeClock(), { signal, timeoutMs }, async (given) => given)).toBe(signal)
  })

  it("shows the caller's earlier deadline to a nested call", async () => {
    const clock = new FakeClock()
    const nested = (signal?: AbortSignal) =>
      withDeadline(clock, { signal, timeoutMs: 500 }, async (own) => deadlineOf(own))

    expect(await withDeadline(clock, { timeoutMs: 100 }, nested)).toMatchObject({ timeoutMs: 100 })
  })

  it.each([
    [{}, false],
    [{ isStream: true }, true],
  ])("with %j follows the caller's signal after its result: %s", async (limits, follows) => {
    const [clock, caller] = [new FakeClock(), new AbortController()]
    const signal = await withDeadline(clock, { signal: caller.signal, timeoutMs: 100, ...limits }, async (own) => own!)
    await clock.step(1000)
    expect(signal.aborted).toBe(false)
    caller.abort()
    expect(signal.aborted).toBe(follows)
  })

  it.each([false, true])('aborts the other tasks after a failure if isParallel is %s', async (isParallel) => {
    const linkedSignal = anySignal([newSignal()])
    const failing = withDeadline(new FakeClock(), { linkedSignal, timeoutMs: 100, isParallel }, () =>
      Promise.reject(new Error('no')),
    )
    await expect(failing).rejects.toThrow('no')

    expect(linkedSignal.signal.aborted).toBe(isParallel)
  })

  it('counts only silence on request', async () => {
    const clock = new FakeClock()
    const start = clock.now()
    const endedAt = withDeadline(clock, { timeoutMs: 100, countsSilence: true }, (signal, onProgress) => {
      clock.setTimeout(onProgress!, 90)
      return new Promise((resolve) => signal!.addEventListener('abort', () => resolve(clock.now() - start)))
    })
    await clock.step(1000)

    expect(await endedAt).toBe(190)
  })
})

describe('abortable', () => {
  it.each(['before', 'during'])('rejects with the reason of an abort %s the wait', async (when) => {
    const controller = new AbortController()
    if (when === 'before') controller.abort('stop')
    const result = forever(controller.signal)
    controller.abort('stop')

    await expect(result).rejects.toBe('stop')
  })

  it('leaves no listener behind', async () => {
    const signal = newSignal()
    expect(await abortable(Promise.resolve(1), signal)).toBe(1)
    expect(getEventListeners(signal, 'abort')).toEqual([])
  })
})
