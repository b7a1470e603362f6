import type { CronSchedule } from '../../../apiserver/registry/validation/cron.ts'

const MINUTE = 60_000
/**
 * The search for the next activation gives up after five years, as in upstream, because a schedule such as February 30
 * never matches.
 */
const HORIZON = 5 * 366 * 24 * 60 * MINUTE

/** The activation times of a cron schedule in a time zone, in milliseconds since the epoch. */
export class Schedule {
  readonly #cron: CronSchedule
  readonly #offsetFormat: Intl.DateTimeFormat | undefined

  /** @param timeZone an IANA time zone name. Default: UTC */
  constructor(cron: CronSchedule, timeZone?: string) {
    this.#cron = cron
    this.#offsetFormat = timeZone
      ? new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' })
      : undefined
  }

  /** Returns the first activation later than `after`, or `Infinity`. */
  next(after: number): number {
    if ('everyMs' in this.#cron) return after + this.#cron.everyMs
    const { fields } = this.#cron
    let time = (Math.floor(after / MINUTE) + 1) * MINUTE
    while (time < after + HORIZON) {
      const local = this.#wallClock(time)
      const parts = [
        local.getUTCMinutes(),
        local.getUTCHours(),
        local.getUTCDate(),
        local.getUTCMonth() + 1,
        local.getUTCDay(),
      ]
      const [isMinute, isHour, isDate, isMonth, isWeekday] = fields.map(({ values }, i) => values.includes(parts[i]!))
      // If both the day of the month and the day of the week are restricted, only one of them has to match.
      const isDay =
        isMonth && (fields[2]!.isWildcard || fields[4]!.isWildcard ? isDate && isWeekday : isDate || isWeekday)
      if (isDay && isHour && isMinute) return time
      // If the day does not match, jump to 22:00 and continue hour by hour. A jump to midnight could overshoot on a day
      // that daylight saving time shortens.
      const hours = isDay ? 1 : Math.max(1, 22 - local.getUTCHours())
      time += (isDay && isHour ? 1 : hours * 60 - local.getUTCMinutes()) * MINUTE
    }
    return Infinity
  }

  /** Returns the last activation later than `after` and not later than `now`. */
  latest(after: number, now: number): number | undefined {
    let latest = this.next(after)
    if (latest > now) return undefined
    if ('everyMs' in this.#cron) return now - ((now - after) % this.#cron.everyMs)
    // Years of activations may have been missed, so find the last one by binary search instead of visiting each.
    for (let limit = now; limit - latest >= MINUTE;) {
      const middle = (latest + limit) / 2
      const candidate = this.next(middle)
      if (candidate <= now) latest = candidate
      else limit = middle
    }
    return latest
  }

  /** Returns a Date whose UTC fields hold the local time in the schedule's time zone. */
  #wallClock(time: number): Date {
    const [, sign, hours = 0, minutes = 0] = /GMT([+-])(\d+):(\d+)/.exec(this.#offsetFormat?.format(time) ?? '') ?? []
    return new Date(time + (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * MINUTE)
  }
}
