import type { DataTag } from '@tanstack/query-core'
import type { ResourceClient, Selection } from '../../api/resource/resource-client.ts'

/** The key prefix of every query for a resource, in any namespace. */
export type ResourceKey = readonly ['kubernetes', server: string, apiVersion: string, resource: string]

/** The key of one query. It ends with an object's name or a list's selectors. */
export type KubeQueryKey = readonly [...ResourceKey, namespace: string, target: { readonly name: string } | Selection]

export type Resource = Pick<ResourceClient, 'client' | 'apiVersion' | 'name' | 'namespace'>

/**
 * The key that all queries of a resource begin with, to invalidate or remove them.
 *
 * A query's whole key also includes its namespace and selectors. If the client's `headers` select a cluster, it
 * includes that too. If `headers` is a function that selects the cluster, use a separate query client and `KubeCache`
 * for each cluster.
 *
 * No key includes the user. When a user signs out, clear the query client and replace the `KubeCache`.
 *
 * @example
 * ```ts
 * await queryClient.invalidateQueries({ queryKey: resourceKey(pods) })
 * ```
 */
export function resourceKey({ client, apiVersion, name }: Omit<Resource, 'namespace'>): ResourceKey {
  return ['kubernetes', client.server, apiVersion, name]
}

/** Builds a query's key. `DataTag` lets the query client infer the type of the data. */
export function queryKeyOf<Data>(
  resource: Resource,
  namespace: string,
  target: KubeQueryKey[5],
): DataTag<KubeQueryKey, Data> {
  // Include the cluster in the key, so that clusters behind one URL do not share data.
  const { cluster } = resource.client
  return [...resourceKey(resource), namespace, { ...target, ...(cluster && { cluster }) }] as const as DataTag<
    KubeQueryKey,
    Data
  >
}
