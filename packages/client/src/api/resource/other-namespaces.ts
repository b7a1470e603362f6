// `kube.with({ namespace })` looks like a client for one tenant, but its `resource()` still covers all namespaces.
import { warnOnce } from '../../lib/warnings.ts'
import type { KubeList, KubeObject } from '../../protocol/kube-types.ts'
import type { CallOptions } from '../transport/kube-request.ts'
import { namespaceSourceOf } from '../../registries/namespace-source.ts'
import type { Collection } from './observe-listing.ts'

/**
 * The clients created by `with({ namespace })`, and their derived clients. Each probably serves one tenant, unlike a
 * client that got its namespace from a kubeconfig or pod.
 */
export const tenantClients: WeakSet<object> = new WeakSet()

/**
 * Returns a function that warns if a page has objects from outside the client's namespace. Returns `undefined` if such
 * objects are expected.
 */
export function otherNamespacesCheck(
  resource: Collection,
  { fieldSelector, background }: CallOptions & { readonly fieldSelector?: string },
): ((page: KubeList<KubeObject>) => void) | undefined {
  const { client, name } = resource
  if (!client.namespace || !tenantClients.has(client) || namespaceSourceOf(resource) !== 'omitted') return undefined
  // Do not warn if the caller selects on `metadata.namespace`. Nor warn about a cache's background list, which may load
  // all namespaces on purpose.
  if (background || String(fieldSelector).includes('metadata.namespace')) return undefined
  return ({ items }) => {
    if (!items.some(({ metadata }) => metadata?.namespace && metadata.namespace !== client.namespace)) return
    const message = `FreshRead: a list of ${name} has objects from outside "${client.namespace}", because a resource client does not inherit the namespace of kube.with(). Call .in(kube.namespace) on the resource, or .in('') if you mean all namespaces`
    warnOnce(client.session, 'other namespaces', message, name)
  }
}
