import { expect, it, onTestFinished, vi } from 'vitest'
import { microTime } from './timestamp.ts'

it('microTime writes six fractional digits', () => {
  expect(microTime(new Date('2026-01-02T04:04:05.678+01:00'))).toBe('2026-01-02T03:04:05.678000Z')
})

it('microTime defaults to now', () => {
  vi.setSystemTime(1000)
  onTestFinished(() => void vi.useRealTimers())
  expect(microTime()).toBe('1970-01-01T00:00:01.000000Z')
})

it.each([new Date(Number.NaN), '2026-01-02', 0, null])('microTime rejects %s', (date) => {
  expect(() => microTime(date as Date)).toThrow('microTime: expected a valid Date')
})
