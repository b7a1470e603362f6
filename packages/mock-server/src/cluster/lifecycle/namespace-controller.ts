import type { ClusterContext } from '../framework/component.ts'
import { ignoreStatus } from '../framework/errors.ts'
import { keyOf, type ApiObject } from '../framework/objects.ts'
import type { CatalogResource, ResourceCatalog } from './resource-catalog.ts'
import { terminateNamespace, type NamespaceAccess } from './terminate-namespace.ts'

/** Runs {@link terminateNamespace} when a deleted namespace or its content changes. */
export function namespaceController(context: ClusterContext, catalog: ResourceCatalog): void {
  const access: NamespaceAccess = {
    request: (method, path, body, contentType) =>
      context.client.request({ method, path, body, ...(contentType && { contentType }) }).catch(ignoreStatus(404)),
    contentOf: (namespace) =>
      catalog
        .resources()
        .filter(({ namespaced }) => namespaced)
        .map((resource) => ({
          name: `${resource.name}.${resource.group}`,
          deleteAll: async () => (await deleteAll(context, resource, namespace).catch(ignoreStatus(404))) ?? [],
        })),
    now: () => context.clock.now(),
  }
  const namespaces = context.informer('namespaces')
  const controller = context.controller({
    name: 'namespace',
    for: namespaces,
    concurrency: 10,
    async reconcile({ metadata, spec }) {
      if (metadata.deletionTimestamp && spec.finalizers?.length) await terminateNamespace(access, metadata.name)
    },
  })
  const onContentChange = ({ metadata }: ApiObject): void => {
    const namespace = namespaces.store.get(metadata.namespace ?? '')
    if (namespace?.metadata.deletionTimestamp) controller.enqueue(keyOf(namespace))
  }
  catalog.subscribe({ onChange: onContentChange, onDelete: onContentChange })
}

/** Deletes a resource's objects in the namespace, and returns the objects that remain. */
async function deleteAll(
  { client, informers }: ClusterContext,
  resource: CatalogResource,
  namespace: string,
): Promise<ApiObject[]> {
  const api = client.resource<ApiObject>(resource.apiVersion, resource.name, { namespace })
  const watch = informers.find(resource.apiVersion, resource.name)
  const list = async (): Promise<ApiObject[]> => {
    if (!watch) return (await api.list({ metadataOnly: true }).all()).items
    await watch.caughtUp()
    return watch.informer.store.byIndex('namespace', namespace)
  }
  const objects = await list()
  if (objects.every(({ metadata }) => metadata.deletionTimestamp)) return objects
  await api.deleteCollection({ propagationPolicy: 'Background' })
  return list()
}
