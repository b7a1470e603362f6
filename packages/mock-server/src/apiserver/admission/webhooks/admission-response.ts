import { StatusError } from '@freshread/core'
import { goQuote } from '@freshread/core/apiserver'
import { fieldsAt, isSet, mapAt, stringAt, stringsAt, type Fields } from '../../resources/fields.ts'
import { WebhookFailure } from '../../webhook-client/network.ts'

/** The response of an admission webhook (`apiserver: pkg/admission/plugin/webhook/request: admissionreview.go`). */
export interface Verdict {
  readonly allowed: boolean
  readonly status: Fields | undefined
  /** The base64-encoded patch; `''` if there is none. */
  readonly patch: string
  readonly patchType: string
  readonly warnings: readonly string[]
  readonly auditAnnotations: Readonly<Record<string, string>>
}

/**
 * Parses and validates the AdmissionReview that a webhook returned.
 *
 * @param version the version of the review that was sent; `v1beta1` responses are validated less strictly
 * @throws {@link WebhookFailure}
 */
export function verifyAdmissionResponse(body: unknown, version: string, uid: string, mutating: boolean): Verdict {
  const review = Object(body) as Fields
  checkKind(review, version)
  const response = fieldsAt(review, 'response')
  const invalid = (text: string): WebhookFailure => new WebhookFailure(`received invalid webhook response: ${text}`)
  if (response === undefined) throw invalid('webhook response was absent')
  checkTypes(response)
  const patch = stringAt(response, 'patch')
  if (version === 'v1') {
    const given = stringAt(response, 'uid')
    if (given !== uid) throw invalid(`expected response.uid=${goQuote(uid)}, got ${goQuote(given)}`)
    const kind = `${stringAt(review, 'apiVersion')}, Kind=${stringAt(review, 'kind')}`
    const expected = 'admission.k8s.io/v1, Kind=AdmissionReview'
    if (kind !== expected) throw invalid(`expected webhook response of ${expected}, got ${kind}`)
    const typed = isSet(response, 'patchType')
    if (!mutating && patch !== '') throw invalid('validating webhook may not return response.patch')
    if (!mutating && typed) throw invalid('validating webhook may not return response.patchType')
    if (patch !== '' && !typed) throw invalid('webhook returned response.patch but not response.patchType')
    if (patch === '' && typed) throw invalid('webhook returned response.patchType but not response.patch')
    if (typed && stringAt(response, 'patchType') === '')
      throw invalid('webhook returned invalid response.patchType of ""')
  }
  return {
    allowed: response['allowed'] === true,
    status: fieldsAt(response, 'status'),
    patch: mutating ? patch : '',
    // In v1beta1, `patchType` is ignored and the patch is always a JSON patch.
    patchType: version === 'v1' ? stringAt(response, 'patchType') : 'JSONPatch',
    warnings: stringsAt(response, 'warnings'),
    auditAnnotations: mapAt(response, 'auditAnnotations'),
  }
}

/** The fields of the response to check, each with its JavaScript type and its Go type. */
const TYPES = [
  ['uid', 'string', 'types.UID'],
  ['allowed', 'boolean', 'bool'],
  ['patchType', 'string', 'v1.PatchType'],
] as const

function checkTypes(response: Fields): void {
  for (const [field, type, goType] of TYPES) {
    const value = response[field] ?? undefined
    if (value === undefined || typeof value === type) continue
    const given = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value
    const place = `Go struct field AdmissionResponse.response.${field} of type ${goType}`
    throw new WebhookFailure(`failed to call webhook: json: cannot unmarshal ${given} into ${place}`)
  }
}

const SCHEME = 'scheme "pkg/runtime/scheme.go:110"'

/**
 * Throws if the returned AdmissionReview has a different `kind` or `apiVersion` from the one sent. Missing fields pass
 * this check.
 */
function checkKind(review: Fields, version: string): void {
  const wrong = (text: string): WebhookFailure => new WebhookFailure(`failed to call webhook: ${text}`)
  const kind = stringAt(review, 'kind') || 'AdmissionReview'
  const given = stringAt(review, 'apiVersion') || `admission.k8s.io/${version}`
  if (kind === 'Status' && given === 'v1')
    throw wrong(`converting (v1.Status) to (${version}.AdmissionReview): unknown conversion`)
  const known = ['v1', 'v1beta1'].find((name) => given === `admission.k8s.io/${name}`)
  if (known === undefined || kind !== 'AdmissionReview')
    throw wrong(`no kind ${goQuote(kind)} is registered for version ${goQuote(given)} in ${SCHEME}`)
  if (known !== version)
    throw wrong(`converting (${known}.AdmissionReview) to (${version}.AdmissionReview): unknown conversion`)
}

/** Builds the error for a write that a webhook denied (`webhook/errors: ToStatusErr`). */
export function rejection(name: string, status: Fields = {}): StatusError {
  const code = Math.max(400, Number(status['code'] ?? 0))
  const why = stringAt(status, 'message') || stringAt(status, 'reason')
  const denied = `admission webhook ${goQuote(name)} denied the request`
  return new StatusError({
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message: why === '' ? `${denied} without explanation` : `${denied}: ${why}`,
    ...(isSet(status, 'reason') && { reason: stringAt(status, 'reason') }),
    ...(isSet(status, 'details') && { details: fieldsAt(status, 'details')! }),
    code,
  })
}
