/*
 * Finds and deletes the members of an ApplySet that an input omits. An object is deleted only if all of this holds:
 *
 * - A consistent list within the set's recorded scope returned it with the set's label.
 * - Neither its uid nor its kind and name are those of an applied object.
 * - It has no owner but the parent, and its deletion would not cascade to an applied object or the parent.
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
import { managedFieldsOf } from './managed-fields.ts'
import { type ManifestContext, readCurrent, retryIfChanged, warn } from './manifest-context.ts'

const PAGE_SIZE = 500
/** A CRD that is not served at the moment still has its objects, so its kind is not forgotten. */
const UNSERVED = "the server does not serve that kind; if it is gone for good, remove it from the parent's annotations"

interface Member {
  readonly resource: ResourceClient
  readonly object: KubeObject
}

/** Deletes the omitted members, and then narrows the set's scope. */
export async function prune(
  context: ManifestContext,
  set: ApplySet,
  applied: readonly KubeObject[],
  dryRun: 'All' | undefined,
): Promise<void> {
  const pruner = new Pruner(context, set, applied)
  for (const member of await pruner.find()) await pruner.delete(member, dryRun)
  if (!dryRun) await set.finish(pruner.remaining)
}

/** Decides which members to delete after the objects in `applied` have been applied. */
export class Pruner {
  readonly #context: ManifestContext
  readonly #set: ApplySet
  readonly #applied: Scope
  /** The uids and names of the applied objects. */
  readonly #identities: ReadonlySet<string | undefined>
  /** The uids of the applied objects' owners. */
  readonly #owners: ReadonlySet<string | undefined>
  /** Where omitted members stay. */
  #keptMembers: Scope = { kinds: [], namespaces: [] }
  /** Where members may have been missed. */
  #skipped: Scope = { kinds: [], namespaces: [] }

  constructor(context: ManifestContext, set: ApplySet, applied: readonly KubeObject[]) {
    this.#context = context
    this.#set = set
    this.#applied = scopeOfObjects(applied)
    this.#owners = new Set(applied.flatMap(({ metadata }) => metadata?.ownerReferences?.map(({ uid }) => uid) ?? []))
    // The uid identifies an object that two API groups serve. The name identifies one that has been recreated since.
    this.#identities = new Set(applied.flatMap((object) => [object.metadata?.uid, identityOf(object)]))
  }

  /** The scope that the next call has to search. */
  get remaining(): Scope {
    return [this.#keptMembers, this.#skipped].reduce(joinScopes, this.#applied)
  }

  /** Returns the members to delete, with CRDs and then Namespaces last. */
  async find(): Promise<Member[]> {
    const { client, call } = this.#context
    const { kinds } = this.#set.previousScope
    if (kinds.length === 0) return []
    // The parent records no versions, and the cached discovery may predate a CRD's change.
    const discovery = await discover(client, false, call)
    let members: Member[] = []
    for (const kind of kinds) members = members.concat(await this.#list(kind, discovery))
    return inApplyOrder(members)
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
        if (!isNotFound(error)) throw this.#explainForbidden(error)
        this.#skip(kind, error)
      }
    }
    return members
  }

  /** Records and reports an omitted member that has to stay. */
  #shouldDelete(object: KubeObject): boolean {
    const { uid, labels, deletionTimestamp } = object.metadata ?? {}
    // An aggregated API may ignore the label selector.
    if (!uid || labels?.[PART_OF] !== this.#set.id || uid === this.#set.parentUid) return false
    if (this.#identities.has(uid) || this.#identities.has(identityOf(object))) return false
    if (deletionTimestamp || isEndpointsOfService(object)) return false
    const reason = this.#reasonToKeep(object)
    if (reason) this.#keep(object, reason)
    return !reason
  }

  #reasonToKeep(object: KubeObject): string | undefined {
    const { name, uid: own, ownerReferences } = object.metadata!
    if (this.#owners.has(own)) return 'it owns an object of the input, which would be deleted too'
    const owner = ownerReferences?.find(({ uid }) => uid !== this.#set.parentUid)
    if (owner) return `it belongs to ${owner.kind} ${owner.name}`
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

  /** One failed apply can record a kind or namespace that the user may never list, which would block every later call. */
  #explainForbidden(error: unknown): unknown {
    if (!(error instanceof KubeError) || error.code !== 403 || !error.status) return error
    const message = `Cannot prune: ${error.status.message}; grant that permission, or remove the kind or namespace from the annotations of ${this.#set.description}`
    return new KubeError(403, { ...error.status, message }, error.response, error.request)
  }
}

/** The endpoints controller copies a Service's labels, and sets no owner reference. */
function isEndpointsOfService(object: KubeObject): boolean {
  return groupKindOf(object) === 'Endpoints' && !managedFieldsOf(object).some(({ operation }) => operation === 'Apply')
}
