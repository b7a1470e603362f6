import { expect, it } from 'vitest'
import { EventCorrelator, type EventDetails } from './event-correlator.ts'

const MINUTE = 60_000

function setUp() {
  const correlator = new EventCorrelator()
  const record = (details: Partial<EventDetails> = {}) =>
    correlator.correlate({ reason: 'Failed', message: 'm', fieldPath: undefined, time: 0, ...details })
  const repeat = (count: number, time: number) => Array.from({ length: count }, () => record({ time })).filter(Boolean)
  return { record, repeat }
}

it('counts a repeat in the series of the first occurrence', () => {
  const { record } = setUp()
  record({ time: 5 })
  expect(record({ time: 9 })).toEqual({ message: 'm', series: { firstTime: 5, count: 2 } })
})

it.each([{ reason: 'Other' }, { message: 'other' }, { fieldPath: 'spec' }])('starts a new series for %j', (details) => {
  const { record } = setUp()
  record()
  expect(record(details)?.series.count).toBe(1)
})

it.each([
  [10 * MINUTE, '(combined from similar events): last'],
  [10 * MINUTE + 1, 'last'],
])('writes a tenth distinct message after %i ms as %j', (time, written) => {
  const { record } = setUp()
  for (let index = 0; index < 9; index++) record({ message: String(index) })
  expect(record({ message: 'last', time })?.message).toBe(written)
})

it('allows a burst of 25, however long it was idle', () => {
  const { repeat } = setUp()
  repeat(1, 0)
  expect(repeat(30, 1000 * MINUTE)).toHaveLength(25)
})

it('counts the dropped occurrences in the next Event', () => {
  const { record, repeat } = setUp()
  repeat(30, 0)
  expect(record({ time: 5 * MINUTE })?.series.count).toBe(31)
})

it('loses no allowance when the clock is set back', () => {
  const { repeat } = setUp()
  repeat(1, 1000 * MINUTE)
  expect(repeat(30, 0)).toHaveLength(24)
})
