import { FakeClock } from '@freshread/core/testing'
import { expect, it } from 'vitest'
import { Backoff } from './backoff.ts'

it('keeps the delay short for the 410 of a server that is back from a long outage', async () => {
  const clock = new FakeClock()
  const backoff = new Backoff({ initialMs: 100, maxMs: 30_000 }, { clock, isOutage: (error) => error === 'refused' })
  let lastMs = 0
  for (let attempt = 0; attempt < 20; attempt++) await clock.step((lastMs = backoff.next('refused')))
  expect(lastMs).toBe(30_000)
  expect(backoff.next('gone')).toBe(800)
})

it('keeps the delay short if a gateway resets each quiet stream', async () => {
  const clock = new FakeClock()
  const backoff = new Backoff(
    { initialMs: 100, maxMs: 30_000 },
    { clock, isOutage: () => true, waitForServerMs: 60_000 },
  )
  for (let stream = 0; stream < 20; stream++) await clock.step(backoff.next('reset') + 15_000)
  expect(backoff.next('reset')).toBe(800)
})

it('does not shorten the delay if there has been no outage', () => {
  const backoff = new Backoff({ initialMs: 2000 }, { clock: new FakeClock(), isOutage: () => false })
  expect(backoff.next('conflict')).toBe(2000)
})
