import { KubeError, controllerOf, controllerReference } from '@freshread/client'
import type { ClusterContext } from '../../framework/component.ts'
import { ignoreStatus } from '../../framework/errors.ts'
import { keyOf, type ApiObject, type LabelSelector } from '../../framework/objects.ts'
import type { ResourceName, ResourceTypes } from '../../framework/resources.ts'
import { isDeleting } from './metadata.ts'
import { ObjectIndex } from './object-index.ts'
import { watchInBatches, type AnyController } from './reconciler.ts'
import { SelectorIndex } from './selector-index.ts'

interface DependentsOptions<O extends ResourceName, D extends ResourceName> {
  readonly owners: O
  readonly dependents: D
  readonly selectorOf: (owner: ResourceTypes[O]) => LabelSelector | undefined
  /** An extra condition that a dependent must meet, in addition to the owner's selector. */
  readonly belongsTo?: (owner: ResourceTypes[O], dependent: ResourceTypes[D]) => boolean
  /** Returns true for dependents that the owner should ignore, such as finished pods. */
  readonly ignore?: (dependent: ResourceTypes[D]) => boolean
  /** The finalizers to add to a dependent when it is adopted. */
  readonly finalizers?: readonly string[]
}

/** Finds, adopts and releases the objects that an owner controls, and enqueues the owner when they change. */
export class Dependents<O extends ResourceName, D extends ResourceName> {
  readonly #context: ClusterContext
  readonly #options: DependentsOptions<O, D>
  readonly #owned: ObjectIndex<ResourceTypes[D]>
  readonly #orphans: SelectorIndex<ResourceTypes[O], ResourceTypes[D]>

  constructor(context: ClusterContext, controller: AnyController, options: DependentsOptions<O, D>) {
    this.#context = context
    this.#options = options
    const owners = context.informer(options.owners)
    const dependents = context.informer(options.dependents)
    const ownerOf = (dependent: ApiObject): ApiObject | undefined => {
      const reference = controllerOf(dependent)
      const owner = reference && owners.store.get(reference.name, dependent.metadata.namespace)
      return owner?.metadata.uid === reference?.uid ? owner : undefined
    }
    const isAdoptable = (dependent: ResourceTypes[D]): boolean =>
      !controllerOf(dependent) && !isDeleting(dependent) && !options.ignore?.(dependent)

    this.#owned = new ObjectIndex(dependents, (dependent) => {
      const reference = controllerOf(dependent)
      return reference && !options.ignore?.(dependent) ? [reference.uid] : []
    })
    this.#orphans = new SelectorIndex(owners, options.selectorOf, dependents, isAdoptable)
    watchInBatches(context, controller, dependents, (dependent) => {
      const owner = ownerOf(dependent)
      if (owner) return [keyOf(owner)]
      return isAdoptable(dependent) ? this.#orphans.sourceKeysOf(dependent) : []
    })
  }

  /** Returns the owner's dependents, after releasing those that no longer match and adopting orphans that do. */
  async claim(owner: ResourceTypes[O]): Promise<ResourceTypes[D][]> {
    const { uid, namespace } = owner.metadata
    const claimed: ResourceTypes[D][] = []
    const orphans = this.#orphans.targetsOf(owner).filter((orphan) => this.#matches(owner, orphan))
    for (const dependent of this.#owned.get(uid)) {
      if (dependent.metadata.namespace !== namespace) continue
      if (this.#matches(owner, dependent)) claimed.push(dependent)
      else if (!isDeleting(owner)) await this.#patch(dependent, { ownerReferences: [{ $patch: 'delete', uid }] })
    }
    if (orphans.length === 0 || isDeleting(owner)) return claimed
    await this.#assertAlive(owner)
    for (const orphan of orphans) {
      const adopted = await this.#patch(orphan, {
        ownerReferences: [controllerReference(owner)],
        finalizers: this.#options.finalizers,
      })
      if (adopted) claimed.push(adopted)
    }
    return claimed
  }

  #matches(owner: ResourceTypes[O], dependent: ResourceTypes[D]): boolean {
    return this.#orphans.selects(owner, dependent) && (this.#options.belongsTo?.(owner, dependent) ?? true)
  }

  /**
   * Confirms with the API server that the owner still exists and is not being deleted. A stale cache can still show a
   * deleted owner, and the controller would then adopt the objects that the deletion has just orphaned.
   */
  async #assertAlive({ kind, metadata: { namespace, name, uid } }: ApiObject): Promise<void> {
    const current = await this.#context.api(this.#options.owners, namespace).get(name)
    if (current.metadata.uid === uid && !isDeleting(current)) return
    throw new KubeError(409, undefined, undefined, undefined, `${kind} ${name} has been deleted`)
  }

  #patch(
    { metadata: { namespace, name, resourceVersion } }: ApiObject,
    metadata: object,
  ): Promise<ResourceTypes[D] | undefined> {
    return this.#context
      .api(this.#options.dependents, namespace)
      .patch(name, { metadata: { resourceVersion, ...metadata } }, 'strategic')
      .catch(ignoreStatus(404))
  }
}
