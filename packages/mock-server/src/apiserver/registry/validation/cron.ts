import { goQuote } from '@freshread/core/apiserver'
import { parseGoDuration } from '../../../lib/go/duration.ts'

interface Bounds {
  readonly min: number
  readonly max: number
  readonly names?: readonly string[]
}

const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec']
const DAYS = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat']
const FIELDS: readonly Bounds[] = [
  { min: 0, max: 59 },
  { min: 0, max: 23 },
  { min: 1, max: 31 },
  { min: 1, max: 12, names: MONTHS },
  { min: 0, max: 6, names: DAYS },
]
const DESCRIPTORS = new Map([
  ['@yearly', '0 0 1 1 *'],
  ['@annually', '0 0 1 1 *'],
  ['@monthly', '0 0 1 * *'],
  ['@weekly', '0 0 * * 0'],
  ['@daily', '0 0 * * *'],
  ['@midnight', '0 0 * * *'],
  ['@hourly', '0 * * * *'],
])
const EVERY = '@every '

interface CronField {
  readonly values: readonly number[]
  /** Whether the field contains `*` or `?` without a step. */
  readonly isWildcard: boolean
}

/** A parsed schedule: either a fixed interval, or five fields (minute, hour, day of month, month and day of week). */
export type CronSchedule = { readonly everyMs: number } | { readonly fields: readonly CronField[] }

/** Returns the error for an invalid schedule, with the same message as the cron library that Kubernetes uses. */
export function cronError(schedule: string): string | undefined {
  const parsed = parseCron(schedule)
  return typeof parsed === 'string' ? parsed : undefined
}

/** Parses a cron schedule. Returns an error message if the schedule is invalid. */
export function parseCron(schedule: string): CronSchedule | string {
  if (schedule === '') return 'empty spec string'
  const spec = schedule.replace(/^(TZ|CRON_TZ)=\S+\s+/, '').trim()
  if (spec.startsWith('@')) {
    if (DESCRIPTORS.has(spec)) return parseCron(DESCRIPTORS.get(spec)!)
    if (!spec.startsWith(EVERY)) return `unrecognized descriptor: ${spec}`
    try {
      const seconds = Number(parseGoDuration(spec.slice(EVERY.length)) / 1_000_000_000n)
      return { everyMs: Math.max(1, seconds) * 1000 }
    } catch (error) {
      return `failed to parse duration ${spec}: ${(error as Error).message}`
    }
  }
  const fields = spec.split(/\s+/).filter((field) => field !== '')
  if (fields.length !== FIELDS.length) {
    return `expected exactly 5 fields, found ${fields.length}: [${fields.join(' ')}]`
  }
  const parsed: CronField[] = []
  for (const [i, field] of fields.entries()) {
    const ranges: CronField[] = []
    for (const expression of field.split(',').filter((part) => part !== '')) {
      const range = parseRange(expression, FIELDS[i]!)
      if (typeof range === 'string') return range
      ranges.push(range)
    }
    parsed.push({
      values: ranges.flatMap(({ values }) => values),
      isWildcard: ranges.some(({ isWildcard }) => isWildcard),
    })
  }
  return { fields: parsed }
}

function parseRange(expression: string, bounds: Bounds): CronField | string {
  const [range, step, ...slashes] = expression.split('/')
  const ends = range!.split('-')
  const all = ends[0] === '*' || ends[0] === '?'
  let start: number | string = bounds.min
  let end: number | string = bounds.max
  if (!all) {
    start = numberOf(ends[0]!, bounds.names, bounds.min)
    if (typeof start === 'string') return start
    if (ends.length > 2) return `too many hyphens: ${expression}`
    end = ends.length === 2 ? numberOf(ends[1]!, bounds.names, bounds.min) : start
    if (typeof end === 'string') return end
  }
  if (slashes.length > 0) return `too many slashes: ${expression}`
  let every = 1
  if (step !== undefined) {
    const parsed = numberOf(step, undefined, 0)
    if (typeof parsed === 'string') return parsed
    every = parsed
    if (ends.length === 1) end = bounds.max
  }
  if (start < bounds.min) return `beginning of range (${start}) below minimum (${bounds.min}): ${expression}`
  if (end > bounds.max) return `end of range (${end}) above maximum (${bounds.max}): ${expression}`
  if (start > end) return `beginning of range (${start}) beyond end of range (${end}): ${expression}`
  if (every === 0) return `step of range should be a positive number: ${expression}`
  const values: number[] = []
  for (let value = start; value <= end; value += every) values.push(value)
  return { values, isWildcard: all && every === 1 }
}

/** Parses a number, or a month or weekday name such as `jan`. Returns an error message if the text is invalid. */
function numberOf(text: string, names: readonly string[] | undefined, first: number): number | string {
  const named = names?.indexOf(text.toLowerCase()) ?? -1
  if (named >= 0) return named + first
  if (!/^[+-]?\d+$/.test(text))
    return `failed to parse int from ${text}: strconv.Atoi: parsing ${goQuote(text)}: invalid syntax`
  const value = Number(text)
  return value < 0 ? `negative number (${value}) not allowed: ${text}` : value
}
