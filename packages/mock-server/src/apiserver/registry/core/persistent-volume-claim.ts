import type { KubeObject } from '@freshread/core'
import { copyJSON, forbidden, invalid, notSupported, required, type FieldError } from '@freshread/core/apiserver'
import { internalDiff } from '../../../lib/go/internal-diff.ts'
import { Quantity } from '../../../lib/go/quantity.ts'
import {
  assign,
  fieldsAt,
  isSet,
  mapAt,
  semanticEqual,
  stringAt,
  stringsAt,
  type Fields,
} from '../../resources/fields.ts'
import type { QuotaUsage } from '../../resources/strategy.ts'
import { ageOf, nameOf } from '../tables/cell-parts.ts'
import type { View } from '../../printers/view.ts'
import { accessModes, phaseOf, storageClassOf } from '../tables/volume-parts.ts'
import { immutable } from '../validation/common.ts'
import { annotationsOf } from '../../metadata/labels.ts'
import { claimWarnings, validateClaimSpec } from '../validation/persistent-volume-claim.ts'
import { isMain, specOf, statusOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'
import { ONE, valueInScope } from '../quota.ts'
import { isNativeResource } from '../validation/resource-names.ts'
import { qualifiedName } from '../../../lib/validation/names.ts'

const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class'
/** The middle part of a per-StorageClass quota name, such as `gold.storageclass.storage.k8s.io/requests.storage`. */
const CLASS_SUFFIX = '.storageclass.storage.k8s.io/'
const RESIZE_STATES = [
  'ControllerResizeInProgress',
  'ControllerResizeInfeasible',
  'NodeResizeInProgress',
  'NodeResizeInfeasible',
  'NodeResizePending',
].sort()

/** PersistentVolumeClaims (`pkg/registry/core/persistentvolumeclaim/strategy.go`). */
export const persistentVolumeClaim: KindRecord = {
  group: '',
  resource: 'persistentvolumeclaims',
  answersDeleted: true,
  quota: {
    usage: storageUsage,
    limits: (name) => /^(.*\.storageclass\.storage\.k8s\.io\/)?(persistentvolumeclaims|requests\.storage)$/.test(name),
    changes: (_object, _current, subresource) => subresource === '' || subresource === 'status',
    inScope: (object, scope) =>
      scope['scopeName'] === 'VolumeAttributesClass' && valueInScope(attributesClasses(object), scope),
  },
  table: { cells: claimCells },
  prepareForCreate(object) {
    object['status'] = { phase: 'Pending' }
    dropUnsupportedDataSource(specOf(object))
    normalizeDataSources(specOf(object))
  },
  prepareForUpdate(object, current, context) {
    if (!isMain(context)) {
      if (statusOf(current)['healthStatus'] == null) delete statusOf(object)['healthStatus']
      return
    }
    if (!isSet(specOf(current), 'dataSource') && !isSet(specOf(current), 'dataSourceRef'))
      dropUnsupportedDataSource(specOf(object))
    normalizeDataSources(specOf(object))
  },
  validate: (object) => validateClaimSpec('spec', specOf(object)),
  validateUpdate: (object, current, context) =>
    isMain(context) ? validateUpdate(object, current) : validateStatus(object),
  warnings(object, current) {
    const old = `metadata.annotations[${CLASS_ANNOTATION}]: deprecated since v1.8; use "storageClassName" attribute instead`
    const warnings = annotationsOf(object)[CLASS_ANNOTATION] === undefined ? [] : [old]
    if (current !== undefined && semanticEqual(object['spec'], current['spec'])) return warnings
    return [...warnings, ...claimWarnings('spec', specOf(object))]
  },
}

/**
 * Drops a `dataSource` that is neither a PVC nor a VolumeSnapshot, unless `dataSourceRef` is set
 * (`EnforceDataSourceBackwardsCompatibility`).
 */
function dropUnsupportedDataSource(spec: Fields): void {
  // Drop a `dataSourceRef` that names a namespace, because the feature gate for cross-namespace sources is disabled.
  if (stringAt(fieldsAt(spec, 'dataSourceRef'), 'namespace') !== '') delete spec['dataSourceRef']
  const source = fieldsAt(spec, 'dataSource')
  if (source === undefined || isSet(spec, 'dataSourceRef')) return
  const [kind, group] = [stringAt(source, 'kind'), stringAt(source, 'apiGroup')]
  if (kind === 'PersistentVolumeClaim' && group === '') return
  if (kind !== 'VolumeSnapshot' || group !== 'snapshot.storage.k8s.io') delete spec['dataSource']
}

/** If only one of `dataSource` and `dataSourceRef` is set, copies it to the other (`NormalizeDataSources`). */
function normalizeDataSources(spec: Fields): void {
  const [source, reference] = [fieldsAt(spec, 'dataSource'), fieldsAt(spec, 'dataSourceRef')]
  if (source !== undefined && reference === undefined) spec['dataSourceRef'] = { ...source }
  else if (reference !== undefined && source === undefined && stringAt(reference, 'namespace') === '') {
    const { namespace: _namespace, ...same } = reference
    spec['dataSource'] = same
  }
}

function validateUpdate(object: KubeObject, current: KubeObject): FieldError[] {
  const [spec, before] = [specOf(object), specOf(current)]
  const errors = validateClaimSpec('spec', spec)
  const bound = statusOf(object)['phase'] === 'Bound'
  const annotation = annotationsOf(current)[CLASS_ANNOTATION]
  const munged = copyJSON(spec)
  if (stringAt(before, 'volumeName') === '') assign(munged, 'volumeName', before['volumeName'])
  const fromAnnotation =
    annotation !== undefined && !isSet(before, 'storageClassName') && spec['storageClassName'] === annotation
  const fromNothing = isSet(spec, 'storageClassName') && !isSet(before, 'storageClassName') && annotation === undefined
  if (fromAnnotation || fromNothing) assign(munged, 'storageClassName', before['storageClassName'])
  else if (annotationsOf(object)[CLASS_ANNOTATION] !== annotation) {
    const path = `metadata.annotations[${CLASS_ANNOTATION}]`
    errors.push(invalid(path, annotationsOf(object)[CLASS_ANNOTATION] ?? '', 'field is immutable'))
  }
  const requests = (of: Fields): Readonly<Record<string, string>> => mapAt(fieldsAt(of, 'resources'), 'requests')
  if (bound) {
    if (isSet(fieldsAt(munged, 'resources'), 'requests')) {
      fieldsAt(munged, 'resources')!['requests'] = { ...requests(munged), storage: requests(before)['storage'] }
    }
    assign(munged, 'volumeAttributesClassName', before['volumeAttributesClassName'])
  }
  if (!semanticEqual(munged, before)) {
    const text =
      'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims'
    const difference = internalDiff('core.PersistentVolumeClaimSpec', before, munged)
    errors.push(forbidden('spec', `${text}\n${difference}`))
  }
  const amount = (text: string | undefined): Quantity => Quantity.parse(text ?? '0')
  const size = amount(requests(spec)['storage'])
  if (
    size.compare(amount(requests(before)['storage'])) < 0 &&
    size.compare(amount(mapAt(statusOf(current), 'capacity')['storage'])) <= 0
  ) {
    errors.push(forbidden('spec.resources.requests.storage', 'field can not be less than status.capacity'))
  }
  errors.push(...immutable('volumeMode', spec['volumeMode'], before['volumeMode']))
  if (
    isSet(statusOf(current), 'currentVolumeAttributesClassName') &&
    stringAt(spec, 'volumeAttributesClassName') === ''
  ) {
    const what = isSet(spec, 'volumeAttributesClassName') ? 'empty string' : 'nil'
    const text = `update to ${what} is forbidden when status.currentVolumeAttributesClassName is not nil`
    errors.push(forbidden('spec.volumeAttributesClassName', text))
  }
  return errors
}

function validateStatus(object: KubeObject): FieldError[] {
  const status = statusOf(object)
  const errors: FieldError[] = []
  if (stringsAt(specOf(object), 'accessModes').length === 0) errors.push(required('Spec.accessModes', ''))
  for (const [name, text] of Object.entries(mapAt(status, 'capacity')))
    errors.push(...validateAmount(`status.capacity[${name}]`, text))
  for (const [name, state] of Object.entries(mapAt(status, 'allocatedResourceStatuses'))) {
    errors.push(...validateResourceKey('status.allocatedResourceStatuses', name))
    if (!RESIZE_STATES.includes(state))
      errors.push(notSupported('status.allocatedResourceStatuses', name, RESIZE_STATES))
  }
  for (const [name, text] of Object.entries(mapAt(status, 'allocatedResources'))) {
    const wrong = validateResourceKey('status.allocatedResources', name)
    errors.push(...(wrong.length > 0 ? wrong : validateAmount(`status.allocatedResources[${name}]`, text)))
  }
  return errors
}

function validateAmount(path: string, text: string): FieldError[] {
  const value = Quantity.parse(text)
  return value.nano < 0n ? [invalid(path, String(value), 'must be a valid resource quantity')] : []
}

function validateResourceKey(path: string, name: string): FieldError[] {
  const errors = qualifiedName(path, name)
  return errors.length === 0 && isNativeResource(name) && name !== 'storage'
    ? [notSupported(path, name, ['storage'])]
    : errors
}

/** The Table cells of a PersistentVolumeClaim. Capacity and access modes are shown only if the claim is bound. */
function claimCells(claim: View, now: number): readonly unknown[] {
  const bound = claim.at('spec', 'volumeName').string() !== ''
  return [
    nameOf(claim),
    phaseOf(claim),
    claim.at('spec', 'volumeName').string(),
    bound ? claim.at('status', 'capacity', 'storage').string('0') : '',
    bound ? accessModes(claim.at('status', 'accessModes')) : '',
    storageClassOf(claim),
    claim.at('spec', 'volumeAttributesClassName').string('<unset>'),
    ageOf(claim, now),
    claim.at('spec', 'volumeMode').string('<unset>'),
  ]
}

/** The quota usage of a claim (`pkg/quota/v1/evaluator/core/persistent_volume_claims.go`). */
function storageUsage(claim: KubeObject): QuotaUsage {
  const spec = specOf(claim)
  const usage: Record<string, Quantity> = { persistentvolumeclaims: ONE }
  const storageClass = annotationsOf(claim)[CLASS_ANNOTATION] ?? stringAt(spec, 'storageClassName')
  const storage = storageOf(claim)
  if (storage !== undefined) usage['requests.storage'] = storage
  if (storageClass === '') return usage
  usage[`${storageClass}${CLASS_SUFFIX}persistentvolumeclaims`] = ONE
  if (storage !== undefined) usage[`${storageClass}${CLASS_SUFFIX}requests.storage`] = storage
  return usage
}

/** Returns the larger of the requested and the allocated storage, rounded up to whole bytes. */
function storageOf(claim: KubeObject): Quantity | undefined {
  const requested = mapAt(fieldsAt(specOf(claim), 'resources'), 'requests')['storage']
  if (requested === undefined) return undefined
  const [wanted, allocated] = [
    Quantity.parse(requested),
    Quantity.parse(mapAt(statusOf(claim), 'allocatedResources')['storage'] ?? '0'),
  ]
  const storage = allocated.compare(wanted) > 0 ? allocated : wanted
  return storage.isInteger ? storage : new Quantity(storage.value * 1_000_000_000n, storage.format)
}

/** The VolumeAttributesClasses that a claim references: the requested one, the current one and the pending target. */
function attributesClasses(claim: KubeObject): readonly string[] {
  const status = statusOf(claim)
  return [
    stringAt(specOf(claim), 'volumeAttributesClassName'),
    stringAt(status, 'currentVolumeAttributesClassName'),
    stringAt(fieldsAt(status, 'modifyVolumeStatus'), 'targetVolumeAttributesClassName'),
  ]
}
