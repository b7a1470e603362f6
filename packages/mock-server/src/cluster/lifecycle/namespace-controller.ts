import { deepEqual, toError } from '@freshread/core/apiserver'
import type { ClusterContext } from '../framework/component.ts'
import { hasStatus } from '../framework/errors.ts'
import { keyOf, timestamp, type ApiObject, type Namespace } from '../framework/objects.ts'
import { deletionConditions, type Leftovers } from './namespace-conditions.ts'
import type { CatalogResource, ResourceCatalog } from './resource-catalog.ts'

const FINALIZER = 'kubernetes'

/** Empties a deleted namespace, then removes its finalizer. */
export function namespaceController(context: ClusterContext, catalog: ResourceCatalog): void {
  const namespaces = context.informer('namespaces')
  const controller = context.controller({
    name: 'namespace',
    informer: namespaces,
    concurrency: 10,
    async reconcile(namespace) {
      if (!namespace?.metadata.deletionTimestamp || !namespace.spec.finalizers?.includes(FINALIZER)) return
      // A stale informer must not empty a new namespace of the same name.
      const current = await context.api('namespaces').get(namespace.metadata.name)
      if (current.metadata.deletionTimestamp) await terminate(context, catalog, current)
    },
  })
  const onContentChange = ({ metadata }: ApiObject): void => {
    const namespace = namespaces.store.get(metadata.namespace ?? '')
    if (namespace?.metadata.deletionTimestamp) controller.enqueue(keyOf(namespace))
  }
  catalog.subscribe({ onChange: onContentChange, onDelete: onContentChange })
}

async function terminate(context: ClusterContext, catalog: ResourceCatalog, namespace: Namespace): Promise<void> {
  const { name } = namespace.metadata
  const leftovers = await deleteContent(context, catalog, name)
  const conditions = deletionConditions(namespace, leftovers, timestamp(context.clock.now()))
  const updated = deepEqual(conditions, namespace.status.conditions)
    ? namespace
    : await context.api('namespaces').status.patch(name, { status: { conditions } }, 'strategic')
  if (leftovers.errors[0]) throw leftovers.errors[0]
  if (leftovers.objects.size > 0) return
  const finalizers = updated.spec.finalizers?.filter((finalizer) => finalizer !== FINALIZER)
  await context.client.request({
    method: 'PUT',
    path: `/api/v1/namespaces/${name}/finalize`,
    body: { ...updated, spec: { finalizers } },
  })
}

/** Pods go first, so that they never run without their NetworkPolicies or Secrets. */
async function deleteContent(context: ClusterContext, catalog: ResourceCatalog, namespace: string): Promise<Leftovers> {
  const leftovers: Leftovers = { objects: new Map(), errors: [] }
  const pods = catalog.find('v1', 'Pod')!
  for (const resource of new Set([pods, ...catalog.resources().filter(({ namespaced }) => namespaced)])) {
    try {
      const remaining = await deleteAll(context, resource, namespace)
      if (remaining.length === 0) continue
      leftovers.objects.set(`${resource.name}.${resource.group}`, remaining)
      if (resource === pods) break
    } catch (error) {
      if (!hasStatus(error, 404)) leftovers.errors.push(toError(error))
    }
  }
  return leftovers
}

/** Returns the objects that remain. */
async function deleteAll(
  { client, informers }: ClusterContext,
  resource: CatalogResource,
  namespace: string,
): Promise<ApiObject[]> {
  const api = client.resource<ApiObject>(resource.apiVersion, resource.name, { namespace })
  const informer = informers.find(resource.apiVersion, resource.name)
  const list = async (): Promise<ApiObject[]> => {
    if (!informer) return (await api.list({ metadataOnly: true }).all()).items
    await informer.caughtUp()
    return informer.store.byIndex('namespace', namespace)
  }
  const objects = await list()
  if (objects.every(({ metadata }) => metadata.deletionTimestamp)) return objects
  await api.deleteCollection({ propagationPolicy: 'Background' })
  return list()
}
