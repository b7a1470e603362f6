import type { Cluster } from '../cluster.ts'
import type { ListedResource } from '../objects/resources.ts'
import type { Member } from './ownership.ts'

/** Lists a resource from its cache, in one namespace or, by default, in all. */
export async function listCached<T>(
  cluster: Cluster,
  { apiVersion, plural }: Pick<ListedResource, 'apiVersion' | 'plural'>,
  namespace: string = '',
): Promise<T[]> {
  const scope = namespace && `/namespaces/${encodeURIComponent(namespace)}`
  const path = `${apiVersion === 'v1' ? '/api' : '/apis'}/${apiVersion}${scope}/${plural}`
  return ((await (await cluster.unseen(`${path}?resourceVersion=0`)).json()) as { items: T[] }).items
}

/** Lists several resources, and adds the kind that the items of a list lack. */
export async function listMembers(
  cluster: Cluster,
  resources: readonly ListedResource[],
  namespace?: string,
): Promise<readonly Member[]> {
  const lists = resources.map(async (resource) => {
    const { apiVersion, kind } = resource
    const items = await listCached<Member['object']>(cluster, resource, namespace)
    return items.map((item) => ({ resource, object: { ...item, apiVersion, kind } }))
  })
  return (await Promise.all(lists)).flat()
}
