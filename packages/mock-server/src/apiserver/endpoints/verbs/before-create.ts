import type { KubeObject, ObjectMeta } from '@freshread/core'
import { errorsOf, newInvalid, type FieldError } from '@freshread/core/apiserver'
import type { StrategyContext } from '../../resources/strategy.ts'
import { isDNSSubdomain, isPathSegmentName, type Check } from '../../../lib/validation/names.ts'
import { validateAdmission } from '../../admission/chain.ts'
import { validateDecodedMetadata } from '../../admission/raw-fields.ts'
import { confirmCreate } from './confirm-grant.ts'
import type { Resource } from '../../resources/resource.ts'
import { ensureNamespace } from './object-meta.ts'
import {
  isKubeKind,
  validateKubeFinalizers,
  validateObjectMeta,
  validateObjectName,
} from '../../metadata/object-meta.ts'
import type { RequestScope } from '../../request/scope.ts'
import { withoutDuplicates } from './validation-errors.ts'
import { customMetaErrors, declarativeMetaErrors, isDeclarative } from '../../metadata/declared-errors.ts'

/**
 * Prepares and validates a new object with its strategy, and then runs validating admission
 * (`pkg/registry/rest/create.go: BeforeCreate`). Mutates `object`, and throws a 422 if it is invalid.
 */
export async function beforeCreate(scope: RequestScope, object: KubeObject, context: StrategyContext): Promise<void> {
  const { resource } = scope
  const { strategy } = resource
  ensureNamespace(object.metadata, resource.namespaced ? scope.namespace : '')
  const preparing = strategy.prepareForCreate?.(object, context)
  if (preparing !== undefined) await preparing
  if (resource.builtIn && typeof strategy.generation === 'function') object.metadata.generation = 1

  const errors = await validateCreate(scope, object, context)
  if (errors.length > 0) throw newInvalid(strategy.errorKind ?? resource, object.metadata.name ?? '', errors)
  strategy.canonicalize?.(object)
  for (const text of strategy.warnings?.(object, undefined, context) ?? []) scope.warnings.add(text)
  if (scope.request.method !== 'POST') await confirmCreate(scope)
  const { dryRun } = context
  const validating = validateAdmission(scope, { operation: 'CREATE', object, current: undefined, dryRun })
  if (validating !== undefined) await validating
}

/** Returns the validation errors of a new object, after its strategy has prepared it. */
export async function validateCreate(
  scope: RequestScope,
  object: KubeObject,
  context: StrategyContext,
): Promise<FieldError[]> {
  const { resource } = scope
  const { strategy } = resource
  const found = [
    ...errorsOf(() => [
      ...(strategy.metadataLast === true
        ? []
        : validateDecodedMetadata(scope, object, (meta) =>
            validateMeta(resource, meta, strategy.validateName ?? isDNSSubdomain),
          )),
      ...(isKubeKind(resource) ? validateKubeFinalizers(object.metadata) : []),
    ]),
    ...(strategy.confirm === undefined ? [] : await strategy.confirm(object, undefined, context)),
    ...errorsOf(() => strategy.validate?.(object, context) ?? []),
  ]
  const errors = withoutDuplicates(found, strategy)
  if (errors.length === 0) errors.push(...validateAsStored(resource, object.metadata))
  return errors
}

/**
 * Runs the generic metadata validation that follows each kind's own validation. It requires the name to be a valid URL
 * path segment.
 */
function validateAsStored(resource: Resource, meta: ObjectMeta): FieldError[] {
  if (resource.strategy.metadataLast === true) return validateMeta(resource, meta, isPathSegmentName)
  // Validate only the name, because the rest of the metadata has already passed validation.
  return validateObjectName(meta, isPathSegmentName)
}

function validateMeta(resource: Resource, meta: ObjectMeta, checkName: Check): FieldError[] {
  const errors = validateObjectMeta(meta, resource.namespaced, checkName)
  return isDeclarative(resource) ? declarativeMetaErrors(errors) : customMetaErrors(errors)
}
