/*
 * The first apply to an object without `managedFields` assigns all of its fields to one manager, whoever set them. Only
 * the last-applied annotation shows which of them are kubectl's.
 */
import { type FieldSet, childKeys, isMember } from '../../lib/field-set.ts'
import { CLIENT_SIDE_APPLY } from '../values/field-conflicts.ts'
import type { ManagedFields } from '../resource/managed-fields.ts'

/** The manager to which the server assigns all existing fields when it starts to track an object's `managedFields`. */
export const UNTRACKED = 'before-first-apply'

/** Reassigns the untracked fields that are in `listed` to the manager of a client-side `kubectl apply`. */
export function splitUntracked(entries: readonly ManagedFields[], listed: FieldSet | undefined): ManagedFields[] {
  return entries.flatMap((entry) => {
    if (!listed || entry.manager !== UNTRACKED) return entry
    const others = unlistedFields(entry.fieldsV1 ?? {}, listed, [])
    const ofKubectl = { ...entry, manager: CLIENT_SIDE_APPLY, fieldsV1: listedFields(entry.fieldsV1 ?? {}, listed) }
    return childKeys(others).length > 0 ? [ofKubectl, { ...entry, fieldsV1: others }] : ofKubectl
  })
}

/** Returns the paths that are in both `fields` and `listed`, with their parents. */
export function listedFields(fields: FieldSet, listed: FieldSet): FieldSet {
  const keys = childKeys(fields).filter((key) => listed[key])
  const children = Object.fromEntries(keys.map((key) => [key, listedFields(fields[key]!, listed[key]!)]))
  return keys.length > 0 && isMember(fields) ? { '.': {}, ...children } : children
}

/**
 * Returns the fields outside `listed` that must keep an owner during a takeover. These are metadata, list items, and
 * the direct children of a top-level field such as `data` or `spec`. Without an owner, they would be removed if the
 * manifest omits their parent.
 *
 * Deeper fields are meant to be removed with their parent, because they include the server's defaults. For example,
 * keeping the defaults of a removed probe would make the object invalid.
 */
function unlistedFields(fields: FieldSet, listed: FieldSet, path: readonly string[]): FieldSet {
  const children = childKeys(fields).flatMap((key): [string, FieldSet][] => {
    if (!listed[key]) {
      const needsOwner = path.length < 2 || path.includes('f:metadata') || !key.startsWith('f:')
      return needsOwner ? [[key, fields[key]!]] : []
    }
    const rest = unlistedFields(fields[key]!, listed[key], [...path, key])
    return childKeys(rest).length > 0 ? [[key, rest]] : []
  })
  return Object.fromEntries(children)
}
