import { onceForEach } from '../../lib/memoize.ts'
import { approvalState, isProtectedCommunityGroup } from './definition/approval.ts'
import { findCondition, sameCondition, withCondition } from './definition/conditions.ts'
import { child, index, invalid } from './field-errors.ts'
import { unsupportedKeyword, validateStructural } from './structural.ts'
import type {
  CustomResourceDefinition,
  CustomResourceDefinitionCondition,
  CustomResourceDefinitionSpec,
} from './types.ts'

type Condition = Omit<CustomResourceDefinitionCondition, 'lastTransitionTime'>

/** Sets the API approval condition on a CRD in a Kubernetes-owned group (`pkg/controller/apiapproval`). */
export function withApproval(crd: CustomResourceDefinition, now: string): CustomResourceDefinition {
  if (!isProtectedCommunityGroup(crd.spec?.group ?? '')) return crd
  const { state, reason: message } = approvalState(crd)
  const [status, reason] = {
    approved: ['True', 'ApprovedAnnotation'],
    bypassed: ['False', 'UnapprovedAnnotation'],
    missing: ['False', 'MissingAnnotation'],
    invalid: ['False', 'InvalidAnnotation'],
  }[state] as [string, string]
  return withChanged(crd, { type: 'KubernetesAPIApprovalPolicyConformant', status, reason, message }, now)
}

/**
 * Sets or removes the NonStructuralSchema condition (`pkg/controller/nonstructuralschema`). Only a legacy CRD can get
 * this condition, because validation rejects a new CRD with a non-structural schema.
 */
export function withNonStructural(crd: CustomResourceDefinition, now: string): CustomResourceDefinition {
  const condition = nonStructuralCondition(crd.spec ?? {})
  if (condition !== undefined) return withChanged(crd, condition, now)
  if (findCondition(crd, 'NonStructuralSchema') === undefined) return crd
  const conditions = (crd.status?.conditions ?? []).filter(({ type }) => type !== 'NonStructuralSchema')
  return { ...crd, status: { ...crd.status, conditions } }
}

function withChanged(crd: CustomResourceDefinition, condition: Condition, now: string): CustomResourceDefinition {
  return sameCondition(condition, findCondition(crd, condition.type)) ? crd : withCondition(crd, condition, now)
}

/**
 * Returns the NonStructuralSchema condition for a spec, if it needs one. Memoized, because the check runs after every
 * status update of a CRD, and the spec rarely changes.
 */
const nonStructuralCondition = onceForEach(findViolations)

function findViolations({ preserveUnknownFields, versions = [] }: CustomResourceDefinitionSpec): Condition | undefined {
  const type = 'NonStructuralSchema'
  const errors = []
  if (preserveUnknownFields === true) errors.push(invalid('spec.preserveUnknownFields', true, 'must be false'))
  for (const [i, version] of versions.entries()) {
    const schema = version.schema?.openAPIV3Schema
    if (schema === undefined) continue
    const unsupported = unsupportedKeyword(schema)
    if (unsupported !== undefined) {
      const message = `failed to check validation schema for version ${version.name ?? ''}: ${unsupported}`
      return { type, status: 'Unknown', reason: 'StructuralError', message }
    }
    errors.push(...validateStructural(child(index('spec.versions', i), 'schema', 'openAPIV3Schema'), schema))
  }
  if (errors.length === 0) return undefined
  const messages = [...new Set(errors.map((error) => error.message))]
  return {
    type,
    status: 'True',
    reason: 'Violations',
    message: messages.length === 1 ? messages[0]! : `[${messages.join(', ')}]`,
  }
}
