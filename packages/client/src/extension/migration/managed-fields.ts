/*
 * Each entry of `managedFields` lists its fields in the version that its manager wrote. A server-side apply converts the
 * object to all those versions, and fails once the CRD has lost one of them.
 *
 * Dropping such an entry would leave its fields without an owner, so that its manager's next apply could not remove them.
 * The entry is moved to the storage version instead, with the fields that have the same path there.
 */
import { deepEqual } from '@freshread/core/apiserver'
import type { KubeObject } from '../../index.ts'
import { isRecord } from '../../lib/validate.ts'
import type { ManagedFieldsEntry, ObjectMeta } from '../../types.ts'

/** The FieldsV1 format: a tree whose keys are `f:NAME`, `k:KEYS`, `v:VALUE`, `i:INDEX`, or `.` for the node itself. */
interface Fields {
  readonly [key: string]: Fields
}

/**
 * Returns the entries with those of other versions moved to the object's, or `undefined` if none has to move.
 *
 * @param kept the API versions whose entries stay as they are
 */
export function movedManagedFields(object: KubeObject, kept: ReadonlySet<string>): ManagedFieldsEntry[] | undefined {
  const entries = (object.metadata as ObjectMeta | undefined)?.managedFields ?? []
  if (entries.every(({ apiVersion = '' }) => kept.has(apiVersion))) return undefined
  const apiVersion = object.apiVersion!
  const moved = new Map<string, ManagedFieldsEntry>()
  for (const original of entries) {
    const entry = kept.has(original.apiVersion ?? '')
      ? original
      : { ...original, apiVersion, fieldsV1: present(original.fieldsV1 as Fields | undefined, object) }
    if (!entry.fieldsV1) continue
    // Of two entries with this key, the server would keep only the last.
    const key = JSON.stringify([entry.manager, entry.operation, entry.apiVersion, entry.subresource])
    const fieldsV1 = union(moved.get(key)?.fieldsV1 as Fields | undefined, entry.fieldsV1 as Fields)
    moved.set(key, { ...entry, fieldsV1 })
  }
  if (moved.size > 0) return [...moved.values()]
  // Without any entry, the next apply would give every field to "before-first-apply", and then conflict with it.
  return [{ ...entries[0], apiVersion, fieldsV1: { 'f:metadata': { 'f:name': {} } } }]
}

/** The part of `fields` that exists in `value`, if any. */
function present(fields: Fields | undefined, value: unknown): Fields | undefined {
  const children = Object.entries(fields ?? {}).flatMap(([key, below]): [string, Fields][] => {
    const child = key === '.' ? value : childOf(value, key)
    if (child === undefined) return []
    const found = isLeaf(below) ? below : present(below, child)
    return found ? [[key, found]] : []
  })
  return children.length > 0 ? Object.fromEntries(children) : undefined
}

function childOf(value: unknown, key: string): unknown {
  const [type, text] = [key[0], key.slice(2)]
  if (type === 'f') return isRecord(value) && Object.hasOwn(value, text) ? Reflect.get(value, text) : undefined
  if (!Array.isArray(value)) return undefined
  const wanted: unknown = JSON.parse(text)
  if (type === 'i') return value[wanted as number]
  if (type === 'v') return value.find((item) => deepEqual(item, wanted))
  return value.find((item) => Object.entries(wanted as object).every(([name, part]) => Object(item)[name] === part))
}

function union(a: Fields | undefined, b: Fields | undefined): Fields {
  if (!a || !b || (isLeaf(a) && isLeaf(b))) return (a ?? b)!
  // A leaf stands for the node itself.
  const [left, right] = [a, b].map((fields) => new Map(Object.entries(isLeaf(fields) ? { '.': {} } : fields)))
  const keys = new Set([...left!.keys(), ...right!.keys()])
  return Object.fromEntries(Array.from(keys, (key) => [key, union(left!.get(key), right!.get(key))]))
}

function isLeaf(fields: Fields): boolean {
  return Object.keys(fields).length === 0
}
