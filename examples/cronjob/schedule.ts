import { Cron } from 'croner'

const parse = (schedule: string) => new Cron(schedule, { mode: '5-part', utcOffset: 0 })

/** The first run after `now`, in milliseconds since the epoch. A date such as 30 February gives `Infinity`. */
export function nextRun(schedule: string, now: number): number {
  return parse(schedule).nextRun(new Date(now))?.getTime() ?? Infinity
}

/** The last run at or before `now`. */
export function latestRun(schedule: string, now: number): number {
  const [run] = parse(schedule).previousRuns(1, new Date(now + 1))
  return run?.getTime() ?? -Infinity
}

export function isValidSchedule(schedule: string): boolean {
  try {
    return parse(schedule).nextRun() !== null
  } catch {
    return false
  }
}
