import { type HeaderLookup, headerValue } from './headers.ts'
import type { RequestInfo } from './request-path.ts'

/** Names the cluster that a request is for, when one URL serves several. The name appears in tokens and events. */
export type ClusterSelector = (request: {
  readonly url: string
  readonly headers: { get(name: string): string | undefined }
}) => string | null | undefined

/** The headers that select a cluster: the current and former header of Backstage's proxy, and the header of Busola. */
const CLUSTER_HEADERS = ['backstage-kubernetes-cluster', 'x-kubernetes-cluster', 'x-cluster-url']

/** The default selector: reads the headers of well-known proxies. */
export const clusterFromProxyHeaders: ClusterSelector = ({ headers }) =>
  CLUSTER_HEADERS.map((name) => headers.get(name)).find(Boolean)

/** Calls `selector` with headers that behave the same for every adapter. */
export function selectCluster(selector: ClusterSelector, url: string, headers?: HeaderLookup): string | undefined {
  const get = (name: string): string | undefined => (headers && headerValue(headers, name.toLowerCase())) || undefined
  return selector({ url, headers: { get } }) || undefined
}

/** Identifies a cluster in pins and budgets: `server` or `server#cluster`. */
export function clusterKey({ server, cluster }: Pick<RequestInfo, 'server' | 'cluster'>): string {
  return cluster ? `${server}#${cluster}` : server
}

/** Returns `resource.group`. It omits the group events.k8s.io, whose Events are the same objects as core's. */
export function resourceKey({ group, resource }: Pick<RequestInfo, 'group' | 'resource'>): string {
  return group && group !== 'events.k8s.io' ? `${resource}.${group}` : resource
}
