import type { KubeObject } from '@freshread/core'
import { forbidden, internalFieldError, invalid, type FieldError } from '@freshread/core/apiserver'
import {
  assign,
  ensureFields,
  fieldsAt,
  int64At,
  isSet,
  listAt,
  numberAt,
  stringAt,
  type Fields,
} from '../../resources/fields.ts'
import { immutable } from '../validation/common.ts'
import { isDualStack, parseIP, validateIP } from '../../../lib/validation/ip.ts'
import { checked, isDNSSubdomain, qualifiedName } from '../../../lib/validation/names.ts'
import { keepMeta, specOf, statusOf } from '../common.ts'
import {
  validateAllocatedResources,
  validateClaimStatuses,
  validateContainerUsers,
  validateExtendedClaimStatus,
} from './pod-status-devices.ts'

const CONTAINER_STATUSES = ['containerStatuses', 'initContainerStatuses', 'ephemeralContainerStatuses']

/** Restores the stored fields that a status update may not change or clear (`podStatusStrategy.PrepareForUpdate`). */
export function preparePodStatus(object: KubeObject, current: KubeObject): void {
  const status = ensureFields(object, 'status')
  const before = statusOf(current)
  keepMeta(object, current, ['ownerReferences'])
  if (stringAt(status, 'qosClass') === '') assign(status, 'qosClass', before['qosClass'])
  for (const name of ['resourceClaimStatuses', 'extendedResourceClaimStatus', 'observedGeneration']) {
    if (!isSet(status, name)) assign(status, name, before[name])
  }
  const generations = listAt(before, 'conditions').map((condition) => ({ ...condition }))
  for (const condition of listAt(status, 'conditions')) {
    const index = generations.findIndex((old) => old['type'] === condition['type'])
    const [old] = index < 0 ? [] : generations.splice(index, 1)
    if (!isSet(condition, 'observedGeneration')) assign(condition, 'observedGeneration', old?.['observedGeneration'])
  }
}

/** Validates an update of a pod's status (`ValidatePodStatusUpdate`). */
export function validatePodStatus(object: KubeObject, current: KubeObject): FieldError[] {
  const status = statusOf(object)
  const before = statusOf(current)
  const spec = specOf(current)
  const errors: FieldError[] = []
  listAt(status, 'conditions').forEach((condition, i) => {
    const at = `status.conditions[${i}]`
    const generation = int64At(condition, 'observedGeneration') ?? 0
    if (generation < 0) errors.push(invalid(`${at}.observedGeneration`, generation, 'must be a non-negative integer'))
    const type = stringAt(condition, 'type')
    if (!['PodScheduled', 'Ready', 'Initialized'].includes(type)) errors.push(...qualifiedName(`${at}.Type`, type))
  })
  const nominated = stringAt(status, 'nominatedNodeName')
  if (nominated !== '' && nominated !== stringAt(before, 'nominatedNodeName')) {
    errors.push(...checked('status.nominatedNodeName', nominated, isDNSSubdomain))
    if (stringAt(spec, 'nodeName') !== '') {
      errors.push(forbidden('status.nominatedNodeName', 'may not be set on pods that are already bound to a node'))
    }
  }
  const generation = int64At(status, 'observedGeneration') ?? 0
  if (generation < 0) errors.push(invalid('status.observedGeneration', generation, 'must be a non-negative integer'))
  errors.push(...immutable('status.qosClass', stringAt(status, 'qosClass'), stringAt(before, 'qosClass')))
  for (const list of CONTAINER_STATUSES) {
    errors.push(...validateStateTransitions(`status.${list}`, listAt(status, list), listAt(before, list), list, spec))
  }
  errors.push(
    ...validateClaimStatuses(status, spec),
    ...validateExtendedClaimStatus(fieldsAt(status, 'extendedResourceClaimStatus'), spec),
    ...validateIPs('podIPs', status, before),
    ...validatePodIP(status),
    ...validateHostIP(status),
    ...validateIPs('hostIPs', status, before),
    ...CONTAINER_STATUSES.flatMap((list) => validateContainerUsers(status, list, spec)),
    ...CONTAINER_STATUSES.flatMap((list) => validateAllocatedResources(status, list, spec)),
  )
  return errors
}

/**
 * Rejects a status in which a terminated container is no longer terminated, unless the container's restart policy or
 * restart rules allow a restart.
 */
function validateStateTransitions(
  path: string,
  statuses: readonly Fields[],
  before: readonly Fields[],
  list: string,
  spec: Fields,
): FieldError[] {
  const containers = listAt(spec, list === 'initContainerStatuses' ? 'initContainers' : 'containers')
  return before.flatMap((old, i) => {
    const ended = fieldsAt(fieldsAt(old, 'state'), 'terminated')
    const now = statuses.find((status) => status['name'] === old['name'])
    if (ended === undefined || now === undefined || isSet(fieldsAt(now, 'state'), 'terminated')) return []
    const container = containers.find((candidate) => candidate['name'] === old['name'])
    const exitCode = numberAt(ended, 'exitCode') ?? 0
    if (list !== 'ephemeralContainerStatuses' && restarts(container, spec, exitCode)) return []
    return [forbidden(`${path}[${i}].state`, 'may not be transitioned to non-terminated state')]
  })
}

function restarts(container: Fields | undefined, spec: Fields, exitCode: number): boolean {
  for (const rule of listAt(container, 'restartPolicyRules')) {
    const codes = fieldsAt(rule, 'exitCodes')
    const among = ((codes?.['values'] ?? []) as number[]).includes(exitCode)
    if (codes?.['operator'] === 'In' ? among : !among) return true
  }
  const policy = stringAt(container, 'restartPolicy') || stringAt(spec, 'restartPolicy')
  return policy === 'Always' || (policy === 'OnFailure' && exitCode !== 0)
}

function validateIPs(plural: string, status: Fields, before: Fields): FieldError[] {
  const path = `status.${plural}`
  const addresses = ipsOf(status, plural)
  const existing = ipsOf(before, plural)
  const errors = addresses.flatMap((ip, i) => validateIP(`${path}[${i}]`, ip, existing))
  if (addresses.length < 2) return errors
  const unread = addresses.findIndex((ip) => parseIP(ip) === undefined)
  if (unread >= 0) {
    const text = `failed to check for dual stack with error:invalid IP[${unread}]: ${addresses[unread]}`
    errors.push(internalFieldError(path, text))
  }
  if (!isDualStack(addresses) || addresses.length > 2) {
    errors.push(invalid(path, shown(addresses), 'may specify no more than one IP for each IP family'))
  }
  return errors
}

function ipsOf(status: Fields, plural: string): string[] {
  return listAt(status, plural).map((entry) => stringAt(entry, 'ip'))
}

/**
 * Formats IPs for an error message. Upstream prints the value as its internal Go struct, so the keys are capitalized Go
 * field names.
 */
function shown(addresses: readonly string[]): object {
  return addresses.map((IP) => ({ IP }))
}

function validatePodIP(status: Fields): FieldError[] {
  const [one, all] = [stringAt(status, 'podIP'), ipsOf(status, 'podIPs')]
  if ((one !== '') !== all.length > 0) {
    return [invalid('status.podIPs', shown(all), 'podIP and podIPs must either both be set or both be unset')]
  }
  return all.length === 0 || one === all[0] ? [] : [invalid('status.podIPs[0].ip', all[0], 'must be equal to `podIP`')]
}

function validateHostIP(status: Fields): FieldError[] {
  const [first] = ipsOf(status, 'hostIPs')
  if (first === undefined || first === stringAt(status, 'hostIP')) return []
  return [invalid('status.hostIPs[0].ip', first, 'must be equal to `hostIP`')]
}
