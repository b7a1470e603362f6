import type { KubeObject } from '@freshread/core'
import { copyJSON, invalid, isLabelKey, type FieldError } from '@freshread/core/apiserver'
import { assign, defaultZero, ensureFields, stringAt, stringsAt } from '../../resources/fields.ts'
import { FOREGROUND, ORPHAN, STANDARD_FINALIZERS } from '../../resources/finalizers.ts'
import type { DependentsOptions } from '../../resources/strategy.ts'
import { ageOf, nameOf } from '../tables/cell-parts.ts'
import { isDNSLabel } from '../../../lib/validation/names.ts'
import { isMain, selectable, specOf, statusOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'

const KUBERNETES = 'kubernetes'

/** Namespaces (`pkg/registry/core/namespace/strategy.go`). */
export const namespace: KindRecord = {
  group: '',
  resource: 'namespaces',
  answersDeleted: 'untold',
  resetFields: { finalize: [['status']] },
  defaults: {
    'api.core.v1.Namespace': (namespace) => {
      const metadata = ensureFields(namespace, 'metadata')
      const name = stringAt(metadata, 'name')
      if (name !== '') ensureFields(metadata, 'labels')['kubernetes.io/metadata.name'] = name
    },
    'api.core.v1.NamespaceStatus': (status) => defaultZero(status, 'phase', 'Active'),
  },
  table: {
    cells: (namespace, now) => [nameOf(namespace), namespace.at('status', 'phase').string(), ageOf(namespace, now)],
  },
  validateName: isDNSLabel,
  twoStepDeletion: {
    failed: 'Precondition failed',
    terminating,
    stays: (object) => stringsAt(specOf(object), 'finalizers').length > 0,
  },
  prepareForCreate(object) {
    object['status'] = { phase: 'Active' }
    const spec = ensureFields(object, 'spec')
    const finalizers = stringsAt(spec, 'finalizers')
    if (!finalizers.includes(KUBERNETES)) spec['finalizers'] = [...finalizers, KUBERNETES]
    // Set the name label again, because a generated name was not yet known during defaulting.
    object.metadata.labels = { ...object.metadata.labels, 'kubernetes.io/metadata.name': object.metadata.name ?? '' }
  },
  prepareForUpdate(object, current, context) {
    if (context.subresource === 'finalize') {
      object['status'] = copyJSON(current['status'])
      return
    }
    if (isMain(context)) assign(ensureFields(object, 'spec'), 'finalizers', copyJSON(specOf(current)['finalizers']))
  },
  validate: (object) => validateFinalizers(object, () => 'spec.finalizers'),
  validateUpdate(object, _current, context) {
    if (context.subresource === 'status') return validateStatus(object)
    if (context.subresource === 'finalize') return validateFinalizers(object, (i) => `spec.finalizers[${i}]`)
    return validateFinalizers(object, () => 'spec.finalizers')
  },
  ...selectable((object) => ({ 'status.phase': stringAt(statusOf(object), 'phase') }), ['status.phase']),
}

/**
 * Marks a namespace as Terminating. The namespace is removed once the namespace controller has cleared `spec.finalizers`
 * (`pkg/registry/core/namespace/storage: REST.Delete`).
 */
function terminating(object: KubeObject, now: string, options: DependentsOptions): KubeObject {
  object.metadata.deletionTimestamp ??= now
  object['status'] = { ...statusOf(object), phase: 'Terminating' }
  const finalizers = new Set(object.metadata.finalizers)
  setMember(finalizers, ORPHAN, shouldHaveFinalizer(options, finalizers.has(ORPHAN), true, 'Orphan'))
  setMember(finalizers, FOREGROUND, shouldHaveFinalizer(options, finalizers.has(FOREGROUND), false, 'Foreground'))
  if (finalizers.size > 0) object.metadata.finalizers = [...finalizers]
  else delete object.metadata.finalizers
  return object
}

function shouldHaveFinalizer(options: DependentsOptions, has: boolean, orphanValue: boolean, policy: string): boolean {
  if (options.orphanDependents !== undefined) return options.orphanDependents === orphanValue
  if (options.propagationPolicy !== undefined) return options.propagationPolicy === policy
  return has
}

function setMember(set: Set<string>, member: string, wanted: boolean): void {
  if (wanted) set.add(member)
  else set.delete(member)
}

function validateFinalizers(object: KubeObject, pathOf: (index: number) => string): FieldError[] {
  return stringsAt(specOf(object), 'finalizers').flatMap((finalizer, i) => {
    const errors = isLabelKey(finalizer).map((text) => invalid(pathOf(i), finalizer, text))
    if (!finalizer.includes('/') && !STANDARD_FINALIZERS.has(finalizer)) {
      const text = 'name is neither a standard finalizer name nor is it fully qualified'
      errors.push(invalid(pathOf(i), finalizer, text))
    }
    return errors
  })
}

function validateStatus(object: KubeObject): FieldError[] {
  const phase = stringAt(statusOf(object), 'phase')
  const deleting = object.metadata.deletionTimestamp != null
  const wanted = deleting ? 'Terminating' : 'Active'
  if (phase === wanted) return []
  const when = deleting ? 'is not empty' : 'is empty'
  return [invalid('status.Phase', phase, `may only be '${wanted}' if \`deletionTimestamp\` ${when}`)]
}
