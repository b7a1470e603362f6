import type { ObjectMeta } from '@freshread/core'
import { duplicate, forbidden, invalid, notFound, required, type FieldError } from '@freshread/core/apiserver'
import { fieldsAt, int64At, isSet, isTrueAt, listAt, mapAt, stringAt, type Fields } from '../../resources/fields.ts'
import { oneOf } from './common.ts'
import { validateResourceRequirements } from './container-resources.ts'
import {
  validateContainers,
  validateEphemeralContainers,
  validateInitContainers,
  type PodContext,
} from './containers.ts'
import { fileKeyRefs } from './env.ts'
import { annotationsOf, labelsOf, validateAnnotations, validateLabels } from '../../metadata/labels.ts'
import { checked, inclusiveRange, isDNSLabel, isDNSSubdomain, qualifiedName } from '../../../lib/validation/names.ts'
import { validatePodAnnotations } from './pod-annotations.ts'
import { containersOf } from './pod-containers.ts'
import { validateDNSConfig, validateHostAliases, validateHostnameOverride } from './pod-dns.ts'
import { validateHostNetworkPorts, validateHostProcesses, validateHostUsers } from './pod-host.ts'
import { validateOS } from './pod-os.ts'
import { validatePodResources, validateResourceClaims } from './pod-resources.ts'
import { validateAffinity, validateSpread, validateTolerations } from './scheduling.ts'
import { validatePodSecurityContext } from './security-context.ts'
import { validateVolumes } from './volumes.ts'
import { validatePodNetwork } from './pod-network.ts'

const MAX_INT32 = 2 ** 31 - 1
const DNS_POLICIES = ['ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None']

/** Validates a pod spec (`ValidatePodSpec`). `meta` is the pod's metadata, or undefined for a pod template. */
export function validatePodSpec(path: string, spec: Fields, meta: ObjectMeta | undefined): FieldError[] {
  const errors: FieldError[] = []
  const gracePeriod = int64At(spec, 'terminationGracePeriodSeconds')
  if (gracePeriod === undefined) errors.push(required(`${path}.terminationGracePeriodSeconds`, ''))
  const [volumes, volumeErrors] = validateVolumes(`${path}.volumes`, listAt(spec, 'volumes'), meta)
  errors.push(...volumeErrors)
  const pod: PodContext = {
    volumes,
    claimNames: new Set(listAt(spec, 'resourceClaims').map((claim) => stringAt(claim, 'name'))),
    gracePeriod,
    restartPolicy: stringAt(spec, 'restartPolicy'),
    hostUsers: spec['hostUsers'] !== false,
    os: isSet(spec, 'os') ? stringAt(fieldsAt(spec, 'os'), 'name') : undefined,
  }
  errors.push(...validateResourceClaims(`${path}.resourceClaims`, listAt(spec, 'resourceClaims')))
  const containers = listAt(spec, 'containers')
  const initContainers = listAt(spec, 'initContainers')
  errors.push(...validateContainers(`${path}.containers`, containers, pod))
  errors.push(...validateInitContainers(`${path}.initContainers`, initContainers, containers, pod))
  const ephemeral = listAt(spec, 'ephemeralContainers')
  errors.push(
    ...validateEphemeralContainers(`${path}.ephemeralContainers`, ephemeral, [...containers, ...initContainers], pod),
  )
  errors.push(...validatePodResources(path, spec, pod.claimNames))
  errors.push(...validateHostNetworkPorts(path, spec, meta !== undefined))
  errors.push(...oneOf(`${path}.restartPolicy`, pod.restartPolicy, ['Always', 'OnFailure', 'Never']))
  errors.push(...oneOf(`${path}.dnsPolicy`, stringAt(spec, 'dnsPolicy'), DNS_POLICIES))
  errors.push(...validateLabels(`${path}.nodeSelector`, mapAt(spec, 'nodeSelector')))
  errors.push(...validatePodSecurityContext(`${path}.securityContext`, fieldsAt(spec, 'securityContext'), spec))
  if (isTrueAt(spec, 'shareProcessNamespace') && isTrueAt(spec, 'hostPID')) {
    const text = 'ShareProcessNamespace and HostPID cannot both be enabled'
    errors.push(invalid(`${path}.shareProcessNamespace`, true, text))
  }
  if (isSet(spec, 'affinity')) errors.push(...validateAffinity(`${path}.affinity`, fieldsAt(spec, 'affinity')))
  errors.push(...validateDNSConfig(`${path}.dnsConfig`, fieldsAt(spec, 'dnsConfig'), stringAt(spec, 'dnsPolicy')))
  errors.push(...validateGates(path, spec))
  errors.push(...validateSpread(`${path}.topologySpreadConstraints`, listAt(spec, 'topologySpreadConstraints')))
  errors.push(
    ...validateHostUsers(path, spec),
    ...validateHostProcesses(path, spec),
    ...validateHostnameOverride(path, spec),
    ...validatePodNetwork(path, spec),
    ...validateNames(path, spec),
  )
  const deadline = int64At(spec, 'activeDeadlineSeconds')
  if (deadline !== undefined && (deadline < 1 || deadline > MAX_INT32)) {
    errors.push(invalid(`${path}.activeDeadlineSeconds`, deadline, inclusiveRange(1, MAX_INT32)))
  }
  errors.push(...validateTolerations(`${path}.tolerations`, listAt(spec, 'tolerations')))
  errors.push(...validateHostAliases(`${path}.hostAliases`, listAt(spec, 'hostAliases')))
  if (isSet(spec, 'preemptionPolicy')) {
    errors.push(
      ...oneOf(`${path}.preemptionPolicy`, stringAt(spec, 'preemptionPolicy'), ['PreemptLowerPriority', 'Never']),
    )
  }
  if (isSet(spec, 'overhead'))
    errors.push(...validateResourceRequirements(`${path}.overhead`, { limits: mapAt(spec, 'overhead') }, new Set()))
  errors.push(...validateOS(path, spec), ...validateFileKeyRefs(path, spec))
  return errors
}

function validateGates(path: string, spec: Fields): FieldError[] {
  if (!isSet(spec, 'readinessGates') && !isSet(spec, 'schedulingGates')) return []
  const errors: FieldError[] = []
  listAt(spec, 'readinessGates').forEach((gate, i) => {
    errors.push(...qualifiedName(`${path}.readinessGates[${i}].conditionType`, stringAt(gate, 'conditionType')))
  })
  const seen = new Set<string>()
  listAt(spec, 'schedulingGates').forEach((gate, i) => {
    const at = `${path}.schedulingGates[${i}]`
    const name = stringAt(gate, 'name')
    errors.push(...qualifiedName(at, name))
    if (seen.has(name)) errors.push(duplicate(at, name))
    seen.add(name)
  })
  return errors
}

function validateNames(path: string, spec: Fields): FieldError[] {
  const errors: FieldError[] = []
  for (const name of ['serviceAccountName', 'nodeName', 'priorityClassName', 'runtimeClassName']) {
    const value = stringAt(spec, name)
    if (value !== '' || (name === 'runtimeClassName' && isSet(spec, name))) {
      errors.push(...checked(`${path}.${name}`, value, isDNSSubdomain))
    }
  }
  for (const name of ['hostname', 'subdomain']) {
    const value = stringAt(spec, name)
    if (value !== '') errors.push(...checked(`${path}.${name}`, value, isDNSLabel))
  }
  return errors
}

/** Checks that each environment variable's `fileKeyRef` refers to one of the pod's `emptyDir` volumes. */
function validateFileKeyRefs(path: string, spec: Fields): FieldError[] {
  const errors: FieldError[] = []
  for (const { container, at } of containersOf(path, spec)) {
    for (const [i, name] of fileKeyRefs(container)) {
      const where = `${at}.env[${i}].valueFrom.fileKeyRef.volumeName`
      const volume = listAt(spec, 'volumes').findLast((volume) => stringAt(volume, 'name') === name)
      if (volume === undefined) errors.push(notFound(where, name))
      else if (!isSet(volume, 'emptyDir'))
        errors.push(invalid(where, name, 'referenced volume must be of type emptyDir'))
    }
  }
  return errors
}

/**
 * Validates a pod template's labels, annotations and spec (`ValidatePodTemplateSpec`).
 *
 * @param stored the stored template; if `template` is the same object, it is not validated again
 */
export function validatePodTemplate(path: string, template: Fields, stored?: unknown): FieldError[] {
  if (template === stored) return []
  const errors = [
    ...validateLabels(`${path}.labels`, labelsOf(template)),
    ...validateAnnotations(`${path}.annotations`, annotationsOf(template)),
    ...validatePodAnnotations(`${path}.annotations`, annotationsOf(template), fieldsAt(template, 'spec') ?? {}),
    ...validatePodSpec(`${path}.spec`, fieldsAt(template, 'spec') ?? {}, undefined),
  ]
  if (listAt(fieldsAt(template, 'spec'), 'ephemeralContainers').length > 0) {
    errors.push(forbidden(`${path}.spec.ephemeralContainers`, 'ephemeral containers not allowed in pod template'))
  }
  return errors
}
