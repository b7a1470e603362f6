import {
  duplicate,
  forbidden,
  invalid,
  notSupported,
  required,
  tooLong,
  utf8Length,
  type FieldError,
} from '@freshread/core/apiserver'
import { Quantity } from '../../../lib/go/quantity.ts'
import { fieldsAt, int64At, isSet, listAt, mapAt, stringAt, type Fields } from '../../resources/fields.ts'
import { checked, inclusiveRange, isDNSLabel, isDNSSubdomain, isUnixId } from '../../../lib/validation/names.ts'
import { duplicateIndexes } from '../validation/duplicate-indexes.ts'

/*
 * Validates the resource claims, allocated devices and container users in a pod's status
 * (`pkg/apis/core/validation: ValidatePodStatusUpdate`).
 */

const MAX_UID = 2 ** 32 - 1
const MAX_HEALTH_MESSAGE = 1024
const HEALTHS = ['Healthy', 'Unhealthy', 'Unknown']
const CLAIM = 'claim:'
const NO_CLAIM =
  "must match one of the container's resource claims as 'claim:<claimName>/<requestName>' when container.resources.claims[*].request is set or 'claim:<claimName>' when it is empty"

/** Validates `status.resourceClaimStatuses`. */
export function validateClaimStatuses(status: Fields, spec: Fields): FieldError[] {
  const claims = listAt(status, 'resourceClaimStatuses')
  const names = claims.map((claim) => stringAt(claim, 'name'))
  const known = new Set(listAt(spec, 'resourceClaims').map((claim) => stringAt(claim, 'name')))
  const repeated = duplicateIndexes(names)
  return claims.flatMap((claim, i) => {
    const path = `status.resourceClaimStatuses[${i}]`
    const errors: FieldError[] = []
    if (!known.has(names[i]!)) {
      errors.push(invalid(`${path}.name`, names[i], 'must match the name of an entry in `spec.resourceClaims`'))
    }
    if (repeated.has(i)) errors.push(duplicate(`${path}.name`, names[i]))
    if (!isSet(claim, 'resourceClaimName')) return errors
    return [...errors, ...checked(`${path}.resourceClaimName`, stringAt(claim, 'resourceClaimName'), isDNSSubdomain)]
  })
}

/** Validates the status of the ResourceClaim that was generated for the pod's extended resources. */
export function validateExtendedClaimStatus(claim: Fields | undefined, spec: Fields): FieldError[] {
  if (claim === undefined) return []
  const path = 'status.extendedResourceClaimStatus'
  const containers = containersOf(spec)
  const mappings = listAt(claim, 'requestMappings')
  const errors =
    mappings.length === 0 ? [required(`${path}.requestMappings`, 'at least one request mapping is required')] : []
  const fields = ['containerName', 'resourceName', 'requestName']
  const repeated = duplicateIndexes(
    mappings.map((mapping) => JSON.stringify(fields.map((name) => stringAt(mapping, name)))),
  )
  mappings.forEach((mapping, i) => {
    const at = `${path}.requestMappings[${i}]`
    const [containerName, resource, request] = fields.map((name) => stringAt(mapping, name)) as [string, string, string]
    const container = containers.get(containerName)
    if (container === undefined) {
      const text = 'must match the name of an entry in spec.initContainers.name or spec.containers.name'
      errors.push(invalid(`${at}.containerName`, containerName, text))
    } else if (!Object.hasOwn(requestsOf(container), resource)) {
      const text =
        'must match the extended resource name of an entry in spec.initContainers.resources.requests or spec.containers.resources.requests'
      errors.push(invalid(`${at}.resourceName`, resource, text))
    }
    errors.push(...checked(`${path}.requestName`, request, isDNSLabel))
    if (repeated.has(i)) errors.push(...fields.map((name) => duplicate(`${at}.${name}`, stringAt(mapping, name))))
  })
  const name = stringAt(claim, 'resourceClaimName')
  const at = `${path}.resourceClaimName`
  return [...errors, ...(name === '' ? [required(at, '')] : checked(at, name, isDNSSubdomain))]
}

/** Validates the user and group IDs that the runtime reports for each container. */
export function validateContainerUsers(status: Fields, list: string, spec: Fields): FieldError[] {
  const isWindows = stringAt(fieldsAt(spec, 'os'), 'name') === 'windows'
  return listAt(status, list).flatMap((container, i) => {
    const path = `status.${list}[${i}].user.linux`
    const user = fieldsAt(fieldsAt(container, 'user'), 'linux')
    if (user === undefined) return []
    if (isWindows) return [forbidden(path, 'cannot be set for a windows pod')]
    const [uid, gid] = [int64At(user, 'uid') ?? 0, int64At(user, 'gid') ?? 0]
    const groups = (user['supplementalGroups'] ?? []) as readonly (number | bigint)[]
    return [
      ...(uid < 0 || uid > MAX_UID ? [invalid(`${path}.uid`, uid, inclusiveRange(0, MAX_UID))] : []),
      ...isUnixId(gid).map((text) => invalid(`${path}.gid`, gid, text)),
      ...groups.flatMap((group, g) =>
        isUnixId(group).map((text) => invalid(`${path}.supplementalGroups[${g}]`, group, text)),
      ),
    ]
  })
}

/** Validates each container's `allocatedResourcesStatus`, which reports device health. */
export function validateAllocatedResources(status: Fields, list: string, spec: Fields): FieldError[] {
  const containers = containersOf(spec, list === 'initContainerStatuses' ? ['initContainers'] : ['containers'])
  return listAt(status, list).flatMap((containerStatus, i) => {
    const path = `status.${list}[${i}].allocatedResourcesStatus`
    const allocated = listAt(containerStatus, 'allocatedResourcesStatus')
    if (list === 'ephemeralContainerStatuses') {
      return allocated.length === 0 ? [] : [forbidden(path, 'must not be specified in container status')]
    }
    const container = containers.get(stringAt(containerStatus, 'name'))
    return allocated.flatMap((resource, j) => {
      const name = stringAt(resource, 'name')
      const wrong = container === undefined ? undefined : resourceNameError(name, container, status)
      return [
        ...(wrong === undefined ? [] : [invalid(`${path}[${j}].name`, name, wrong)]),
        ...validateHealth(`${path}[${j}].resources`, listAt(resource, 'resources')),
      ]
    })
  })
}

function resourceNameError(name: string, container: Fields, status: Fields): string | undefined {
  if (!name.startsWith(CLAIM)) {
    return Object.hasOwn(requestsOf(container), name)
      ? undefined
      : "must match one of the container's resource requests"
  }
  const claims = listAt(fieldsAt(container, 'resources'), 'claims')
  const isOwn = claims.some((claim) => {
    const request = stringAt(claim, 'request')
    return name === `${CLAIM}${stringAt(claim, 'name')}${request === '' ? '' : `/${request}`}`
  })
  return isOwn || isExtended(name, container, fieldsAt(status, 'extendedResourceClaimStatus')) ? undefined : NO_CLAIM
}

function isExtended(name: string, container: Fields, claim: Fields | undefined): boolean {
  const [claimName, request] = name.slice(CLAIM.length).split('/')
  if (claim === undefined || !request || claimName !== stringAt(claim, 'resourceClaimName')) return false
  return listAt(claim, 'requestMappings').some((mapping) => {
    const amount = requestsOf(container)[stringAt(mapping, 'resourceName')]
    const isSame = mapping['containerName'] === container['name'] && mapping['requestName'] === request
    return isSame && amount !== undefined && Quantity.parse(amount).nano !== 0n
  })
}

function validateHealth(path: string, resources: readonly Fields[]): FieldError[] {
  const ids = resources.map((resource) => stringAt(resource, 'resourceID'))
  const repeated = duplicateIndexes(ids)
  return resources.flatMap((resource, i) => {
    const [health, message] = [stringAt(resource, 'health'), stringAt(resource, 'message')]
    const errors = HEALTHS.includes(health) ? [] : [notSupported(`${path}[${i}].health`, health, HEALTHS)]
    const at = `${path}[${i}].message`
    if (message === '' && isSet(resource, 'message')) errors.push(required(at, 'must be non-empty if specified'))
    if (utf8Length(message) > MAX_HEALTH_MESSAGE) errors.push(tooLong(at, MAX_HEALTH_MESSAGE))
    if (repeated.has(i)) errors.push(duplicate(`${path}[${i}].resourceID`, ids[i]))
    return errors
  })
}

function containersOf(
  spec: Fields,
  lists: readonly string[] = ['initContainers', 'containers'],
): ReadonlyMap<string, Fields> {
  return new Map(
    lists.flatMap((list) => listAt(spec, list)).map((container) => [stringAt(container, 'name'), container]),
  )
}

function requestsOf(container: Fields): Readonly<Record<string, string>> {
  return mapAt(fieldsAt(container, 'resources'), 'requests')
}
