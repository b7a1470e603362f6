import { removeFinalizer, type Controller, type ResourceClient } from '@freshread/client'
import type { ClusterContext } from '../framework/component.ts'
import { ignoreStatus } from '../framework/errors.ts'
import type { ApiObject, OwnerReference } from '../framework/objects.ts'
import { nodeKey, OwnerGraph, type GraphNode } from './owner-graph.ts'
import type { CatalogResource, ResourceCatalog } from './resource-catalog.ts'

const ORPHAN = 'orphan'
const FOREGROUND = 'foregroundDeletion'

/**
 * The state of a dependent's owner. `waiting` means that the owner is in foreground deletion and waits for its
 * dependents to be deleted. `unknown` means that the owner cannot be looked up.
 */
type OwnerState = 'present' | 'absent' | 'waiting' | 'unknown'

const ownersOf = (object: ApiObject | undefined): OwnerReference[] => object?.metadata.ownerReferences ?? []

function isDeletingWith({ metadata }: ApiObject, finalizer: string): boolean {
  return Boolean(metadata.deletionTimestamp && metadata.finalizers?.includes(finalizer))
}

/** Deletes objects whose owners are gone, and handles orphan and foreground deletion. */
export function garbageCollector(context: ClusterContext, catalog: ResourceCatalog): void {
  catalog.subscribe(new GarbageCollector(context, catalog))
}

/**
 * The garbage collector. Its owner graph comes from informers and may be stale, so the graph is used only to choose
 * which objects to check. Before deleting an object, the collector confirms with the API server that the owner is gone.
 * Every write also has a precondition.
 */
class GarbageCollector {
  readonly #context: ClusterContext
  readonly #catalog: ResourceCatalog
  readonly #graph = new OwnerGraph()
  readonly #controller: Controller<ApiObject>
  /**
   * The keys of objects whose owner is not in the graph. These objects are checked again when a CRD changes or an
   * informer syncs.
   */
  readonly #unresolved = new Set<string>()

  constructor(context: ClusterContext, catalog: ResourceCatalog) {
    this.#context = context
    this.#catalog = catalog
    this.#controller = context
      .controller({
        name: 'garbage-collector',
        // The `for` option requires one informer, but the collector handles every resource and enqueues keys itself.
        // Pass the CRD informer as a placeholder, with a filter that rejects every object. The controller calls
        // `reconcileMissing` for any key that is not in this informer's cache.
        for: catalog.crds,
        filter: () => false,
        concurrency: 20,
        reconcile: (crd) => this.#reconcile(nodeKey(crd)),
        reconcileMissing: (key) => this.#reconcile(key),
      })
      .watches(catalog.crds, () => [...this.#unresolved])
  }

  onChange(object: ApiObject, resource: CatalogResource): void {
    const before = this.#graph.set({ object, resource })
    const needsCheck =
      !object.metadata.deletionTimestamp && !ownersOf(object).every((owner) => this.#isKnownPresent(owner, object))
    if (needsCheck || isDeletingWith(object, ORPHAN) || isDeletingWith(object, FOREGROUND)) this.#enqueue(object)
    if (isDeletingWith(object, FOREGROUND) && !(before && isDeletingWith(before, FOREGROUND)))
      this.#enqueueDependents(object)
    this.#enqueueWaitingOwners(before)
  }

  onDelete(object: ApiObject): void {
    this.#unresolved.delete(nodeKey(object))
    this.#enqueueWaitingOwners(this.#graph.delete(object))
    this.#enqueueDependents(object)
  }

  onSynced(): void {
    for (const key of this.#unresolved) this.#controller.enqueue(key)
  }

  #enqueue(object: ApiObject): void {
    this.#controller.enqueue(nodeKey(object))
  }

  #enqueueDependents(owner: ApiObject): void {
    for (const { object } of this.#graph.dependentsOf(owner)) this.#enqueue(object)
  }

  #enqueueWaitingOwners(object: ApiObject | undefined): void {
    for (const { uid } of ownersOf(object)) {
      const owner = this.#graph.byUid(uid)
      if (owner && isDeletingWith(owner, FOREGROUND)) this.#enqueue(owner)
    }
  }

  async #reconcile(key: string): Promise<void> {
    this.#unresolved.delete(key)
    const node = this.#graph.get(key)
    if (!node) return
    if (isDeletingWith(node.object, ORPHAN)) await this.#orphanDependents(node)
    else if (isDeletingWith(node.object, FOREGROUND)) await this.#finishForeground(node)
    else if (!node.object.metadata.deletionTimestamp) await this.#collect(node)
  }

  async #orphanDependents(owner: GraphNode): Promise<void> {
    // Wait for the informers, because a dependent that is not in the graph yet would be deleted instead of orphaned.
    await this.#context.informers.caughtUp()
    for (const { object, resource } of this.#graph.dependentsOf(owner.object)) {
      const metadata = {
        uid: object.metadata.uid,
        ownerReferences: ownersOf(object).filter(({ uid }) => uid !== owner.object.metadata.uid),
      }
      await this.#patchMetadata({ object, resource }, metadata)
    }
    await this.#removeFinalizer(owner, ORPHAN)
  }

  async #finishForeground(owner: GraphNode): Promise<void> {
    const blocks = ({ uid, blockOwnerDeletion }: OwnerReference): boolean =>
      uid === owner.object.metadata.uid && blockOwnerDeletion === true
    const isBlocked = (): boolean =>
      this.#graph.dependentsOf(owner.object).some(({ object }) => ownersOf(object).some(blocks))
    if (isBlocked()) return
    await this.#context.informers.caughtUp()
    if (!isBlocked()) await this.#removeFinalizer(owner, FOREGROUND)
  }

  async #collect(node: GraphNode): Promise<void> {
    const owners = ownersOf(node.object)
    const states = await Promise.all(owners.map((owner) => this.#stateOf(owner, node.object)))
    const present = owners.filter((_, index) => states[index] === 'present')
    if (present.length === owners.length || states.includes('unknown')) return
    if (present.length > 0) return this.#patchMetadata(node, { ownerReferences: present })

    const dependents = states.includes('waiting') ? this.#graph.dependentsOf(node.object) : []
    const mayBeCycle = dependents.some(({ object }) => isDeletingWith(object, FOREGROUND))
    if (mayBeCycle && owners.some(({ blockOwnerDeletion }) => blockOwnerDeletion)) {
      // Clear `blockOwnerDeletion`, because objects in an ownership cycle would wait for each other forever. The patch
      // enqueues this object again.
      return this.#patchMetadata(node, {
        ownerReferences: owners.map((owner) => ({ ...owner, blockOwnerDeletion: false })),
      })
    }
    const { name, namespace, uid, resourceVersion } = node.object.metadata
    const propagationPolicy = dependents.length > 0 ? 'Foreground' : policyOf(node.object)
    await this.#api(node.resource, namespace)
      .delete(name, { propagationPolicy, preconditions: { uid, resourceVersion } })
      .catch(ignoreStatus(404))
  }

  #isKnownPresent({ uid, kind, name }: OwnerReference, dependent: ApiObject): boolean {
    const owner = this.#graph.byUid(uid)
    if (owner?.kind !== kind || owner.metadata.name !== name) return false
    return isInScope(owner, dependent) && !isDeletingWith(owner, FOREGROUND)
  }

  async #stateOf(reference: OwnerReference, dependent: ApiObject): Promise<OwnerState> {
    if (this.#isKnownPresent(reference, dependent)) return 'present'
    const { apiVersion, kind, name, uid } = reference
    const { namespace = '' } = dependent.metadata
    const known = this.#graph.byUid(uid)
    if (known && !isInScope(known, dependent)) {
      const message = `ownerRef [${apiVersion}/${kind}, namespace: ${namespace}, name: ${name}, uid: ${uid}] does not exist in namespace "${namespace}"`
      this.#context
        .recorder({ component: 'garbage-collector-controller' })
        .warning(dependent, 'OwnerRefInvalidNamespace', message)
    }
    const resource = this.#catalog.find(apiVersion, kind)
    if (!resource && this.#catalog.isDeleted(apiVersion, kind)) return 'absent'
    if (!known) this.#unresolved.add(nodeKey(dependent))
    if (!resource || (resource.namespaced && !namespace)) return 'unknown'
    const owner = await this.#api(resource, namespace).get(name).catch(ignoreStatus(404))
    if (owner?.metadata.uid !== uid) return 'absent'
    return isDeletingWith(owner, FOREGROUND) ? 'waiting' : 'present'
  }

  #removeFinalizer({ object, resource }: GraphNode, finalizer: string): Promise<void> {
    return removeFinalizer(this.#api(resource), object, finalizer)
  }

  async #patchMetadata({ object, resource }: GraphNode, changes: object): Promise<void> {
    const { name, namespace, resourceVersion } = object.metadata
    await this.#api(resource, namespace)
      .patch(name, { metadata: { ...changes, resourceVersion } })
      .catch(ignoreStatus(404))
  }

  #api({ apiVersion, name, namespaced }: CatalogResource, namespace = ''): ResourceClient<ApiObject> {
    return this.#context.client.resource(apiVersion, name, { namespace: namespaced ? namespace : '' })
  }
}

function isInScope({ metadata }: ApiObject, dependent: ApiObject): boolean {
  return !metadata.namespace || metadata.namespace === dependent.metadata.namespace
}

/** Returns the propagation policy that the object's existing finalizers imply. */
function policyOf({ metadata }: ApiObject): 'Orphan' | 'Foreground' | 'Background' {
  if (metadata.finalizers?.includes(ORPHAN)) return 'Orphan'
  return metadata.finalizers?.includes(FOREGROUND) ? 'Foreground' : 'Background'
}
