import { getEventListeners } from 'node:events'
import { expect, it } from 'vitest'
import { anySignal, withAnySignal } from './any-signal.ts'
import { systemClock } from './clock.ts'
import { withDeadline } from './deadline.ts'

it('aborts with the reason of the first source that aborts, and leaves the others', () => {
  const [lasting, brief] = [new AbortController(), new AbortController()]
  const { signal } = anySignal([lasting.signal, undefined, brief.signal])
  brief.abort('reason')
  expect(signal.reason).toBe('reason')
  expect(getEventListeners(lasting.signal, 'abort')).toEqual([])
})

it('follows no source if one has already aborted', () => {
  const { signal: lasting } = new AbortController()
  expect(anySignal([lasting, AbortSignal.abort('reason'), lasting]).signal.reason).toBe('reason')
  expect(getEventListeners(lasting, 'abort')).toEqual([])
})

it('follows its sources until the work ends', async () => {
  const caller = new AbortController()
  const work = withAnySignal([caller.signal], (signal) => Promise.resolve().then(() => signal.aborted))
  caller.abort()
  expect(await work).toBe(true)
})

it('leaves its sources when the work fails', async () => {
  const { signal } = new AbortController()
  await expect(withAnySignal([signal], () => Promise.reject(new Error('failed')))).rejects.toThrow('failed')
  expect(getEventListeners(signal, 'abort')).toEqual([])
})

it.each([false, true])("follows the caller's signal after a call only for a stream: %s", async (isStream) => {
  const caller = new AbortController()
  const limits = { signal: caller.signal, timeoutMs: 1000, isStream }
  const limited = await withDeadline(systemClock, limits, async (signal) => signal)
  caller.abort()
  expect(limited?.aborted).toBe(isStream)
})
