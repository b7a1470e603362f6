import { type FieldSet, childKeys, isMember } from '../../lib/field-set.ts'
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

/** Removes the paths of `dropped` that `kept` lacks, in place, as the server does for a field that an apply omits. */
export function removeFields(value: unknown, dropped: FieldSet, kept: FieldSet | undefined): void {
  for (const key of childKeys(dropped)) {
    const place = locate(value, key)
    // A field that is owned as a whole may have other parts in the API version of `dropped`.
    const isKeptWhole =
      key.startsWith('f:') && kept?.[key] && childKeys(kept[key]).length === 0 && !isMember(dropped[key])
    if (place === undefined || isKeptWhole) continue
    // Owning a part of a field keeps the field, but owning a part of a list item does not keep the item.
    const isKept = key.startsWith('f:') ? !!kept?.[key] : isMember(kept?.[key])
    const container = value as Record<string | number, unknown>
    if (isKept || !isMember(dropped[key])) removeFields(container[place], dropped[key]!, kept?.[key])
    else if (Array.isArray(value)) value.splice(place as number, 1)
    else delete container[place]
  }
}

/** The property name or array index that a key of a {@link FieldSet} selects. */
function locate(value: unknown, key: string): string | number | undefined {
  const operand = key.slice(2)
  if (key.startsWith('f:')) return isRecord(value) && Object.hasOwn(value, operand) ? operand : undefined
  if (!Array.isArray(value)) return undefined
  const wanted: unknown = JSON.parse(operand)
  const hasKeys = (item: Record<string, unknown> | null): boolean =>
    Object.entries(wanted as object).every(([name, part]) => isEqualJson(item?.[name], part))
  const index = value.findIndex(key.startsWith('k:') ? hasKeys : (item) => isEqualJson(item, wanted))
  return index < 0 ? undefined : index
}
