// An object has one `part-of` label. If a set took another set's member, it would later prune an object that the other
// set still needs.
import { copyJson } from '../../protocol/json.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { KubeError, badRequest } from '../kube-error.ts'
import { type ApplySet, PART_OF } from './apply-set.ts'
import { describeObject, groupKindOf } from './identity.ts'
import { isAlwaysKept } from './keep-reasons.ts'
import { applyEntry, fieldsOf, managedFieldsOf, removeFields } from '../resource/managed-fields.ts'
import { type ManifestContext, unlessDown, withResourceOf } from './manifest-context.ts'
import { withMetadata } from './manifests.ts'
import type { ResolvedManifest } from './namespaces.ts'
import { type FieldOptions, entriesToTake } from './take-over.ts'

/**
 * Throws if the input has a member of another set, unless pruning would keep it. Sends one list request for each kind and
 * namespace.
 *
 * @returns the error of each object that could not be checked, by position. The other objects can still be applied, and
 * may fix the cause, such as a broken conversion webhook
 */
export async function checkOtherSets(
  context: ManifestContext,
  set: ApplySet,
  fields: FieldOptions,
): Promise<Map<number, unknown>> {
  const unchecked = new Map<number, unknown>()
  for (const group of byCollection(set.resolved.filter(({ object }) => !isAlwaysKept(object, set)))) {
    const names = new Set(group.map(({ object }) => object.metadata!.name))
    const listed = await listOtherMembers(context, group[0]!, set.id).catch((error: unknown) => {
      context.signal?.throwIfAborted()
      // The input may be about to install the kind, or to grant the permission. Pruning reports it if it is still missing.
      const isUnlistable = error instanceof KubeError && [403, 404, 405].includes(error.code)
      if (!isUnlistable) for (const { position } of group) unchecked.set(position, error)
      return []
    })
    const taken = listed.find(
      (stored) =>
        names.has(stored.metadata!.name) &&
        set.isLabeledByApply(stored) &&
        !isAlwaysKept(withoutOwnFields(stored, fields), set),
    )
    if (!taken) continue
    throw badRequest(
      `${describeObject(taken)} belongs to another ApplySet than ${set.description}, so nothing was applied. To move it, first apply it once without "prune"; if the other set has another fieldManager, pass that in takeOverFrom. To share it, give both sets one fieldManager, and annotate its manifest with helm.sh/resource-policy: keep`,
    )
  }
  return unchecked
}

function byCollection(manifests: readonly ResolvedManifest[]): Iterable<ResolvedManifest[]> {
  const groups = new Map<string, ResolvedManifest[]>()
  for (const manifest of manifests) {
    const key = `${groupKindOf(manifest.object)} ${manifest.object.metadata!.namespace}`
    groups.getOrInsertComputed(key, () => []).push(manifest)
  }
  return groups.values()
}

/** Lists the metadata of the other sets' objects that have the kind and namespace of `sample`. */
async function listOtherMembers(
  context: ManifestContext,
  { object: sample, lookupError }: ResolvedManifest,
  id: string,
): Promise<KubeObject[]> {
  // The lookup has just failed. Repeating it now would ignore its Retry-After.
  if (lookupError) throw lookupError
  const options = {
    ...context.call,
    labelSelector: `${PART_OF},${PART_OF}!=${id}`,
    metadataOnly: true,
    consistent: true,
  }
  const { items } = await unlessDown(context, () =>
    withResourceOf(context, sample, (resource) => resource.list(options).all()),
  )
  // Check the label again, because an aggregated API may ignore the label selector.
  return items
    .filter(({ metadata }) => (metadata?.labels?.[PART_OF] ?? id) !== id)
    .map(({ metadata }) => withMetadata(sample, metadata!))
}

/** Returns the stored metadata that stays if our manifest omits it, such as an annotation that someone added by hand. */
function withoutOwnFields(stored: KubeObject, fields: FieldOptions): KubeObject {
  const own = [applyEntry(stored, fields.fieldManager) ?? {}, ...(fields.takeOver ? entriesToTake(stored, fields) : [])]
  const others = managedFieldsOf(stored).filter((entry) => !own.includes(entry))
  const rest = { metadata: copyJson(stored.metadata!) }
  removeFields(rest, fieldsOf(own), fieldsOf(others))
  return withMetadata(stored, rest.metadata)
}
