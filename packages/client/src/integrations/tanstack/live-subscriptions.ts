import type { Query, QueryCacheNotifyEvent, QueryClient, QueryObserver } from '@tanstack/query-core'
import { sharedState } from '../../lib/shared-state.ts'
import { subscribePerFrame } from '../live/frames.ts'
import { type AnyView, clockOf } from '../live/view.ts'

/** Where a live query gets its data. */
interface LiveSource {
  readonly view: AnyView
  /** The data, or `undefined` until the view has loaded. */
  readonly current: () => unknown
}

interface Subscription extends LiveSource {
  readonly unsubscribe: () => void
  /** The last data that the query received from the view. */
  received?: unknown
}

/** Maps each query function to its data source. The map is weak, so that a discarded render leaks no source. */
const sources = sharedState('liveSources', () => new WeakMap<object, LiveSource>())
const observedClients = sharedState('observedQueryClients', () => new WeakSet<QueryClient>())
const subscriptions = sharedState('liveSubscriptions', () => new WeakMap<Query, Subscription>())

/** Updates the query that uses `queryFn` from `source`, whenever it has an enabled observer. */
export function keepLive(queryClient: QueryClient, queryFn: object, source: LiveSource): void {
  sources.set(queryFn, source)
  if (observedClients.has(queryClient)) return
  observedClients.add(queryClient)
  queryClient.getQueryCache().subscribe((event) => onQueryEvent(queryClient, event))
}

function onQueryEvent(queryClient: QueryClient, event: QueryCacheNotifyEvent): void {
  const { query } = event
  if (event.type === 'observerRemoved' || (event.type === 'updated' && event.action.type === 'invalidate')) {
    removeIfUnused(queryClient, query)
  }
  if (event.type === 'updated') {
    const subscription = subscriptions.get(query)
    if (subscription && event.action.type === 'success' && !event.action.manual)
      subscription.received = query.state.data
    // Hydration and a reset replace the state, with older data or none.
    if (event.action.type === 'setState' && query.state.status !== 'error') publish(queryClient, query)
  } else if (event.type === 'removed' || (event.type === 'observerRemoved' && !query.isActive())) {
    unsubscribe(query)
  } else if (event.type === 'observerAdded' || event.type === 'observerOptionsUpdated') {
    onObserver(queryClient, event.observer)
  }
}

/**
 * Removes a live query that has no observers. Such a query gets no updates, so its next observer would first render
 * outdated data. `gcTime: 0` would remove it too, but would also discard prefetched data.
 */
function removeIfUnused(queryClient: QueryClient, query: Query): void {
  if (!subscriptions.has(query) && !sources.has(query.options.queryFn as object)) return
  // Deferred, because another observer may take over in the same render.
  queueMicrotask(() => {
    if (query.getObserversCount() === 0 && query.state.fetchStatus === 'idle') queryClient.getQueryCache().remove(query)
  })
}

function onObserver(queryClient: QueryClient, observer: QueryObserver): void {
  const query = observer.getCurrentQuery()
  const source = sources.get(observer.options.queryFn as object)
  if (!query.isActive() || queryClient.getQueryCache().get(query.queryHash) !== query) unsubscribe(query)
  else if (source) subscribe(queryClient, query, source)
}

function subscribe(queryClient: QueryClient, query: Query, source: LiveSource): void {
  const { view, current } = source
  if (subscriptions.get(query)?.view.id === view.id) return
  unsubscribe(query)
  const onFrame = (): void => {
    // Publish only if this query's data has changed, so that unrelated changes do not undo an optimistic update.
    if (current() !== subscriptions.get(query)?.received) publish(queryClient, query)
  }
  subscriptions.set(query, { ...source, unsubscribe: subscribePerFrame(clockOf(view), view, onFrame) })
  // Publish now only if the query has data. Its first data should come from a fetch, which waits for the session's
  // writes.
  if (query.state.data !== undefined) publish(queryClient, query)
}

function unsubscribe(query: Query): void {
  subscriptions.get(query)?.unsubscribe()
  subscriptions.delete(query)
}

function publish(queryClient: QueryClient, query: Query): void {
  const subscription = subscriptions.get(query)
  const data = subscription?.current()
  if (!subscription || data === undefined) return
  subscription.received = data
  if (data !== query.state.data) queryClient.setQueryData(query.queryKey, data)
}
