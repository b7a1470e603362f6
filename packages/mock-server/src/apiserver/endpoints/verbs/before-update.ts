import type { KubeObject, ObjectMeta } from '@freshread/core'
import { copyJSON, deepEqual, errorsOf, newInvalid, setOwn, withPartsOf } from '@freshread/core/apiserver'
import { validateAdmission } from '../../admission/chain.ts'
import { validateDecodedMetadata } from '../../admission/raw-fields.ts'
import type { StrategyContext } from '../../resources/strategy.ts'
import { isPathSegmentName } from '../../../lib/validation/names.ts'
import { ensureNamespace } from './object-meta.ts'
import {
  isKubeKind,
  validateKubeFinalizers,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from '../../metadata/object-meta.ts'
import { addFindings, type RequestScope } from '../../request/scope.ts'
import { withoutDuplicates } from './validation-errors.ts'
import { customMetaErrors, declarativeMetaErrors, isDeclarative } from '../../metadata/declared-errors.ts'

/**
 * Prepares an updated object for storage (`pkg/registry/rest/update.go: BeforeUpdate`). It restores the fields that an
 * update cannot change, runs the strategy, and validates the result. Mutates `object`, and throws a 422 if it is
 * invalid.
 */
export async function beforeUpdate(
  scope: RequestScope,
  object: KubeObject,
  stored: KubeObject,
  context: StrategyContext,
): Promise<void> {
  const { resource } = scope
  const { strategy } = resource
  // Servers that share a MemoryKV also share decoded objects, so one with other gates may have decoded this one.
  const current = strategy.withGatedDefaults?.(stored) ?? stored
  let meta = object.metadata
  const before = current.metadata
  ensureNamespace(meta, resource.namespaced ? scope.namespace : '')
  if (before.generation === undefined) delete meta.generation
  else meta.generation = before.generation
  keepOtherParts(scope, object, current)
  const preparing = strategy.prepareForUpdate?.(object, current, context)
  if (preparing !== undefined) await preparing
  if (!resource.builtIn && scope.subresource?.name === 'status') {
    // For a custom resource's status update, `prepareForUpdate` has replaced `object.metadata` with the stored
    // metadata, so point `meta` at it. Also clear `rawFields`, which would otherwise restore metadata values from
    // mutating admission.
    meta = object.metadata
    addFindings(scope, { rawFields: [] })
  }
  shareParts(object, current)
  // A status update never increments the generation.
  const counts = scope.subresource?.name !== 'status'
  if (counts && typeof strategy.generation === 'function' && strategy.generation(object, current, context)) {
    meta.generation = (before.generation ?? 0) + 1
  }

  if ((meta.uid ?? '') === '' && before.uid !== undefined) meta.uid = before.uid
  if (before.creationTimestamp != null) meta.creationTimestamp = before.creationTimestamp
  if (before.deletionTimestamp != null) meta.deletionTimestamp = before.deletionTimestamp
  if (before.deletionGracePeriodSeconds !== undefined)
    meta.deletionGracePeriodSeconds ??= before.deletionGracePeriodSeconds

  const found = [
    ...errorsOf(() => {
      const inMeta = validateObjectMeta(meta, resource.namespaced, isPathSegmentName)
      const isRight = inMeta.length === 0
      const common = inMeta.concat(validateObjectMetaUpdate(meta, before, isRight))
      return [
        ...(isDeclarative(resource) ? declarativeMetaErrors(common) : common),
        // Upstream validates a custom resource's metadata update twice and reports each error twice, so do the same.
        ...(isDeclarative(resource)
          ? []
          : validateDecodedMetadata(scope, object, (decoded) =>
              customMetaErrors(validateObjectMetaUpdate(decoded, before, isRight && decoded === meta)),
            )),
        ...(isKubeKind(resource) ? validateKubeFinalizers(meta) : []),
      ]
    }),
    ...(strategy.confirm === undefined ? [] : await strategy.confirm(object, current, context)),
    ...errorsOf(() => strategy.validateUpdate?.(object, current, context) ?? []),
  ]
  const errors = resource.builtIn ? withoutDuplicates(found, strategy) : found
  if (errors.length > 0) throw newInvalid(strategy.errorKind ?? resource, meta.name ?? '', errors)
  strategy.canonicalize?.(object, current)
  for (const text of strategy.warnings?.(object, current, context) ?? []) scope.warnings.add(text)
  const validating = validateAdmission(scope, { operation: 'UPDATE', object, current, dryRun: context.dryRun })
  if (validating !== undefined) await validating
}

/**
 * Replaces the unchanged parts of `object` with references to the same parts of `current`. This saves memory, and lets
 * later comparisons succeed by identity.
 */
function shareParts(object: KubeObject, current: KubeObject): void {
  for (const name in object) if (name !== 'metadata') setOwn(object, name, withPartsOf(object[name], current[name]))
}

/**
 * Restores the fields that this endpoint cannot change. An update of the main resource keeps the stored status. A
 * status update keeps the stored spec and, for some kinds, the stored metadata.
 */
function keepOtherParts(scope: RequestScope, object: KubeObject, current: KubeObject): void {
  if (!scope.resource.subresources.has('status') && scope.resource.strategy.hasStatus !== true) return
  if (scope.subresource === undefined) copyField(object, current, 'status')
  else if (scope.subresource.name === 'status') {
    copyField(object, current, 'spec')
    if (scope.resource.strategy.statusKeepsMetadata === true) keepMetadata(object.metadata, current.metadata)
  }
}

const KEPT_METADATA = [
  'labels',
  'annotations',
  'finalizers',
  'ownerReferences',
  'deletionTimestamp',
  'selfLink',
] as const

function keepMetadata(meta: ObjectMeta, before: ObjectMeta): void {
  for (const name of KEPT_METADATA) {
    delete meta[name]
    if (before[name] !== undefined) setOwn(meta, name, copyJSON(before[name]))
  }
}

function copyField(object: KubeObject, current: KubeObject, field: string): void {
  if (deepEqual(object[field], current[field])) return
  if (current[field] === undefined) delete object[field]
  else setOwn(object, field, copyJSON(current[field]))
}
