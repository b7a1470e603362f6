import type { Query, QueryCacheNotifyEvent, QueryClient, QueryKey } from '@tanstack/query-core'
import type { Informer } from '../cache/informer.ts'
import { inServerOrder } from '../cache/store/object-key.ts'
import type { KubeList, KubeObject } from '../protocol/kube-types.ts'
import { isComparable } from '../protocol/resource-version.ts'
import { type KubeQueryKey, queryKeyOf } from '../integrations/tanstack/keys.ts'
import { withOptions } from '../integrations/tanstack/override-options.ts'
import { correctResponses, isSettling, restartRead } from '../integrations/tanstack/query-function.ts'
import { checkQueryClient, only, refetch } from '../integrations/tanstack/refetch.ts'

/**
 * Keeps TanStack queries up to date from an informer's events. It updates the list query that matches the informer's
 * selection, and the queries for single objects in that list.
 *
 * A query shows its own response or the informer's data, whichever is newer. Each batch of events updates the queries,
 * whereas `liveListQuery` updates at most once per frame. A `metadataOnly` informer is rejected.
 *
 * @returns a function that stops the updates. The informer keeps running
 * @deprecated Use `liveListQuery` and `liveObjectQuery`.
 */
export function followInformer<T extends KubeObject>(queryClient: QueryClient, informer: Informer<T>): () => void
/**
 * This overload accepts a union of informers for different kinds, and treats their objects as `KubeObject`.
 *
 * @deprecated Use `liveListQuery` and `liveObjectQuery`.
 */
export function followInformer(queryClient: QueryClient, informer: Informer): () => void
export function followInformer<T extends KubeObject>(queryClient: QueryClient, informer: Informer<T>): () => void {
  checkQueryClient('followInformer', queryClient)
  if (informer.metadataOnly) {
    throw new TypeError('followInformer: queries hold whole objects; use an informer without "metadataOnly"')
  }
  return new InformerFollower(queryClient, informer).start()
}

/** A list or an object. */
type Data = KubeObject | undefined

interface FollowedQuery {
  readonly isList: boolean
  /** Returns the informer's version of the list or object that the query shows. */
  readonly stored: (shown: Data) => Data
  readonly stopCorrecting: () => void
}

/**
 * Copies an informer's data into the matching queries. A query's own response can be newer or older than the informer's
 * store. The store's data is used once the informer has reached the response's resource version.
 */
class InformerFollower<T extends KubeObject> {
  readonly #queryClient: QueryClient
  readonly #informer: Informer<T>
  readonly #followed = new Map<Query, FollowedQuery>()
  /** Queries to update after the current batch of events. */
  readonly #changed = new Set<Query>()
  /** Queries to update again when their fetch ends, because a cancelled fetch can restore earlier data. */
  readonly #changedWhileFetching = new Set<Query>()
  #hasSynced = false
  #isScheduled = false
  #isStopped = false

  constructor(queryClient: QueryClient, informer: Informer<T>) {
    this.#queryClient = queryClient
    this.#informer = informer
  }

  /** Returns a function that stops the updates. */
  start(): () => void {
    const informer = this.#informer
    const queries = this.#queryClient.getQueryCache()
    for (const query of queries.getAll()) this.#follow(query)
    const unsubscribe = queries.subscribe((event) => this.#onQueryEvent(event))
    informer.on('add', this.#onAdd).on('update', this.#onUpdate)
    informer.on('delete', this.#onDelete).on('synced', this.#onSynced)
    if (informer.synced) this.#onSynced()
    return () => {
      this.#isStopped = true
      unsubscribe()
      informer.off('add', this.#onAdd).off('update', this.#onUpdate)
      informer.off('delete', this.#onDelete).off('synced', this.#onSynced)
      // Restart fetches that began before an informer update. Their responses may be stale, and the follower will no
      // longer correct them.
      for (const query of this.#changedWhileFetching) restartRead(query)
      for (const query of this.#followed.keys()) this.#unfollow(query)
    }
  }

  readonly #onAdd = (object: T): void => {
    const query = this.#queryOf(object)
    // Restart a fetch in flight, because it may return a 404 from before the object was recreated.
    if (query?.state.data !== undefined && this.#hasSynced) restartRead(query)
    this.#schedule(query)
  }

  readonly #onUpdate = (object: T): void => this.#schedule(this.#queryOf(object))

  readonly #onDelete = (object: T): void => {
    const query = this.#queryOf(object)
    // Ask the server, because the object may still exist and only have stopped matching the informer's selector.
    if (query) this.#refetch(query)
    this.#schedule()
  }

  /**
   * Rechecks each query after the informer has listed. Events alone would miss an object that was deleted before the
   * informer saw it, or a server that was restored from a backup.
   */
  readonly #onSynced = (): void => {
    for (const [query, { isList, stored }] of this.#followed) {
      const shown = query.state.data as Data
      const isMissing = !isList && !stored(shown)
      if (shown && (isMissing || (this.#hasSynced && !this.#hasReached(shown)))) this.#refetch(query)
      else if (!isList && versionOf(stored(shown)) !== versionOf(shown)) this.#schedule(query)
    }
    this.#hasSynced = true
    this.#schedule()
  }

  #onQueryEvent({ type, query }: QueryCacheNotifyEvent): void {
    if (type === 'added') this.#follow(query)
    else if (type === 'removed') this.#unfollow(query)
    else if (type === 'updated' && query.state.fetchStatus === 'idle' && this.#changedWhileFetching.delete(query)) {
      this.#update(query)
    }
  }

  #follow(query: Query): void {
    const { resource, store } = this.#informer
    const [, , , , namespace, target] = query.queryKey as KubeQueryKey
    const { name = '' } = Object(target) as { name?: string }
    const isList = query === this.#find(this.#listKey())
    const isInScope = !resource.namespace || resource.namespace === namespace
    if (!isList && !(isInScope && query === this.#queryOf({ metadata: { namespace, name } }))) return
    const stored = (shown: Data): Data => (isList ? this.#list(shown) : store.get(name, namespace))
    const stopCorrecting = correctResponses(query, (data) => {
      const response = data as Data
      const current = isComparable(versionOf(response)) && this.#hasReached(response) && stored(response)
      return current && versionOf(current) !== versionOf(response) ? current : response
    })
    this.#followed.set(query, { isList, stored, stopCorrecting })
  }

  #unfollow(query: Query): void {
    this.#followed.get(query)?.stopCorrecting()
    this.#followed.delete(query)
    this.#changedWhileFetching.delete(query)
  }

  /** Schedules an update of the list query and of `query`. A batch of events causes only one update. */
  #schedule(query?: Query): void {
    if (query) this.#changed.add(query)
    if (!this.#isScheduled) queueMicrotask(() => this.#flush())
    this.#isScheduled = true
  }

  #flush(): void {
    this.#isScheduled = false
    if (this.#isStopped || !this.#informer.synced) return
    for (const query of this.#changed) this.#update(query)
    this.#changed.clear()
    const list = this.#find(this.#listKey())
    if (list) this.#update(list)
    else this.#queryClient.setQueryData(this.#listKey(), this.#list(undefined))
  }

  #update(query: Query): void {
    // A query that did not match the informer when it was added may match now, so try to follow it again. The client's
    // `headers` function can change the informer's query key.
    if (!this.#followed.has(query)) this.#follow(query)
    const followed = this.#followed.get(query)
    if (!followed) return
    const { status, fetchStatus } = query.state
    const shown = query.state.data as Data
    if (fetchStatus !== 'idle') this.#changedWhileFetching.add(query)
    const stored = followed.stored(shown)
    if (!stored || isSettling(query)) return
    if (followed.isList || status === 'success') {
      if (this.#hasReached(shown)) this.#write(query, stored, followed)
    } else if (status === 'error' && fetchStatus === 'idle') {
      // Refetch a failed query instead of using the informer's object. A 404 has no resource version, so we cannot tell
      // whether that object is newer than the 404.
      this.#refetch(query)
    }
  }

  #write(query: Query, data: Data, { isList }: FollowedQuery): void {
    const write = (): void => void this.#queryClient.setQueryData(query.queryKey, data)
    if (!isList || typeof query.options.structuralSharing === 'function') return write()
    // Turn off structural sharing, which compares rows by index and would copy all rows after an insert or delete.
    withOptions(query, { structuralSharing: false }, write)
  }

  #list(shown: Data): KubeList<T> {
    const { store } = this.#informer
    return { ...shown, metadata: { resourceVersion: store.resourceVersion }, items: inServerOrder(store.list()) }
  }

  #hasReached(data: Data): boolean {
    return this.#informer.hasReached(versionOf(data))
  }

  #refetch(query: Query): void {
    void refetch(this.#queryClient, only(query))
  }

  #listKey(): QueryKey {
    const { resource, selection } = this.#informer
    return queryKeyOf(resource, resource.namespace, selection)
  }

  #queryOf({ metadata: { namespace = '', name = '' } = {} }: KubeObject): Query | undefined {
    return this.#find(queryKeyOf(this.#informer.resource, namespace, { name }))
  }

  /** Looks a query up by its hash. `QueryCache.find` would hash the key once for every query. */
  #find(queryKey: QueryKey): Query | undefined {
    return this.#queryClient.getQueryCache().get(this.#queryClient.defaultQueryOptions({ queryKey }).queryHash)
  }
}

function versionOf(data: Data): string | undefined {
  return data?.metadata?.resourceVersion
}
