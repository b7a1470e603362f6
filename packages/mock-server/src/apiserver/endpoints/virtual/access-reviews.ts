import type { KubeObject } from '@freshread/core'
import { declared, invalid, newBadRequest, newInvalid, type FieldError } from '@freshread/core/apiserver'
import type { AuthorizationAttributes } from '../../../lib/auth/attributes.ts'
import { fieldsAt, type Fields } from '../../resources/fields.ts'
import type { UserInfo } from '../../../lib/auth/users.ts'
import type { RequestScope, VerbResult } from '../../request/scope.ts'
import { review, withStatus } from './review.ts'
import { selectorErrors, validateSelectors } from './review-selectors.ts'

interface ResourceAttributes {
  readonly namespace?: string
  readonly verb?: string
  readonly group?: string
  readonly version?: string
  readonly resource?: string
  readonly subresource?: string
  readonly name?: string
  readonly fieldSelector?: Fields
  readonly labelSelector?: Fields
}

interface AccessReviewSpec {
  readonly resourceAttributes?: ResourceAttributes
  readonly nonResourceAttributes?: { readonly path?: string; readonly verb?: string }
  readonly user?: string
  readonly uid?: string
  readonly groups?: readonly string[]
  readonly extra?: Readonly<Record<string, readonly string[]>>
}

const AUTHORIZATION = 'authorization.k8s.io'

/** Serves SubjectAccessReview and LocalSubjectAccessReview (`pkg/registry/authorization/subjectaccessreview`). */
export function createSubjectAccessReview(scope: RequestScope): Promise<VerbResult> {
  return review(scope, async (object) => {
    const spec = (object['spec'] ?? {}) as AccessReviewSpec
    const errors = validateAttributes(spec)
    if ((spec.user ?? '') === '' && (spec.groups?.length ?? 0) === 0) {
      errors.push(invalid('spec.user', spec.user ?? '', 'at least one of user or group must be specified'))
    }
    errors.push(...validateSelectors(spec.resourceAttributes), ...validateMetadata(object, scope.namespace))
    const { namespace } = scope
    if (namespace !== '') errors.push(...validateLocal(spec, namespace))
    refuse(errors)
    const { user = '', uid, groups = [], extra } = spec
    const subject: UserInfo = {
      username: user,
      groups,
      ...(uid !== undefined && { uid }),
      ...(extra !== undefined && { extra }),
    }
    return evaluate(scope, object, subject, spec)
  })
}

/** Serves SelfSubjectAccessReview (`pkg/registry/authorization/selfsubjectaccessreview`). */
export function createSelfSubjectAccessReview(scope: RequestScope): Promise<VerbResult> {
  return review(scope, async (object) => {
    const spec = (object['spec'] ?? {}) as AccessReviewSpec
    refuse([
      ...validateAttributes(spec),
      ...validateSelectors(spec.resourceAttributes),
      ...validateMetadata(object, ''),
    ])
    return evaluate(scope, object, scope.user, spec)
  })
}

async function evaluate(
  scope: RequestScope,
  object: KubeObject,
  user: UserInfo,
  spec: AccessReviewSpec,
): Promise<KubeObject> {
  const { allowed, reason } = await scope.host.authorizer.authorize(attributesOf(user, spec))
  const evaluationError = selectorErrors(spec.resourceAttributes)
  // These options need the gate ConditionalAuthorization, which is off.
  delete fieldsAt(object, 'spec')?.['authorizationOptions']
  return withStatus(object, {
    allowed,
    ...(reason !== '' && { reason }),
    ...(evaluationError !== '' && { evaluationError }),
  })
}

function attributesOf(user: UserInfo, spec: AccessReviewSpec): AuthorizationAttributes {
  const { resourceAttributes, nonResourceAttributes } = spec
  const none = { group: '', version: '', resource: '', subresource: '', namespace: '', name: '' }
  if (resourceAttributes === undefined) {
    const { path = '', verb = '' } = nonResourceAttributes ?? {}
    return { user, ...none, verb, path }
  }
  const { fieldSelector: _fields, labelSelector: _labels, version, ...given } = resourceAttributes
  return { user, verb: '', ...none, ...given, version: version || '*', path: '' }
}

/** Checks that a LocalSubjectAccessReview asks only about resources in its own namespace. */
function validateLocal(
  { resourceAttributes, nonResourceAttributes }: AccessReviewSpec,
  namespace: string,
): FieldError[] {
  const errors: FieldError[] = []
  if (resourceAttributes !== undefined && (resourceAttributes.namespace ?? '') !== namespace) {
    const field = 'spec.resourceAttributes.namespace'
    errors.push(invalid(field, resourceAttributes.namespace ?? '', 'must match metadata.namespace'))
  }
  if (nonResourceAttributes !== undefined) {
    const field = 'spec.nonResourceAttributes'
    errors.push(invalid(field, nonResourceAttributes, 'disallowed on this kind of request'))
  }
  return errors
}

function validateAttributes({ resourceAttributes, nonResourceAttributes: path }: AccessReviewSpec): FieldError[] {
  if ((resourceAttributes === undefined) !== (path === undefined)) return []
  const [given, count] =
    path === undefined ? ['', 'one'] : ['{resourceAttributes, nonResourceAttributes}', 'exactly one']
  return [
    declared(invalid('spec', given, `must specify ${count} of: \`resourceAttributes\`, \`nonResourceAttributes\``)),
  ]
}

function validateMetadata(object: KubeObject, namespace: string): FieldError[] {
  const { managedFields: _managed, namespace: own, ...rest } = object.metadata
  const isEmpty = (own === undefined || own === namespace) && Object.keys(rest).length === 0
  return isEmpty ? [] : [invalid('metadata', object.metadata, 'must be empty')]
}

function refuse(errors: readonly FieldError[]): void {
  // Leave the kind empty, as upstream's Invalid error for an access review does.
  if (errors.length > 0) throw newInvalid({ group: AUTHORIZATION, kind: '' }, '', errors)
}

/** Serves SelfSubjectRulesReview (`pkg/registry/authorization/selfsubjectrulesreview`). */
export function createSelfSubjectRulesReview(scope: RequestScope): Promise<VerbResult> {
  return review(scope, (object) => {
    const { namespace = '' } = (object['spec'] ?? {}) as { namespace?: string }
    if (namespace === '') throw newBadRequest('no namespace on request')
    const { error, ...rules } = scope.host.authorizer.rulesFor(scope.user, namespace)
    const status = { ...rules, ...(error !== '' && { evaluationError: error }) }
    return { kind: object.kind!, apiVersion: object.apiVersion!, metadata: {}, spec: {}, status }
  })
}
