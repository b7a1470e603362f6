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
import { fieldsAt, isSet, listAt, semanticEqual, stringAt, stringsAt, type Fields } from '../../resources/fields.ts'
import { validateConditions } from '../validation/conditions.ts'
import { validateInterfaceAddress } from '../../../lib/validation/ip.ts'
import { checked, declaredForm, isDNSLabel, isDNSSubdomain } from '../../../lib/validation/names.ts'
import { OrderedErrors } from '../validation/ordered-errors.ts'
import { repetitions } from '../validation/repetitions.ts'
import { validateNodeSelector } from '../validation/scheduling.ts'
import { declaredDriverName, validateDriverName } from '../validation/volume-sources.ts'
import { statusOf } from '../common.ts'
import {
  namesOfRequests,
  validateBindingConditions,
  validateDeviceConfiguration,
  validateItems,
  validateParameters,
  validatePoolName,
  validateReference,
  validateReferences,
  validateToleration,
} from './device-claim.ts'

/*
 * What the scheduler and drivers say of a claim (`pkg/apis/resource/validation: ValidateResourceClaimStatusUpdate`).
 */

const MAX_RESERVATIONS = 256
const MAX_RESULTS = 32
/** Those of the classes and of the claim. */
const MAX_CONFIGURATIONS = 64
const MAX_CONDITIONS = 8
const MAX_ADDRESSES = 16
const SOURCES = ['FromClaim', 'FromClass']
const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/

/** Checks a claim's new status. */
export function validateClaimStatus(claim: KubeObject, current: KubeObject): FieldError[] {
  const [status, before] = [statusOf(claim), statusOf(current)]
  const allocation = fieldsAt(status, 'allocation')
  const errors = new OrderedErrors()
  const ofAllocation = validateChangedAllocation(claim, allocation, fieldsAt(before, 'allocation'))
  errors.declared(...ofAllocation.filter((error) => error.declared))

  const reserved = listAt(status, 'reservedFor')
  const path = 'status.reservedFor'
  declareUnique(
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
  declareUnique('status.devices', devices, devices.map(deviceId), Infinity, errors)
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

/** Takes out what is said of devices that the claim had and has no longer (`dropDeallocatedStatusDevices`). */
export function dropDeallocatedDevices(status: Fields, before: Fields): void {
  const results = (of: Fields): string[] =>
    listAt(fieldsAt(fieldsAt(of, 'allocation'), 'devices'), 'results').map(deviceId)
  const kept = new Set(results(status))
  const gone = new Set(results(before).filter((id) => !kept.has(id)))
  const devices = listAt(status, 'devices').filter((device) => !gone.has(deviceId(device)))
  if (devices.length > 0) status['devices'] = devices
  else delete status['devices']
}

/** What tells a device, or the share of one, from all others. */
export function deviceId(device: Fields): string {
  return JSON.stringify(['driver', 'pool', 'device', 'shareID'].map((name) => stringAt(device, name)))
}

function hasNewItems(items: readonly Fields[], before: readonly Fields[]): boolean {
  return items.some((item) => !before.some((old) => semanticEqual(item, old)))
}

/** Unique keys are declared by a list's type, and asked before its items are. */
function declareUnique(
  path: string,
  items: readonly Fields[],
  keys: readonly string[],
  most: number,
  errors: OrderedErrors,
): void {
  if (items.length > most) return
  const repeated = repetitions(keys)
  items.forEach((item, i) => {
    if (repeated.has(i)) errors.declared(duplicate(`${path}[${i}]`, item))
  })
}

/** An allocation is made and taken back as a whole, and looked at when it is new. */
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

/** One device that a request has been given. */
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
  declareShare(path, result, errors)
}

function declareShare(path: string, of: Fields, errors: OrderedErrors): void {
  const share = stringAt(of, 'shareID')
  if (isSet(of, 'shareID') && !UUID.test(share)) {
    errors.declared(invalid(`${path}.shareID`, share, 'must be a lowercase UUID in 8-4-4-4-12 format'))
  }
}

/** Names of pools as types declare them. */
function declaredPoolName(path: string, name: string): FieldError[] {
  if (name === '') return [required(path, '')]
  const errors = utf8Length(name) > 253 ? [tooLong(path, 253)] : []
  name.split('/').forEach((part, i) => {
    if (part === '') errors.push(invalid(path, name, `segment ${i}: must not be empty`))
    else errors.push(...declaredForm(path, part, isDNSSubdomain, `segment ${i}: `))
  })
  return errors
}

/** What a driver says of a device that the claim has. */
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
  declareShare(path, device, errors)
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
  const declareLength = (name: string, most: number): void => {
    if (utf8Length(stringAt(network, name)) > most) errors.declared(tooLong(`${path}.${name}`, most))
  }
  declareLength('interfaceName', 256)
  const addresses = stringsAt(network, 'ips')
  if (addresses.length > MAX_ADDRESSES) {
    errors.declared(tooMany(`${path}.ips`, addresses.length, MAX_ADDRESSES))
  } else {
    const repeated = repetitions(addresses)
    addresses.forEach((address, i) => {
      errors.add(...validateInterfaceAddress(`${path}.ips[${i}]`, address))
      if (repeated.has(i)) errors.declared(duplicate(`${path}.ips[${i}]`, address))
    })
  }
  declareLength('hardwareAddress', 128)
}
