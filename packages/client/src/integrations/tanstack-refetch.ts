import type { Query, QueryClient, QueryFilters } from '@tanstack/query-core'
import { isNotFound } from '../api/kube-error.ts'

export function checkQueryClient(owner: string, queryClient: QueryClient): void {
  // Version 4 has getLogger, and version 3 has executeMutation.
  const isSupported = !!queryClient?.getQueryCache && !('getLogger' in queryClient || 'executeMutation' in queryClient)
  if (!isSupported) throw new TypeError(`${owner}: expected a QueryClient of TanStack Query 5 or later`)
}

/**
 * Invalidates queries after a change, and refetches those that are active or in flight. `invalidateQueries` alone would
 * keep a first fetch that predates the change, and would retry the 404 of a deleted object.
 */
export async function refetch(queryClient: QueryClient, filters: QueryFilters): Promise<void> {
  await queryClient.invalidateQueries({ ...filters, refetchType: 'none' })
  const queries = queryClient.getQueryCache().findAll(filters).filter(needsRefetch)
  await Promise.all(queries.map(restart))
}

function needsRefetch(query: Query): boolean {
  return query.state.fetchStatus === 'fetching' || (query.isActive() && !query.isStatic?.())
}

async function restart(query: Query): Promise<void> {
  // A silent cancellation hands pending `fetchQuery` calls over to the next fetch instead of rejecting them.
  void query.cancel({ silent: true })
  query.setState({ fetchStatus: 'idle' })
  const { options } = query
  const fetched = query.fetch({ ...options, retry: unlessNotFound(options.retry) }).catch(() => {})
  query.setOptions(options)
  // An offline query resumes later; the mutation does not wait for it.
  if (query.state.fetchStatus !== 'paused') await fetched
}

/** The query's own retry policy, except that a 404 is final. TanStack's default is 3 retries, and none on a server. */
function unlessNotFound(
  retry: Query['options']['retry'] = 'window' in globalThis ? 3 : 0,
): (failures: number, error: Error) => boolean {
  return (failures, error) => {
    if (isNotFound(error)) return false
    if (typeof retry === 'function') return retry(failures, error)
    return typeof retry === 'number' ? failures < retry : retry
  }
}
