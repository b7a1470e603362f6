import {
  duplicate,
  invalid,
  isLabelValue,
  notSupported,
  required,
  stringifyJSON,
  tooLong,
  tooMany,
  utf8Length,
  type FieldError,
} from '@freshread/core/apiserver'
import { validateSelectorExpression } from './device-selector.ts'
import { fieldsAt, int64At, isSet, listAt, mapAt, stringAt, stringsAt, type Fields } from '../../resources/fields.ts'
import {
  checked,
  declaredForm,
  isCIdentifier,
  isDNSLabel,
  isDNSSubdomain,
  qualifiedName,
} from '../../../lib/validation/names.ts'
import { OrderedErrors } from '../validation/ordered-errors.ts'
import { declaredDriverName, validateDriverName } from '../validation/volume-sources.ts'
import { duplicateIndexes } from '../validation/duplicate-indexes.ts'
import { nonNegativeQuantity } from '../validation/common.ts'

/*
 * Validates the device requests, selectors and configurations of ResourceClaims and DeviceClasses
 * (`pkg/apis/resource/validation`).
 */

/** The maximum length of each list of requests, constraints, configurations or selectors. */
const MAX_ITEMS = 32
const MAX_ALTERNATIVES = 8
const MAX_EXPRESSION = 10 * 1024
const MAX_PARAMETERS = 10 * 1024
const MAX_BINDING_CONDITIONS = 4
const MODES = ['All', 'ExactCount']
const NODE_OPERATIONS = ['*', 'NodePrepareResources', 'NodeUnprepareResources']
const EFFECTS = ['NoExecute', 'NoSchedule', 'None']
const REFERENCE =
  "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'"

type Validate = (path: string, item: Fields, errors: OrderedErrors) => void

/** Validates each item of a list. If the list is too long, reports only that error and skips the items. */
export function validateItems(
  path: string,
  items: readonly Fields[],
  most: number,
  errors: OrderedErrors,
  validate: Validate,
): void {
  if (items.length > most) errors.declared(tooMany(path, items.length, most))
  else items.forEach((item, i) => validate(`${path}[${i}]`, item, errors))
}

/** Like `validateItems`, but also rejects items with the same value in the field `key`. */
export function validateSet(
  path: string,
  items: readonly Fields[],
  most: number,
  key: string,
  errors: OrderedErrors,
  validate: Validate,
): void {
  if (items.length <= most) {
    const keys = items.map((item) => stringAt(item, key))
    const repeated = duplicateIndexes(keys)
    items.forEach((item, i) => {
      if (repeated.has(i)) errors.declared(duplicate(`${path}[${i}]`, item))
    })
  }
  validateItems(path, items, most, errors, validate)
}

/** Validates a claim's `spec.devices`. */
export function validateDeviceClaim(path: string, devices: Fields | undefined): FieldError[] {
  const errors = new OrderedErrors()
  const requests = listAt(devices, 'requests')
  const names = namesOfRequests(devices)
  validateSet(`${path}.requests`, requests, MAX_ITEMS, 'name', errors, validateRequest)
  validateItems(`${path}.constraints`, listAt(devices, 'constraints'), MAX_ITEMS, errors, (at, constraint) => {
    validateReferences(`${at}.requests`, stringsAt(constraint, 'requests'), names, errors)
    const attribute = ['matchAttribute', 'distinctAttribute'].find((name) => isSet(constraint, name))
    if (attribute !== undefined) {
      errors.declared(...validateAttributeName(`${at}.${attribute}`, stringAt(constraint, attribute)))
    } else {
      const text = 'exactly one of "matchAttribute" or "distinctAttribute" is required, but multiple fields are set'
      errors.add(required(at, text))
    }
  })
  const configs = listAt(devices, 'config')
  configs.forEach((config, i) =>
    validateReferences(`${path}.config[${i}].requests`, stringsAt(config, 'requests'), names, errors),
  )
  validateDeviceConfigs(`${path}.config`, configs, errors)
  return errors.all
}

/** Returns the valid references to a claim's requests: `request` and `request/subrequest`. */
export function namesOfRequests(devices: Fields | undefined): ReadonlySet<string> {
  return new Set(
    listAt(devices, 'requests').flatMap((request) => {
      const name = stringAt(request, 'name')
      return [name, ...listAt(request, 'firstAvailable').map((each) => `${name}/${stringAt(each, 'name')}`)]
    }),
  )
}

function validateRequest(path: string, request: Fields, errors: OrderedErrors): void {
  errors.add(...checked(`${path}.name`, stringAt(request, 'name'), isDNSLabel))
  const exactly = fieldsAt(request, 'exactly')
  const alternatives = listAt(request, 'firstAvailable')
  const one = 'exactly one of `exactly` or `firstAvailable` is required'
  if (exactly === undefined && alternatives.length === 0) errors.add(required(path, one))
  else if (exactly !== undefined && alternatives.length > 0) {
    errors.add(invalid(path, null, `${one}, but multiple fields are set`))
    // After this error, upstream skips its handwritten checks but still runs the declarative checks on each subrequest.
    alternatives.forEach((each, i) => errors.declared(...declaredRequestErrors(`${path}.firstAvailable[${i}]`, each)))
  } else if (exactly !== undefined) validateRequestFields(`${path}.exactly`, exactly, errors)
  else {
    validateSet(`${path}.firstAvailable`, alternatives, MAX_ALTERNATIVES, 'name', errors, (at, alternative) => {
      errors.add(...checked(`${at}.name`, stringAt(alternative, 'name'), isDNSLabel))
      validateRequestFields(at, alternative, errors)
    })
  }
}

function declaredRequestErrors(path: string, request: Fields): FieldError[] {
  const [name, mode] = [stringAt(request, 'deviceClassName'), stringAt(request, 'allocationMode')]
  const at = `${path}.deviceClassName`
  return [
    ...(name === '' ? [required(at, '')] : declaredForm(at, name, isDNSSubdomain)),
    ...(MODES.includes(mode) ? [] : [notSupported(`${path}.allocationMode`, mode, MODES)]),
  ]
}

function validateRequestFields(path: string, request: Fields, errors: OrderedErrors): void {
  errors.declared(...declaredRequestErrors(path, request))
  validateDeviceSelectors(`${path}.selectors`, listAt(request, 'selectors'), errors)
  const mode = stringAt(request, 'allocationMode')
  const count = int64At(request, 'count') ?? 0
  if (mode === 'All' && count !== 0) {
    errors.add(invalid(`${path}.count`, count, "must not be specified when allocationMode is 'All'"))
  } else if (mode === 'ExactCount' && count <= 0) {
    errors.add(invalid(`${path}.count`, count, 'must be greater than zero'))
  }
  listAt(request, 'tolerations').forEach((each, i) => validateToleration(`${path}.tolerations[${i}]`, each, errors))
  validateCapacities(`${path}.capacity.requests`, mapAt(fieldsAt(request, 'capacity'), 'requests'), errors)
}

/** Validates the capacities that a request asks for or that an allocation consumes. */
export function validateCapacities(
  path: string,
  amounts: Readonly<Record<string, string>>,
  errors: OrderedErrors,
): void {
  const entries = Object.entries(amounts)
  errors.add(...entries.flatMap(([name]) => validateDeviceQualifiedName(path, name)))
  if (entries.length > MAX_ITEMS) errors.declared(tooMany(path, entries.length, MAX_ITEMS))
  else errors.declared(...entries.flatMap(([name, amount]) => nonNegativeQuantity(`${path}[${name}]`, amount)))
}

/** Validates the `skipNodeOperations` of a ResourceSlice or an allocation result. */
export function validateSkippedOperations(parent: string, of: Fields, errors: OrderedErrors): void {
  const path = `${parent}.skipNodeOperations`
  const skipped = stringsAt(of, 'skipNodeOperations')
  if (skipped.includes('NodePrepareResources') && !skipped.includes('NodeUnprepareResources') && !skipped.includes('*'))
    errors.add(
      invalid(path, skipped, 'NodePrepareResources cannot be skipped unless NodeUnprepareResources is also skipped'),
    )
  errors.declared(...[...duplicateIndexes(skipped)].map((i) => duplicate(`${path}[${i}]`, skipped[i])))
  errors.declared(
    ...skipped.flatMap((one, i) =>
      NODE_OPERATIONS.includes(one) ? [] : [notSupported(`${path}[${i}]`, one, NODE_OPERATIONS)],
    ),
  )
}

/** Validates a device request's toleration. */
export function validateToleration(path: string, toleration: Fields, errors: OrderedErrors): void {
  const [key, operator, value, effect] = ['key', 'operator', 'value', 'effect'].map((name) =>
    stringAt(toleration, name),
  )
  if (key !== '') errors.declared(...qualifiedName(`${path}.key`, key!))
  if (operator === 'Exists') {
    if (value !== '') errors.add(invalid(`${path}.value`, value, 'must be empty for operator `Exists`'))
  } else if (operator === 'Equal') errors.add(...checked(`${path}.value`, value!, isLabelValue))
  else errors.declared(notSupported(`${path}.operator`, operator, ['Equal', 'Exists']))
  if (effect !== '') errors.declared(...validateEffect(`${path}.effect`, effect!))
}

/** Validates a device taint. Device taints and node taints allow different values of `effect`. */
export function validateDeviceTaint(path: string, taint: Fields | undefined, errors: OrderedErrors): void {
  errors.add(
    ...qualifiedName(`${path}.key`, stringAt(taint, 'key')),
    ...checked(`${path}.value`, stringAt(taint, 'value'), isLabelValue),
  )
  errors.declared(...validateEffect(`${path}.effect`, stringAt(taint, 'effect')))
}

function validateEffect(path: string, effect: string): FieldError[] {
  if (effect === '') return [required(path, '')]
  return EFFECTS.includes(effect) ? [] : [notSupported(path, effect, EFFECTS)]
}

/** Validates a list of references to a claim's requests. */
export function validateReferences(
  path: string,
  references: readonly string[],
  names: ReadonlySet<string>,
  errors: OrderedErrors,
): void {
  const repeated = duplicateIndexes(references)
  references.forEach((reference, i) => {
    const at = `${path}[${i}]`
    validateReference(at, reference, names, errors)
    if (repeated.has(i)) errors.declared(duplicate(at, reference))
  })
}

/** Validates one reference to a claim's request or subrequest. */
export function validateReference(
  path: string,
  reference: string,
  names: ReadonlySet<string>,
  errors: OrderedErrors,
): void {
  const segments = reference.split('/')
  if (segments.length <= 2) errors.add(...segments.flatMap((segment) => checked(path, segment, isDNSLabel)))
  if (!names.has(reference)) errors.add(invalid(path, reference, REFERENCE))
}

/** Validates a device's `bindingConditions` and `bindingFailureConditions`. */
export function validateBindingConditions(path: string, of: Fields, errors: OrderedErrors): void {
  const lists = ['bindingConditions', 'bindingFailureConditions'].map((name) => stringsAt(of, name))
  const paths = [`${path}.bindingConditions`, `${path}.bindingFailureConditions`]
  lists.forEach((list, i) => {
    if (list.length > MAX_BINDING_CONDITIONS) {
      errors.declared(tooMany(paths[i]!, list.length, MAX_BINDING_CONDITIONS))
    } else errors.add(...list.flatMap((name, at) => qualifiedName(`${paths[i]}[${at}]`, name)))
  })
  const [conditions, failures] = lists as [readonly string[], readonly string[]]
  lists.forEach((list, i) => {
    const repeated = duplicateIndexes(list)
    list.forEach((name, at) => {
      if (repeated.has(at)) errors.add(duplicate(`${paths[i]}[${at}]`, name))
      if (i === 0 || !conditions.includes(name)) return
      errors.add(
        invalid(`${paths[i]}[${at}]`, name, 'bindingFailureConditions must not overlap with bindingConditions'),
      )
    })
  })
  if ((conditions.length === 0) === (failures.length === 0)) return
  const [missing, given] = conditions.length === 0 ? [0, 1] : [1, 0]
  const [needed, used] = [missing, given].map((i) => ['bindingConditions', 'bindingFailureConditions'][i])
  errors.add(invalid(paths[missing]!, null, `${needed} are required to use ${used}`))
}

/** Validates a list of CEL device selectors. */
export function validateDeviceSelectors(path: string, selectors: readonly Fields[], errors: OrderedErrors): void {
  validateItems(path, selectors, MAX_ITEMS, errors, (at, selector) => {
    const cel = fieldsAt(selector, 'cel')
    if (cel === undefined) errors.add(required(`${at}.cel`, ''))
    else if (utf8Length(stringAt(cel, 'expression')) > MAX_EXPRESSION) {
      errors.add(tooLong(`${at}.cel.expression`, MAX_EXPRESSION))
    } else errors.add(...validateSelectorExpression(`${at}.cel.expression`, stringAt(cel, 'expression')))
  })
}

/** Validates a list of opaque driver configurations. */
export function validateDeviceConfigs(path: string, configs: readonly Fields[], errors: OrderedErrors): void {
  validateItems(path, configs, MAX_ITEMS, errors, (at, config) => validateDeviceConfiguration(at, config, errors))
}

export function validateDeviceConfiguration(path: string, config: Fields, errors: OrderedErrors): void {
  const opaque = fieldsAt(config, 'opaque')
  if (opaque === undefined) return errors.add(required(`${path}.opaque`, ''))
  errors.declared(...declaredDriverName(`${path}.opaque.driver`, stringAt(opaque, 'driver')))
  errors.add(...validateParameters(`${path}.opaque.parameters`, opaque['parameters']))
}

/** Validates opaque driver data, which must be a JSON object of limited size. */
export function validateParameters(path: string, parameters: unknown): FieldError[] {
  if (parameters === undefined || parameters === null) return [required(path, '')]
  if (utf8Length(stringifyJSON(parameters)) > MAX_PARAMETERS) return [tooLong(path, MAX_PARAMETERS)]
  if (typeof parameters === 'object' && !Array.isArray(parameters)) return []
  return [invalid(path, '<value omitted>', 'must be a valid JSON object')]
}

/** Validates a pool name, which must consist of DNS subdomains separated by slashes. */
export function validatePoolName(path: string, name: string): FieldError[] {
  if (name === '') return [required(path, '')]
  const errors = utf8Length(name) > 253 ? [tooLong(path, 253)] : []
  return [...errors, ...name.split('/').flatMap((part) => checked(path, part, isDNSSubdomain))]
}

/** Validates the name of a device attribute or capacity. The domain prefix is optional. */
export function validateDeviceQualifiedName(path: string, name: string): FieldError[] {
  const parts = name.split('/')
  if (parts.length > 2) return [invalid(path, name, 'must not contain more than one slash')]
  const id = parts.at(-1)!
  const errors: FieldError[] = []
  if (parts.length === 2) {
    if (parts[0] === '') errors.push(invalid(path, '', 'the domain must not be empty'))
    else errors.push(...validateDriverName(path, parts[0]!))
    if (id === '') return [...errors, invalid(path, '', 'the name must not be empty')]
  }
  if (utf8Length(id) > 32) errors.push(tooLong(path, 32))
  return [...errors, ...checked(path, id, isCIdentifier)]
}

function validateAttributeName(path: string, name: string): FieldError[] {
  const errors = validateDeviceQualifiedName(path, name)
  if (name.includes('/')) return errors
  return [...errors, invalid(path, name, 'a fully qualified name must be a domain and a name separated by a slash')]
}
