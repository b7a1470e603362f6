import type { View } from './view.ts'

const SECOND = 1000
const MINUTE = 60 * SECOND
const HOUR = 60 * MINUTE
const DAY = 24 * HOUR

const parts = (large: number, unit: string, small: number, smallUnit: string): string =>
  small === 0 ? `${large}${unit}` : `${large}${unit}${small}${smallUnit}`

/** Formats a duration with at most two units, such as `5m30s` (`apimachinery: pkg/util/duration: HumanDuration`). */
export function humanDuration(milliseconds: number): string {
  const seconds = Math.trunc(milliseconds / SECOND)
  // Clock skew between machines can make an age slightly negative. Print such an age as `0s` instead of `<invalid>`.
  if (seconds < -1) return '<invalid>'
  if (seconds < 0) return '0s'
  if (seconds < 120) return `${seconds}s`
  const minutes = Math.trunc(milliseconds / MINUTE)
  if (minutes < 10) return parts(minutes, 'm', seconds % 60, 's')
  if (minutes < 180) return `${minutes}m`
  const hours = Math.trunc(milliseconds / HOUR)
  if (hours < 8) return parts(hours, 'h', minutes % 60, 'm')
  if (hours < 48) return `${hours}h`
  const days = Math.trunc(hours / 24)
  if (days < 8) return parts(days, 'd', hours % 24, 'h')
  if (days < 365 * 2) return `${days}d`
  const years = Math.trunc(days / 365)
  return days < 365 * 8 ? parts(years, 'y', days % 365, 'd') : `${years}y`
}

/** Formats the time elapsed since a timestamp, or returns `<unknown>` if it is not set. */
export function since(time: View, now: number): string {
  return time.exists ? ageAt(now, Date.parse(time.string())) : '<unknown>'
}

/**
 * Formats the age `now - began`, where both times are in milliseconds since the epoch. It also records when the formatted
 * age will next change, for {@link withAgeExpiry}.
 */
export function ageAt(now: number, began: number): string {
  const age = now - began
  const step = age < 10 * MINUTE ? SECOND : age < 8 * HOUR ? MINUTE : age < 8 * DAY ? HOUR : DAY
  const next = began + (Math.floor(age / step) + 1) * step
  if (nextChange !== undefined && next < nextChange) nextChange = next
  return humanDuration(age)
}

/**
 * The earliest time at which an age formatted by {@link ageAt} becomes outdated. Set only during a call to
 * {@link withAgeExpiry}.
 */
let nextChange: number | undefined

/**
 * Calls `render`, which formats ages such as `5m30s`. Returns the result, and the time at which the first of those ages
 * becomes outdated, so that the caller can cache the result until then.
 *
 * @param render must format every time-dependent value with {@link ageAt}, or the returned time may be too late
 */
export function withAgeExpiry<T>(render: () => T): { readonly made: T; readonly until: number } {
  nextChange = Infinity
  try {
    const made = render()
    return { made, until: nextChange }
  } finally {
    nextChange = undefined
  }
}
