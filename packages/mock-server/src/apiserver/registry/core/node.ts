import { positive } from '../validation/common.ts'
import type { KubeObject } from '@freshread/core'
import {
  compareUtf8,
  declared,
  duplicate,
  forbidden,
  goQuote,
  invalid,
  isLabelKey,
  isLabelValue,
  tooMany,
  type FieldError,
} from '@freshread/core/apiserver'
import { internalValue } from '../../../lib/go/internal-value.ts'
import {
  isSet,
  isTrueAt,
  listAt,
  mapAt,
  semanticEqual,
  stringAt,
  stringsAt,
  type Fields,
  fieldsAt,
  int64At,
} from '../../resources/fields.ts'
import { ageOf, conditionOf, nameOf } from '../tables/cell-parts.ts'
import type { View } from '../../printers/view.ts'
import { isIPv6, validateCIDR } from '../../../lib/validation/ip.ts'
import { validateResourceQuantity } from '../validation/resource-names.ts'
import { validateTaintEffect } from '../validation/scheduling.ts'
import { isMain, selectable, specOf, statusOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'
import { qualifiedName } from '../../../lib/validation/names.ts'
import { duplicateIndexes } from '../validation/duplicate-indexes.ts'

const MAX_PREEMPTION_OWNERS = 20
const CIDR_CHANGED = 'node updates may not change podCIDR except from "" to valid'

/** Nodes (`pkg/registry/core/node/strategy.go`). */
export const node: KindRecord = {
  group: '',
  resource: 'nodes',
  storagePrefix: '/minions',
  gatedFields: {
    CgroupNamespacesSupport: ['status.runtimeHandlers.features.cgroupNamespaces'],
    InPlacePodVerticalScalingSchedulerPreemption: ['spec.podPreemptionPolicy'],
  },
  defaults: {
    'api.core.v1.NodeStatus': (status) => {
      if (!isSet(status, 'allocatable') && isSet(status, 'capacity'))
        status['allocatable'] = { ...mapAt(status, 'capacity') }
    },
  },
  table: {
    cells: (node, now) => {
      const info = node.at('status', 'nodeInfo')
      const architecture = info.at('architecture').string()
      const kernel = info.at('kernelVersion').nonEmpty('<unknown>')
      return [
        nameOf(node),
        nodeStatus(node),
        nodeRoles(node),
        ageOf(node, now),
        info.at('kubeletVersion').string(),
        nodeAddress(node, 'InternalIP'),
        nodeAddress(node, 'ExternalIP'),
        info.at('osImage').nonEmpty('<unknown>'),
        architecture === '' ? kernel : `${kernel} (${architecture})`,
        info.at('containerRuntimeVersion').nonEmpty('<unknown>'),
      ]
    },
  },
  setDefaults(object) {
    const spec = specOf(object)
    const ranges = podCIDRsOf(spec)
    if (ranges.length === 0) return
    spec['podCIDR'] = ranges[0]
    spec['podCIDRs'] = [...ranges]
  },
  prepareForCreate(object) {
    delete specOf(object)['configSource']
    delete statusOf(object)['config']
  },
  prepareForUpdate(object, current, context) {
    if (isMain(context)) {
      if (specOf(current)['configSource'] == null) delete specOf(object)['configSource']
    } else if (statusOf(current)['config'] == null) delete statusOf(object)['config']
  },
  validate: validateNode,
  validateUpdate(object, current, context) {
    const errors = isMain(context) ? validateNode(object) : []
    return [...errors, ...validateChange(object, current)]
  },
  warnings(object, _current, context) {
    if (!isMain(context)) return []
    const spec = specOf(object)
    const warnings: string[] = []
    if (spec['configSource'] != null) warnings.push('spec.configSource: the feature is removed')
    if (stringAt(spec, 'externalID') !== '')
      warnings.push('spec.externalID: this field is deprecated, and is unused by Kubernetes')
    return warnings
  },
  ...selectable(
    (object) => ({ 'spec.unschedulable': String(isTrueAt(specOf(object), 'unschedulable')) }),
    ['spec.unschedulable'],
  ),
}

function validateNode(object: KubeObject): FieldError[] {
  const spec = specOf(object)
  const errors = [...validateTaints(spec), ...validateResources(object)]
  const swap = fieldsAt(fieldsAt(statusOf(object), 'nodeInfo'), 'swap')
  if (isSet(swap, 'capacity')) {
    errors.push(...positive('metadata.nodeSwapStatus.capacity', Number(int64At(swap, 'capacity') ?? 0)))
  }
  errors.push(...validateFeatures(object))
  const ranges = podCIDRsOf(spec)
  ranges.forEach((range, i) => errors.push(...validateCIDR(`spec.podCIDRs[${i}]`, range)))
  if (
    ranges.length > 1 &&
    (ranges.length > 2 || isIPv6(ranges[0]!.split('/')[0]!) === isIPv6(ranges[1]!.split('/')[0]!))
  ) {
    errors.push(invalid('spec.podCIDRs', ranges, 'may specify no more than one CIDR for each IP family'))
  }
  return [...errors, ...validatePreemptionPolicy(fieldsAt(spec, 'podPreemptionPolicy')).map(declared)]
}

function validatePreemptionPolicy(policy: Fields | undefined): FieldError[] {
  const path = 'spec.podPreemptionPolicy.disableResizePreemption'
  const owners = stringsAt(policy, 'disableResizePreemption')
  if (owners.length > MAX_PREEMPTION_OWNERS) return [tooMany(path, owners.length, MAX_PREEMPTION_OWNERS)]
  return [
    ...owners.flatMap((owner, i) => qualifiedName(`${path}[${i}]`, owner)),
    ...[...duplicateIndexes(owners)].map((i) => duplicate(`${path}[${i}]`, owners[i])),
  ]
}

/**
 * Returns a node's pod CIDRs. If `podCIDR` differs from `podCIDRs[0]`, returns only `podCIDR`, because old clients set
 * only that field.
 */
function podCIDRsOf(spec: Fields): readonly string[] {
  const [first, ranges] = [stringAt(spec, 'podCIDR'), stringsAt(spec, 'podCIDRs')]
  return first !== '' && ranges[0] !== first ? [first] : ranges
}

function validateTaints(spec: Fields): FieldError[] {
  const errors: FieldError[] = []
  const seen = new Set<string>()
  for (const [i, taint] of listAt(spec, 'taints').entries()) {
    const path = `metadata.taints[${i}]`
    const [key, value, effect] = [stringAt(taint, 'key'), stringAt(taint, 'value'), stringAt(taint, 'effect')]
    errors.push(...isLabelKey(key).map((text) => invalid(`${path}.key`, key, text)))
    const texts = isLabelValue(value)
    if (texts.length > 0) errors.push(invalid(`${path}.value`, value, texts.join(';')))
    errors.push(...validateTaintEffect(`${path}.effect`, effect))
    const pair = `${effect} ${key}`
    if (seen.has(pair)) {
      errors.push(duplicate(path, internalValue('core.Taint', taint), 'taints must be unique by key and effect pair'))
    }
    seen.add(pair)
  }
  return errors
}

function validateResources(object: KubeObject): FieldError[] {
  const status = statusOf(object)
  return ['capacity', 'allocatable'].flatMap((list) =>
    Object.entries(mapAt(status, list)).flatMap(([name, amount]) =>
      validateResourceQuantity(`status.${list}.${name}`, name, amount),
    ),
  )
}

const FEATURE = /^[A-Z][a-zA-Z0-9]*(\/[a-zA-Z][a-zA-Z0-9]*)*$/
const FEATURE_FORM =
  "must start with an UpperCamelCase segment, with subsequent segments separated by '/' (e.g., MyFeature or " +
  'MyFeature/mySubFeature), and contain only alphanumeric characters and slashes'

/** Validates `status.declaredFeatures`, which must be well-formed, sorted and unique. */
function validateFeatures(object: KubeObject): FieldError[] {
  const path = 'status.declaredFeatures'
  const features = stringsAt(statusOf(object), 'declaredFeatures')
  return features.flatMap((feature, i) => {
    const wrong =
      feature.length > 253 ? 'must be no more than 253 characters' : FEATURE.test(feature) ? '' : FEATURE_FORM
    const errors =
      wrong === '' ? [] : [invalid(`${path}[${i}]`, feature, `invalid feature name ${goQuote(feature)}: ${wrong}`)]
    const next = features[i + 1]
    if (next === feature) errors.push(duplicate(`${path}[${i + 1}]`, next))
    else if (next !== undefined && compareUtf8(feature, next) > 0) {
      errors.push(invalid(`${path}[${i + 1}]`, next, 'list must be sorted alphabetically'))
    }
    return errors
  })
}

function validateChange(object: KubeObject, current: KubeObject): FieldError[] {
  const errors = [...validateResources(object), ...validateFeatures(object)]
  const addresses = new Set<string>()
  for (const [i, address] of listAt(statusOf(object), 'addresses').entries()) {
    const key = `${stringAt(address, 'type')} ${stringAt(address, 'address')}`
    if (addresses.has(key)) {
      errors.push(duplicate(`status.addresses[${i}]`, internalValue('core.NodeAddress', address)))
    }
    addresses.add(key)
  }
  const [spec, before] = [specOf(object), specOf(current)]
  const ranges = stringsAt(before, 'podCIDRs')
  if (ranges.length > 0 && !semanticEqual(ranges, stringsAt(spec, 'podCIDRs'))) {
    const isCleared = stringsAt(spec, 'podCIDRs').length === 0
    errors.push(
      isCleared
        ? invalid('spec.podCIDRs', null, 'field cannot be cleared once set')
        : forbidden('spec.podCIDRs', CIDR_CHANGED),
    )
  }
  const [provider, providerBefore] = [stringAt(spec, 'providerID'), stringAt(before, 'providerID')]
  if (providerBefore !== '' && provider !== providerBefore) {
    const text = provider === '' ? 'field cannot be cleared once set' : 'field cannot be modified once set'
    errors.push(declared(invalid('spec.providerID', null, text)))
  }
  errors.push(...validateTaints(spec))
  if (stringAt(spec, 'externalID') !== stringAt(before, 'externalID'))
    errors.push(forbidden('spec.externalID', 'may not be updated'))
  return errors
}

function nodeStatus(node: View): string {
  const ready = conditionOf(node, 'Ready')
  const status = [ready === undefined ? 'Unknown' : ready.at('status').string() === 'True' ? 'Ready' : 'NotReady']
  if (node.at('spec', 'unschedulable').bool()) status.push('SchedulingDisabled')
  return status.join(',')
}

const ROLE_PREFIX = 'node-role.kubernetes.io/'

function nodeRoles(node: View): string {
  const labels = node.at('metadata', 'labels')
  const roles = labels.keys().map((key) => {
    if (key.startsWith(ROLE_PREFIX)) return key.slice(ROLE_PREFIX.length)
    return key === 'kubernetes.io/role' ? labels.at(key).string() : ''
  })
  const named = [...new Set(roles.filter((role) => role !== ''))].sort()
  return named.length === 0 ? '<none>' : named.join(',')
}

function nodeAddress(node: View, type: string): string {
  const address = node
    .at('status', 'addresses')
    .list()
    .find((candidate) => candidate.at('type').string() === type)
  return address?.at('address').string() ?? '<none>'
}
