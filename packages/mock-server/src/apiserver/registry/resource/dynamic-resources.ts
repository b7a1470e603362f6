import type { KubeObject } from '@freshread/core'
import { forbidden, goQuote, invalid, tooMany, type FieldError } from '@freshread/core/apiserver'
import { fieldsAt, isSet, listAt, stringAt, type Fields } from '../../resources/fields.ts'
import { ageOf, nameAndAge, nameOf } from '../tables/cell-parts.ts'
import { timestamp } from '../../resources/system-fields.ts'
import { since } from '../../printers/human-duration.ts'
import type { View } from '../../printers/view.ts'
import { declaredImmutable, immutableInternal } from '../validation/common.ts'
import { validateConditions } from '../validation/conditions.ts'
import {
  validateDeviceClaim,
  validateDeviceConfigs,
  validateDeviceSelectors,
  validateDeviceTaint,
  validatePoolName,
} from './device-claim.ts'
import { checked, declaredName, isDNSLabel } from '../../../lib/validation/names.ts'
import { OrderedErrors } from '../validation/ordered-errors.ts'
import { validateClaimTemplateMeta } from '../validation/persistent-volume-claim.ts'
import { declaredExtendedResource } from '../validation/resource-names.ts'
import { validateResourceSlice } from './resource-slice.ts'
import { validateDriverName } from '../validation/volume-sources.ts'
import { isMain, resetStatus, selectable, specChanged, specOf, statusOf } from '../common.ts'
import { authorizeClaim, authorizeRequests } from './claim-authorization.ts'
import { dropDeallocatedDevices, validateClaimStatus } from './claim-status.ts'
import type { KindRecord } from '../kind.ts'
import { deviceQuota } from './device-quota.ts'
import { dropGatedFields, gatedFieldsAt, type GatedFields } from '../gated-fields.ts'

/*
 * The kinds of Dynamic Resource Allocation (`pkg/registry/resource`). Their defaulters are in `defaults/`, because
 * ResourceClaims and ResourceClaimTemplates use the same Go types.
 */

/** The gated fields of a claim's spec (`pkg/api/resourceclaimspec: DropDisabledFields`). */
const GATED_CLAIM_FIELDS: GatedFields = {
  DRADerivedAttributes: ['devices.requests.exactly|firstAvailable.derivedAttributes'],
}

const GATED_SLICE_FIELDS: GatedFields = gatedFieldsAt('spec', {
  DRADeviceCompatibilityGroups: ['devices.consumesCounters.compatibilityGroups'],
  DRAListTypeAttributes: ['devices.attributes.*.bools|ints|strings|versions'],
  DRANodeAllocatableResources: ['devices.nodeAllocatableResources'],
  DRAOptionalNodeOperations: ['skipNodeOperations'],
  DRAPartitionableDevicesType: ['partitionTypeAttribute'],
  DRASharedConsumableCapacity: [
    'sharedCounters.counters.*.consumptionPolicy',
    'devices.consumesCounters.counters.*.valueFrom',
  ],
})

export const deviceClass: KindRecord = {
  group: 'resource.k8s.io',
  resource: 'deviceclasses',
  gatedFields: { DRAExtendedResourceCapacity: ['spec.extendedResourceRequest'] },
  answersDeleted: true,
  generation: specChanged,
  table: { cells: nameAndAge },
  validateName: () => [],
  validate: (object) => [...declaredName(object), ...validateClass(object)],
  validateUpdate: validateClass,
}

function validateClass(object: KubeObject): FieldError[] {
  const spec = specOf(object)
  const errors = new OrderedErrors()
  validateDeviceSelectors('spec.selectors', listAt(spec, 'selectors'), errors)
  validateDeviceConfigs('spec.config', listAt(spec, 'config'), errors)
  const name = stringAt(spec, 'extendedResourceName')
  if (isSet(spec, 'extendedResourceName')) {
    errors.declared(...declaredExtendedResource('spec.extendedResourceName', name))
  }
  return errors.all
}

export const deviceTaintRule: KindRecord = {
  group: 'resource.k8s.io',
  resource: 'devicetaintrules',
  statusKeepsMetadata: true,
  allowUnconditionalUpdate: false,
  generation: specChanged,
  // When the taint's effect changes, set `timeAdded` to the current time, unless the client also changed `timeAdded`.
  prepareForUpdate(object, current, context) {
    const [taint, before] = [object, current].map((rule) => fieldsAt(specOf(rule), 'taint') ?? {}) as [Fields, Fields]
    if (!isMain(context) || taint['effect'] === before['effect'] || taint['timeAdded'] !== before['timeAdded']) return
    taint['timeAdded'] = timestamp(context.clock)
  },
  table: {
    cells: (rule, now) => {
      const taint = rule.at('spec', 'taint')
      const added = taint.at('timeAdded')
      return [
        nameOf(rule),
        taint.at('key').string(),
        taint.at('value').string(),
        taint.at('effect').string(),
        added.exists ? since(added, now) : '',
        ageOf(rule, now),
      ]
    },
  },
  validate: validateTaintRule,
  validateUpdate: (object, _current, context) =>
    isMain(context) ? validateTaintRule(object) : validateTaintRuleStatus(statusOf(object)),
  warnings(object, _current, context) {
    const selector = fieldsAt(specOf(object), 'deviceSelector')
    if (!isMain(context) || selector === undefined || Object.keys(selector).length > 0) return []
    return [
      'spec.deviceSelector: an empty selector matches every device from every driver in the cluster; set `all: true` to make this explicit and silence this warning',
    ]
  },
}

function validateTaintRuleStatus(status: Fields): FieldError[] {
  const path = 'status.conditions'
  const { length } = listAt(status, 'conditions')
  return [...validateConditions(path, status), ...(length > 8 ? [tooMany(path, length, 8)] : [])]
}

function validateTaintRule(object: KubeObject): FieldError[] {
  const spec = specOf(object)
  const selector = fieldsAt(spec, 'deviceSelector')
  const path = 'spec.deviceSelector'
  const errors = new OrderedErrors()
  if (isSet(selector, 'driver')) errors.add(...validateDriverName(`${path}.driver`, stringAt(selector, 'driver')))
  if (isSet(selector, 'pool')) errors.add(...validatePoolName(`${path}.pool`, stringAt(selector, 'pool')))
  if (isSet(selector, 'device')) errors.add(...checked(`${path}.device`, stringAt(selector, 'device'), isDNSLabel))
  if (isSet(selector, 'all')) {
    const others = ['driver', 'pool', 'device'].filter((name) => isSet(selector, name))
    errors.declared(...others.map((name) => forbidden(`${path}.${name}`, 'may not be set when all is set')))
    if (selector!['all'] === false) errors.declared(invalid(`${path}.all`, false, 'must not be equal to false'))
  }
  validateDeviceTaint('spec.taint', fieldsAt(spec, 'taint'), errors)
  return errors.all
}

/** ResourceClaims, whose spec is immutable. */
export const resourceClaim: KindRecord = {
  group: 'resource.k8s.io',
  resource: 'resourceclaims',
  answersDeleted: true,
  quota: deviceQuota,
  statusKeepsMetadata: true,
  table: { cells: (claim, now) => [nameOf(claim), claimState(claim), ageOf(claim, now)] },
  gatedFields: {
    ...gatedFieldsAt('spec', GATED_CLAIM_FIELDS),
    DRAOptionalNodeOperations: ['status.allocation.devices.results.skipNodeOperations'],
    DRASharedConsumableCapacity: ['status.allocation.devices.results.consumedCounters'],
  },
  prepareForCreate: resetStatus('api.resource.v1.ResourceClaimStatus'),
  prepareForUpdate(object, current, context) {
    if (!isMain(context)) dropDeallocatedDevices(statusOf(object), statusOf(current))
  },
  confirm: authorizeClaim,
  validate: (object) => validateDeviceClaim('spec.devices', fieldsAt(specOf(object), 'devices')),
  validateUpdate: (object, current, context) =>
    isMain(context) ? declaredImmutable('spec', object['spec'], current['spec']) : validateClaimStatus(object, current),
}

export const resourceClaimTemplate: KindRecord = {
  group: 'resource.k8s.io',
  resource: 'resourceclaimtemplates',
  answersDeleted: true,
  confirm: async (object, current, context) =>
    current === undefined ? authorizeRequests(specOf(specOf(object)), context) : [],
  gatedFields: gatedFieldsAt('spec.spec', GATED_CLAIM_FIELDS),
  validate: validateClaimTemplate,
  validateUpdate(object, current) {
    const changed = immutableInternal('spec', 'resource.ResourceClaimTemplateSpec', object['spec'], current['spec'])
    return changed.length === 0 ? [] : [...validateClaimTemplate(object), ...changed]
  },
}

function validateClaimTemplate(object: KubeObject): FieldError[] {
  return [
    ...validateClaimTemplateMeta('spec', specOf(object)),
    ...validateDeviceClaim('spec.spec.devices', fieldsAt(specOf(specOf(object)), 'devices')),
  ]
}

export const resourceSlice: KindRecord = {
  group: 'resource.k8s.io',
  resource: 'resourceslices',
  indexedFields: ['spec.nodeName'],
  answersDeleted: true,
  prepareForCreate(object, { enabled }) {
    object.metadata.generation = 1
    dropGatedFields(GATED_SLICE_FIELDS, object, undefined, enabled)
  },
  // Compare the specs before dropping disabled fields, so that a change to such a field still increments the generation.
  prepareForUpdate(object, current, { enabled }) {
    if (specChanged(object, current)) object.metadata.generation = (current.metadata.generation ?? 0) + 1
    dropGatedFields(GATED_SLICE_FIELDS, object, current, enabled)
  },
  validate: (object, context) => validateResourceSlice(object, undefined, context),
  validateUpdate: validateResourceSlice,
  warnings(object) {
    const driver = stringAt(specOf(object), 'driver')
    if (driver === driver.toLowerCase()) return []
    return [`spec.driver: driver names should be lowercase; ${goQuote(driver)} contains uppercase characters`]
  },
  ...selectable(
    (object) => ({
      'spec.pool.name': stringAt(fieldsAt(specOf(object), 'pool'), 'name'),
      'spec.driver': stringAt(specOf(object), 'driver'),
      'spec.nodeName': stringAt(specOf(object), 'nodeName'),
    }),
    ['spec.driver', 'spec.nodeName', 'spec.pool.name'],
  ),
  fieldLabelError: (label) => `field label not supported for resource.k8s.io/v1, Kind=ResourceSlice: ${label}`,
  table: {
    cells: (slice, now) => [
      nameOf(slice),
      slice.at('spec', 'nodeName').string(),
      slice.at('spec', 'driver').string(),
      slice.at('spec', 'pool', 'name').string(),
      ageOf(slice, now),
    ],
  },
}

function claimState(claim: View): string {
  const deleted = claim.at('metadata', 'deletionTimestamp').exists
  const states = deleted ? ['deleted'] : []
  if (claim.at('status', 'allocation').exists) {
    states.push('allocated')
    if (claim.at('status', 'reservedFor').list().length > 0) states.push('reserved')
  } else if (!deleted) states.push('pending')
  return states.join(',')
}
