import { FakeClock } from '@freshread/core/testing'
import { expect, it } from 'vitest'
import { KubeError } from '../kube-error.ts'
import { outlastTransientErrors } from './transient-errors.ts'

/** The times of the attempts of a read that always fails. */
async function attemptTimes(error: Error, maxWaitMs: number): Promise<number[]> {
  const clock = new FakeClock(0)
  const times: number[] = []
  const read = (): Promise<never> => {
    times.push(clock.now())
    return Promise.reject(error)
  }
  const result = outlastTransientErrors(clock, { signal: undefined, maxWaitMs }, read).catch(
    (thrown: unknown) => thrown,
  )
  await clock.step(maxWaitMs)
  expect(await result).toBe(error)
  return times
}

it.each([
  ['a 503', new KubeError(503, undefined)],
  ['a 429', new KubeError(429, undefined)],
  ['a reset', Object.assign(new Error('reset'), { code: 'ECONNRESET' })],
])('backs off after %s until the next attempt would be too late', async (_, error) => {
  expect(await attemptTimes(error, 3500)).toEqual([0, 500, 1500, 3500])
})

it('waits for Retry-After', async () => {
  const error = new KubeError(429, undefined, new Response(null, { headers: { 'retry-after': '2' } }))
  expect(await attemptTimes(error, 5000)).toEqual([0, 2000, 4000])
})

it.each([
  ['a redirect', new KubeError(302, undefined)],
  ['a 403', new KubeError(403, undefined)],
  ['a bug', new TypeError('x is not a function')],
])('does not retry after %s', async (_, error) => {
  expect(await attemptTimes(error, 5000)).toEqual([0])
})
