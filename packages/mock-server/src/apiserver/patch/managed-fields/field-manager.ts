import type { KubeObject, ManagedFieldsEntry } from '@freshread/core'
import { copyJSON, isStackOverflow, newBadRequest } from '@freshread/core/apiserver'
import { onceForEach } from '../../../lib/memoize.ts'
import type { SchemaNode } from '../../../lib/schema/schema-node.ts'
import { formatTime } from '../../../lib/format-time.ts'
import { plainError } from '../plain-error.ts'
import { atomOf, deduced, objectAtom, type Atom } from './atom.ts'
import { ConflictsError } from './conflict.ts'
import { FieldSet } from './field-set.ts'
import { allowedConflicts, lastAppliedOf, withLastApplied } from './last-applied.ts'
import {
  capUpdateManagers,
  decodeManagedFields,
  emptyManaged,
  encodeManagedFields,
  managerIdentifier,
  type Managed,
} from './managers.ts'
import { fieldElement } from './path-element.ts'
import { withGivenEmpty } from './given-empty.ts'
import { kindText, objectText, text } from './object-text.ts'
import { resetFieldsFilter, type ResettingResource } from './reset-fields.ts'
import { TypedErrors } from './typed-value.ts'
import { Updater, type Versioned } from './updater.ts'
import { validateTyped } from './validate-typed.ts'
import { zeroObject } from './zero-object.ts'
import { groupVersion } from '../../resources/group-version.ts'

/** The parts of a {@link Resource} that the field manager needs. */
export interface ManagedResource extends ResettingResource {
  readonly group: string
  readonly version: string
  readonly kind: string
  readonly schema: SchemaNode | undefined
  /** Conversions between the storage version and this version. By default, both return the object unchanged. */
  readonly fromStorage?: (object: KubeObject) => KubeObject
  readonly toStorage?: (object: KubeObject) => KubeObject
}

/** Finds the same resource in another version; `undefined` if that version is no longer served. */
type VersionLookup = (apiVersion: string) => ManagedResource | undefined

/** The inputs that updates and applies share. Objects are in the version of `resource`. */
export interface WriteContext {
  readonly resource: ManagedResource
  /** The subresource that is written, such as `status` or `scale`; `''` for the main resource. */
  readonly subresource: string
  /** The manager's name: the `fieldManager` parameter, or else the prefix of the user agent. */
  readonly manager: string
  /** The time of the write, in milliseconds since the epoch. */
  readonly now: number
  /** Finds the resource's other API versions. If unset, all versions are assumed to have the same fields. */
  readonly versions?: VersionLookup | undefined
  /** Converts a custom resource to another version. If unset, only its `apiVersion` changes. */
  readonly convert?: ((object: KubeObject, apiVersion: string) => KubeObject) | undefined
}

/** A write other than a server-side apply. */
export interface UpdateWrite extends WriteContext {
  /** The current object; `undefined` for a create. */
  readonly live: KubeObject | undefined
  /** The object to store, with defaults applied. It includes any managedFields that the client sent. */
  readonly object: KubeObject
  /** The paths that the request explicitly sets to an empty value. See {@link withGivenEmpty}. */
  readonly empty?: readonly string[] | undefined
}

/** A server-side apply. */
export interface ApplyWrite extends WriteContext {
  readonly live: KubeObject | undefined
  readonly applied: KubeObject
  readonly force: boolean
  /**
   * Applies a custom resource's defaults to the merged object. Unset for built-in kinds, which are defaulted later, when
   * the result is decoded.
   */
  readonly setDefaults?: ((object: KubeObject) => void) | undefined
}

/** Fields that no manager ever owns (`internal/stripmeta.go`). */
const stripSet = FieldSet.of(
  ...[
    ['apiVersion'],
    ['kind'],
    ['metadata'],
    ...[
      'name',
      'namespace',
      'creationTimestamp',
      'selfLink',
      'uid',
      'clusterName',
      'generation',
      'managedFields',
      'resourceVersion',
    ].map((name) => ['metadata', name]),
  ].map((path) => path.map(fieldElement)),
)

const withoutStripped = onceForEach((set: FieldSet) => set.difference(stripSet))

/** When an object without managedFields is first applied, this manager becomes the owner of the object's existing fields. */
const beforeFirstApply = 'before-first-apply'

/**
 * A temporary manager name, used to find out which fields an update changed. If the update changed any tracked fields,
 * they are transferred to the request's manager, and that manager's timestamp is updated.
 */
const currentOperation = 'current-operation'

function withoutManagedFields(object: KubeObject): KubeObject {
  if (object.metadata?.managedFields === undefined) return object
  const { managedFields: _, ...metadata } = object.metadata
  return { ...object, metadata }
}

function withManagedFields(object: KubeObject, managed: Managed): KubeObject {
  const managedFields = encodeManagedFields(managed)
  if (managedFields === undefined) return object
  return { ...object, metadata: { ...object.metadata, managedFields } }
}

/**
 * Returns the object of a create, update or patch with updated `metadata.managedFields`
 * (`pkg/util/managedfields/internal: FieldManager.UpdateNoErrors`). Neither input is modified. If the object does not
 * match its schema, the previous managedFields are kept.
 */
export function updateManagedFields(write: UpdateWrite): KubeObject {
  const { live, subresource, empty } = write
  const object = withoutManagedFields(write.object)
  const managed = decodeLiveOrNew(live, write.object, subresource !== '')
  // An existing object whose managedFields were cleared stays untracked until the next apply.
  if (managed.sets.size === 0 && live !== undefined && live.metadata.uid) return object
  try {
    const before = toVersioned(write, live)
    let after = toVersioned(write, object)
    if (empty !== undefined && live !== undefined) {
      after = { ...after, value: withGivenEmpty(after.value, empty, after.atom) }
    }
    // Validate only custom resources, which may have been stored under an older schema. Built-in objects always match
    // their type.
    if (!write.resource.builtIn) for (const { value, atom } of [before, after]) validateTyped(value, atom, true)
    update(write, before, after, managed)
    return withManagedFields(object, managed)
  } catch (error) {
    if (!(error instanceof TypedErrors)) throw error
    const managedFields = live?.metadata.managedFields
    return managedFields === undefined ? object : { ...object, metadata: { ...object.metadata, managedFields } }
  }
}

/**
 * Decodes the managedFields of the request's object, or of the live object if the request's are missing or ignored
 * (`decodeLiveOrNew`).
 */
function decodeLiveOrNew(live: KubeObject | undefined, object: KubeObject, ignoreRequest: boolean): Managed {
  const entries = object.metadata.managedFields
  if (!ignoreRequest && entries !== undefined && entries !== null) {
    if (isReset(entries)) return emptyManaged()
    const managed = decodeOrEmpty(entries)
    if (managed.sets.size > 0) return managed
  }
  return decodeOrEmpty(live?.metadata.managedFields)
}

/** Whether the request clears managedFields, which it does by sending `[]` or `[{}]`. */
function isReset(entries: readonly ManagedFieldsEntry[]): boolean {
  return entries.length === 0 || (entries.length === 1 && Object.keys(entries[0] ?? {}).length === 0)
}

function decodeOrEmpty(entries: readonly ManagedFieldsEntry[] | null | undefined): Managed {
  try {
    return decodeManagedFields(entries)
  } catch {
    return emptyManaged()
  }
}

/** Pairs an object with its API version and type. An undefined `object`, as in a create, becomes the empty object. */
function toVersioned({ resource }: WriteContext, object: KubeObject | undefined): Versioned {
  const apiVersion = groupVersion(resource)
  const atom = atomFor(resource)
  if (object !== undefined) return { value: withoutManagedFields(object), apiVersion, atom }
  return { value: emptyOf(resource), apiVersion, atom }
}

/** Returns the empty object that stands in for the live object in a create. */
const emptyOf = onceForEach((resource: ManagedResource): KubeObject => {
  const { builtIn, schema } = resource
  return { ...emptyObject(resource), ...(builtIn && schema !== undefined && zeroObject(schema)) }
})

function atomFor(resource: ManagedResource): Atom {
  if (resource.schema === undefined) return deduced
  return resource.builtIn ? atomOf(resource.schema) : objectAtom(resource.schema)
}

/** Records in `managed` that `manager` owns the fields that differ between `live` and `object`. */
function update(
  write: WriteContext,
  live: Versioned,
  object: Versioned,
  managed: Managed,
  manager = write.manager,
): void {
  const { sets } = managed
  managed.sets = updater(write).update(live, object, sets, currentOperation)
  const own = managed.sets.get(currentOperation)
  if (own !== undefined) {
    managed.sets.delete(currentOperation)
    const set = withoutStripped(own.set)
    // If the write changed no tracked field, the manager's timestamp stays the same.
    if (!set.isEmpty) {
      const identifier = identify(write, manager, 'Update')
      const kept = managed.sets.get(identifier)
      const whole = kept === undefined ? set : kept.set.union(set)
      // The manager usually owns the same fields as before. Reuse the subtrees of its previous set, because results such
      // as the serialized fieldsV1 are cached per subtree instance.
      const before = sets.get(identifier)
      managed.sets.set(identifier, { ...own, set: before === undefined ? whole : whole.reusing(before.set) })
      managed.times.set(identifier, formatTime(write.now))
    }
  }
  capUpdateManagers(managed)
}

function identify({ resource, subresource }: WriteContext, manager: string, operation: 'Apply' | 'Update'): string {
  return managerIdentifier({
    manager: manager === '' ? 'unknown' : manager,
    operation,
    apiVersion: groupVersion(resource),
    subresource,
  })
}

function updater(context: WriteContext): Updater {
  const { resource, subresource } = context
  return new Updater({ filter: resetFieldsFilter(resource, subresource), convert: converter(context) })
}

function converter({
  resource,
  versions,
  convert = (object, apiVersion) => ({ ...object, apiVersion }),
}: WriteContext): (object: Versioned, apiVersion: string) => Versioned | undefined {
  const own = groupVersion(resource)
  const find = (apiVersion: string): ManagedResource | undefined =>
    apiVersion === own ? resource : versions?.(apiVersion)
  return (object, apiVersion) => {
    if (object.apiVersion === apiVersion) return object
    if (versions === undefined) return { ...object, apiVersion }
    const from = find(object.apiVersion)
    const to = find(apiVersion)
    if (from === undefined || to === undefined) return undefined
    const atom = atomFor(to)
    if (!to.builtIn) {
      // Validate the result, because conversion does not prune and may leave fields that the target version lacks.
      const value = convert(object.value as KubeObject, apiVersion)
      validateTyped(value, atom, true)
      return { value, apiVersion, atom }
    }
    const stored = from.toStorage?.(object.value as KubeObject) ?? (object.value as KubeObject)
    const value = to.fromStorage?.(stored) ?? stored
    return { value: { ...value, apiVersion }, apiVersion, atom }
  }
}

/**
 * Performs a server-side apply: merges the configuration into the live object, and updates `metadata.managedFields`
 * (`FieldManager.Apply`). Without a live object, the result is a new object. For a built-in kind, the caller must still
 * apply defaults. Throws a 409 for a conflict with another manager. Throws a 400 if the configuration has the wrong kind
 * or sets managedFields, and a 500 if it does not match the schema.
 */
export function applyServerSide(write: ApplyWrite): KubeObject {
  const { live, applied, manager, force } = write
  checkApplied(write)
  let managed: Managed
  try {
    managed = decodeManagedFields(live?.metadata.managedFields)
  } catch (error) {
    throw plainError(`failed to decode managed fields: ${(error as Error).message}`)
  }
  const current = live ?? emptyObject(write.resource)
  try {
    let result: AppliedResult
    try {
      result = apply(write, current, managed, force)
    } catch (error) {
      if (!(error instanceof ConflictsError) || manager !== 'kubectl') throw error
      result = migrate(write, current, managed, error)
    }
    let object = result.object
    if (manager === 'kubectl' && lastAppliedOf(object) !== undefined) object = withLastApplied(object, applied)
    return withManagedFields(withoutManagedFields(object), result.managed)
  } catch (error) {
    if (error instanceof TypedErrors) throw plainError(error.message)
    throw error instanceof ConflictsError ? error.toStatusError() : error
  }
}

interface AppliedResult {
  readonly object: KubeObject
  readonly managed: Managed
}

function emptyObject(resource: ManagedResource): KubeObject {
  return { apiVersion: groupVersion(resource), kind: resource.kind, metadata: {} }
}

function checkApplied({ resource, applied }: ApplyWrite): void {
  const apiVersion = text(applied.apiVersion)
  const kind = text(applied.kind)
  if (apiVersion !== groupVersion(resource) || kind !== resource.kind) {
    throw newBadRequest(`invalid object type: ${kindText(apiVersion, kind)}`)
  }
}

function apply(write: ApplyWrite, live: KubeObject, decoded: Managed, force: boolean): AppliedResult {
  const { applied } = write
  const managed: Managed = { sets: decoded.sets, times: new Map(decoded.times) }
  const before = toVersioned(write, live)
  if (managed.sets.size === 0 && write.live !== undefined) {
    const failure = `failed to convert new object (${objectText(live)}) to smd typed`
    checkLive(write, before, `failed to create manager for existing fields: ${failure}`)
    update(write, toVersioned(write, undefined), before, managed, beforeFirstApply)
  }
  if (applied.metadata?.managedFields !== undefined && applied.metadata.managedFields !== null) {
    throw newBadRequest('metadata.managedFields must be nil')
  }
  const config = { ...before, value: applied }
  try {
    validateTyped(applied, before.atom, false)
  } catch (error) {
    if (isStackOverflow(error)) throw error
    throw plainError(`failed to create typed patch object (${objectText(applied)}): ${(error as Error).message}`)
  }
  checkLive(write, before, `failed to create typed live object (${objectText(live)})`)
  const identifier = identify(write, write.manager, 'Apply')
  const { value, managers } = updater(write).apply(before, config, managed.sets, identifier, force)
  managed.sets = managers
  const own = managers.get(identifier)
  if (own !== undefined) {
    const set = withoutStripped(own.set)
    if (set.isEmpty) managers.delete(identifier)
    else managers.set(identifier, { ...own, set })
  }
  if (value === undefined) return { object: live, managed }
  managed.times.set(identifier, formatTime(write.now))
  if (write.setDefaults === undefined) return { object: value as KubeObject, managed }
  // Copy before defaulting, because unchanged subtrees are shared with the live object.
  const object = copyJSON(value as KubeObject)
  write.setDefaults(object)
  return { object, managed }
}

/**
 * Throws if a live custom resource does not match its schema, which may have changed since the object was stored.
 * Built-in objects always match their type, so they are not checked.
 */
function checkLive({ resource }: ApplyWrite, live: Versioned, failure: string): void {
  if (resource.builtIn) return
  try {
    validateTyped(live.value, live.atom, true)
  } catch (error) {
    throw plainError(`${failure}: ${(error as Error).message}`)
  }
}

/**
 * Retries kubectl's server-side apply with `force` if every conflict is in a field that kubectl previously applied
 * client-side (`lastAppliedManager`). Otherwise, throws the remaining conflicts.
 */
function migrate(write: ApplyWrite, live: KubeObject, managed: Managed, error: ConflictsError): AppliedResult {
  const lastApplied = lastAppliedOf(live)
  const allowed = lastApplied === undefined ? undefined : allowedConflicts(toVersioned(write, live), lastApplied)
  if (allowed === undefined) throw error
  const others = error.conflicts.filter(({ path }) => !allowed.has(path))
  if (others.length > 0) throw new ConflictsError(others)
  return apply(write, live, managed, true)
}
