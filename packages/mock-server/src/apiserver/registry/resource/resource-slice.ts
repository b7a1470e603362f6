import type { KubeObject } from '@freshread/core'
import {
  duplicate,
  forbidden,
  invalid,
  required,
  tooLong,
  tooMany,
  utf8Length,
  type FieldError,
} from '@freshread/core/apiserver'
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
import { immutable } from '../validation/common.ts'
import { validateRequestPolicy } from './request-policy.ts'
import {
  validateBindingConditions,
  validateDeviceQualifiedName,
  validateDeviceTaint,
  validatePoolName,
  validateSet,
} from './device-claim.ts'
import { checked, declaredForm, isDNSLabel, isDNSSubdomain } from '../../../lib/validation/names.ts'
import { OrderedErrors } from '../validation/ordered-errors.ts'
import { validateNodeSelector } from '../validation/scheduling.ts'
import { validateDriverName } from '../validation/volume-sources.ts'
import { repetitions } from '../validation/repetitions.ts'

const MAX_DEVICES = 128
/** The same where devices have taints or share counters. */
const MAX_ADVANCED_DEVICES = 64
/** Attributes and capacities of one device. */
const MAX_MEMBERS = 32
const MAX_CONSUMPTIONS = 2
/** Counters of one set. */
const MAX_COUNTERS = 32
const MAX_TAINTS = 16
const MAX_COUNTER_SETS = 8
/** Bytes of an attribute's text. */
const MAX_TEXT = 64
/** What the value of an attribute may be. */
const VALUES = ['int', 'bool', 'string', 'version', 'ints', 'bools', 'strings', 'versions']
const ANY_VALUE = VALUES.map((name) => `\`${name}\``).join(', ')
const PRERELEASE = String.raw`(0|[1-9]\d*|\d*[a-zA-Z-][0-9a-zA-Z-]*)`
const SEMVER = new RegExp(
  String.raw`^(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)(-${PRERELEASE}(\.${PRERELEASE})*)?(\+[0-9a-zA-Z-]+(\.[0-9a-zA-Z-]+)*)?$`,
)
const ONE_PLACE = 'exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required'
const ONE_PLACE_OF_DEVICE =
  'exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when `perDeviceNodeSelection` is set to true in the ResourceSlice spec'
const NO_PLACE_OF_DEVICE =
  '`nodeName`, `nodeSelector` and `allNodes` can only be set if `perDeviceNodeSelection` is set to true in the ResourceSlice spec'

/** What a driver tells of its devices (`pkg/apis/resource/validation: ValidateResourceSlice`). */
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
  if (current !== undefined) errors.add(...validateSame(spec, fieldsAt(current, 'spec') ?? {}))
  const place = placeOf('spec', spec, 'must be either unset or set to a non-empty string')
  errors.add(...place.errors)
  const terms = listAt(fieldsAt(spec, 'nodeSelector'), 'nodeSelectorTerms')
  if (isSet(spec, 'nodeSelector') && terms.length !== 1) {
    const shown = internalValue('[]core.NodeSelectorTerm', terms)
    errors.add(invalid('spec.nodeSelector.nodeSelectorTerms', shown, 'must have exactly one node selector term'))
  }
  if (place.ways.length === 0) errors.add(required('spec', ONE_PLACE))
  if (place.ways.length > 1) {
    errors.add(invalid('spec', `{${place.ways.join(', ')}}`, `${ONE_PLACE}, but multiple fields are set`))
  }
  if (['devices', 'sharedCounters'].every((name) => isSet(spec, name) || context.givesEmpty(`spec.${name}`))) {
    errors.add(invalid('spec', '', 'only one of `sharedCounters` or `devices` is allowed'))
  }
  const devices = listAt(spec, 'devices')
  const names = devices.map((device) => stringAt(device, 'name'))
  const isAdvanced = devices.some((device) =>
    ['taints', 'consumesCounters'].some((name) => listAt(device, name).length > 0),
  )
  const most = isAdvanced ? MAX_ADVANCED_DEVICES : MAX_DEVICES
  if (devices.length > most) errors.add(tooMany('spec.devices', devices.length, most))
  else {
    const before = new Map(
      listAt(fieldsAt(current, 'spec'), 'devices').map((device) => [stringAt(device, 'name'), device]),
    )
    devices.forEach((device, i) => {
      const hasPlace = isTrueAt(spec, 'perDeviceNodeSelection')
      validateDevice(`spec.devices[${i}]`, device, before.get(names[i]!), hasPlace, errors)
    })
    const repeated = repetitions(names)
    names.forEach((name, i) => {
      if (repeated.has(i)) errors.add(duplicate(`spec.devices[${i}]`, name))
    })
  }
  const counters = listAt(spec, 'sharedCounters')
  validateSet('spec.sharedCounters', counters, MAX_COUNTER_SETS, 'name', errors, (at, set) =>
    validateCounters(at, set, 'name', errors),
  )
  return errors.all
}

/** Counters that devices share, or what one of them takes of these; `key` is the field that names the set. */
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
}

function validatePool(path: string, pool: Fields | undefined): FieldError[] {
  const [count, generation] = [int64At(pool, 'resourceSliceCount') ?? 0, int64At(pool, 'generation') ?? 0]
  const errors = validatePoolName(`${path}.name`, stringAt(pool, 'name'))
  if (count <= 0) errors.push(invalid(`${path}.resourceSliceCount`, count, 'must be greater than zero'))
  if (generation < 0) errors.push(invalid(`${path}.generation`, generation, 'must be greater than or equal to zero'))
  return errors
}

function validateSame(spec: Fields, before: Fields): FieldError[] {
  const pool = (of: Fields): string => stringAt(fieldsAt(of, 'pool'), 'name')
  return [
    ...immutable('spec.pool.name', pool(spec), pool(before)),
    ...['driver', 'nodeName'].flatMap((name) => immutable(`spec.${name}`, spec[name], before[name])),
  ]
}

interface Place {
  /** The fields that say where, as errors name them. */
  readonly ways: readonly string[]
  readonly errors: readonly FieldError[]
}

/** Where the devices of a slice are, or one of them. */
function placeOf(path: string, of: Fields, whenEmpty: string): Place {
  const [ways, errors]: [string[], FieldError[]] = [[], []]
  const node = stringAt(of, 'nodeName')
  if (node !== '') {
    ways.push('`nodeName`')
    errors.push(...checked(`${path}.nodeName`, node, isDNSSubdomain))
  } else if (isSet(of, 'nodeName')) errors.push(invalid(`${path}.nodeName`, '', whenEmpty))
  const selector = fieldsAt(of, 'nodeSelector')
  if (selector !== undefined) {
    ways.push('`nodeSelector`')
    errors.push(...validateNodeSelector(`${path}.nodeSelector`, selector))
  }
  for (const name of ['allNodes', 'perDeviceNodeSelection']) {
    if (isTrueAt(of, name)) ways.push(`\`${name}\``)
    else if (isSet(of, name)) errors.push(invalid(`${path}.${name}`, false, 'must be either unset or set to true'))
  }
  return { ways, errors }
}

/** Capacities and taints that the device had already are let be. */
function validateDevice(
  path: string,
  device: Fields,
  before: Fields | undefined,
  hasPlace: boolean,
  errors: OrderedErrors,
): void {
  errors.add(...checked(`${path}.name`, stringAt(device, 'name'), isDNSLabel))
  const [attributes, capacities] = [membersOf(device, 'attributes'), membersOf(device, 'capacity')]
  const count = attributes.length + capacities.length
  if (count > MAX_MEMBERS) {
    errors.add(invalid(path, count, `the total number of attributes and capacities must not exceed ${MAX_MEMBERS}`))
  }
  for (const [name, attribute] of attributes) {
    errors.add(...validateDeviceQualifiedName(`${path}.attributes`, name))
    validateAttribute(`${path}.attributes[${name}]`, attribute, errors)
  }
  if (before === undefined || !semanticEqual(before['capacity'], device['capacity'])) {
    for (const [name, capacity] of capacities) {
      errors.add(...validateDeviceQualifiedName(`${path}.capacity`, name))
      errors.add(
        ...validateCapacity(`${path}.capacity[${name}]`, capacity, isTrueAt(device, 'allowMultipleAllocations')),
      )
    }
  }
  const taints = listAt(device, 'taints')
  if (before === undefined || !semanticEqual(before['taints'], taints)) {
    if (taints.length > MAX_TAINTS) errors.add(tooMany(`${path}.taints`, taints.length, MAX_TAINTS))
    else taints.forEach((taint, i) => validateDeviceTaint(`${path}.taints[${i}]`, taint, errors))
  }
  const consumed = listAt(device, 'consumesCounters')
  validateSet(`${path}.consumesCounters`, consumed, MAX_CONSUMPTIONS, 'counterSet', errors, (at, consumption) =>
    validateCounters(at, consumption, 'counterSet', errors),
  )
  validatePlace(path, device, hasPlace, errors)
  validateBindingConditions(path, device, errors)
}

/** Only capacity that several requests share has rules on how much they get. */
function validateCapacity(path: string, capacity: Fields, isShared: boolean): FieldError[] {
  const policy = fieldsAt(capacity, 'requestPolicy')
  if (policy === undefined) return []
  if (!isShared) return [forbidden(`${path}.requestPolicy`, 'allowMultipleAllocations must be true')]
  return validateRequestPolicy(`${path}.requestPolicy`, Quantity.parse(stringAt(capacity, 'value')), policy)
}

function validatePlace(path: string, device: Fields, hasPlace: boolean, errors: OrderedErrors): void {
  if (!hasPlace) {
    const said = ['nodeName', 'nodeSelector', 'allNodes'].some((name) => isSet(device, name))
    if (said) errors.add(invalid(path, null, NO_PLACE_OF_DEVICE))
    return
  }
  const place = placeOf(path, device, 'must not be empty')
  errors.add(...place.errors)
  if (place.ways.length === 0) errors.add(required(path, ONE_PLACE_OF_DEVICE))
  if (place.ways.length > 1) errors.add(invalid(path, `{${place.ways.join(', ')}}`, ONE_PLACE_OF_DEVICE))
}

function membersOf(parent: Fields, name: string): [name: string, value: Fields][] {
  return Object.entries(fieldsAt(parent, name) ?? {}) as [string, Fields][]
}

function validateAttribute(path: string, attribute: Fields, errors: OrderedErrors): void {
  const [text, version] = [stringAt(attribute, 'string'), stringAt(attribute, 'version')]
  if (utf8Length(text) > MAX_TEXT) errors.add(tooLong(`${path}.string`, MAX_TEXT))
  if (isSet(attribute, 'version') && !SEMVER.test(version)) {
    errors.add(invalid(`${path}.version`, version, 'must be a string compatible with semver.org spec 2.0.0'))
  }
  if (utf8Length(version) > MAX_TEXT) errors.add(tooLong(`${path}.version`, MAX_TEXT))
  const given = VALUES.filter((name) => isSet(attribute, name))
  if (given.length === 0) errors.declared(invalid(path, '', `must specify one of: ${ANY_VALUE}`))
  if (given.length > 1) {
    errors.declared(invalid(path, `{${given.join(', ')}}`, `must specify exactly one of: ${ANY_VALUE}`))
  }
}
