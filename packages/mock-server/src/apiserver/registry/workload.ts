import type { KubeObject } from '@freshread/core'
import { forbidden, invalid, notSupported, required, type FieldError } from '@freshread/core/apiserver'
import { matchesSelector } from '../resources/label-selector.ts'
import { internalValue } from '../../lib/go/internal-value.ts'
import { fieldsAt, isSet, stringAt, type Fields } from '../resources/fields.ts'
import { isEmptySelector, labelsOf, validateLabelSelector } from '../metadata/labels.ts'
import { validatePodTemplate } from './validation/pod-spec.ts'
import { hostNameWarning, podWarnings } from './validation/pod-warnings.ts'
import { specOf } from './common.ts'

/** The names by which validation errors refer to a workload kind. */
export interface WorkloadErrorNames {
  /** The name in `empty selector is invalid for …`. */
  readonly emptySelector: string
  /** The name in `activeDeadlineSeconds in … is not Supported`. */
  readonly kind: string
}

/**
 * Validates a workload's selector and pod template, and checks that the selector matches the template's labels
 * (`ValidatePodTemplateSpecForReplicaSet` and similar functions).
 *
 * @param current the stored workload, on an update
 */
export function validateSelectorAndTemplate(
  spec: Fields,
  texts: WorkloadErrorNames,
  current?: KubeObject,
): FieldError[] {
  const errors: FieldError[] = []
  const selector = fieldsAt(spec, 'selector')
  if (selector === undefined) errors.push(required('spec.selector', ''))
  else {
    errors.push(...validateLabelSelector('spec.selector', selector))
    // If the selector is invalid, return early and skip the validation of the pod template.
    if (errors.length > 0) return [...errors, invalid('spec.selector', selector, 'invalid label selector')]
    if (isEmptySelector(selector))
      errors.push(invalid('spec.selector', selector, `empty selector is invalid for ${texts.emptySelector}`))
  }
  const template = fieldsAt(spec, 'template') ?? {}
  if (errors.length === 0 || selector === undefined) errors.push(...templateMatches(spec, template))
  const templateErrors = validatePodTemplate('spec.template', template, current && specOf(current)['template'])
  return [...errors, ...templateErrors, ...validateAlwaysRestarts(template, texts.kind)]
}

/** Returns an error if the workload's selector does not match the pod template's labels. */
export function templateMatches(spec: Fields, template: Fields): FieldError[] {
  const selector = fieldsAt(spec, 'selector')
  const labels = labelsOf(template)
  if (selector !== undefined && isEmptySelector(selector)) return []
  if (matchesSelector(selector, labels)) return []
  const shown = Object.keys(labels).length === 0 ? null : internalValue('map[string]string', labels)
  return [invalid('spec.template.metadata.labels', shown, '`selector` does not match template `labels`')]
}

/** Checks that the pod template of a long-running workload has `restartPolicy: Always` and no `activeDeadlineSeconds`. */
export function validateAlwaysRestarts(template: Fields, kind: string): FieldError[] {
  const errors: FieldError[] = []
  const spec = fieldsAt(template, 'spec')
  const policy = stringAt(spec, 'restartPolicy')
  if (policy !== 'Always') errors.push(notSupported('spec.template.spec.restartPolicy', policy, ['Always']))
  if (isSet(spec, 'activeDeadlineSeconds')) {
    errors.push(
      forbidden('spec.template.spec.activeDeadlineSeconds', `activeDeadlineSeconds in ${kind} is not Supported`),
    )
  }
  return errors
}

/** On create, warns if a workload's name is not a DNS label, because its pods' names and hostnames start with that name. */
export function podNameWarning(object: KubeObject, current: KubeObject | undefined): readonly string[] {
  return current === undefined ? hostNameWarning(object.metadata.name ?? '', 'Pod names and hostnames') : []
}

/** Returns the pod template's warnings on create, and on an update that changes the generation. */
export function templateWarnings(object: KubeObject, current: KubeObject | undefined): readonly string[] {
  if (current !== undefined && object.metadata.generation === current.metadata.generation) return []
  return podWarnings(fieldsAt(specOf(object), 'template') ?? {}, 'spec.template')
}
