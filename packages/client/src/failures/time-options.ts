// How long a call or a stream tolerates a failure, given its options.

/** kube-apiserver ends a request after this time. */
export const REQUEST_MS = 60_000
/** Unless `maxWaitMs` is set, a failure other than throttling or an outage is tolerated for this long. */
const TOLERANCE_MS = 30_000

export type LimitName = 'timeoutMs' | 'maxWaitMs' | 'waitForServerMs'

export type TimeOptions = { readonly [Name in LimitName]?: number | undefined }

/** Two minutes, or more if `waitForServerMs` or `maxWaitMs` exceeds a minute. */
export function defaultTimeoutMs(options: TimeOptions): number {
  return REQUEST_MS + Math.max(REQUEST_MS, longestWaitMs(options))
}

export function longestWaitMs({ waitForServerMs, maxWaitMs }: TimeOptions): number {
  return Math.max(waitForServerMs || 0, maxWaitMs || 0)
}

/** How long a call waits for an unavailable server. */
export function serverWaitMs({ waitForServerMs = 0, maxWaitMs = Infinity }: TimeOptions): number {
  return Math.min(waitForServerMs, maxWaitMs)
}

/** How long a pin, a stream or the usual retries of a 5xx tolerate a failure. */
export function toleranceMs({ maxWaitMs }: TimeOptions): number {
  return maxWaitMs ?? TOLERANCE_MS
}
