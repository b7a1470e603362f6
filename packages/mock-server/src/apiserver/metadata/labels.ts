import {
  forbidden,
  invalid,
  isLabelKey,
  isLabelValue,
  required,
  tooLong,
  utf8Length,
  type FieldError,
} from '@freshread/core/apiserver'
import { fieldsAt, listAt, mapAt, stringAt, stringsAt, type Fields } from '../resources/fields.ts'
import { qualifiedName } from '../../lib/validation/names.ts'

const MAX_ANNOTATIONS_SIZE = 256 * 1024

/**
 * Validates the labels of an object or template. Each error has the field path of the label map, without the label's key.
 */
export function validateLabels(path: string, labels: Readonly<Record<string, string>>): FieldError[] {
  const errors: FieldError[] = []
  for (const [key, value] of Object.entries(labels)) {
    errors.push(...qualifiedName(path, key), ...isLabelValue(value).map((text) => invalid(path, value, text)))
  }
  return errors
}

/** Validates annotations. Unlike a label key, an annotation key may have uppercase letters in its prefix. */
export function validateAnnotations(path: string, annotations: Readonly<Record<string, string>>): FieldError[] {
  const errors: FieldError[] = []
  let size = 0
  for (const [key, value] of Object.entries(annotations)) {
    errors.push(...isLabelKey(key.toLowerCase()).map((text) => invalid(path, key, text)))
    size += utf8Length(key) + utf8Length(value)
  }
  if (size > MAX_ANNOTATIONS_SIZE) errors.push(tooLong(path, MAX_ANNOTATIONS_SIZE))
  return errors
}

/** Validates a label selector, if present (`apimachinery: pkg/apis/meta/v1/validation: ValidateLabelSelector`). */
export function validateLabelSelector(path: string, selector: Fields | undefined): FieldError[] {
  if (selector === undefined) return []
  const errors = validateLabels(`${path}.matchLabels`, mapAt(selector, 'matchLabels'))
  for (const [index, requirement] of listAt(selector, 'matchExpressions').entries()) {
    errors.push(...validateLabelRequirement(`${path}.matchExpressions[${index}]`, requirement))
  }
  return errors
}

/**
 * Validates one selector requirement. If `anyOperator` is true, an unknown operator is accepted, as it is in the
 * selectors of an access review.
 */
export function validateLabelRequirement(path: string, requirement: Fields, anyOperator = false): FieldError[] {
  const errors = validateOperator(path, requirement, anyOperator)
  errors.push(...qualifiedName(`${path}.key`, stringAt(requirement, 'key')))
  for (const [i, value] of stringsAt(requirement, 'values').entries()) {
    errors.push(...isLabelValue(value).map((text) => invalid(`${path}.values[${i}]`, value, text)))
  }
  return errors
}

/** Checks that a requirement's operator is known, and that `values` is set or empty as the operator requires. */
export function validateOperator(path: string, requirement: Fields, anyOperator: boolean): FieldError[] {
  const values = stringsAt(requirement, 'values')
  const operator = stringAt(requirement, 'operator')
  if (operator === 'In' || operator === 'NotIn') {
    return values.length > 0 ? [] : [required(`${path}.values`, "must be specified when `operator` is 'In' or 'NotIn'")]
  }
  if (operator === 'Exists' || operator === 'DoesNotExist') {
    const text = "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"
    return values.length > 0 ? [forbidden(`${path}.values`, text)] : []
  }
  return anyOperator ? [] : [invalid(`${path}.operator`, operator, 'not a valid selector operator')]
}

/** Whether a selector has no requirements, and therefore matches everything. */
export function isEmptySelector(selector: Fields | undefined): boolean {
  return Object.keys(mapAt(selector, 'matchLabels')).length === 0 && listAt(selector, 'matchExpressions').length === 0
}

/** Returns `metadata.labels` of an object or a template. */
export function labelsOf(object: object | undefined): Readonly<Record<string, string>> {
  return mapAt(fieldsAt(object, 'metadata'), 'labels')
}

/** Returns `metadata.annotations` of an object or a template. */
export function annotationsOf(object: object | undefined): Readonly<Record<string, string>> {
  return mapAt(fieldsAt(object, 'metadata'), 'annotations')
}
