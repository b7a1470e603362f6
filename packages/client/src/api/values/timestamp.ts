import { describeValue } from '../../lib/validate.ts'

/** Formats milliseconds since the epoch as a Kubernetes timestamp, which has whole seconds. */
export function timestamp(ms: number): string {
  return `${new Date(ms).toISOString().slice(0, 19)}Z`
}

/**
 * Formats a date for a `MicroTime` field. These are a Lease's `acquireTime` and `renewTime`, and an Event's `eventTime`
 * and `series.lastObservedTime`. The server requires six fractional digits there, and so rejects the result of
 * `toISOString()` with a 400.
 *
 * @param date default: now
 * @example
 * microTime(new Date(0)) // '1970-01-01T00:00:00.000000Z'
 */
export function microTime(date: Date = new Date()): string {
  // A Date from another realm, as under Jest, fails `instanceof`.
  if (typeof date?.getTime !== 'function' || Number.isNaN(date.getTime())) {
    throw new TypeError(`microTime: expected a valid Date, such as new Date(), got ${describeValue(date)}`)
  }
  return date.toISOString().replace('Z', '000Z')
}
