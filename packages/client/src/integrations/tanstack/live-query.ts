import type { DefaultError, QueryClient } from '@tanstack/query-core'
import type { CacheView } from '../../cache/views/cache-view.ts'
import { isPermanent } from '../../failures/classify.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { type LiveObjectOptions, checkView, findObject, missingNamespace, namespaceOf } from '../live/view.ts'
import type { KubeQuery } from './tanstack-query.ts'
import { queryKeyOf } from './keys.ts'
import { keepLive } from './live-subscriptions.ts'
import { queryFunction } from './query-function.ts'
import { checkQueryClient } from './refetch.ts'
import { retryUnless } from './retry.ts'
import { withAnySignal } from '../../lib/any-signal.ts'

/** Options for `useQuery`, `fetchQuery` and the like. */
export interface LiveQuery<Data> extends KubeQuery<Data> {
  /** Off, because the cache already reuses unchanged objects. TanStack Query would copy objects that move in the list. */
  readonly structuralSharing: false
  /** Follows the query client's default `retry`, except that a permanent error, such as a 400 or 403, fails at once. */
  readonly retry: (failures: number, error: DefaultError) => boolean
}

/**
 * A query for a view's objects, in the server's order. It watches for as long as it has an enabled observer.
 *
 * A view with `transform` or `indexes` has a key that is valid only in its own process, so do not persist or hydrate
 * its query.
 *
 * When its last observer leaves, the query is removed from the query client, so that it never shows outdated rows
 * later.
 *
 * @example
 * const { data } = useQuery(liveListQuery(queryClient, cache.of(pods, { labelSelector: 'app=web' })))
 */
export function liveListQuery<T extends KubeObject>(
  queryClient: QueryClient,
  view: CacheView<T>,
): LiveQuery<readonly T[]> {
  checkQueryClient('liveListQuery', queryClient)
  checkView('liveListQuery', view)
  return liveQuery(queryClient, view, { namespace: view.resource.namespace }, (items) => items)
}

/**
 * A query for one object of a view. Its data is `null` while the view has no such object.
 *
 * @example
 * const { data: pod } = useQuery(liveObjectQuery(queryClient, cache.of(pods), 'web-0'))
 */
export function liveObjectQuery<T extends KubeObject>(
  queryClient: QueryClient,
  view: CacheView<T>,
  name: string,
  options?: LiveObjectOptions,
): LiveQuery<T | null> {
  checkQueryClient('liveObjectQuery', queryClient)
  const namespace = namespaceOf('liveObjectQuery', view, options)
  // A disabled query may have no name yet, and must not get the list's key.
  const target = { namespace, name: name ?? '' }
  return liveQuery(queryClient, view, target, (items) => findObject(items, namespace, name) ?? null)
}

function liveQuery<T extends KubeObject, Data>(
  queryClient: QueryClient,
  view: CacheView<T>,
  { namespace, name }: { readonly namespace: string; readonly name?: string },
  select: (items: readonly T[]) => Data,
): LiveQuery<Data> {
  const current = (): Data | undefined => {
    const { items } = view.getSnapshot()
    return items && !missingNamespace(items, namespace, name) ? select(items) : undefined
  }
  const queryFn = queryFunction(async (signal) => {
    await untilFresh(view, signal)
    const { items = [] } = view.getSnapshot()
    const mistake = missingNamespace(items, namespace, name)
    if (mistake) throw mistake
    return select(items)
  })
  keepLive(queryClient, queryFn, { view, current })
  const { indexes, transform, ...selection } = view.options
  // A query key cannot contain functions, so a view with `transform` or `indexes` is identified by its id.
  const target = { ...selection, live: transform || indexes ? view.id : true, ...(name !== undefined && { name }) }
  const queryKey = queryKeyOf<Data>(view.resource, namespace, target)
  const isFinal = (error: unknown): boolean =>
    isPermanent(error) || !!missingNamespace(view.getSnapshot().items ?? [], namespace, name)
  const retry = retryUnless(isFinal, queryClient.defaultQueryOptions({ queryKey }).retry)
  return { queryKey, queryFn, structuralSharing: false, retry }
}

/**
 * Waits until the view shows the session's writes. Rejects as soon as the view fails to load. Otherwise the query would
 * stay pending, because the view's informer retries forever.
 */
async function untilFresh<T extends KubeObject>(view: CacheView<T>, signal: AbortSignal): Promise<void> {
  const failed = new AbortController()
  const check = (): void => {
    const { items, error } = view.getSnapshot()
    if (error && !items) failed.abort(error)
  }
  const unsubscribe = view.subscribe(check)
  try {
    check()
    await withAnySignal([signal, failed.signal], (either) => view.waitForSession({ signal: either }))
  } finally {
    unsubscribe()
  }
}
