import type { DefaultError, Query } from '@tanstack/query-core'

/** TanStack Query's default: three retries in a browser, and none on a server. */
const DEFAULT_RETRIES = 'window' in globalThis ? 3 : 0

/** Wraps a `retry` option so that the errors that match `isFinal` are never retried. */
export function retryUnless(
  isFinal: (error: unknown) => boolean,
  retry: Query['options']['retry'] = DEFAULT_RETRIES,
): (failures: number, error: DefaultError) => boolean {
  return (failures, error) => {
    if (isFinal(error)) return false
    if (typeof retry === 'function') return retry(failures, error)
    return typeof retry === 'number' ? failures < retry : retry
  }
}
