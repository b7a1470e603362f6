import { StatusError, type KubeObject } from '@freshread/core'
import { newForbidden } from '@freshread/core/apiserver'
import { onceForEach } from '../../lib/memoize.ts'
import { fieldsAt, stringAt, stringsAt } from '../resources/fields.ts'
import { withAuthorizer } from './cel-authorizer.ts'
import { attributesOf, type Attributes, type VersionedWrite } from './attributes.ts'
import { boundPolicies, type BoundPolicy, type MisconfiguredPolicy } from './bound-policies.ts'
import { isExempt } from './matching.ts'
import type { AdmissionPlugin } from './plugin.ts'
import { PolicyAuditAnnotations } from './policy-audit-annotations.ts'
import { CompiledPolicy, type Denial } from './policy.ts'
import { variablesOf } from './variables.ts'
import { ConversionError, versionsOf } from './versioned-write.ts'

/** A denial, with the policy and binding that caused it. */
interface Refusal extends Denial {
  readonly policy: string
  readonly binding: string | undefined
}

const KINDS = { policies: 'validatingadmissionpolicies', bindings: 'validatingadmissionpolicybindings' } as const

const compiled = onceForEach((policy: KubeObject) => new CompiledPolicy(policy))

/**
 * Evaluates the bound ValidatingAdmissionPolicies (`apiserver: pkg/admission/plugin/policy/validating: dispatcher.go`).
 * The first denial becomes the response.
 */
export const validatingAdmissionPolicy: AdmissionPlugin = {
  validate(write) {
    const { host, resource } = write.scope
    if (host.admissionObjects.of(KINDS.bindings).size === 0 || isExempt(resource)) return undefined
    return attributesOf(write).then(checkPolicies)
  },
}

async function checkPolicies(attributes: Attributes): Promise<void> {
  const refusals: Refusal[] = []
  const notes = new PolicyAuditAnnotations(attributes.scope.audit)
  const inVersion = versionsOf(attributes)
  const addConfigError = ({ policy, binding, problem }: MisconfiguredPolicy): void => {
    if (stringAt(fieldsAt(policy, 'spec'), 'failurePolicy') === 'Ignore') return
    const by = { policy: policy.metadata.name ?? '', binding: binding?.metadata.name }
    refusals.push({ ...by, message: problem, reason: '', index: 0 })
  }
  for (const bound of await boundPolicies(attributes, KINDS)) {
    try {
      if ('problem' in bound) addConfigError(bound)
      else refusals.push(...(await checkPolicy(attributes, await inVersion(bound.resource), bound, notes)))
    } catch (error) {
      if (!(error instanceof ConversionError)) throw error
      addConfigError({
        ...bound,
        problem: `failed to configure binding: failed to convert object version: ${error.message}`,
      })
    }
  }
  notes.publish()
  if (refusals.length > 0) throw refused(attributes, refusals[0]!)
}

async function checkPolicy(
  attributes: Attributes,
  write: VersionedWrite,
  { policy, binding, param }: BoundPolicy,
  notes: PolicyAuditAnnotations,
): Promise<readonly Refusal[]> {
  const by = { policy: policy.metadata.name ?? '', binding: binding.metadata.name ?? '' }
  const actions = stringsAt(fieldsAt(binding, 'spec'), 'validationActions')
  const { denials, errors, annotations } = await withAuthorizer(attributes.scope.host, (authorizer) =>
    compiled(policy).evaluate(variablesOf(attributes, write, param, authorizer)),
  )
  notes.annotate(by.policy, annotations)
  if (actions.includes('Audit')) for (const denial of denials) notes.fail({ ...by, ...denial }, actions)
  if (actions.includes('Warn')) {
    const whose = `ValidatingAdmissionPolicy '${by.policy}' with binding '${by.binding}'`
    for (const { message } of denials) attributes.scope.warnings.add(`Validation failed for ${whose}: ${message}`)
  }
  // An error in an audit annotation denies the request regardless of the binding's `validationActions`.
  return [...(actions.includes('Deny') ? denials : []), ...errors].map((denial) => ({ ...by, ...denial }))
}

const CODES: Readonly<Record<string, number>> = { Forbidden: 403, Unauthorized: 401, RequestEntityTooLarge: 413 }

function refused({ scope, name }: Attributes, { policy, binding, message, reason }: Refusal): StatusError {
  const by = binding === undefined ? '' : ` with binding '${binding}'`
  const text = `ValidatingAdmissionPolicy '${policy}'${by} denied request: ${message}`
  const { status } = newForbidden(scope.resource, name === '' ? 'Unknown' : name, text)
  return new StatusError({
    ...status,
    reason: reason === '' ? 'Invalid' : reason,
    code: CODES[reason] ?? 422,
    details: { ...status.details, causes: [{ message: text }] },
  })
}
