import { deepEqual, toError } from '@freshread/core/apiserver'
import type { ClusterContext } from '../framework/component.ts'
import { hasStatus } from '../framework/errors.ts'
import { keyOf, type ApiObject, type Namespace } from '../framework/objects.ts'
import { deletionConditions, type Leftovers } from './namespace-conditions.ts'
import type { CatalogResource, ResourceCatalog } from './resource-catalog.ts'

const FINALIZER = 'kubernetes'

interface NamespaceOptions {
  readonly catalog: ResourceCatalog
  /** Without a kubelet, nothing would end a pod's grace period, so pods are deleted at once. */
  readonly hasKubelet: boolean
}

/** Empties a deleted namespace, then removes its finalizer. */
export function namespaceController(context: ClusterContext, options: NamespaceOptions): void {
  const namespaces = context.informer('namespaces')
  const controller = context.controller({
    name: 'namespace',
    for: namespaces,
    concurrency: 10,
    async reconcile(namespace) {
      if (!namespace.metadata.deletionTimestamp || !namespace.spec.finalizers?.includes(FINALIZER)) return
      // A stale informer must not empty a new namespace of the same name.
      const current = await context.api('namespaces').get(namespace.metadata.name)
      if (current.metadata.deletionTimestamp) await terminate(context, options, current)
    },
  })
  const onContentChange = ({ metadata }: ApiObject): void => {
    const namespace = namespaces.store.get(metadata.namespace ?? '')
    if (namespace?.metadata.deletionTimestamp) controller.enqueue(keyOf(namespace))
  }
  options.catalog.subscribe({ onChange: onContentChange, onDelete: onContentChange })
}

async function terminate(context: ClusterContext, options: NamespaceOptions, namespace: Namespace): Promise<void> {
  const { name } = namespace.metadata
  const leftovers = await deleteContent(context, options, name)
  const conditions = deletionConditions(namespace, leftovers, context.clock.now())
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
async function deleteContent(
  context: ClusterContext,
  options: NamespaceOptions,
  namespace: string,
): Promise<Leftovers> {
  const leftovers: Leftovers = { objects: new Map(), errors: [] }
  const { catalog } = options
  const pods = catalog.find('v1', 'Pod')!
  for (const resource of new Set([pods, ...catalog.resources().filter(({ namespaced }) => namespaced)])) {
    try {
      const remaining = await deleteAll(context, options, resource, namespace)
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
  { hasKubelet }: NamespaceOptions,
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
  const isTerminating = ({ metadata }: ApiObject): boolean =>
    Boolean(metadata.deletionTimestamp) && (hasKubelet || !metadata.deletionGracePeriodSeconds)
  if (objects.every(isTerminating)) return objects
  await api.deleteCollection({ propagationPolicy: 'Background', ...(!hasKubelet && { gracePeriodSeconds: 0 }) })
  return list()
}
