import type { KubeObject } from '@freshread/core'
import type { AdmissionResource } from '../resources/admission-objects.ts'
import { fieldsAt, stringAt } from '../resources/fields.ts'
import type { Resource } from '../resources/resource.ts'
import type { Attributes } from './attributes.ts'
import { matchResources } from './matching.ts'
import { collectParams, ConfigurationError, paramResource } from './params.ts'

/** A policy that is about a write, once for each of the objects that it is bound with. */
export interface BoundPolicy {
  readonly policy: KubeObject
  readonly binding: KubeObject
  /** In the version that the policy wants to see. */
  readonly resource: Resource
  readonly param: KubeObject | undefined
}

/** A policy that is about a write, and cannot judge it. */
export interface Misfit {
  readonly policy: KubeObject
  /** Where the binding is to blame. */
  readonly binding: KubeObject | undefined
  readonly problem: string
}

/**
 * Finds the policies that are about a write, by their names (`apiserver: pkg/admission/plugin/policy/generic:
 * policy_dispatcher.go`).
 */
export async function boundPolicies(
  attributes: Attributes,
  kinds: { readonly policies: AdmissionResource; readonly bindings: AdmissionResource },
): Promise<readonly (BoundPolicy | Misfit)[]> {
  const { admissionObjects } = attributes.scope.host
  const bound = Map.groupBy(admissionObjects.of(kinds.bindings).values(), (binding) =>
    stringAt(fieldsAt(binding, 'spec'), 'policyName'),
  )
  const found: (BoundPolicy | Misfit)[] = []
  for (const [name, policy] of admissionObjects.of(kinds.policies)) {
    const bindings = bound.get(name)
    if (bindings !== undefined) found.push(...(await about(attributes, policy, bindings)))
  }
  return found
}

async function about(
  attributes: Attributes,
  policy: KubeObject,
  bindings: readonly KubeObject[],
): Promise<readonly (BoundPolicy | Misfit)[]> {
  const spec = fieldsAt(policy, 'spec')
  const resource = matchResources(attributes, fieldsAt(spec, 'matchConstraints'))
  if (resource === undefined) return []
  const found: (BoundPolicy | Misfit)[] = []
  /** Notes that something cannot be done as it is configured. */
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
