/*
 * Each entry of `managedFields` lists its fields in the version that its manager wrote. A server-side apply converts the
 * object to all those versions, and fails once the CRD has lost one of them.
 *
 * Dropping an old version's entry would leave its fields without an owner, so the manager's next apply could not remove
 * them. The entry is converted to the storage version instead. The new entry owns each field whose path is unchanged,
 * plus the fields that the conversion functions produce from the manager's values.
 */
import type { KubeObject } from '../../index.ts'
import { type FieldSet, union } from '../../lib/field-set.ts'
import type { ManagedFieldsEntry, ObjectMeta } from '../../types.ts'
import { type ResourceConversion, withoutSavedFields } from '../webhooks/conversion.ts'
import { childOf, fieldsOf, isLeaf, ownedPart } from './owned-part.ts'
import { type MigratedResource, schemaOf } from './resource.ts'

interface Parts {
  readonly spec?: unknown
  readonly status?: unknown
}

/**
 * Returns the object's `managedFields` with the entries of other versions converted to the object's version. Returns
 * `undefined` if no entry needs converting.
 *
 * @param kept the API versions whose entries stay as they are
 */
export async function movedManagedFields(
  object: KubeObject,
  kept: ReadonlySet<string>,
  resource: MigratedResource,
): Promise<ManagedFieldsEntry[] | undefined> {
  const entries = (object.metadata as ObjectMeta | undefined)?.managedFields ?? []
  if (entries.every(({ apiVersion = '' }) => kept.has(apiVersion))) return undefined
  const apiVersion = object.apiVersion!
  const moved = new Map<string, ManagedFieldsEntry>()
  for (const original of entries) {
    const entry = kept.has(original.apiVersion ?? '')
      ? original
      : { ...original, apiVersion, fieldsV1: present(await withConverted(original, object, resource), object) }
    if (!entry.fieldsV1) continue
    // Merge the entries that share this key, because the server would keep only the last.
    const key = JSON.stringify([entry.manager, entry.operation, entry.apiVersion, entry.subresource])
    const fieldsV1 = union((moved.get(key)?.fieldsV1 ?? {}) as FieldSet, entry.fieldsV1 as FieldSet)
    moved.set(key, { ...entry, fieldsV1 })
  }
  if (moved.size > 0) return [...moved.values()]
  // Never leave `managedFields` empty. The next server-side apply would assign every field to the manager
  // "before-first-apply", and then conflict with that manager.
  return [{ ...entries[0], apiVersion, fieldsV1: { 'f:metadata': { 'f:name': {} } } }]
}

/** Returns the fields that a `managedFields` entry owns, together with their equivalents in the version of `object`. */
async function withConverted(
  entry: ManagedFieldsEntry,
  object: KubeObject,
  resource: MigratedResource,
): Promise<FieldSet> {
  const { apiVersion = '' } = entry
  const fields = (entry.fieldsV1 ?? {}) as FieldSet
  const version = apiVersion.split('/')[1] ?? ''
  const { convert } = (resource.conversionWebhook ?? {}) as Partial<ResourceConversion>
  const schema = schemaOf(resource, version)
  if (!convert || !schema) return fields
  // Ignore reported problems, because the conversion webhook has already logged them.
  const toVersion = (given: KubeObject, target: string): Promise<KubeObject> => convert(given, target, () => {})
  const view = withoutSavedFields(await toVersion(object, apiVersion))
  const convertPart = async (some: FieldSet): Promise<object> => {
    const part = { spec: {}, ...(ownedPart(some, view, schema) as object), metadata: view.metadata! }
    const { spec, status } = (await toVersion({ ...part, apiVersion, kind: view.kind! }, object.apiVersion!)) as Parts
    return { spec, status }
  }
  // The field manager must not own values that the conversion adds by itself. Find them by converting an empty object.
  const unowned = await convertPart(fields['f:status'] ? { 'f:status': {} } : {})
  return union(fields, fieldsOf(await convertPart(fields), unowned, schemaOf(resource, resource.storage)!) ?? {})
}

/** Filters a FieldsV1 set down to the fields that `value` has. Returns `undefined` if none remain. */
function present(fields: FieldSet | undefined, value: unknown): FieldSet | undefined {
  const children = Object.entries(fields ?? {}).flatMap(([key, below]): [string, FieldSet][] => {
    const child = key === '.' ? value : childOf(value, key)
    if (child === undefined) return []
    const found = isLeaf(below) ? below : present(below, child)
    return found ? [[key, found]] : []
  })
  return children.length > 0 ? Object.fromEntries(children) : undefined
}
