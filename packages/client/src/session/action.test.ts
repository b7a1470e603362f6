import { AsyncLocalStorage } from 'node:async_hooks'
import { FakeClock } from '@freshread/core/testing'
import * as fc from 'fast-check'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { delay } from '../lib/clock.ts'
import { sharedState } from '../lib/shared-state.ts'
import { type ActionOptions, runAction } from './action.ts'

const key = 'app/shop'
let clock: FakeClock

beforeEach(() => void (clock = new FakeClock(0)))
afterEach(({ expect }) => {
  expect(clock.pendingTimers).toBe(0)
  expect(sharedState('actions', () => new Map()).size).toBe(0)
})

const hold = (ms: number, options: Partial<ActionOptions> = {}) =>
  runAction({ key, clock, ...options }, () => delay(clock, ms).then(() => clock.now())).catch((error: Error) => error)

it('runs the actions of a key one at a time, in call order, and drops those that give up', async () => {
  const action = fc.record({
    key: fc.constantFrom('a', 'b'),
    pauseMs: fc.constantFrom(0, 0, 100),
    lengthMs: fc.constantFrom(0, 100, 1000),
    abortAfterMs: fc.constantFrom(undefined, undefined, 0, 100, 450),
    timeoutMs: fc.constantFrom(undefined, undefined, 100, 450),
    ending: fc.constantFrom('resolves', 'rejects', 'throws'),
  })
  const property = fc.property(fc.array(action, { minLength: 12, maxLength: 12 }), async (actions) => {
    const calls = []
    for (const { pauseMs, lengthMs, abortAfterMs, ending, ...options } of actions) {
      if (pauseMs) await clock.step(pauseMs)
      const user = new AbortController()
      if (abortAfterMs !== undefined) clock.setTimeout(() => user.abort(), abortAfterMs)
      const calledAt = clock.now()
      const givesUpAt = calledAt + Math.min(abortAfterMs ?? Infinity, options.timeoutMs ?? Infinity)
      const call = { key: options.key, calledAt, givesUpAt, startedAt: -1, endedAt: -1, result: undefined as unknown }
      const work = () => {
        call.startedAt = call.endedAt = clock.now()
        if (ending === 'throws') throw call
        return delay(clock, lengthMs).then(() => {
          call.endedAt = clock.now()
          return ending === 'rejects' ? Promise.reject(call) : call
        })
      }
      const record = (result: unknown) => (call.result = result)
      runAction({ ...options, clock, signal: user.signal }, work).then(record, record)
      calls.push(call)
    }
    await clock.step(20_000)

    const freeAt = { a: 0, b: 0 }
    for (const call of calls) {
      const turnAt = Math.max(call.calledAt, freeAt[call.key])
      if (call.startedAt < 0) {
        expect(call.givesUpAt).toBeLessThanOrEqual(turnAt)
        expect(call.result).toBeInstanceOf(DOMException)
        continue
      }
      expect(call.startedAt).toBe(turnAt)
      expect(call.startedAt).toBeLessThanOrEqual(call.givesUpAt)
      expect(call.result).toBe(call)
      freeAt[call.key] = call.endedAt
    }
  })
  await fc.assert(property, { numRuns: 50 })
})

it('fails an action that awaits its own key after two minutes, and names the key', async () => {
  const outer = runAction({ key, clock }, () => hold(0))
  await clock.step(120_000)
  expect(String(await outer)).toMatch(/TimeoutError: Timed out after 120000 ms waiting for the key "app\/shop"/)
})

it("does not limit the callback's signal by default", async () => {
  const isAborted = runAction({ key, clock }, ({ signal }) => delay(clock, 600_000).then(() => signal.aborted))
  await clock.step(600_000)
  expect(await isAborted).toBe(false)
})

it.each([300_000, Infinity])('waits for longer with a timeoutMs of %d', async (timeoutMs) => {
  const calls = Promise.all([hold(200_000), hold(1000, { timeoutMs })])
  await clock.step(201_000)
  expect(await calls).toEqual([200_000, 201_000])
})

it.each(['AbortError', 'TimeoutError'])(
  "aborts the callback's signal with %s, and returns its result",
  async (name) => {
    const user = new AbortController()
    if (name === 'AbortError') clock.setTimeout(() => user.abort(), 50)
    const result = runAction({ key, clock, signal: user.signal, timeoutMs: 100 }, async ({ signal }) => {
      await delay(clock, 200)
      return signal.reason.name
    })
    await clock.step(200)
    expect(await result).toBe(name)
  },
)

it('does not start with a signal that has aborted', async () => {
  const reason = new Error('left')
  await expect(runAction({ key, signal: AbortSignal.abort(reason) }, () => 'ran')).rejects.toBe(reason)
})

it("runs a queued action in its own caller's async context", async () => {
  const user = new AsyncLocalStorage<string>()
  const calls = ['first', 'second'].map((name) => user.run(name, () => runAction({ key }, () => user.getStore())))
  expect(await Promise.all(calls)).toEqual(['first', 'second'])
})

it.each([
  [['app/shop', () => {}], 'expected a key and a function'],
  [[{ key: '' }, () => {}], 'expected a key and a function'],
  [[{ key }, Promise.resolve()], 'expected a key and a function'],
  [[{ key: 7 }, () => {}], 'option "key" must be a string'],
  [[{ key, timeout: 5 }, () => {}], 'unknown option "timeout"'],
  [[{ key, timeoutMs: 0 }, () => {}], 'or Infinity for no limit'],
])('rejects the arguments %j', async (args, message) => {
  await expect(Reflect.apply(runAction, undefined, args)).rejects.toThrow(message)
})
