import { type HeaderLookup, headerValue } from '../protocol/headers.ts'

/** The wait for a `Retry-After` that cannot be parsed. */
const DEFAULT_WAIT_MS = 1000
/** A comma between repeated headers, as opposed to the one after a date's weekday. */
const SEPARATOR = /(?<!Mon|Tue|Wed|Thu|Fri|Sat|Sun|day),/
/** The three date formats of RFC 9110. `Date.parse` alone would also accept "-1". */
const HTTP_DATE = /^[A-Z][a-z]+,? .+ \d\d:\d\d:\d\d (GMT|\d{4})$/

/**
 * Returns the delay that the server asks for, or `undefined` if there is none. It is the longest of the `Retry-After`
 * values and the Status's `retryAfterSeconds`. For a cross-origin request, a browser sees only the latter.
 *
 * @param now wall-clock time, used when the response has no `Date` header
 */
export function parseRetryAfter(headers: HeaderLookup, retryAfterSeconds: unknown, now: number): number | undefined {
  const fromBody = Number(retryAfterSeconds) > 0 ? Number(retryAfterSeconds) * 1000 : undefined
  const header = headerValue(headers, 'retry-after')
  if (!header) return fromBody
  const serverNow = Date.parse(headerValue(headers, 'date')) || now
  const waits = header.split(SEPARATOR).map((value) => parseWait(value.trim(), serverNow, fromBody ?? DEFAULT_WAIT_MS))
  return Math.max(fromBody ?? 0, ...waits)
}

function parseWait(value: string, serverNow: number, fallbackMs: number): number {
  if (/^\d+$/.test(value)) return Number(value) * 1000
  // Fractional seconds are invalid, but wait at least that long, as the server intended.
  if (/^\d+\.\d+$/.test(value)) return Math.max(Number(value) * 1000, fallbackMs)
  const date = HTTP_DATE.test(value) ? Date.parse(value.endsWith('GMT') ? value : `${value} GMT`) : NaN
  return Number.isNaN(date) ? fallbackMs : date - serverNow
}
