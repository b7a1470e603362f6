import { forbidden, invalid, required, tooMany, duplicate, type FieldError } from '@freshread/core/apiserver'
import { Quantity } from '../../../lib/go/quantity.ts'
import { fieldsAt, isSet, stringAt, stringsAt, type Fields } from '../../resources/fields.ts'
import { duplicateIndexes } from '../validation/duplicate-indexes.ts'
import { capabilities } from '../../../lib/validation/capabilities.ts'

const MAX_VALUES = 10
const MAX_INT64 = new Quantity(((1n << 63n) - 1n) * 1_000_000_000n, 'DecimalSI')

const allowsFractions = (): boolean => capabilities().enabled('DRAFractionalCapacityRange')

/**
 * Validates a `requestPolicy`, which sets the allowed and default amounts of a device's capacity for one request
 * (`pkg/apis/resource/validation: validateRequestPolicy`).
 *
 * @param capacity the device's total capacity
 */
export function validateRequestPolicy(path: string, capacity: Quantity, policy: Fields): FieldError[] {
  const values = stringsAt(policy, 'validValues')
  const range = fieldsAt(policy, 'validRange')
  const kind = values.length > 0 ? 'validValues' : 'validRange'
  if (values.length > 0 && range !== undefined) {
    const text = 'exactly one policy can be specified, cannot specify "validValues" and "validRange" at the same time'
    return [forbidden(path, text)]
  }
  if (values.length === 0 && range === undefined) return []
  if (!isSet(policy, 'default')) return [required(`${path}.default`, `required when ${kind} is defined`)]
  const defaultValue = Quantity.parse(stringAt(policy, 'default'))
  return range === undefined
    ? validateValues(`${path}.validValues`, capacity, values, defaultValue)
    : validateRange(`${path}.validRange`, capacity, range, defaultValue)
}

function validateValues(
  path: string,
  capacity: Quantity,
  texts: readonly string[],
  defaultValue: Quantity,
): FieldError[] {
  const values = texts.map((text) => Quantity.parse(text))
  const errors: FieldError[] = []
  values.forEach((value, i) => {
    if (i > 0 && values[i - 1]!.compare(value) > 0) {
      errors.push(invalid(`${path}[${i}]`, String(value), 'values must be sorted in ascending order'))
    }
  })
  if (values.length > MAX_VALUES) errors.push(tooMany(path, values.length, MAX_VALUES))
  else {
    values.forEach((value, i) => {
      if (value.compare(capacity) <= 0) return
      errors.push(invalid(`${path}[${i}]`, String(value), `option is larger than capacity value: ${capacity}`))
    })
    const keys = values.map((value) => String(allowsFractions() ? new Quantity(value.nano, 'DecimalSI') : value.value))
    const repeated = duplicateIndexes(keys)
    keys.forEach((key, i) => {
      if (repeated.has(i)) errors.push(duplicate(`${path}[${i}]`, key))
    })
  }
  if (values.length > MAX_VALUES || !values.some((value) => value.compare(defaultValue) === 0)) {
    errors.push(invalid(path, String(defaultValue), 'default value is not valid according to the requestPolicy'))
  }
  return errors
}

function validateRange(path: string, capacity: Quantity, range: Fields, defaultValue: Quantity): FieldError[] {
  const [min, max, step] = ['min', 'max', 'step'].map((name) =>
    isSet(range, name) ? Quantity.parse(stringAt(range, name)) : undefined,
  )
  if (min === undefined) return [required(`${path}.min`, 'required when validRange is defined')]
  const errors: FieldError[] = []
  const refuse = (name: string, value: Quantity, text: string): void => {
    errors.push(invalid(`${path}.${name}`, String(value), text))
  }
  if (min.compare(capacity) > 0) refuse('min', min, `min is larger than capacity value: ${capacity}`)
  if (defaultValue.compare(min) < 0) refuse('default', defaultValue, `default is less than min: ${min}`)
  if (max !== undefined) {
    if (min.compare(max) > 0) refuse('max', min, `min is larger than max: ${max}`)
    if (max.compare(capacity) > 0) refuse('max', max, `max is larger than capacity value: ${capacity}`)
    if (defaultValue.compare(max) > 0) refuse('default', defaultValue, `default is more than max: ${max}`)
  }
  const given = Object.entries({ default: defaultValue, min, max, step }).filter(
    (entry): entry is [string, Quantity] => entry[1] !== undefined,
  )
  const inMilli = allowsFractions() && given.some(([, { nano }]) => nano % 1_000_000_000n !== 0n)
  const inexact = inMilli ? given.filter(([, { nano, milliValue }]) => nano !== milliValue * 1_000_000n) : []
  for (const [name, value] of inexact) refuse(name, value, 'value cannot be represented as a milli value')
  if (step === undefined || inexact.length > 0) return errors
  if (step.nano <= 0n) {
    refuse('step', step, 'must be greater than zero')
    return errors
  }
  const next = min.add(step)
  if (next.compare(capacity) > 0) refuse('step', step, `one step ${next} is larger than capacity value: ${capacity}`)
  const errorCount = errors.length
  for (const [name, value] of inMilli ? [] : given) {
    if (value.nano < 0n) refuse(name, value, 'must be greater than or equal to 0')
    else if (value.compare(MAX_INT64) > 0) refuse(name, value, 'must not be larger than 9223372036854775807')
  }
  if (errors.length > errorCount) return errors
  const unit = inMilli ? 'milliValue' : 'value'
  for (const value of max === undefined ? [defaultValue] : [defaultValue, max]) {
    if ((value[unit] - min[unit]) % step[unit] !== 0n) {
      refuse('step', value, `value is not a multiple of a given step (${step}) from (${min})`)
    }
  }
  return errors
}
