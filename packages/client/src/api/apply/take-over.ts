/*
 * A client-side `kubectl apply` owns its fields as an `Update` manager. A server-side apply conflicts with that manager,
 * and never removes its fields. Taking an object over has three steps:
 *
 * 1. A dry run as the manager `kubectl` finds the real conflicts. For that name only, the server ignores the fields that
 *    still have the value in the last-applied annotation.
 * 2. A patch of `managedFields` moves kubectl's fields to our manager.
 * 3. A forced apply changes them, and removes those that the manifest omits, including the annotation.
 *
 * Steps 2 and 3 have a resourceVersion precondition, so they never overwrite a change that step 1 has not seen. If the
 * server rejects step 3, step 2 is undone. The annotation stays until step 3, so the next call can finish an
 * interrupted takeover.
 *
 * kubectl's own migration applies both before and after step 2, which rolls a Deployment out twice.
 *
 * The managers in `takeOverFrom` are treated like kubectl's.
 */
import { mayHaveBeenApplied } from '../../failures/write-outcome.ts'
import { type FieldSet, union } from '../../lib/field-set.ts'
import { CLIENT_SIDE_APPLY, type FieldConflict, fieldConflicts } from '../values/field-conflicts.ts'
import { copyJson, parseJson } from '../../protocol/json.ts'
import type { KubeObject, ObjectMeta } from '../../protocol/kube-types.ts'
import { isSchemaMismatch } from '../../protocol/schema-mismatch.ts'
import { KubeError, isConflict } from '../kube-error.ts'
import type { ResourceClient } from '../resource/resource-client.ts'
import { describeObject } from './identity.ts'
import { type ManagedFields, applyEntry, fieldsOf, managedFieldsOf, removeFields } from '../resource/managed-fields.ts'
import { type ManifestContext, readCurrent, retryIfChanged, warn } from './manifest-context.ts'
import { withMetadata } from './manifests.ts'
import { UNTRACKED, listedFields, splitUntracked } from './untracked-fields.ts'

export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration'

/** The options that decide how an apply treats an object's fields. */
export interface FieldOptions {
  readonly fieldManager: string
  readonly force: boolean | undefined
  readonly dryRun: 'All' | undefined
  readonly takeOver: boolean | undefined
  readonly takeOverFrom: readonly string[]
}

/** Applies one object. Without `takeOver`, that is one request. */
export function applyObject(
  context: ManifestContext,
  resource: ResourceClient,
  object: KubeObject,
  options: FieldOptions,
): Promise<KubeObject> {
  if (!options.takeOver) return sendApply(context, resource, object, options)
  return retryIfChanged(context, isOutdated, () => takeOver(context, resource, object, options))
}

/** Whether an error is a conflict about the object's resourceVersion, rather than about the owner of a field. */
export function isOutdated(error: unknown): boolean {
  return isConflict(error) && conflictsOf(error).length === 0
}

function sendApply(
  { call }: ManifestContext,
  resource: ResourceClient,
  object: KubeObject,
  { fieldManager, force, dryRun }: FieldOptions,
): Promise<KubeObject> {
  const options = { ...call, fieldManager, ...(force && { force }), ...(dryRun && { dryRun }) }
  return resource.patch(object.metadata!.name!, object, 'apply', options)
}

async function takeOver(
  context: ManifestContext,
  resource: ResourceClient,
  object: KubeObject,
  options: FieldOptions,
): Promise<KubeObject> {
  const { fieldManager, dryRun } = options
  const name = object.metadata!.name!
  const stored = await readCurrent(context, resource, name)
  if (!stored) return sendApply(context, resource, object, options)
  const tracked = await withManagedFields(context, resource, stored, options)
  const listed = await lastAppliedFields(context, resource, tracked, options)
  const live = withManagers(tracked, splitUntracked(managedFieldsOf(tracked), listed))
  const entries = entriesToTake(live, options)
  const isInterrupted = ownsLastApplied(applyEntry(live, fieldManager))
  if (entries.length === 0 && !isInterrupted) return sendApply(context, resource, object, options)

  await checkConflicts(context, resource, object, [...entries, ...entriesToTake(stored, options)], options)
  const forceOver = ({ metadata }: KubeObject): Promise<KubeObject> => {
    const guarded = withMetadata(object, { ...object.metadata, resourceVersion: metadata!.resourceVersion! })
    return sendApply(context, resource, guarded, { ...options, force: true })
  }
  if (entries.length === 0) return forceOver(live)
  if (dryRun) {
    const applied = await forceOver(live)
    const split = withManagers(applied, splitUntracked(managedFieldsOf(applied), listed))
    return previewRemovals(context, resource, object, split, entries)
  }

  const setManagers = ({ metadata }: KubeObject, value: readonly ManagedFields[]): Promise<KubeObject> => {
    const patch = [
      { op: 'add', path: '/metadata/managedFields', value },
      // Use `replace` as the precondition, so that an outdated version causes a conflict. A failed `test` would not.
      { op: 'replace', path: '/metadata/resourceVersion', value: metadata!.resourceVersion },
    ]
    return resource.patch(name, patch, 'json', { ...context.call, fieldManager })
  }
  const migrated = await setManagers(live, [
    ...migrate(live, entries, fieldManager),
    ...unownedAnnotations(live, object),
  ])
  try {
    return await forceOver(migrated)
  } catch (error) {
    // If the apply was rejected or never sent, give the fields back to their previous managers. Otherwise our next partial
    // apply would remove them. Throw the apply's error even if this rollback fails.
    const isRejected = error instanceof KubeError ? [400, 403, 422].includes(error.code) : !mayHaveBeenApplied(error)
    if (isRejected) await setManagers(migrated, managedFieldsOf(live)).catch(() => {})
    throw error
  }
}

function withManagers(object: KubeObject, managedFields: readonly ManagedFields[]): KubeObject {
  return withMetadata(object, { ...object.metadata, managedFields } as ObjectMeta)
}

/**
 * Fills in the `managedFields` of an object that has none, if the takeover needs them. The server creates them on an
 * object's first apply, so a dry run of an empty apply reveals them.
 */
async function withManagedFields(
  context: ManifestContext,
  resource: ResourceClient,
  live: KubeObject,
  options: FieldOptions,
): Promise<KubeObject> {
  const { apiVersion, kind, metadata } = live as Required<KubeObject>
  const isWanted = metadata.annotations?.[LAST_APPLIED] || options.takeOverFrom.includes(UNTRACKED)
  if (managedFieldsOf(live).length > 0 || !isWanted) return live
  const empty = { apiVersion, kind, metadata: { name: metadata.name!, resourceVersion: metadata.resourceVersion! } }
  const tracked = await sendApply(context, resource, empty, { ...options, dryRun: 'All' })
  return withManagers(live, managedFieldsOf(tracked))
}

/**
 * Finds kubectl's fields among those of the manager `before-first-apply`. A field is kubectl's if its value still
 * matches the last-applied annotation. Returns `undefined` if `before-first-apply` does not own that annotation.
 *
 * The server has to compare the values, because only it knows the merge keys of lists. This function therefore applies
 * the annotation's manifest in a forced dry run. Each matching field then has both the old and the new manager.
 */
async function lastAppliedFields(
  context: ManifestContext,
  resource: ResourceClient,
  live: KubeObject,
  options: FieldOptions,
): Promise<FieldSet | undefined> {
  const untrackedOf = (object: KubeObject): ManagedFields[] =>
    managedFieldsOf(object).filter(({ manager }) => manager === UNTRACKED)
  if (!untrackedOf(live).some(ownsLastApplied) || options.takeOverFrom.includes(UNTRACKED)) return undefined
  const { apiVersion, kind, metadata } = live as Required<KubeObject>
  const annotation = { 'f:metadata': { 'f:annotations': { [`f:${LAST_APPLIED}`]: {} } } }
  try {
    const last = Object(parseJson(metadata.annotations?.[LAST_APPLIED] ?? '')) as KubeObject
    // Drop the uid and replace the resourceVersion, because a manifest that was exported from a cluster has stale ones.
    const { uid: _, ...written } = last.metadata ?? {}
    const current = { ...written, name: metadata.name!, resourceVersion: metadata.resourceVersion! }
    const forced = { ...options, fieldManager: CLIENT_SIDE_APPLY, force: true, dryRun: 'All' as const }
    const result = await sendApply(context, resource, { ...last, apiVersion, kind, metadata: current }, forced)
    const applied = applyEntry(result, CLIENT_SIDE_APPLY)?.fieldsV1 ?? {}
    return union(listedFields(fieldsOf(untrackedOf(result)), applied), annotation)
  } catch (error) {
    const isRejected =
      error instanceof KubeError && ([400, 422].includes(error.code) || isSchemaMismatch(error.code, error.status))
    if (!isRejected && (error as Error | undefined)?.name !== 'SyntaxError') throw error
    warn(
      context,
      'takeover',
      `${describeObject(live)} keeps the fields that the manifest omits, because neither its managedFields nor its annotation ${LAST_APPLIED} shows which are kubectl's; remove the unwanted ones with a patch`,
    )
    return annotation
  }
}

/**
 * Returns a `managedFields` entry that assigns ownerless annotations to the manager `before-first-apply`. Annotations
 * that admission added have no owner. Without this entry, the apply would remove them along with kubectl's annotations.
 */
function unownedAnnotations(live: KubeObject, object: KubeObject): ManagedFields[] {
  const owned = fieldsOf(managedFieldsOf(live))['f:metadata']?.['f:annotations'] ?? {}
  const keys = Object.keys(live.metadata!.annotations ?? {}).filter(
    (key) => key !== LAST_APPLIED && !owned[`f:${key}`] && object.metadata!.annotations?.[key] === undefined,
  )
  if (keys.length === 0) return []
  const fieldsV1 = { 'f:metadata': { 'f:annotations': Object.fromEntries(keys.map((key) => [`f:${key}`, {}])) } }
  const entry = {
    manager: UNTRACKED,
    operation: 'Update',
    apiVersion: live.apiVersion!,
    fieldsType: 'FieldsV1',
  }
  return [{ ...entry, fieldsV1 }]
}

/** Throws the conflicts that taking over does not resolve. */
async function checkConflicts(
  context: ManifestContext,
  resource: ResourceClient,
  object: KubeObject,
  entries: readonly ManagedFields[],
  options: FieldOptions,
): Promise<void> {
  const isResolved = ({ manager, isUpdate }: FieldConflict): boolean =>
    entries.some((entry) => entry.manager === manager && isUpdate === (entry.operation === 'Update')) ||
    (!isUpdate && manager === options.fieldManager)
  try {
    await sendApply(context, resource, object, { ...options, fieldManager: 'kubectl', dryRun: 'All' })
  } catch (error) {
    // Ignore a 422. The server validates only after it has found no conflicts, and the invalid fields may be old ones
    // that the takeover will remove.
    if (isInvalid(error)) return
    const conflicts = conflictsOf(error)
    if (conflicts.length === 0) throw error
    if (conflicts.every(isResolved)) return
    const { status, response, request } = error as KubeError
    const causes = status!.details!.causes!.filter((_, index) => !isResolved(conflicts[index]!))
    if (causes.length === conflicts.length) throw error
    const message = `Apply failed: ${causes.map((cause) => `${cause.message}: ${cause.field}`).join('\n')}`
    throw new KubeError(409, { ...status, message, details: { causes } }, response, request)
  }
}

/**
 * Previews the result of a takeover. A dry run cannot store the change of managers, so `applied` still has the fields
 * that a real takeover would remove. This removes them, and lets a second dry run add defaults and validate the result.
 */
async function previewRemovals(
  context: ManifestContext,
  resource: ResourceClient,
  object: KubeObject,
  applied: KubeObject,
  entries: readonly ManagedFields[],
): Promise<KubeObject> {
  const all = managedFieldsOf(applied)
  const dropped = all.filter(
    (entry) =>
      !entry.subresource &&
      entries.some(({ manager, operation }) => manager === entry.manager && operation === entry.operation),
  )
  const kept = [...all.filter((entry) => !dropped.includes(entry)), ...unownedAnnotations(applied, object)]
  const preview: Record<string, unknown> = { ...copyJson(applied) }
  removeFields(preview, fieldsOf(dropped), fieldsOf(kept))
  const result = await dryRunReplacement(context, resource, applied, preview)
  // Discard the manager entry that the second dry run has added, because a real takeover would not have it.
  return withManagers(result, kept)
}

/** Lets the server validate `replacement` in place of the stored object. Unlike a PUT, this needs only the verb `patch`. */
export function dryRunReplacement(
  { call }: ManifestContext,
  resource: ResourceClient,
  original: KubeObject,
  replacement: Readonly<Record<string, unknown>>,
): Promise<KubeObject> {
  const patch = Object.keys({ ...original, ...replacement }).map((key) => {
    const path = `/${key.replaceAll('~', '~0').replaceAll('/', '~1')}`
    // To remove a field, add it first. A `remove` alone would fail if the stored object lacks the field.
    const add = { op: 'add', path, value: replacement[key] ?? null }
    return key in replacement ? [add] : [add, { op: 'remove', path }]
  })
  return resource.patch(original.metadata!.name!, patch.flat(), 'json', { ...call, dryRun: 'All' })
}

/** Returns `managedFields` with `entries` merged into the apply entry of `fieldManager`. */
function migrate(live: KubeObject, entries: readonly ManagedFields[], fieldManager: string): ManagedFields[] {
  const own = applyEntry(live, fieldManager)
  const merged = own ? [own, ...entries] : entries
  const base = merged.find(({ apiVersion }) => apiVersion === live.apiVersion) ?? merged[0]
  return [
    { ...base, manager: fieldManager, operation: 'Apply', fieldsV1: fieldsOf(merged) },
    ...managedFieldsOf(live).filter((entry) => !merged.includes(entry)),
  ]
}

/** The entries whose fields a takeover moves to our manager. */
export function entriesToTake(object: KubeObject, { fieldManager, takeOverFrom }: FieldOptions): ManagedFields[] {
  const own = applyEntry(object, fieldManager)
  const ofKubectl = kubectlEntries(object)
  return managedFieldsOf(object).filter(
    (entry) =>
      ofKubectl.includes(entry) || (entry !== own && !entry.subresource && takeOverFrom.includes(entry.manager!)),
  )
}

/**
 * Returns the `managedFields` entries of client-side `kubectl apply`. Any `Update` manager that owns the last-applied
 * annotation counts too, because `--field-manager` can change kubectl's name.
 */
export function kubectlEntries(object: KubeObject): ManagedFields[] {
  const updates = managedFieldsOf(object).filter(isUpdate)
  const managers = new Set([CLIENT_SIDE_APPLY, ...updates.filter(ownsLastApplied).map(({ manager }) => manager)])
  return updates.filter(({ manager }) => managers.has(manager))
}

function isUpdate({ operation, subresource }: ManagedFields): boolean {
  return operation === 'Update' && !subresource
}

function ownsLastApplied(entry: ManagedFields | undefined): boolean {
  return !!entry?.fieldsV1?.['f:metadata']?.['f:annotations']?.[`f:${LAST_APPLIED}`]
}

export function isInvalid(error: unknown): error is KubeError {
  return error instanceof KubeError && error.code === 422
}

function conflictsOf(error: unknown): FieldConflict[] {
  return error instanceof KubeError ? fieldConflicts(error.status) : []
}
