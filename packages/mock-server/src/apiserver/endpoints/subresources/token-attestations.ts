import { invalid, notSupported, type FieldError } from '@freshread/core/apiserver'
import { fieldsAt, stringAt, stringsAt, type Fields } from '../../resources/fields.ts'
import { isDNSSubdomain } from '../../../lib/validation/names.ts'

const API_GROUPS = 'admissionReviewAPIGroups'

/**
 * Validates a TokenRequest's `spec.attestations`, which is allowed only if the token is bound to a webhook
 * configuration (`pkg/apis/authentication/validation`).
 */
export function validateAttestations(spec: Fields | undefined): FieldError[] {
  const path = 'spec.attestations'
  const attestations = fieldsAt(spec, 'attestations')
  const keys = Object.keys(attestations ?? {})
  if (!isForWebhook(fieldsAt(spec, 'boundObjectRef'))) {
    const text = 'attestations may only be specified with a webhook bound object reference'
    return keys.length === 0 ? [] : [invalid(path, attestations, text)]
  }
  const audiences = stringsAt(spec, 'audiences')
  const errors =
    audiences.length <= 1
      ? []
      : [invalid('spec.audiences', audiences, 'must be length 1 when bound to a webhook config')]
  const [key] = keys
  if (key === undefined || keys.length > 1) {
    const text = 'webhook bound requests require exactly one admissionReviewAPIGroups attestation'
    return [...errors, invalid(path, attestations ?? null, text)]
  }
  const at = `${path}[${key}]`
  if (key !== API_GROUPS) return [...errors, notSupported(at, key, [API_GROUPS])]
  const values = stringsAt(attestations, key)
  const [group] = values
  if (group === undefined || values.length > 1) return [...errors, invalid(at, values, 'must specify a single value')]
  if (group === '') return [...errors, invalid(`${at}[0]`, group, 'may not be an empty string')]
  const wrong = group === '*' ? [] : isDNSSubdomain(group)
  return [...errors, ...wrong.map((text) => invalid(`${at}[0]`, group, `must specify a valid API Group: ${text}`))]
}

function isForWebhook(ref: Fields | undefined): boolean {
  return (
    stringAt(ref, 'apiVersion') === 'admissionregistration.k8s.io/v1' &&
    /^(Validating|Mutating)WebhookConfiguration$/.test(stringAt(ref, 'kind'))
  )
}
