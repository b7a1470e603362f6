import { isBuiltInGroup } from '../../api/explain/unknown-resource.ts'
import { groupOf } from '../../api/resource/object-type.ts'
import type { OwnerReference } from '../../api/types/objects.generated.ts'
import { CLUSTER_SCOPED_KINDS } from '../../api/types/plurals.generated.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { typeOf } from './object-kind.ts'

const USE_FINALIZER = 'delete it in the cleanup of withFinalizer() instead'

/**
 * The reference to the owner that controls an object, if it has one.
 *
 * @example
 * ```ts
 * const isMine = controllerOf(deployment)?.uid === website.metadata?.uid
 * ```
 */
export function controllerOf({ metadata }: KubeObject): OwnerReference | undefined {
  return metadata?.ownerReferences?.find(({ controller }) => controller)
}

/**
 * Returns a controller reference to `owner`. An object with this reference is deleted with its owner, and
 * `Controller.owns` can find that owner.
 *
 * @example
 * ```ts
 * const metadata = { name: 'settings', ownerReferences: [controllerReference(website)] }
 * await configMaps.apply({ metadata }, { fieldManager: 'website-controller' })
 * ```
 */
export function controllerReference(owner: KubeObject): OwnerReference {
  return { ...referenceTo(owner), controller: true, blockOwnerDeletion: true }
}

/**
 * Makes `owner` the controller of `object`, and returns `object`. Its other owners are kept.
 *
 * @example
 * ```ts
 * await secrets.createOrUpdate({ metadata: { name, namespace } }, (secret) => setControllerReference(website, secret))
 * ```
 * @remarks
 * A cluster with the admission plugin `OwnerReferencesPermissionEnforcement` requires the verb `update` on the owner's
 * `finalizers` subresource to write the result. Changing the owners of an existing object also requires the verb
 * `delete` on that object.
 *
 * @throws TypeError if the object has another controller, or is not in the owner's namespace
 */
export function setControllerReference<T extends KubeObject>(owner: KubeObject, object: T): T {
  const reference = controllerReference(owner)
  const current = controllerOf(object)
  if (current && !isSameOwner(current, reference)) {
    throw new TypeError(
      `"${object.metadata?.name}" is already controlled by ${current.kind} "${current.name}"; use another name, or setOwnerReference()`,
    )
  }
  return setReference(owner, object, reference)
}

/**
 * Adds an owner to `object`, and returns `object`. Kubernetes deletes an object once all its owners are gone.
 *
 * @throws TypeError if the object is not in the owner's namespace
 * @example
 * ```ts
 * await secrets.update(setOwnerReference(website, sharedSecret))
 * ```
 */
export function setOwnerReference<T extends KubeObject>(owner: KubeObject, object: T): T {
  return setReference(owner, object, referenceTo(owner))
}

function referenceTo(owner: KubeObject): OwnerReference {
  const { name, uid } = owner.metadata ?? {}
  if (!name || !uid) throw new TypeError(`The owner "${name}" has no uid; pass the object that the server returned`)
  return { ...typeOf(owner), name, uid }
}

function setReference<T extends KubeObject>(owner: KubeObject, object: T, reference: OwnerReference): T {
  const { ownerReferences = [] } = object.metadata ?? {}
  const required = owner.metadata?.namespace
  if (required) checkOwnable(object, reference, required)
  const index = ownerReferences.findIndex((other) => isSameOwner(other, reference))
  const references =
    index < 0
      ? [...ownerReferences, reference]
      : ownerReferences.with(index, { ...ownerReferences[index], ...reference })
  object.metadata = { ...object.metadata, ownerReferences: references }
  return object
}

/**
 * Checks that `object` is in its owner's namespace, `required`. Otherwise the garbage collector cannot find the owner.
 * It then deletes a namespaced object immediately, and never deletes a cluster-scoped object.
 */
function checkOwnable(object: KubeObject, owner: OwnerReference, required: string): void {
  const { apiVersion = 'v1', kind = '' } = object
  const { name, namespace } = object.metadata ?? {}
  const isClusterScoped =
    CLUSTER_SCOPED_KINDS.split(' ').includes(kind) && isBuiltInGroup(groupOf({ apiVersion }) ?? '')
  if (namespace === required && !isClusterScoped) return
  const remedy = isClusterScoped
    ? `the ${kind} "${name}" is cluster-scoped, so ${USE_FINALIZER}`
    : `set metadata.namespace of "${name}" to "${required}"${namespace ? '' : `. If it is cluster-scoped, ${USE_FINALIZER}`}`
  throw new TypeError(`${owner.kind} "${owner.name}" can only own objects in its namespace; ${remedy}`)
}

/** Compares owners by group, kind and name only, so that a recreated owner adopts its predecessor's objects. */
function isSameOwner(a: OwnerReference, b: OwnerReference): boolean {
  return a.kind === b.kind && a.name === b.name && groupOf(a) === groupOf(b)
}
