import { expect, test } from 'vitest'
import { parseCron, type CronSchedule } from '../../../apiserver/registry/validation/cron.ts'
import { Schedule } from './schedule.ts'

const schedule = (text: string, zone?: string) => new Schedule(parseCron(text) as CronSchedule, zone)
const utc = (time: string) => Date.parse(`${time}Z`)

test.each([
  ['*/15 * * * *', undefined, '2026-01-01T00:15', '2026-01-01T00:30'],
  ['@weekly', undefined, '2026-01-01T00:00', '2026-01-04T00:00'],
  ['@every 90m', undefined, '2026-01-01T00:07', '2026-01-01T01:37'],
  ['0 0 13 * fri', undefined, '2026-01-10T00:00', '2026-01-13T00:00'],
  ['0 0 29 feb *', undefined, '2026-01-01T00:00', '2028-02-29T00:00'],
  ['0 9 * * *', 'Asia/Kathmandu', '2026-01-01T00:00', '2026-01-01T03:15'],
  ['30 2 * * *', 'America/New_York', '2026-03-07T08:00', '2026-03-09T06:30'],
  ['0 0 * * mon', 'America/New_York', '2026-03-07T08:00', '2026-03-09T04:00'],
])('%s in %s after %s is next due at %s', (text, zone, after, next) => {
  expect(schedule(text, zone).next(utc(after))).toBe(utc(next))
})

test('a date that does not exist is never due', () => {
  expect(schedule('0 0 30 2 *').next(0)).toBe(Infinity)
})

test.each([
  ['* * * * *', '2026-01-04T12:34'],
  ['0,1 9 * * 1-5', '2026-01-02T09:01'],
  ['@every 1h', '2026-01-04T12:00'],
])('the latest missed run of %s is at %s', (text, latest) => {
  expect(schedule(text).latest(0, utc('2026-01-04T12:34'))).toBe(utc(latest))
})
