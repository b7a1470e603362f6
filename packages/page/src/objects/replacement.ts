/*
 * A three-way merge assumes that the stored object descends from the one that the editor opened. After a restart or a
 * restore it does not, and the merge would silently undo the changes that the user saved earlier. The text then counts
 * as a whole, and each of its differences from the stored object is a conflict.
 */
import { EditConflictError, mergeEdit, type KubeObject } from '@freshread/client'
import { assignedFields } from './assigned-fields.ts'
import { copyOf, differingPaths, setValueAt, valueAt } from './fields.ts'

/** Whether `current` is not a later state of `original`. A seeded server or a backup repeats the uid. */
export function isReplaced(original: KubeObject, current: KubeObject): boolean {
  const [before, now] = [original.metadata!, current.metadata!]
  if (before.uid !== now.uid || before.creationTimestamp !== now.creationTimestamp) return true
  if (before.resourceVersion !== now.resourceVersion)
    return Number(now.resourceVersion) < Number(before.resourceVersion)
  return differingPaths(original, current).some(([, field]) => field !== 'managedFields')
}

/** Like `mergeEdit`, but throws a conflict for the whole of `edited` if the object was replaced. */
export function mergeUnlessReplaced(original: KubeObject, edited: KubeObject, current: KubeObject): KubeObject {
  if (!isReplaced(original, current)) return mergeEdit(original, edited, current)
  const whole = copyOf(edited)
  setValueAt(whole, ['metadata', 'resourceVersion'], undefined)
  for (const path of assignedFields(current)) {
    const value = valueAt(whole, path)
    const isUntouched = value === undefined || differingPaths(value, valueAt(original, path)).length === 0
    if (isUntouched) setValueAt(whole, path, valueAt(current, path))
  }
  const merged = mergeEdit(current, whole, current)
  throw new EditConflictError([['metadata', 'uid'], ...differingPaths(current, merged)], current, merged)
}
