import type { KubeObject } from '@freshread/core'
import { forbidden, invalid, type FieldError } from '@freshread/core/apiserver'
import { internalDiff } from '../../../lib/go/internal-diff.ts'
import { internalValue } from '../../../lib/go/internal-value.ts'
import {
  assign,
  defaultTo,
  defaultZero,
  ensureFields,
  fieldsAt,
  isSet,
  semanticEqual,
  type Fields,
} from '../../resources/fields.ts'
import { timestamp } from '../../resources/system-fields.ts'
import { ageOf, nameOf } from '../tables/cell-parts.ts'
import type { View } from '../../printers/view.ts'
import { accessModes, phaseOf, storageClassOf } from '../tables/volume-parts.ts'
import { IMMUTABLE, immutable } from '../validation/common.ts'
import { selectorTermsWarnings } from '../validation/node-label-warnings.ts'
import { validateVolumeSpec, VOLUME_SOURCES } from '../validation/persistent-volume.ts'
import { isMain, specOf, statusOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'

const DEPRECATED_ANNOTATIONS: Readonly<Record<string, string>> = {
  'volume.beta.kubernetes.io/storage-class': 'deprecated since v1.8; use "storageClassName" attribute instead',
  'volume.beta.kubernetes.io/mount-options': 'deprecated since v1.31; use "mountOptions" attribute instead',
}
/** The volume sources whose plugins Kubernetes has removed, with the Kubernetes versions of the deprecation and removal. */
const DEPRECATED_SOURCES: readonly (readonly [source: string, shown: string, deprecated: string, gone: string])[] = [
  ['cephfs', 'cephfs', 'v1.28', 'v1.31'],
  ['photonPersistentDisk', 'photonPersistentDisk', 'v1.11', 'v1.16'],
  ['scaleIO', 'scaleIO', 'v1.16', 'v1.22'],
  ['storageos', 'storageOS', 'v1.22', 'v1.25'],
  ['glusterfs', 'glusterfs', 'v1.25', 'v1.26'],
  ['rbd', 'rbd', 'v1.28', 'v1.31'],
]

/**
 * Returns warnings for a PersistentVolume's deprecated fields
 * (`pkg/api/persistentvolume/util.go: GetWarningsForPersistentVolume`).
 */
function volumeWarnings(object: KubeObject): string[] {
  const spec = specOf(object)
  const annotations = object.metadata.annotations ?? {}
  const warnings = Object.entries(DEPRECATED_ANNOTATIONS)
    .filter(([key]) => Object.hasOwn(annotations, key))
    .map(([key, text]) => `metadata.annotations[${key}]: ${text}`)
  if (spec['persistentVolumeReclaimPolicy'] === 'Recycle') {
    warnings.push(
      'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.',
    )
  }
  const required = fieldsAt(fieldsAt(spec, 'nodeAffinity'), 'required')
  warnings.push(...selectorTermsWarnings('spec.nodeAffinity.required', required))
  for (const [source, shown, deprecated, gone] of DEPRECATED_SOURCES) {
    if (isSet(spec, source)) warnings.push(`spec.${shown}: deprecated in ${deprecated}, non-functional in ${gone}+`)
  }
  return warnings
}

/** PersistentVolumes (`pkg/registry/core/persistentvolume/strategy.go`). */
export const persistentVolume: KindRecord = {
  group: '',
  resource: 'persistentvolumes',
  answersDeleted: true,
  defaults: {
    'api.core.v1.PersistentVolume': (volume) => {
      defaultZero(ensureFields(volume, 'status'), 'phase', 'Pending')
      const spec = ensureFields(volume, 'spec')
      defaultZero(spec, 'persistentVolumeReclaimPolicy', 'Retain')
      defaultTo(spec, 'volumeMode', 'Filesystem')
    },
  },
  table: { cells: volumeCells },
  prepareForCreate(object, context) {
    object['status'] = { phase: 'Pending', lastPhaseTransitionTime: timestamp(context.clock) }
  },
  prepareForUpdate(object, current, context) {
    if (isMain(context)) return
    const [status, before] = [ensureFields(object, 'status'), statusOf(current)]
    const unset = !isSet(status, 'lastPhaseTransitionTime')
    if (status['phase'] === before['phase']) {
      if (unset) assign(status, 'lastPhaseTransitionTime', before['lastPhaseTransitionTime'])
    } else if (unset || status['lastPhaseTransitionTime'] === before['lastPhaseTransitionTime']) {
      status['lastPhaseTransitionTime'] = timestamp(context.clock)
    }
  },
  warnings: (object, _current, context) => (isMain(context) ? volumeWarnings(object) : []),
  validate: (object) => validateVolumeSpec('spec', specOf(object), object.metadata.name ?? ''),
  validateUpdate(object, current, context) {
    if (!isMain(context)) return []
    const [spec, before] = [specOf(object), specOf(current)]
    const errors = validateVolumeSpec('spec', specOf(object), object.metadata.name ?? '')
    const allowed = withoutNewExpandSecret(spec, before)
    if (VOLUME_SOURCES.some((source) => !semanticEqual(allowed[source], before[source]))) {
      const difference = internalDiff('core.PersistentVolumeSource', before, allowed)
      const text = `spec.persistentvolumesource is immutable after creation\n${difference}`
      errors.push(forbidden('spec.persistentvolumesource', text))
    }
    errors.push(...immutable('volumeMode', spec['volumeMode'], before['volumeMode']))
    if (isSet(before, 'nodeAffinity'))
      errors.push(...validateNodeAffinityUpdate(spec['nodeAffinity'], before['nodeAffinity']))
    return errors
  },
}

/**
 * Returns the spec without `csi.controllerExpandSecretRef` if the update adds it. Adding that field is the only allowed
 * change to a volume source, so the immutability check must ignore it.
 */
function withoutNewExpandSecret(spec: Fields, before: Fields): Fields {
  const [csi, old] = [fieldsAt(spec, 'csi'), fieldsAt(before, 'csi')]
  if (csi === undefined || old === undefined || isSet(old, 'controllerExpandSecretRef')) return spec
  const { controllerExpandSecretRef: _secret, ...rest } = csi
  return { ...spec, csi: rest }
}

const GA_LABELS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'beta.kubernetes.io/arch': 'kubernetes.io/arch',
    'beta.kubernetes.io/instance-type': 'node.kubernetes.io/instance-type',
    'beta.kubernetes.io/os': 'kubernetes.io/os',
    'failure-domain.beta.kubernetes.io/region': 'topology.kubernetes.io/region',
    'failure-domain.beta.kubernetes.io/zone': 'topology.kubernetes.io/zone',
  }),
)

/**
 * Rejects changes to `nodeAffinity`, except for replacing beta label keys with their GA equivalents
 * (`validatePvNodeAffinity`).
 */
function validateNodeAffinityUpdate(affinity: unknown, current: unknown): FieldError[] {
  if (semanticEqual(affinity, current) || semanticEqual(affinity, withGALabels(current))) return []
  const shown = internalValue('*core.VolumeNodeAffinity', affinity)
  return [invalid('nodeAffinity', shown, `${IMMUTABLE}, except for updating from beta label to GA`)]
}

function withGALabels(value: unknown): unknown {
  return JSON.parse(JSON.stringify(value), (name, item: unknown) =>
    name === 'key' ? (GA_LABELS.get(String(item)) ?? item) : item,
  ) as unknown
}

function volumeCells(volume: View, now: number): readonly unknown[] {
  const claim = volume.at('spec', 'claimRef')
  return [
    nameOf(volume),
    volume.at('spec', 'capacity', 'storage').string('0'),
    accessModes(volume.at('spec', 'accessModes')),
    volume.at('spec', 'persistentVolumeReclaimPolicy').string(),
    phaseOf(volume),
    claim.exists ? `${claim.at('namespace').string()}/${claim.at('name').string()}` : '',
    storageClassOf(volume),
    volume.at('spec', 'volumeAttributesClassName').string('<unset>'),
    volume.at('status', 'reason').string(),
    ageOf(volume, now),
    volume.at('spec', 'volumeMode').string('<unset>'),
  ]
}
