import { FieldSelector, LabelSelector } from '@freshread/core'
import { invalid, required, type FieldError } from '@freshread/core/apiserver'
import { listAt, stringAt, stringsAt, type Fields } from '../../resources/fields.ts'
import { validateLabelRequirement, validateOperator } from '../../metadata/labels.ts'

/** The selectors in the resource attributes of an access review. */
export interface SelectingAttributes {
  readonly fieldSelector?: Fields
  readonly labelSelector?: Fields
}

/** Validates the selectors of an access review (`pkg/apis/authorization/validation: validateResourceAttributes`). */
export function validateSelectors(attributes: SelectingAttributes | undefined): FieldError[] {
  const path = 'spec.resourceAttributes'
  return [
    ...validateSelector(`${path}.fieldSelector`, attributes?.fieldSelector, validateFieldRequirement),
    ...validateSelector(`${path}.labelSelector`, attributes?.labelSelector, (at, requirement) =>
      validateLabelRequirement(at, requirement, true),
    ),
  ]
}

function validateSelector(
  path: string,
  selector: Fields | undefined,
  validate: (path: string, requirement: Fields) => FieldError[],
): FieldError[] {
  if (selector === undefined) return []
  const raw = stringAt(selector, 'rawSelector')
  const requirements = listAt(selector, 'requirements')
  const errors = requirements.flatMap((requirement, i) => validate(`${path}.requirements[${i}]`, requirement))
  if (raw !== '' && requirements.length > 0) {
    return [invalid(`${path}.rawSelector`, raw, 'may not specified at the same time as requirements'), ...errors]
  }
  if (raw !== '' || requirements.length > 0) return errors
  return [required(`${path}.requirements`, `when ${path} is specified, requirements or rawSelector is required`)]
}

function validateFieldRequirement(path: string, requirement: Fields): FieldError[] {
  const errors = stringAt(requirement, 'key') === '' ? [required(`${path}.key`, 'must be specified')] : []
  return [...errors, ...validateOperator(path, requirement, true)]
}

const OPERATORS = new Set(['In', 'NotIn', 'Exists', 'DoesNotExist'])

/**
 * Returns an access review's `evaluationError`, which names the selectors that were ignored because they cannot be
 * parsed. Returns `''` if there are none (`pkg/registry/authorization/util: BuildEvaluationError`).
 */
export function selectorErrors({ fieldSelector, labelSelector }: SelectingAttributes = {}): string {
  const isField = (requirement: Fields): boolean =>
    ['In', 'NotIn'].includes(stringAt(requirement, 'operator')) && stringsAt(requirement, 'values').length === 1
  const isLabel = (requirement: Fields): boolean => OPERATORS.has(stringAt(requirement, 'operator'))
  return [
    ...selectorError('fieldSelector', fieldSelector, (text) => FieldSelector.parse(text), isField),
    ...selectorError('labelSelector', labelSelector, (text) => LabelSelector.parse(text), isLabel),
  ].join('; ')
}

function selectorError(
  name: string,
  selector: Fields | undefined,
  parse: (text: string) => unknown,
  isUsable: (requirement: Fields) => boolean,
): string[] {
  const path = `spec.resourceAttributes.${name}`
  const requirements = listAt(selector, 'requirements')
  const usable = requirements.filter(isUsable).length
  if (usable < requirements.length) {
    return [`${path} ${usable > 0 ? 'partially ignored' : 'ignored'} due to parse error`]
  }
  try {
    parse(stringAt(selector, 'rawSelector'))
    return []
  } catch {
    return [`${path} ignored due to parse error`]
  }
}
