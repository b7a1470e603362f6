import { type FieldSet, childKeys, isMember, union } from '../../lib/field-set.ts'
import { isRecord } from '../../lib/validate.ts'
import { isEqualJson } from '../../protocol/json.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'

/** An entry of `metadata.managedFields`. */
export interface ManagedFields {
  readonly manager?: string
  readonly operation?: string
  readonly apiVersion?: string
  readonly subresource?: string
  readonly fieldsV1?: FieldSet
}

export function managedFieldsOf(object: KubeObject): readonly ManagedFields[] {
  const { managedFields } = Object(object?.metadata) as { managedFields?: unknown }
  // A test's stub can return any value.
  return Array.isArray(managedFields) ? (managedFields.filter(Boolean) as ManagedFields[]) : []
}

/** Returns the `managedFields` entry that records a manager's server-side applies. */
export function applyEntry(object: KubeObject, fieldManager: string): ManagedFields | undefined {
  return managedFieldsOf(object).find(
    ({ manager, operation, subresource }) => manager === fieldManager && operation === 'Apply' && !subresource,
  )
}

export function fieldsOf(entries: readonly ManagedFields[]): FieldSet {
  return entries.map(({ fieldsV1 }) => fieldsV1 ?? {}).reduce(union, {})
}

/** Returns the first path of `fields` that has no children and that `test` accepts. */
export function findLeaf(
  fields: FieldSet,
  test: (path: string[]) => boolean,
  parent: string[] = [],
): string[] | undefined {
  for (const key of childKeys(fields)) {
    const path = [...parent, key]
    const found = childKeys(fields[key]!).length > 0 ? findLeaf(fields[key]!, test, path) : test(path) && path
    if (found) return found
  }
  return undefined
}

/** Returns the value at a path in a manifest. Its list items may lack a key that has a default, such as a port's protocol. */
export function writtenValueAt(manifest: unknown, path: readonly string[]): unknown {
  return path.reduce((parent, key) => {
    const place = locate(parent, key) ?? locate(parent, key, true)
    return place === undefined ? undefined : Reflect.get(parent as object, place)
  }, manifest)
}

export function fieldsAt(fields: FieldSet | undefined, path: readonly string[]): FieldSet | undefined {
  return path.reduce((parent, key) => parent?.[key], fields)
}

/**
 * Deletes from `value` the fields that are in `dropped` but not in `kept`, as the server does if an apply omits them.
 */
export function removeFields(value: unknown, dropped: FieldSet, kept: FieldSet | undefined): void {
  for (const key of childKeys(dropped)) {
    const place = locate(value, key)
    // If `kept` lists a field without children, keep the whole field. `dropped` may list children of the same field,
    // because the two sets can come from different API versions.
    const isKeptWhole =
      key.startsWith('f:') && kept?.[key] && childKeys(kept[key]).length === 0 && !isMember(dropped[key])
    if (place === undefined || isKeptWhole) continue
    // A named field (`f:`) stays if `kept` owns any part of it. A list item stays only if `kept` owns the item itself.
    const isKept = key.startsWith('f:') ? !!kept?.[key] : isMember(kept?.[key])
    const container = value as Record<string | number, unknown>
    if (isKept || !isMember(dropped[key])) removeFields(container[place], dropped[key]!, kept?.[key])
    else if (Array.isArray(value)) value.splice(place as number, 1)
    else delete container[place]
  }
}

/** The property name or array index that a key of a {@link FieldSet} selects. */
function locate(value: unknown, key: string, mayLackKeys = false): string | number | undefined {
  const operand = key.slice(2)
  if (key.startsWith('f:')) return isRecord(value) && Object.hasOwn(value, operand) ? operand : undefined
  if (!Array.isArray(value)) return undefined
  const wanted: unknown = JSON.parse(operand)
  const hasKeys = (item: Record<string, unknown> | null): boolean =>
    Object.entries(wanted as object).every(
      ([name, part]) => (mayLackKeys && item?.[name] === undefined) || isEqualJson(item?.[name], part),
    )
  const index = value.findIndex(key.startsWith('k:') ? hasKeys : (item) => isEqualJson(item, wanted))
  return index < 0 ? undefined : index
}
