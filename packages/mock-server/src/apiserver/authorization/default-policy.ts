import data from '../../../data/rbac-policy.json' with { type: 'json' }
import type { PolicyRule } from './policy-rule.ts'

/** A role or a binding. */
export interface PolicyObject {
  readonly metadata: { readonly name: string }
  readonly subjects?: readonly { readonly name: string }[]
  readonly roleRef?: { readonly name: string }
  readonly rules?: readonly PolicyRule[] | null
}

/** The default roles and bindings. The build parses a JSON file on first use only if a single module imports it. */
export function defaultPolicy(): readonly PolicyObject[] {
  return data
}
