import { applierOf } from '../../registries/appliers.ts'
import {
  applyEntry,
  fieldsAt,
  fieldsOf,
  findLeaf,
  managedFieldsOf,
  writtenValueAt,
} from '../../api/resource/managed-fields.ts'
import { childKeys } from '../../lib/field-set.ts'
import { isRecord } from '../../lib/validate.ts'
import { isEqualJson } from '../../protocol/json.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { isNewer } from '../../protocol/resource-version.ts'

const TEMPLATE = ['f:spec', 'f:template']

/**
 * Returns a field of the template that has changed since `applied`, and that its field manager has set, then or
 * now. Whatever a restart, a webhook or a controller only adds is no replacement.
 */
export function replacedField(applied: KubeObject, stored: KubeObject): string | undefined {
  // A lagging watch can deliver the state from before the apply.
  if (!isNewer(stored.metadata?.resourceVersion, applied.metadata?.resourceVersion)) return undefined
  const appliers = managedFieldsOf(applied).filter(
    ({ manager, operation, fieldsV1 }) =>
      manager === applierOf(applied) && operation === 'Apply' && fieldsAt(fieldsV1, [...TEMPLATE, 'f:spec']),
  )
  if (appliers.length === 0) return undefined
  const current = appliers.flatMap(({ manager }) => applyEntry(stored, manager!) ?? [])
  const owned = fieldsOf([...appliers, ...current])
  const all = fieldsOf([applied, stored].flatMap(managedFieldsOf))
  const others = fieldsOf(managedFieldsOf(stored).filter((entry) => !current.includes(entry)))
  const hasChanged = (path: string[]): boolean =>
    // An applied `annotations: {}` does not own the annotations that others put there.
    childKeys(fieldsAt(all, path)!).length === 0 &&
    // A vertical autoscaler may overwrite the requests and limits.
    !(path.includes('f:resources') && fieldsAt(others, path)) &&
    // A further `envFrom` may be a rollback to a ConfigMap that the caller is about to prune.
    !(
      fieldsAt(others, path) &&
      !path.includes('f:envFrom') &&
      isExtended(writtenValueAt(applied, path), writtenValueAt(stored, path))
    ) &&
    !isEqualJson(writtenValueAt(applied, path), writtenValueAt(stored, path))
  const path = findLeaf(fieldsAt(owned, TEMPLATE)!, hasChanged, TEMPLATE)
  return path?.map((key) => key.slice(2)).join('.')
}

/** Whether an atomic map or list still has all of its entries. A list of strings, such as `args`, is one value. */
function isExtended(before: unknown, now: unknown): boolean {
  if (isRecord(before) && isRecord(now))
    return Object.entries(before).every(([key, value]) => isEqualJson(value, Reflect.get(now, key)))
  if (!Array.isArray(before) || !Array.isArray(now)) return false
  return before.every((entry) => isRecord(entry) && now.some((each) => isEqualJson(entry, each)))
}
