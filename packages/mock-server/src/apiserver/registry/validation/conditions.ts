import {
  declared,
  duplicate,
  invalid,
  notSupported,
  regexError,
  required,
  tooLong,
  utf8Length,
  type FieldError,
} from '@freshread/core/apiserver'
import { int64At, isSet, listAt, stringAt, type Fields } from '../../resources/fields.ts'
import { qualifiedName } from '../../../lib/validation/names.ts'
import { duplicateIndexes } from './duplicate-indexes.ts'

const STATUSES = ['False', 'True', 'Unknown']
const REASON = '[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?'
const REASON_ERROR = regexError(
  "a condition reason must start with alphabetic character, optionally followed by a string of alphanumeric characters or '_,:', and must end with an alphanumeric character or '_'",
  REASON,
  'my_name',
  'MY_NAME',
  'MyName',
  'ReasonA,ReasonB',
  'ReasonA:ReasonB',
)
const reasonPattern = new RegExp(`^${REASON}$`)

/** Validates a list of standard `metav1.Condition`s (`apimachinery: meta/v1/validation: ValidateConditions`). */
export function validateConditions(path: string, status: Fields | undefined): FieldError[] {
  const conditions = listAt(status, 'conditions')
  const types = conditions.map((condition) => stringAt(condition, 'type'))
  const repeated = duplicateIndexes(types)
  return conditions.flatMap((condition, i) => {
    const at = `${path}[${i}]`
    const errors = repeated.has(i) ? [declared(duplicate(at, condition))] : []
    return [...errors, ...validateCondition(at, condition)]
  })
}

function validateCondition(path: string, condition: Fields): FieldError[] {
  const [type, status] = [stringAt(condition, 'type'), stringAt(condition, 'status')]
  const [reason, message] = [stringAt(condition, 'reason'), stringAt(condition, 'message')]
  const generation = int64At(condition, 'observedGeneration') ?? 0
  const errors = type === '' ? [declared(required(`${path}.type`, ''))] : qualifiedName(`${path}.type`, type)
  if (status === '') errors.push(declared(required(`${path}.status`, '')))
  else if (!STATUSES.includes(status)) errors.push(declared(notSupported(`${path}.status`, status, STATUSES)))
  if (generation < 0) {
    errors.push(declared(invalid(`${path}.observedGeneration`, generation, 'must be greater than or equal to 0')))
  }
  if (!isSet(condition, 'lastTransitionTime')) errors.push(declared(required(`${path}.lastTransitionTime`, '')))
  if (reason === '') errors.push(declared(required(`${path}.reason`, '')))
  else {
    if (!reasonPattern.test(reason)) errors.push(invalid(`${path}.reason`, reason, REASON_ERROR))
    if (utf8Length(reason) > 1024) errors.push(tooLong(`${path}.reason`, 1024))
  }
  if (utf8Length(message) > 32 * 1024) errors.push(tooLong(`${path}.message`, 32 * 1024))
  return errors
}

/** Checks only that each condition has a non-empty, unique type. */
export function validateConditionTypes(path: string, status: Fields | undefined): FieldError[] {
  const types = listAt(status, 'conditions').map((condition) => stringAt(condition, 'type'))
  const repeated = duplicateIndexes(types)
  return types.flatMap((type, i) => [
    ...(repeated.has(i) ? [duplicate(`${path}[${i}].type`, type)] : []),
    ...(type === '' ? [required(`${path}[${i}].type`, '')] : []),
  ])
}
