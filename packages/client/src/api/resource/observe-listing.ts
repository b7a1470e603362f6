import { nextSequence } from '../../lib/sequence.ts'
import { clusterKey, resourceKey } from '../../protocol/cluster.ts'
import type { KubeList, KubeObject } from '../../protocol/kube-types.ts'
import { isComparable } from '../../protocol/resource-version.ts'
import { attributesOf } from '../../facts/attributes.ts'
import { type Selectors, type State, keyOf } from '../../facts/facts.ts'
import { listedName, stateAtVersion, stateOfListing } from '../../facts/response-state.ts'
import type { Address } from '../../facts/address.ts'
import { MAX_KEPT_ITEMS } from '../../facts/item-memory.ts'
import { trackerOf } from '../../session/internal.ts'
import type { KubeSender } from '../transport/kube-request.ts'
import { groupOf } from './object-type.ts'
import type { PageObserver } from './pager.ts'

/** The members of a resource client that locate its collection. */
export interface Collection {
  readonly client: KubeSender
  readonly apiVersion: string
  readonly name: string
  readonly namespace: string
}

export function addressOfCollection({ client, apiVersion, name, namespace }: Collection): Address {
  const group = groupOf({ apiVersion }) ?? ''
  return { cluster: clusterKey(client), resource: resourceKey({ group, resource: name }), namespace }
}

/**
 * Returns an observer that records each page's items in the session. A cache can then check its freshness against those
 * items without a request.
 */
export function observeListing<T extends KubeObject>(collection: Collection, selectors: Selectors): PageObserver<T> {
  const tracker = trackerOf(collection.client.session)
  return (previous) => {
    const baseline = { tick: nextSequence(), isConsistent: false }
    return (page) => {
      const name = listedName(collection.namespace, selectors.fieldSelector)
      const address = { ...addressOfCollection(collection), name }
      const isWanted = page.items.length <= MAX_KEPT_ITEMS || tracker.followers.has(address.resource)
      const state = isWanted ? stateOfPage(page, previous, selectors, address.resource) : undefined
      tracker.recordResponse(address, state ?? stateAtVersion(page.metadata.resourceVersion), {
        baseline,
        objects: page.items,
      })
    }
  }
}

function stateOfPage(
  { metadata, items }: KubeList<KubeObject>,
  previous: KubeObject | undefined,
  selectors: Selectors,
  resource: string,
): State | undefined {
  if (!isComparable(metadata.resourceVersion)) return undefined
  const state = stateOfListing(metadata.resourceVersion, selectors, items, (item) => attributesOf(item, resource))
  if (!previous && !metadata.continue) return state
  const keyOrNone = (item: KubeObject | undefined): string =>
    item ? keyOf({ namespace: item.metadata?.namespace ?? '', name: item.metadata?.name ?? '' }) : ''
  const until = metadata.continue ? keyOrNone(items.at(-1) ?? previous) : undefined
  return { ...state, count: undefined, page: { after: keyOrNone(previous), until } }
}
