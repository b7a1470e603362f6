import type { KubeObject } from '@freshread/core'
import {
  duplicate,
  forbidden,
  goQuote,
  invalid,
  notSupported,
  PrintedValue,
  required,
  tooLong,
  tooMany,
  utf8Length,
  type FieldError,
} from '@freshread/core/apiserver'
import {
  fieldsAt,
  isSet,
  listAt,
  mapAt,
  semanticEqual,
  stringAt,
  stringsAt,
  type Fields,
} from '../../resources/fields.ts'
import { validateConditions } from '../validation/conditions.ts'
import { validateInterfaceAddress } from '../../../lib/validation/ip.ts'
import { checked, declaredForm, isDNSLabel, isDNSSubdomain } from '../../../lib/validation/names.ts'
import { OrderedErrors } from '../validation/ordered-errors.ts'
import { duplicateIndexes } from '../validation/duplicate-indexes.ts'
import { validateNodeSelector } from '../validation/scheduling.ts'
import { declaredDriverName, validateDriverName } from '../validation/volume-sources.ts'
import { statusOf } from '../common.ts'
import {
  namesOfRequests,
  validateBindingConditions,
  validateCapacities,
  validateDeviceConfiguration,
  validateItems,
  validateParameters,
  validatePoolName,
  validateReference,
  validateReferences,
  validateSkippedOperations,
  validateToleration,
} from './device-claim.ts'

/*
 * Validates the status of a ResourceClaim, which the scheduler and the drivers write
 * (`pkg/apis/resource/validation: ValidateResourceClaimStatusUpdate`).
 */

const MAX_RESERVATIONS = 256
const MAX_RESULTS = 32
/** The maximum number of configurations in an allocation, counting those from the claim and from its DeviceClasses. */
const MAX_CONFIGURATIONS = 64
const MAX_CONDITIONS = 8
const MAX_ADDRESSES = 16
const SOURCES = ['FromClaim', 'FromClass']
const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/

export function validateClaimStatus(claim: KubeObject, current: KubeObject): FieldError[] {
  const [status, before] = [statusOf(claim), statusOf(current)]
  const allocation = fieldsAt(status, 'allocation')
  const errors = new OrderedErrors()
  const ofAllocation = validateChangedAllocation(claim, allocation, fieldsAt(before, 'allocation'))
  errors.declared(...ofAllocation.filter((error) => error.declared))

  const reserved = listAt(status, 'reservedFor')
  const path = 'status.reservedFor'
  validateUniqueKeys(
    path,
    reserved,
    reserved.map((consumer) => stringAt(consumer, 'uid')),
    MAX_RESERVATIONS,
    errors,
  )
  validateItems(path, reserved, MAX_RESERVATIONS, errors, (at, consumer) => {
    for (const name of ['resource', 'name', 'uid']) {
      if (stringAt(consumer, name) === '') errors.add(required(`${at}.${name}`, ''))
    }
  })

  const allocated = new Set(listAt(fieldsAt(allocation, 'devices'), 'results').map(deviceId))
  const devices = listAt(status, 'devices')
  validateUniqueKeys('status.devices', devices, devices.map(deviceId), Infinity, errors)
  devices.forEach((device, i) => validateDeviceStatus(`status.devices[${i}]`, device, allocated, errors))

  if (reserved.length > 0) {
    if (allocation === undefined) errors.add(forbidden(path, 'may not be specified when `allocated` is not set'))
    else if (claim.metadata.deletionTimestamp != null && hasNewItems(reserved, listAt(before, 'reservedFor'))) {
      const text = 'new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set'
      errors.add(forbidden(path, text))
    }
  }
  errors.add(...ofAllocation.filter((error) => !error.declared))
  return errors.all
}

/** Removes the `status.devices` entries of devices that are no longer allocated (`dropDeallocatedStatusDevices`). */
export function dropDeallocatedDevices(status: Fields, before: Fields): void {
  const results = (of: Fields): string[] =>
    listAt(fieldsAt(fieldsAt(of, 'allocation'), 'devices'), 'results').map(deviceId)
  const kept = new Set(results(status))
  const gone = new Set(results(before).filter((id) => !kept.has(id)))
  const devices = listAt(status, 'devices').filter((device) => !gone.has(deviceId(device)))
  if (devices.length > 0) status['devices'] = devices
  else delete status['devices']
}

/** A unique key for a device, or for one share of a device. */
export function deviceId(device: Fields): string {
  return JSON.stringify(['driver', 'pool', 'device', 'shareID'].map((name) => stringAt(device, name)))
}

function hasNewItems(items: readonly Fields[], before: readonly Fields[]): boolean {
  return items.some((item) => !before.some((old) => semanticEqual(item, old)))
}

/**
 * Adds a declarative validation error for each list item whose key repeats an earlier one. Call it before validating the
 * individual items, to match the order of upstream's errors.
 */
function validateUniqueKeys(
  path: string,
  items: readonly Fields[],
  keys: readonly string[],
  most: number,
  errors: OrderedErrors,
): void {
  if (items.length > most) return
  const repeated = duplicateIndexes(keys)
  items.forEach((item, i) => {
    if (repeated.has(i)) errors.declared(duplicate(`${path}[${i}]`, item))
  })
}

/** Validates a change to `status.allocation`. An existing allocation may be cleared but not modified. */
function validateChangedAllocation(
  claim: KubeObject,
  allocation: Fields | undefined,
  before: Fields | undefined,
): FieldError[] {
  const errors = new OrderedErrors()
  const path = 'status.allocation'
  if (allocation === undefined) return []
  if (before !== undefined) {
    if (!semanticEqual(allocation, before)) errors.declared(invalid(path, null, 'field cannot be modified once set'))
    return errors.all
  }
  const names = namesOfRequests(fieldsAt(fieldsAt(claim, 'spec'), 'devices'))
  const devices = fieldsAt(allocation, 'devices')
  validateItems(`${path}.devices.results`, listAt(devices, 'results'), MAX_RESULTS, errors, (at, result) =>
    validateResult(at, result, names, errors),
  )
  validateItems(`${path}.devices.config`, listAt(devices, 'config'), MAX_CONFIGURATIONS, errors, (at, config) => {
    const source = stringAt(config, 'source')
    if (source === '') errors.declared(required(`${at}.source`, ''))
    else if (!SOURCES.includes(source)) errors.declared(notSupported(`${at}.source`, source, SOURCES))
    validateReferences(`${at}.requests`, stringsAt(config, 'requests'), names, errors)
    validateDeviceConfiguration(at, config, errors)
  })
  const selector = fieldsAt(allocation, 'nodeSelector')
  if (selector !== undefined) errors.add(...validateNodeSelector(`${path}.nodeSelector`, selector))
  return errors.all
}

/** Validates one allocated device. */
function validateResult(path: string, result: Fields, names: ReadonlySet<string>, errors: OrderedErrors): void {
  validateReference(`${path}.request`, stringAt(result, 'request'), names, errors)
  errors.declared(
    ...declaredDriverName(`${path}.driver`, stringAt(result, 'driver')),
    ...declaredPoolName(`${path}.pool`, stringAt(result, 'pool')),
  )
  errors.add(...checked(`${path}.device`, stringAt(result, 'device'), isDNSLabel))
  const tolerations = new OrderedErrors()
  listAt(result, 'tolerations').forEach((each, i) => validateToleration(`${path}.tolerations[${i}]`, each, tolerations))
  errors.declared(...tolerations.all.filter((error) => error.declared))
  validateBindingConditions(path, result, errors)
  errors.add(...tolerations.all.filter((error) => !error.declared))
  validateShareID(path, result, errors)
  validateCapacities(`${path}.consumedCapacity`, mapAt(result, 'consumedCapacity'), errors)
  validateSkippedOperations(path, result, errors)
}

function validateShareID(path: string, of: Fields, errors: OrderedErrors): void {
  const share = stringAt(of, 'shareID')
  if (isSet(of, 'shareID') && !UUID.test(share)) {
    errors.declared(invalid(`${path}.shareID`, share, 'must be a lowercase UUID in 8-4-4-4-12 format'))
  }
}

/** Validates a pool name, with the error messages of upstream's declarative validation. */
function declaredPoolName(path: string, name: string): FieldError[] {
  if (name === '') return [required(path, '')]
  const errors = utf8Length(name) > 253 ? [tooLong(path, 253)] : []
  name.split('/').forEach((part, i) => {
    if (part === '') errors.push(invalid(path, name, `segment ${i}: must not be empty`))
    else errors.push(...declaredForm(path, part, isDNSSubdomain, `segment ${i}: `))
  })
  return errors
}

/** Validates one entry of `status.devices`. */
function validateDeviceStatus(
  path: string,
  device: Fields,
  allocated: ReadonlySet<string>,
  errors: OrderedErrors,
): void {
  errors.add(
    ...validateDriverName(`${path}.driver`, stringAt(device, 'driver')),
    ...validatePoolName(`${path}.pool`, stringAt(device, 'pool')),
    ...checked(`${path}.device`, stringAt(device, 'device'), isDNSLabel),
  )
  validateShareID(path, device, errors)
  if (!allocated.has(deviceId(device))) {
    const fields = { Driver: 'driver', Pool: 'pool', Device: 'device', ShareID: 'shareID' }
    const shown = Object.entries(fields).map(([name, field]) => `${goQuote(name)}:${goQuote(stringAt(device, field))}`)
    errors.add(invalid(path, new PrintedValue(`{${shown.join(',')}}`), 'must be an allocated device in the claim'))
  }
  const conditions = listAt(device, 'conditions')
  if (conditions.length > MAX_CONDITIONS) {
    errors.add(tooMany(`${path}.conditions`, conditions.length, MAX_CONDITIONS))
  }
  errors.add(...validateConditions(`${path}.conditions`, device))
  if (isSet(device, 'data')) errors.add(...validateParameters(`${path}.data`, device['data']))
  const network = fieldsAt(device, 'networkData')
  if (network !== undefined) validateNetworkData(`${path}.networkData`, network, errors)
}

function validateNetworkData(path: string, network: Fields, errors: OrderedErrors): void {
  const validateLength = (name: string, most: number): void => {
    if (utf8Length(stringAt(network, name)) > most) errors.declared(tooLong(`${path}.${name}`, most))
  }
  validateLength('interfaceName', 256)
  const addresses = stringsAt(network, 'ips')
  if (addresses.length > MAX_ADDRESSES) {
    errors.declared(tooMany(`${path}.ips`, addresses.length, MAX_ADDRESSES))
  } else {
    const repeated = duplicateIndexes(addresses)
    addresses.forEach((address, i) => {
      errors.add(...validateInterfaceAddress(`${path}.ips[${i}]`, address))
      if (repeated.has(i)) errors.declared(duplicate(`${path}.ips[${i}]`, address))
    })
  }
  validateLength('hardwareAddress', 128)
}
