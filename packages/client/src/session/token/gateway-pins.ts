// Releases up to 0.6.0 mistake a gateway's prefix, such as `/api/v1/proxy/NAME/k8s`, for a resource of the gateway. They
// store the cluster's writes in that resource's pin, and the tokens of releases up to 0.13.0 mark them there.
import { resourceKey } from '../../protocol/cluster.ts'
import { gatewayOf } from '../../protocol/request-path.ts'
import type { Address } from '../../facts/address.ts'

/** Returns the clusters whose pins cover all of the sender's writes. */
export function coveredClusters(pins: readonly Address[]): Set<string> {
  const pinned = new Set(pins.map(keyOf))
  const isCovered = (cluster: string): boolean => {
    const former = formerAddress(cluster)
    return !former || !pinned.has(keyOf(former))
  }
  return new Set([...new Set(pins.map((pin) => pin.cluster))].filter(isCovered))
}

/** Returns the address under which those releases store the writes to a cluster behind a gateway's prefix. */
function formerAddress(cluster: string): Address | undefined {
  const gateway = gatewayOf(cluster)
  return gateway && { cluster: gateway.server + cluster.replace(/^[^#]*/, ''), resource: resourceKey(gateway) }
}

function keyOf({ cluster, resource }: Address): string {
  return JSON.stringify([cluster, resource])
}
