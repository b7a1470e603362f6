import type { DataTag, QueryClient, QueryFunctionContext } from '@tanstack/query-core'
import type { Informer } from '../runtime/informer.ts'
import type { KubeList, KubeObject } from '../protocol/kube-types.ts'
import type { ResourceClient, Selection } from '../api/resource-client.ts'
import { isOlder } from '../protocol/resource-version.ts'

/** What begins the keys of all queries of a resource, of whichever namespace. */
export type ResourceKey = readonly ['kubernetes', server: string, apiVersion: string, resource: string]

/** A key of one query: an object's name, or what a list selects. */
export type KubeQueryKey = readonly [...ResourceKey, namespace: string, what: { readonly name: string } | Selection]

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

/** A resource, whatever its objects are. */
type Resource = Pick<ResourceClient, 'client' | 'apiVersion' | 'name' | 'namespace'>

/** The key that all queries of a resource begin with, to invalidate or remove them. */
export function resourceKey({ client, apiVersion, name }: Omit<Resource, 'namespace'>): ResourceKey {
  return ['kubernetes', client.server, apiVersion, name]
}

/** The key of one query, by which the query client knows the type of its data. */
function keyOf<Data>(resource: Resource, namespace: string, what: KubeQueryKey[5]): DataTag<KubeQueryKey, Data> {
  return [...resourceKey(resource), namespace, what] as const as DataTag<KubeQueryKey, Data>
}

/** A query for one object. */
export function objectQuery<T extends KubeObject>(resource: ResourceClient<T>, name: string): KubeQuery<T> {
  return {
    queryKey: keyOf(resource, resource.namespace, { name }),
    queryFn: ({ signal }) => resource.get(name, { signal }),
  }
}

/** A query for a list. */
export function listQuery<T extends KubeObject>(
  resource: ResourceClient<T>,
  selection: Selection = {},
): KubeQuery<KubeList<T>> {
  return {
    queryKey: keyOf(resource, resource.namespace, selection),
    queryFn: ({ signal }) => resource.list({ ...selection, signal }).all(),
  }
}

/**
 * A mutation after which the queries of the resource are fetched again, and, through the same session, show what was
 * written. It is pending until they do. After a failure too: it may tell that what is shown is old.
 */
export function freshMutation<Data, Variables>(
  queryClient: QueryClient,
  resource: Resource,
  mutationFn: (variables: Variables) => Promise<Data>,
): KubeMutation<Data, Variables> {
  return {
    mutationFn,
    onSettled: async () => {
      const filters = { queryKey: resourceKey(resource) }
      // A query's first fetch would go on, though it may have been answered from before the write.
      await queryClient.cancelQueries(filters)
      await queryClient.invalidateQueries(filters)
    },
  }
}

/**
 * Keeps queries up to date from an informer: the list that the informer selects, and the objects in it. Returns what
 * ends that; the informer goes on.
 */
export function followInformer<T extends KubeObject>(queryClient: QueryClient, informer: Informer<T>): () => void {
  const { resource, selection, store } = informer
  const { queryKey } = listQuery(resource, selection)
  const keyOfObject = ({ metadata: { namespace = '', name = '' } = {} }: T): DataTag<KubeQueryKey, T> =>
    keyOf(resource, namespace, { name })
  let isPlanned = false
  let hasEnded = false
  const tellList = (): void => {
    isPlanned = false
    const known = queryClient.getQueryData(queryKey)
    // A list that was fetched meanwhile may know more.
    if (hasEnded || !informer.synced || isOlder(store.resourceVersion, known?.metadata.resourceVersion)) return
    const metadata = { resourceVersion: store.resourceVersion }
    queryClient.setQueryData(queryKey, { ...known, metadata, items: store.list() })
  }
  const planList = (): void => {
    // Once for all that came together.
    if (!isPlanned) queueMicrotask(tellList)
    isPlanned = true
  }
  const change = (object: T): void => {
    const key = keyOfObject(object)
    const known = queryClient.getQueryData(key)
    if (known && !isOlder(object.metadata?.resourceVersion, known.metadata?.resourceVersion)) {
      queryClient.setQueryData<T>(key, object)
    }
    planList()
  }
  const remove = (object: T): void => {
    void queryClient.invalidateQueries({ queryKey: keyOfObject(object), exact: true })
    planList()
  }
  informer.on('add', change).on('update', change).on('delete', remove).on('synced', planList)
  planList()
  return () => {
    hasEnded = true
    informer.off('add', change).off('update', change).off('delete', remove).off('synced', planList)
  }
}
