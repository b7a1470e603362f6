import type { DefaultError, Query } from '@tanstack/query-core'

/** TanStack Query's default, which is none on a server. */
const DEFAULT_RETRIES = 'window' in globalThis ? 3 : 0

/** Returns a `retry` option that follows the given one, except that some errors are final. */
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
