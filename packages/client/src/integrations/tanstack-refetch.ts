import type { Query, QueryClient, QueryFilters, QueryKey } from '@tanstack/query-core'
import { isNotFound } from '../api/kube-error.ts'

/** The function that restarts each read in flight, by the key array of its query. */
const readsInFlight = new WeakMap<QueryKey, () => Promise<unknown>>()

/** Returns a query function whose read can start again without cancelling the query. */
export function restartable<Data>(
  read: (signal: AbortSignal) => Promise<Data>,
): (context: { readonly signal: AbortSignal; readonly queryKey?: QueryKey }) => Promise<Data> {
  return ({ signal, queryKey = [] }) =>
    new Promise((resolve) => {
      let latest: Promise<Data>
      const start = (): Promise<Data> => {
        const result = read(signal)
        const settle = (): void => {
          if (result !== latest) return
          if (readsInFlight.get(queryKey) === start) readsInFlight.delete(queryKey)
          resolve(result)
        }
        latest = result
        result.then(settle, settle)
        return result
      }
      readsInFlight.set(queryKey, start)
      void start()
    })
}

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
  await Promise.all(queries.map((query) => restartRead(query) ?? fetchAgain(query)))
}

function needsRefetch(query: Query): boolean {
  return query.state.fetchStatus === 'fetching' || (query.isActive() && !query.isStatic?.())
}

/** Like `invalidateQueries`, never cancels a first or unobserved fetch: that could reject a pending `fetchQuery`. */
function restartRead(query: Query): Promise<unknown> | undefined {
  const restart = readsInFlight.get(query.queryKey)
  const isBackgroundRefetch = query.state.data !== undefined && query.isActive()
  if (!restart || query.state.fetchStatus !== 'fetching' || isBackgroundRefetch) return undefined
  // query.fetch() joins the fetch in flight.
  return Promise.all([restart(), query.fetch()]).catch(() => {})
}

async function fetchAgain(query: Query): Promise<void> {
  void query.cancel({ silent: true })
  query.setState({ fetchStatus: 'idle' })
  const { options } = query
  const fetched = query.fetch({ ...options, retry: unlessNotFound(options.retry) }).catch(() => {})
  query.options = options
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
