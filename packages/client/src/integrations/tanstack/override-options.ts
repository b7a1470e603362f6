import type { Query } from '@tanstack/query-core'

/**
 * Changes a query's options for one synchronous call. `refetchQueries` and `setQueryData` accept no query options, so
 * this is the one place that goes beyond TanStack Query's documented API.
 */
export function withOptions(query: Query, overrides: Query['options'], call: () => void): void {
  const { options } = query
  if (!options || !Reflect.set(query, 'options', { ...options, ...overrides })) {
    throw new TypeError(
      'FreshRead cannot set Query.options in this version of TanStack Query; install version 5.91.2 or a later 5.x',
    )
  }
  try {
    call()
  } finally {
    query.options = options
  }
}
