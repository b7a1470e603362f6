import type { Query, QueryClient, QueryFilters } from '@tanstack/query-core'
import { isNotFound } from '../../api/kube-error.ts'
import { withOptions } from './override-options.ts'
import { isSettling, restartRead } from './query-function.ts'
import { retryUnless } from './retry.ts'

const verdicts = new WeakMap<QueryClient, boolean>()

export function checkQueryClient(owner: string, queryClient: QueryClient): void {
  if (typeof queryClient?.getQueryCache === 'function' && isSupported(queryClient)) return
  throw new TypeError(`${owner}: expected a QueryClient of TanStack Query 5.91.2 or later`)
}

/** The library does not export its version. Its queries have `isFetched` from 5.91.2. */
function isSupported(queryClient: QueryClient): boolean {
  return verdicts.getOrInsertComputed(queryClient, () => {
    const cache = queryClient.getQueryCache()
    // A given hash keeps this key from the caller's `queryKeyHashFn`.
    const probe = cache.build(queryClient, { queryKey: ['freshread'], queryHash: 'freshread' })
    cache.remove(probe)
    return 'isFetched' in probe
  })
}

/**
 * Invalidates queries after a change, and refetches those that are active or in flight. `invalidateQueries` alone has
 * two problems. It does not restart a query's first fetch, which may predate the change. It also retries the 404 of a
 * deleted object.
 */
export async function refetch(queryClient: QueryClient, filters: QueryFilters): Promise<void> {
  void queryClient.invalidateQueries({ ...filters, refetchType: 'none' })
  const queries = queryClient.getQueryCache().findAll(filters)
  const inUse = queries.filter((query) => query.state.fetchStatus === 'fetching' || query.isActive())
  await Promise.all(inUse.map((query) => fetchAgain(queryClient, query)))
}

/** Returns a filter that matches only this query. */
export function only(query: Query): QueryFilters {
  return { predicate: (other) => other === query }
}

async function fetchAgain(queryClient: QueryClient, query: Query): Promise<void> {
  if (isSettling(query)) await untilFetched(queryClient, query)
  // Cancelling a fetch can make a pending `fetchQuery` reject, so cancel only if the query has data and an observer.
  const mayCancel = query.state.data !== undefined && query.isActive()
  const isRestarted = query.state.fetchStatus === 'fetching' && !mayCancel && restartRead(query)
  const retry = retryUnless(isNotFound, query.options.retry)
  if (!isRestarted) withOptions(query, { retry }, () => replaceFetch(queryClient, query))
  await untilFetched(queryClient, query)
}

function replaceFetch(queryClient: QueryClient, query: Query): void {
  const { data, fetchStatus } = query.state
  if (data !== undefined || fetchStatus !== 'fetching') return void queryClient.refetchQueries(only(query))
  // Cancel the first fetch, or `refetchQueries` would reuse it. A reset is safe, because the query has no data yet.
  void queryClient.resetQueries(only(query))
  if (!query.isActive()) void queryClient.prefetchQuery({ ...query.options, queryKey: query.queryKey })
}

/** Waits until the query stops fetching, even if its fetch is replaced. Does not wait while it is paused offline. */
async function untilFetched(queryClient: QueryClient, query: Query): Promise<void> {
  const queries = queryClient.getQueryCache()
  while (query.state.fetchStatus === 'fetching' && queries.get(query.queryHash) === query) {
    await new Promise<void>((resolve) => {
      const unsubscribe = queries.subscribe((event) => {
        if (event.query !== query) return
        unsubscribe()
        resolve()
      })
    })
  }
}
