import type { KubeObject } from '@freshread/core'
import { duplicate, forbidden, invalid, required, tooMany, type FieldError } from '@freshread/core/apiserver'
import { internalValue } from '../../../lib/go/internal-value.ts'
import { Quantity } from '../../../lib/go/quantity.ts'
import {
  fieldsAt,
  int64At,
  isSet,
  isTrueAt,
  listAt,
  semanticEqual,
  stringAt,
  type Fields,
} from '../../resources/fields.ts'
import type { StrategyContext } from '../../resources/strategy.ts'
import { immutable, nonNegativeQuantity } from '../validation/common.ts'
import { validateRequestPolicy } from './request-policy.ts'
import {
  validateBindingConditions,
  validateDeviceQualifiedName,
  validateDeviceTaint,
  validatePoolName,
  validateSet,
  validateSkippedOperations,
} from './device-claim.ts'
import { checked, declaredForm, isDNSLabel, isDNSSubdomain } from '../../../lib/validation/names.ts'
import { OrderedErrors } from '../validation/ordered-errors.ts'
import { validateNodeSelector } from '../validation/scheduling.ts'
import { validateDriverName } from '../validation/volume-sources.ts'
import { duplicateIndexes } from '../validation/duplicate-indexes.ts'
import { countValues, hasListValue, validateAttribute } from './device-attribute.ts'

const MAX_DEVICES = 128
/** The maximum number of devices in a slice in which any device has taints or a list attribute, or consumes counters. */
const MAX_ADVANCED_DEVICES = 64
/** The maximum number of attributes and capacities of one device, combined. */
const MAX_MEMBERS = 32
const MAX_CONSUMPTIONS = 2
/** The maximum number of counters in one set. */
const MAX_COUNTERS = 32
const MAX_TAINTS = 16
const MAX_COUNTER_SETS = 8
/** The maximum number of values in the attributes of one device, where a list counts with its length. */
const MAX_VALUES = 48
const ONE_SELECTION = 'exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required'
const ONE_DEVICE_SELECTION =
  'exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when `perDeviceNodeSelection` is set to true in the ResourceSlice spec'
const NO_DEVICE_SELECTION =
  '`nodeName`, `nodeSelector` and `allNodes` can only be set if `perDeviceNodeSelection` is set to true in the ResourceSlice spec'

/** Validates a ResourceSlice (`pkg/apis/resource/validation: ValidateResourceSlice`). */
export function validateResourceSlice(
  object: KubeObject,
  current: KubeObject | undefined,
  context: StrategyContext,
): FieldError[] {
  const spec = fieldsAt(object, 'spec') ?? {}
  const errors = new OrderedErrors()
  errors.add(
    ...validateDriverName('spec.driver', stringAt(spec, 'driver')),
    ...validatePool('spec.pool', fieldsAt(spec, 'pool')),
  )
  if (current !== undefined) errors.add(...validateImmutableFields(spec, fieldsAt(current, 'spec') ?? {}))
  const selection = nodeSelectionOf('spec', spec, 'must be either unset or set to a non-empty string')
  errors.add(...selection.errors)
  if (selection.setFields.length === 0) errors.add(required('spec', ONE_SELECTION))
  if (selection.setFields.length > 1) {
    errors.add(invalid('spec', `{${selection.setFields.join(', ')}}`, `${ONE_SELECTION}, but multiple fields are set`))
  }
  if (['devices', 'sharedCounters'].every((name) => isSet(spec, name) || context.givesEmpty(`spec.${name}`))) {
    errors.add(invalid('spec', '', 'only one of `sharedCounters` or `devices` is allowed'))
  }
  // An update validates only the parts that it changes.
  const hasChanged = (name: string): boolean =>
    current === undefined || !semanticEqual(spec[name], fieldsAt(current, 'spec')?.[name])
  const devices = listAt(spec, 'devices')
  if (hasChanged('devices')) validateDevices(devices, context, errors)
  if (hasChanged('devices') || hasChanged('perDeviceNodeSelection')) {
    const perDevice = isTrueAt(spec, 'perDeviceNodeSelection')
    devices.forEach((device, i) => validateNodeSelection(`spec.devices[${i}]`, device, perDevice, errors))
  }
  const counters = hasChanged('sharedCounters') ? listAt(spec, 'sharedCounters') : []
  validateSet('spec.sharedCounters', counters, MAX_COUNTER_SETS, 'name', errors, (at, set) =>
    validateCounters(at, set, 'name', errors),
  )
  validateSkippedOperations('spec', spec, errors)
  return errors.all
}

function validateDevices(devices: readonly Fields[], context: StrategyContext, errors: OrderedErrors): void {
  const isAdvanced = (device: Fields): boolean =>
    ['taints', 'consumesCounters'].some((name) => listAt(device, name).length > 0) ||
    membersOf(device, 'attributes').some(([, attribute]) => hasListValue(attribute))
  const most = devices.some(isAdvanced) ? MAX_ADVANCED_DEVICES : MAX_DEVICES
  if (devices.length > most) return errors.add(tooMany('spec.devices', devices.length, most))
  devices.forEach((device, i) => validateDevice(`spec.devices[${i}]`, device, context, errors))
  const names = devices.map((device) => stringAt(device, 'name'))
  for (const i of duplicateIndexes(names)) errors.add(duplicate(`spec.devices[${i}]`, names[i]))
}

/**
 * Validates an entry of a slice's `sharedCounters` or of a device's `consumesCounters`. `key` is the field of the entry
 * that holds the counter set's name.
 */
function validateCounters(path: string, set: Fields, key: string, errors: OrderedErrors): void {
  const name = stringAt(set, key)
  errors.declared(
    ...(name === '' ? [required(`${path}.${key}`, '')] : declaredForm(`${path}.${key}`, name, isDNSLabel)),
  )
  const at = `${path}.counters`
  const counters = membersOf(set, 'counters')
  if (counters.length === 0) errors.declared(required(at, ''))
  else if (counters.length > MAX_COUNTERS) errors.add(tooMany(at, counters.length, MAX_COUNTERS))
  else errors.declared(...counters.flatMap(([counter]) => declaredForm(at, counter, isDNSLabel)))
  for (const [counter, amount] of counters.length > MAX_COUNTERS ? [] : counters) {
    const where = `${at}[${counter}]`
    if (isSet(amount, 'value')) errors.declared(...nonNegativeQuantity(`${where}.value`, stringAt(amount, 'value')))
    else if (!isSet(amount, 'valueFrom'))
      errors.declared(invalid(where, '', 'must specify one of: `value`, `valueFrom`'))
  }
}

function validatePool(path: string, pool: Fields | undefined): FieldError[] {
  const [count, generation] = [int64At(pool, 'resourceSliceCount') ?? 0, int64At(pool, 'generation') ?? 0]
  const errors = validatePoolName(`${path}.name`, stringAt(pool, 'name'))
  if (count <= 0) errors.push(invalid(`${path}.resourceSliceCount`, count, 'must be greater than zero'))
  if (generation < 0) errors.push(invalid(`${path}.generation`, generation, 'must be greater than or equal to zero'))
  return errors
}

function validateImmutableFields(spec: Fields, before: Fields): FieldError[] {
  const pool = (of: Fields): string => stringAt(fieldsAt(of, 'pool'), 'name')
  return [
    ...immutable('spec.pool.name', pool(spec), pool(before)),
    ...['driver', 'nodeName'].flatMap((name) => immutable(`spec.${name}`, spec[name], before[name])),
  ]
}

interface NodeSelection {
  /** The node selection fields that are set, formatted for error messages. */
  readonly setFields: readonly string[]
  readonly errors: readonly FieldError[]
}

/** Validates the node selection fields of a slice or a device. Returns the errors and the fields that are set. */
function nodeSelectionOf(path: string, of: Fields, whenEmpty: string): NodeSelection {
  const [setFields, errors]: [string[], FieldError[]] = [[], []]
  const node = stringAt(of, 'nodeName')
  if (node !== '') {
    setFields.push('`nodeName`')
    errors.push(...checked(`${path}.nodeName`, node, isDNSSubdomain))
  } else if (isSet(of, 'nodeName')) errors.push(invalid(`${path}.nodeName`, '', whenEmpty))
  const selector = fieldsAt(of, 'nodeSelector')
  if (selector !== undefined) {
    setFields.push('`nodeSelector`')
    errors.push(...validateNodeSelector(`${path}.nodeSelector`, selector))
    const terms = listAt(selector, 'nodeSelectorTerms')
    if (terms.length !== 1) {
      const shown = isSet(selector, 'nodeSelectorTerms') ? internalValue('[]core.NodeSelectorTerm', terms) : null
      errors.push(invalid(`${path}.nodeSelector.nodeSelectorTerms`, shown, 'must have exactly one node selector term'))
    }
  }
  for (const name of ['allNodes', 'perDeviceNodeSelection']) {
    if (isTrueAt(of, name)) setFields.push(`\`${name}\``)
    else if (isSet(of, name)) errors.push(invalid(`${path}.${name}`, false, 'must be either unset or set to true'))
  }
  return { setFields, errors }
}

function validateDevice(path: string, device: Fields, context: StrategyContext, errors: OrderedErrors): void {
  errors.add(...checked(`${path}.name`, stringAt(device, 'name'), isDNSLabel))
  const [attributes, capacities] = [membersOf(device, 'attributes'), membersOf(device, 'capacity')]
  const count = attributes.length + capacities.length
  if (count > MAX_MEMBERS) {
    errors.add(invalid(path, count, `the total number of attributes and capacities must not exceed ${MAX_MEMBERS}`))
  }
  const values = attributes.reduce((sum, [, attribute]) => sum + countValues(attribute), 0)
  if (values > MAX_VALUES)
    errors.add(invalid(path, values, `the total number of attribute values must not exceed ${MAX_VALUES}`))
  for (const [name, attribute] of attributes) {
    errors.add(...validateDeviceQualifiedName(`${path}.attributes`, name))
    validateAttribute(`${path}.attributes[${name}]`, attribute, context, errors)
  }
  for (const [name, capacity] of capacities) {
    errors.add(...validateDeviceQualifiedName(`${path}.capacity`, name))
    errors.add(...validateCapacity(`${path}.capacity[${name}]`, capacity, isTrueAt(device, 'allowMultipleAllocations')))
  }
  const taints = listAt(device, 'taints')
  if (taints.length > MAX_TAINTS) errors.add(tooMany(`${path}.taints`, taints.length, MAX_TAINTS))
  else taints.forEach((taint, i) => validateDeviceTaint(`${path}.taints[${i}]`, taint, errors))
  const consumed = listAt(device, 'consumesCounters')
  validateSet(`${path}.consumesCounters`, consumed, MAX_CONSUMPTIONS, 'counterSet', errors, (at, consumption) =>
    validateCounters(at, consumption, 'counterSet', errors),
  )
  validateBindingConditions(path, device, errors)
}

/** Validates a capacity's `requestPolicy`, which is allowed only if the device has `allowMultipleAllocations`. */
function validateCapacity(path: string, capacity: Fields, isShared: boolean): FieldError[] {
  const policy = fieldsAt(capacity, 'requestPolicy')
  if (policy === undefined) return []
  if (!isShared) return [forbidden(`${path}.requestPolicy`, 'allowMultipleAllocations must be true')]
  return validateRequestPolicy(`${path}.requestPolicy`, Quantity.parse(stringAt(capacity, 'value')), policy)
}

function validateNodeSelection(path: string, device: Fields, perDevice: boolean, errors: OrderedErrors): void {
  if (!perDevice) {
    const hasSelection = ['nodeName', 'nodeSelector', 'allNodes'].some((name) => isSet(device, name))
    if (hasSelection) errors.add(invalid(path, null, NO_DEVICE_SELECTION))
    return
  }
  const selection = nodeSelectionOf(path, device, 'must not be empty')
  errors.add(...selection.errors)
  if (selection.setFields.length === 0) errors.add(required(path, ONE_DEVICE_SELECTION))
  if (selection.setFields.length > 1)
    errors.add(invalid(path, `{${selection.setFields.join(', ')}}`, ONE_DEVICE_SELECTION))
}

function membersOf(parent: Fields, name: string): [name: string, value: Fields][] {
  return Object.entries(fieldsAt(parent, name) ?? {}) as [string, Fields][]
}
