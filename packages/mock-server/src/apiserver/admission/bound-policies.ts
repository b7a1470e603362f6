import type { KubeObject } from '@freshread/core'
import type { AdmissionResource } from '../resources/admission-objects.ts'
import { fieldsAt, stringAt } from '../resources/fields.ts'
import type { Resource } from '../resources/resource.ts'
import type { Attributes } from './attributes.ts'
import { matchResources } from './matching.ts'
import { collectParams, ConfigurationError, paramResource } from './params.ts'

/** A policy that matches a write. There is one entry for each combination of binding and parameter object. */
export interface BoundPolicy {
  readonly policy: KubeObject
  readonly binding: KubeObject
  /** The written resource, in the API version that the policy's rules match. */
  readonly resource: Resource
  readonly param: KubeObject | undefined
}

/** A policy that matches a write but cannot be evaluated, because the policy or its binding is misconfigured. */
export interface MisconfiguredPolicy {
  readonly policy: KubeObject
  /** Set if the error is in the binding rather than in the policy. */
  readonly binding: KubeObject | undefined
  readonly problem: string
}

/**
 * Finds the bound policies that match a write, in name order
 * (`apiserver: pkg/admission/plugin/policy/generic: policy_dispatcher.go`).
 */
export async function boundPolicies(
  attributes: Attributes,
  kinds: { readonly policies: AdmissionResource; readonly bindings: AdmissionResource },
): Promise<readonly (BoundPolicy | MisconfiguredPolicy)[]> {
  const { admissionObjects } = attributes.scope.host
  const bound = Map.groupBy(admissionObjects.of(kinds.bindings).values(), (binding) =>
    stringAt(fieldsAt(binding, 'spec'), 'policyName'),
  )
  const found: (BoundPolicy | MisconfiguredPolicy)[] = []
  for (const [name, policy] of admissionObjects.of(kinds.policies)) {
    const bindings = bound.get(name)
    if (bindings !== undefined) found.push(...(await matchPolicy(attributes, policy, bindings)))
  }
  return found
}

async function matchPolicy(
  attributes: Attributes,
  policy: KubeObject,
  bindings: readonly KubeObject[],
): Promise<readonly (BoundPolicy | MisconfiguredPolicy)[]> {
  const spec = fieldsAt(policy, 'spec')
  const resource = matchResources(attributes, fieldsAt(spec, 'matchConstraints'))
  if (resource === undefined) return []
  const found: (BoundPolicy | MisconfiguredPolicy)[] = []
  /** Runs `find`. If it throws a ConfigurationError, adds a MisconfiguredPolicy to `found` instead of rethrowing. */
  const attempt = async (binding: KubeObject | undefined, find: () => Promise<void>): Promise<void> => {
    try {
      await find()
    } catch (error) {
      if (!(error instanceof ConfigurationError)) throw error
      const what = binding === undefined ? 'policy' : 'binding'
      found.push({ policy, binding, problem: `failed to configure ${what}: ${error.message}` })
    }
  }
  await attempt(undefined, async () => {
    const paramKind = fieldsAt(spec, 'paramKind')
    const params = paramKind && paramResource(attributes, paramKind)
    for (const binding of bindings) {
      const bindingSpec = fieldsAt(binding, 'spec')
      if (matchResources(attributes, fieldsAt(bindingSpec, 'matchResources')) === undefined) continue
      const ref = fieldsAt(bindingSpec, 'paramRef')
      await attempt(binding, async () => {
        const all =
          params === undefined || ref === undefined ? [undefined] : await collectParams(attributes, params, ref)
        found.push(...all.map((param) => ({ policy, binding, resource, param })))
      })
    }
  })
  return found
}
