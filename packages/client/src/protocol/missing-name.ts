// An empty name turns a DELETE of one object into a DELETE of its collection. Only the final slash reveals that.
import { isPossibleResource } from './core-resources.ts'
import { type RequestInfo, resolveUrl } from './request-path.ts'

/** Throws a TypeError for a DELETE of a Kubernetes collection that has a final slash and no selector. */
export function refuseMissingName(request: RequestInfo | undefined, url: string): void {
  if (request?.verb !== 'deletecollection' || !resolveUrl(url).pathname.endsWith('/')) return
  const { group, version, resource, namespace, query } = request
  // Outside a namespace, Kubernetes deletes only two core collections. `/api/v1/events/` is an application's route.
  const isDeletable = group || namespace || resource === 'nodes' || resource === 'persistentvolumes'
  const hasSelector = ['label', 'field', 'shard'].some((kind) => query.get(`${kind}Selector`)?.trim())
  if (!isDeletable || !isPossibleResource(group, version, resource) || hasSelector) return
  throw new TypeError(
    `FreshRead: a DELETE of ${resource} ends in "/", so the name is empty. To delete every object, remove the slash`,
  )
}
