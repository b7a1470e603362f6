import type { KubeObject } from '@freshread/core'
import { invalid, required, type FieldError } from '@freshread/core/apiserver'
import { annotationsOf } from '../../metadata/labels.ts'

/*
 * Validates the annotations that delegate the scheduling of a workload's pods to a Workload
 * (`pkg/apis/apps/validation`, `pkg/apis/batch/validation`). They are checked even though that API is off.
 */

const DELEGATION = ['scheduling.k8s.io/workload-name', 'scheduling.k8s.io/group-template-name']

/** The annotations of a Job that an update may not change. */
export const JOB_DELEGATION: readonly string[] = [...DELEGATION, 'scheduling.k8s.io/parent-compositepodgroup']

/** Requires both annotations or neither. If `stored` has the same values, they are not validated again. */
export function validateDelegation(path: string, object: object, stored?: object): FieldError[] {
  const annotations = annotationsOf(object)
  if (DELEGATION.every((key) => annotations[key] === undefined)) return []
  if (stored !== undefined && DELEGATION.every((key) => annotations[key] === annotationsOf(stored)[key])) return []
  const text = `must be set to a non-empty value when ${DELEGATION.join(' or ')} is set`
  return DELEGATION.filter((key) => !annotations[key]).map((key) => required(`${path}.annotations[${key}]`, text))
}

/** Rejects an update that adds, changes or removes one of the annotations. */
export function validateDelegationUpdate(
  object: KubeObject,
  current: KubeObject,
  keys: readonly string[] = DELEGATION,
): FieldError[] {
  const [now, before] = [annotationsOf(object), annotationsOf(current)]
  return keys
    .filter((key) => now[key] !== before[key])
    .map((key) => invalid(`metadata.annotations[${key}]`, now[key] ?? '', 'field is immutable'))
}
