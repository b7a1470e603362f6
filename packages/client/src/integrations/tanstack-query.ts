import type { DataTag, QueryClient, QueryFunctionContext } from '@tanstack/query-core'
import type { Informer } from '../cache/informer.ts'
import type { KubeList, KubeObject } from '../protocol/kube-types.ts'
import type { ResourceClient, Selection } from '../api/resource-client.ts'
import { isOlder } from '../protocol/resource-version.ts'
import { checkQueryClient, refetch, restartable } from './tanstack-refetch.ts'

/** The key prefix of every query for a resource, in any namespace. */
export type ResourceKey = readonly ['kubernetes', server: string, apiVersion: string, resource: string]

/** The key of one query. It ends with an object's name or a list's selectors. */
export type KubeQueryKey = readonly [...ResourceKey, namespace: string, target: { readonly name: string } | Selection]

/** Options for `useQuery`, `fetchQuery` and the like. */
export interface KubeQuery<Data> {
  readonly queryKey: DataTag<KubeQueryKey, Data>
  readonly queryFn: (context: Pick<QueryFunctionContext, 'signal'>) => Promise<Data>
}

/** Options for `useMutation`. */
export interface KubeMutation<Data, Variables> {
  readonly mutationFn: (variables: Variables) => Promise<Data>
  readonly onSettled: () => Promise<void>
}

type Resource = Pick<ResourceClient, 'client' | 'apiVersion' | 'name' | 'namespace'>

/** The key that all queries of a resource begin with, to invalidate or remove them. */
export function resourceKey({ client, apiVersion, name }: Omit<Resource, 'namespace'>): ResourceKey {
  return ['kubernetes', client.server, apiVersion, name]
}

/** The tag lets the query client infer the type of the data. */
function keyOf<Data>(resource: Resource, namespace: string, target: KubeQueryKey[5]): DataTag<KubeQueryKey, Data> {
  // Clusters behind one URL must not share data.
  const { cluster } = resource.client
  return [...resourceKey(resource), namespace, { ...target, ...(cluster && { cluster }) }] as const as DataTag<
    KubeQueryKey,
    Data
  >
}

/** A query for one object. */
export function objectQuery<T extends KubeObject>(resource: ResourceClient<T>, name: string): KubeQuery<T>
/** Accepts a union of different kinds, as `KubeObject`. */
export function objectQuery(resource: ResourceClient, name: string): KubeQuery<KubeObject>
export function objectQuery<T extends KubeObject>(resource: ResourceClient<T>, name: string): KubeQuery<T> {
  return {
    queryKey: keyOf(resource, resource.namespace, { name }),
    queryFn: restartable((signal) => resource.get(name, { signal })),
  }
}

/** A query for a list. */
export function listQuery<T extends KubeObject>(
  resource: ResourceClient<T>,
  selection?: Selection,
): KubeQuery<KubeList<T>>
/** Accepts a union of different kinds, as `KubeObject`. */
export function listQuery(resource: ResourceClient, selection?: Selection): KubeQuery<KubeList<KubeObject>>
export function listQuery<T extends KubeObject>(
  resource: ResourceClient<T>,
  selection: Selection = {},
): KubeQuery<KubeList<T>> {
  return {
    queryKey: keyOf(resource, resource.namespace, selection),
    queryFn: restartable((signal) => resource.list({ ...selection, signal }).all()),
  }
}

/**
 * A mutation that stays pending until the resource's active queries have been refetched and show the write. They are
 * also refetched after a failure, because a conflict means that they are out of date.
 */
export function freshMutation<Data, Variables>(
  queryClient: QueryClient,
  resource: Resource,
  mutationFn: (variables: Variables) => Promise<Data>,
): KubeMutation<Data, Variables> {
  checkQueryClient('freshMutation', queryClient)
  return { mutationFn, onSettled: () => refetch(queryClient, { queryKey: resourceKey(resource) }) }
}

/**
 * Updates the list query that an informer selects, and the queries of its objects, from the informer's events.
 *
 * @returns a function that stops the updates. The informer keeps running
 */
export function followInformer<T extends KubeObject>(queryClient: QueryClient, informer: Informer<T>): () => void
/** Accepts a union of different kinds, as `KubeObject`. */
export function followInformer(queryClient: QueryClient, informer: Informer): () => void
export function followInformer<T extends KubeObject>(queryClient: QueryClient, informer: Informer<T>): () => void {
  checkQueryClient('followInformer', queryClient)
  if (informer.metadataOnly) {
    throw new TypeError('followInformer: queries hold whole objects; use an informer without "metadataOnly"')
  }
  const { resource, selection, store } = informer
  const keyOfObject = ({ metadata: { namespace = '', name = '' } = {} }: T): DataTag<KubeQueryKey, T> =>
    keyOf(resource, namespace, { name })
  let isScheduled = false
  let hasEnded = false
  const updateList = (): void => {
    isScheduled = false
    const { queryKey } = listQuery(resource, selection)
    const known = queryClient.getQueryData(queryKey)
    // A list that was fetched meanwhile may be newer.
    if (hasEnded || !informer.synced || isOlder(store.resourceVersion, known?.metadata.resourceVersion)) return
    const metadata = { resourceVersion: store.resourceVersion }
    queryClient.setQueryData(queryKey, { ...known, metadata, items: store.list() })
  }
  const scheduleListUpdate = (): void => {
    // One update for a batch of events.
    if (!isScheduled) queueMicrotask(updateList)
    isScheduled = true
  }
  const change = (object: T): void => {
    const key = keyOfObject(object)
    const known = queryClient.getQueryData(key)
    if (queryClient.getQueryState(key)?.status === 'error') {
      // A 404 has no version, so only the server knows whether this event is newer.
      void refetch(queryClient, { queryKey: key, exact: true })
    } else if (known && !isOlder(object.metadata?.resourceVersion, known.metadata?.resourceVersion)) {
      queryClient.setQueryData<T>(key, object)
    }
    scheduleListUpdate()
  }
  const remove = (object: T): void => {
    void refetch(queryClient, { queryKey: keyOfObject(object), exact: true })
    scheduleListUpdate()
  }
  informer.on('add', change).on('update', change).on('delete', remove).on('synced', scheduleListUpdate)
  scheduleListUpdate()
  return () => {
    hasEnded = true
    informer.off('add', change).off('update', change).off('delete', remove).off('synced', scheduleListUpdate)
  }
}
