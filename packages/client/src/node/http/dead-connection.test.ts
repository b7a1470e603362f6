import { FakeClock } from '@freshread/core/testing'
import { expect, it } from 'vitest'
import { expectResponse } from './dead-connection.ts'

const PODS = 'https://kube.test/api/v1/namespaces/default/pods'

it.each([
  ['GET', PODS, 25_000],
  ['POST', PODS, 40_000],
  ['POST', 'https://kube.test/other', 40_000],
  ['DELETE', `${PODS}/a`, 40_000],
  ['DELETE', PODS, 65_000],
])('gives up on a silent %s %s after %i ms', async (method, url, ms) => {
  const clock = new FakeClock()
  const errors: Error[] = []
  expectResponse(clock, method, url, (error) => errors.push(error))
  await clock.step(ms - 1)
  expect(errors).toEqual([])
  await clock.step(1)
  expect(errors).toMatchObject([{ code: 'ETIMEDOUT', message: `No response from https://kube.test within ${ms} ms` }])
})
