/*
 * A client-side `kubectl apply` owns its fields as an `Update` manager. A server-side apply conflicts with that manager,
 * and never removes its fields. Taking an object over has three steps:
 *
 * 1. A dry run as the manager `kubectl` finds the real conflicts. For that name only, the server ignores the fields that
 *    still have the value in the last-applied annotation.
 * 2. A patch of `managedFields` moves kubectl's fields to our manager.
 * 3. A forced apply changes them, and removes those that the manifest omits, including the annotation.
 *
 * Steps 2 and 3 have a resourceVersion precondition, so they never overwrite a change that step 1 has not seen. The
 * annotation stays until step 3, so the next call completes an interrupted one. kubectl applies before and after step 2
 * instead, which rolls a Deployment out twice. If the server rejects step 3, step 2 is undone.
 */
import { type FieldSet, overlaps, union } from '../../lib/field-set.ts'
import { CLIENT_SIDE_APPLY, type FieldConflict, fieldConflicts } from '../../protocol/field-conflicts.ts'
import { copyJson } from '../../protocol/json.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { KubeError, isConflict } from '../kube-error.ts'
import type { ResourceClient } from '../resource/resource-client.ts'
import { describeObject } from './identity.ts'
import { type ManagedFields, managedFieldsOf, removeFields } from './managed-fields.ts'
import { type ManifestContext, readCurrent, retryIfChanged, warn } from './manifest-context.ts'
import { withMetadata } from './manifests.ts'

export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration'

/** The options that decide how an apply treats an object's fields. */
export interface FieldOptions {
  readonly fieldManager: string
  readonly force: boolean | undefined
  readonly dryRun: 'All' | undefined
  readonly takeOver: boolean | undefined
}

/** Applies one object. Without `takeOver`, that is one request. */
export function applyObject(
  context: ManifestContext,
  resource: ResourceClient,
  object: KubeObject,
  options: FieldOptions,
): Promise<KubeObject> {
  if (!options.takeOver) return sendApply(context, resource, object, options)
  const hasChanged = (error: unknown): boolean => isConflict(error) && conflictsOf(error).length === 0
  return retryIfChanged(context, hasChanged, () => takeOver(context, resource, object, options))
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
  const live = await readCurrent(context, resource, name)
  const entries = live ? kubectlEntries(live) : []
  const isInterrupted = !!live && ownsLastApplied(applyEntry(live, fieldManager))
  if (!live || (entries.length === 0 && !isInterrupted)) return sendApply(context, resource, object, options)

  await checkConflicts(context, resource, object, entries, options)
  const forceOver = ({ metadata }: KubeObject): Promise<KubeObject> => {
    const guarded = withMetadata(object, { ...object.metadata, resourceVersion: metadata!.resourceVersion! })
    return sendApply(context, resource, guarded, { ...options, force: true })
  }
  if (entries.length === 0) return forceOver(live)
  if (dryRun) return previewRemovals(context, resource, object, await forceOver(live), entries)

  const setManagers = ({ metadata }: KubeObject, value: readonly ManagedFields[]): Promise<KubeObject> => {
    const patch = [
      { op: 'replace', path: '/metadata/managedFields', value },
      // Unlike a failed `test` operation, an outdated version is reported as a conflict.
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
    // Otherwise a later apply of only some fields would remove kubectl's. The apply's error matters more than this patch's.
    const isRejected = error instanceof KubeError && [400, 403, 422].includes(error.code)
    if (isRejected) await setManagers(migrated, managedFieldsOf(live)).catch(() => {})
    throw error
  }
}

/**
 * An annotation that admission has added has no manager, so it would be removed together with kubectl's. Returns an entry
 * for such annotations, under the server's own name for the owner of untracked fields.
 */
function unownedAnnotations(live: KubeObject, object: KubeObject): ManagedFields[] {
  const owned = fieldsOf(managedFieldsOf(live))['f:metadata']?.['f:annotations'] ?? {}
  const keys = Object.keys(live.metadata!.annotations ?? {}).filter(
    (key) => key !== LAST_APPLIED && !owned[`f:${key}`] && object.metadata!.annotations?.[key] === undefined,
  )
  if (keys.length === 0) return []
  const fieldsV1 = { 'f:metadata': { 'f:annotations': Object.fromEntries(keys.map((key) => [`f:${key}`, {}])) } }
  const entry = {
    manager: 'before-first-apply',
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
    isUpdate ? entries.some((entry) => entry.manager === manager) : manager === options.fieldManager
  try {
    await sendApply(context, resource, object, { ...options, fieldManager: 'kubectl', dryRun: 'All' })
  } catch (error) {
    // Validation follows the conflict check, and may fail only because the old fields are still there.
    if (error instanceof KubeError && error.code === 422) return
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
 * A dry run cannot build on another, so its apply still contains the fields that step 3 would remove. This removes them,
 * and lets a second dry run restore defaults and validate the result.
 */
function previewRemovals(
  { call }: ManifestContext,
  resource: ResourceClient,
  object: KubeObject,
  applied: KubeObject,
  entries: readonly ManagedFields[],
): Promise<KubeObject> {
  const all = managedFieldsOf(applied)
  const dropped = all.filter((entry) => isUpdate(entry) && entries.some(({ manager }) => manager === entry.manager))
  const kept = [...all.filter((entry) => !dropped.includes(entry)), ...unownedAnnotations(applied, object)]
  const preview: Record<string, unknown> = { ...copyJson(applied) }
  removeFields(preview, fieldsOf(dropped), fieldsOf(kept))
  // The server converts a Secret's `stringData` to `data`, whose keys our manager therefore does not own.
  if ('stringData' in object) preview['stringData'] = object.stringData

  const patch = Object.keys({ ...applied, ...preview }).map((key) => {
    const path = `/${key.replaceAll('~', '~0').replaceAll('/', '~1')}`
    // Adding first makes the removal valid whether or not the stored object has the field.
    const add = { op: 'add', path, value: preview[key] ?? null }
    return key in preview ? [add] : [add, { op: 'remove', path }]
  })
  return resource.patch(object.metadata!.name!, patch.flat(), 'json', { ...call, dryRun: 'All' })
}

/** Returns `managedFields` with kubectl's entries merged into that of `fieldManager`. */
function migrate(live: KubeObject, entries: readonly ManagedFields[], fieldManager: string): ManagedFields[] {
  const own = applyEntry(live, fieldManager)
  const merged = own ? [own, ...entries] : entries
  const base = merged.find(({ apiVersion }) => apiVersion === live.apiVersion) ?? merged[0]
  return [
    { ...base, manager: fieldManager, operation: 'Apply', fieldsV1: fieldsOf(merged) },
    ...managedFieldsOf(live).filter((entry) => !merged.includes(entry)),
  ]
}

/** Warns if kubectl still owns fields of objects that this apply has overwritten or shares with it. */
export function warnOfKubectlFields(
  context: ManifestContext,
  stored: readonly KubeObject[],
  { fieldManager, force, takeOver }: FieldOptions,
): void {
  if (takeOver) return
  const [first, ...others] = stored.filter((object) => {
    const entries = kubectlEntries(object)
    const own = applyEntry(object, fieldManager)?.fieldsV1 ?? {}
    return entries.length > 0 && (force || overlaps(own, fieldsOf(entries)))
  })
  if (!first) return
  const subject = describeObject(first) + (others.length > 0 ? ` and ${others.length} more` : '')
  warn(
    context,
    `kubectl apply still owns fields of ${subject}, which stay even if the manifest omits them; if the manifest describes whole objects, pass takeOver: true`,
  )
}

/** The entries of client-side applies. With `--field-manager`, only the annotation identifies them. */
export function kubectlEntries(object: KubeObject): ManagedFields[] {
  const updates = managedFieldsOf(object).filter(isUpdate)
  const managers = new Set([CLIENT_SIDE_APPLY, ...updates.filter(ownsLastApplied).map(({ manager }) => manager)])
  return updates.filter(({ manager }) => managers.has(manager))
}

function applyEntry(object: KubeObject, fieldManager: string): ManagedFields | undefined {
  return managedFieldsOf(object).find(
    ({ manager, operation, subresource }) => manager === fieldManager && operation === 'Apply' && !subresource,
  )
}

function isUpdate({ operation, subresource }: ManagedFields): boolean {
  return operation === 'Update' && !subresource
}

function ownsLastApplied(entry: ManagedFields | undefined): boolean {
  return !!entry?.fieldsV1?.['f:metadata']?.['f:annotations']?.[`f:${LAST_APPLIED}`]
}

function fieldsOf(entries: readonly ManagedFields[]): FieldSet {
  return entries.map(({ fieldsV1 }) => fieldsV1 ?? {}).reduce(union, {})
}

function conflictsOf(error: unknown): FieldConflict[] {
  return error instanceof KubeError ? fieldConflicts(error.status) : []
}
