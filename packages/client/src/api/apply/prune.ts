/*
 * Finds and deletes the members of an ApplySet that an input omits. An object is deleted only if all of this holds:
 *
 * - A consistent list within the set's recorded scope returned it with the set's label, and an apply owns that label.
 * - Neither its uid nor its kind and name are those of an applied object.
 * - No annotation protects it, and it cannot belong to another environment that shares the set by accident.
 * - It has no owner but the parent, and its deletion would not cascade to an applied object, a protected one or the parent.
 * - No call with other objects had begun just before the DELETE.
 * - It has not changed since these checks, which the DELETE's preconditions ensure.
 */
import { messageOf } from '../../lib/platform.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { KubeError, isConflict, isNotFound, isUnknownPath } from '../kube-error.ts'
import { type DiscoveryResult, discover } from '../resource/discover.ts'
import type { ResourceClient } from '../resource/resource-client.ts'
import { type ApplySet, PART_OF, type Scope, joinScopes, scopeOfObjects } from './apply-set.ts'
import { definedKind, describeObject, groupKindOf, identityOf, inApplyOrder, isCrd, isNamespace } from './identity.ts'
import { fieldsAt, managedFieldsOf } from './managed-fields.ts'
import { type ManifestContext, readCurrent, retryIfChanged, warn } from './manifest-context.ts'
import { kubectlEntries } from './take-over.ts'
import { keepMarkerOf } from './tool-annotations.ts'

const PAGE_SIZE = 500
/** A CRD that is not served at the moment still has its objects, so its kind is not forgotten. */
const UNSERVED = "the server does not serve that kind; if it is gone for good, remove it from the parent's annotations"

interface Member {
  readonly resource: ResourceClient
  readonly object: KubeObject
}

/** Decides which members to delete after the objects in `applied` have been applied. */
export class Pruner {
  readonly #context: ManifestContext
  readonly #set: ApplySet
  readonly #applied: Scope
  /** The uids and names of the applied objects. */
  readonly #identities: ReadonlySet<string | undefined>
  readonly #appliedObjects: readonly KubeObject[]
  /** The uids of the owners that must stay, with a description of the dependent that they would take along. */
  readonly #owners = new Map<string | undefined, string>()
  /** Whether the set has members in a namespace of what may be another environment. */
  #isShared = false
  /** Where omitted members stay. */
  #keptMembers: Scope = { kinds: [], namespaces: [] }
  /** Where members may have been missed. */
  #skipped: Scope = { kinds: [], namespaces: [] }

  constructor(context: ManifestContext, set: ApplySet, applied: readonly KubeObject[]) {
    this.#context = context
    this.#set = set
    this.#applied = scopeOfObjects(applied)
    this.#appliedObjects = applied
    // The uid identifies an object that two API groups serve. The name identifies one that has been recreated since.
    this.#identities = new Set(applied.flatMap((object) => [object.metadata?.uid, identityOf(object)]))
  }

  /** The scope that the next call has to search. */
  get remaining(): Scope {
    return [this.#keptMembers, this.#skipped].reduce(joinScopes, this.#applied)
  }

  /** Returns every object in the recorded scope that has the set's label. */
  async list(): Promise<Member[]> {
    const { client, call, namespace, isNamespaceChosen } = this.#context
    const { namespaces } = this.#applied
    if (!isNamespaceChosen && namespaces.length > 0 && !namespaces.includes(namespace)) {
      warn(
        this.#context,
        `the ApplySet ${this.#set.description} is in the default namespace, but its objects are in "${namespaces[0]}". A call for another namespace would share the set; pass the option "namespace"`,
      )
    }
    const { kinds } = this.#set.previousScope
    if (kinds.length === 0) return []
    // The parent records no versions, and the cached discovery may predate a CRD's change.
    const discovery = await discover(client, false, call)
    let members: Member[] = []
    for (const kind of kinds) members = members.concat(await this.#list(kind, discovery))
    return members
  }

  /** Returns the members to delete, with CRDs and then Namespaces last. */
  select(listed: readonly Member[]): Member[] {
    const objects = listed.map(({ object }) => object)
    const omitted = objects.filter((object) => this.#isOmitted(object) && this.#isLabeledByApply(object))
    const elsewhere = omitted.filter((object) => this.#isInUnusedNamespace(object))
    this.#isShared = elsewhere.length > 0
    const byUid = new Map(objects.map((object) => [object.metadata?.uid, object]))
    const keepOwners = ({ metadata }: KubeObject, dependent: string): void => {
      for (const { uid } of metadata?.ownerReferences ?? []) {
        if (this.#owners.has(uid)) continue
        this.#owners.set(uid, dependent)
        keepOwners(byUid.get(uid) ?? {}, dependent)
      }
    }
    for (const object of this.#appliedObjects) keepOwners(object, 'an object of the input')
    for (const object of [...omitted.filter(keepMarkerOf), ...elsewhere]) keepOwners(object, describeObject(object))
    return inApplyOrder(listed)
      .toReversed()
      .filter(({ object }) => this.#shouldDelete(object))
  }

  async delete({ resource, object: listed }: Member, dryRun: 'All' | undefined): Promise<void> {
    const context = this.#context
    const { name, uid } = listed.metadata as { name: string; uid: string }
    let isFirstAttempt = true
    // Being superseded is a conflict too, but that error has no request.
    const hasChanged = (error: unknown): boolean => isConflict(error) && !!(error as KubeError).request
    try {
      await retryIfChanged(context, hasChanged, async () => {
        const object = isFirstAttempt ? listed : await readCurrent(context, resource, name)
        isFirstAttempt = false
        if (!object || !this.#shouldDelete(object)) return
        // A replacement is not the object that was listed. If it has the label, the next call judges it.
        if (object.metadata!.uid !== uid) return this.#keep(object, 'it was recreated during this call')
        if (!dryRun) await this.#set.assertCurrent()
        await resource.delete(name, {
          ...context.call,
          // The default for a Job would orphan its pods.
          propagationPolicy: 'Background',
          preconditions: { uid, resourceVersion: object.metadata!.resourceVersion! },
          ...(dryRun && { dryRun }),
        })
      })
    } catch (error) {
      if (isUnknownPath(error)) this.#keep(listed, messageOf(error))
      else if (!isNotFound(error)) throw error
    }
  }

  async #list(kind: string, { resources, failures }: DiscoveryResult): Promise<Member[]> {
    const { client, call } = this.#context
    const found = resources.find((resource) => groupKindOf(resource) === kind)
    if (!found) {
      // In a diff, the input's CRD does not exist yet, and the objects of its kind have no uid.
      if (this.#appliedObjects.some((object) => groupKindOf(object) === kind && !object.metadata?.uid)) return []
      const failure = failures.find(({ apiVersion }) => groupKindOf({ apiVersion, kind: kind.split('.')[0]! }) === kind)
      if (failure) this.#skip(kind, failure.error)
      else if (this.#applied.kinds.includes(kind)) this.#skip(kind, 'discovery does not list that kind yet')
      else this.#skip(kind, UNSERVED)
      return []
    }
    let members: Member[] = []
    for (const namespace of found.namespaced ? this.#set.previousScope.namespaces : ['']) {
      const resource = client.resource(found.apiVersion, found.name).in(namespace)
      const labelSelector = `${PART_OF}=${this.#set.id}`
      try {
        const { items } = await resource.list({ ...call, labelSelector, limit: PAGE_SIZE, consistent: true }).all()
        members = members.concat(items.map((object) => ({ resource, object })))
      } catch (error) {
        // 405: the kind cannot be listed, so it has no stored objects.
        if (error instanceof KubeError && error.code === 405) return []
        if (error instanceof KubeError && error.code === 403) this.#onForbidden(kind, namespace, error)
        else if (isNotFound(error)) this.#skip(kind, error)
        else throw error
      }
    }
    return members
  }

  /** Records and reports an omitted member that has to stay. */
  #shouldDelete(object: KubeObject): boolean {
    if (!this.#isOmitted(object)) return false
    // The endpoints controller copies a Service's labels, which is not worth a warning.
    if (groupKindOf(object) === 'Endpoints' && !this.#isLabeledByApply(object)) return false
    const reason = this.#reasonToKeep(object)
    if (reason) this.#keep(object, reason)
    return !reason
  }

  #isOmitted(object: KubeObject): boolean {
    const { uid, labels, deletionTimestamp } = object.metadata ?? {}
    // An aggregated API may ignore the label selector.
    if (!uid || labels?.[PART_OF] !== this.#set.id || uid === this.#set.parentUid) return false
    return !deletionTimestamp && !this.#identities.has(uid) && !this.#identities.has(identityOf(object))
  }

  /** Operators and backup tools copy labels. Any manager's apply counts, because a set may change its `fieldManager`. */
  #isLabeledByApply(object: KubeObject): boolean {
    const applies = managedFieldsOf(object).filter(({ operation }) => operation === 'Apply')
    const entries = this.#set.isFromKubectl ? [...applies, ...kubectlEntries(object)] : applies
    return entries.some(({ fieldsV1 }) => fieldsAt(fieldsV1, ['f:metadata', 'f:labels', `f:${PART_OF}`]))
  }

  /** Without the option `namespace`, the manifests of all environments share the set in the default namespace. */
  #isInUnusedNamespace({ metadata }: KubeObject): boolean {
    const namespace = metadata!.namespace
    return !this.#context.isNamespaceChosen && !!namespace && !this.#applied.namespaces.includes(namespace)
  }

  #reasonToKeep(object: KubeObject): string | undefined {
    const { name, namespace, uid: own, ownerReferences } = object.metadata!
    const marker = keepMarkerOf(object)
    if (marker) return `it has ${marker}. Delete it yourself, or remove its label ${PART_OF}`
    if (this.#owners.has(own)) return `it owns ${this.#owners.get(own)}, which would be deleted too`
    const owner = ownerReferences?.find(({ uid }) => uid !== this.#set.parentUid)
    if (owner) return `it belongs to ${owner.kind} ${owner.name}`
    if (!this.#isLabeledByApply(object)) {
      return `no apply set its label ${PART_OF}, so it may be a copy. Delete it yourself, or remove that label`
    }
    if (this.#isInUnusedNamespace(object) || (this.#isShared && !namespace)) {
      return `the set has members in a namespace that the input does not use, so it may belong to another environment. Give each environment its own set, or pass namespace: '${this.#context.namespace}' to prune it`
    }
    const { kinds, namespaces } = joinScopes(this.#applied, this.#keptMembers)
    if (isNamespace(object) && name === this.#context.namespace) return "it contains the set's parent"
    const isNeeded = isNamespace(object)
      ? namespaces.includes(name!)
      : isCrd(object) && kinds.includes(definedKind(object))
    return isNeeded ? 'that would delete objects of the input, or members that are kept' : undefined
  }

  #keep(object: KubeObject, reason: string): void {
    this.#keptMembers = joinScopes(this.#keptMembers, scopeOfObjects([object]))
    this.#warn(describeObject(object), reason)
  }

  #skip(kind: string, error: unknown): void {
    this.#skipped = joinScopes(this.#skipped, { kinds: [kind], namespaces: this.#set.previousScope.namespaces })
    this.#warn(kind, `${messageOf(error)}. The next call will try again`)
  }

  #warn(subject: string, reason: string): void {
    warn(this.#context, `not pruning ${subject} from the ApplySet ${this.#set.description}: ${reason}`)
  }

  /** The input's own kinds must be listable, or pruning would never work. Any other may come from one failed apply. */
  #onForbidden(kind: string, namespace: string, error: KubeError): void {
    const problem = `${error.status?.message ?? error.message}; grant that permission, or remove the kind or namespace from the annotations of ${this.#set.description}`
    const isInInput = (object: KubeObject): boolean =>
      groupKindOf(object) === kind && (object.metadata?.namespace ?? '') === namespace
    if (this.#appliedObjects.some(isInInput)) {
      if (!error.status) throw error
      throw new KubeError(403, { ...error.status, message: `Cannot prune: ${problem}` }, error.response, error.request)
    }
    // A protected member may be there, so its Namespace and CRD stay too.
    this.#keptMembers = joinScopes(this.#keptMembers, { kinds: [kind], namespaces: namespace ? [namespace] : [] })
    this.#warn(kind, problem)
  }
}
