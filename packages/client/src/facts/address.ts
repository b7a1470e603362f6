import { clusterKey, resourceKey } from '../protocol/cluster.ts'
import type { RequestInfo } from '../protocol/request-path.ts'

/** A resource in a cluster, optionally narrowed to a namespace or an object. */
export interface Address {
  readonly cluster: string
  /** `resource.group`. */
  readonly resource: string
  readonly namespace?: string | undefined
  readonly name?: string | undefined
}

export function addressOf(request: RequestInfo): Address {
  const { namespace, name } = request
  return { cluster: clusterKey(request), resource: resourceKey(request), namespace, name }
}

export const PRIVATE_PREFIX = '#'

/** Returns a separate address under which to store facts that must not appear in the session's tokens. */
export function privateAddress(address: Address): Address {
  return { ...address, resource: PRIVATE_PREFIX + address.resource }
}

export const CORE_GROUP = ''

/**
 * Returns a resource's API group, which is assumed to identify its storage. Core Events map to `events.k8s.io`, because
 * they often have their own etcd.
 */
export function storageGroup(resource: string): string {
  if (resource === 'events') return 'events.k8s.io'
  const dot = resource.indexOf('.')
  return dot === -1 ? CORE_GROUP : resource.slice(dot + 1)
}
