import { forbidden, invalid, notSupported, required, type FieldError } from '@freshread/core/apiserver'
import { Quantity } from '../../../lib/go/quantity.ts'
import { fieldsAt, isSet, mapAt, stringAt, stringsAt, type Fields } from '../../resources/fields.ts'
import { moreThanOne } from './common.ts'
import { checked, isDNSLabel, isDNSSubdomain } from '../../../lib/validation/names.ts'
import { noBacksteps } from './paths.ts'
import { validateAccessModes, validateStorage, VOLUME_MODES } from './persistent-volume-claim.ts'
import { validateNodeSelector } from './scheduling.ts'
import { requiredFields } from './volume-files.ts'
import { validateDriverName, validateHostPath, validateNFS, validateOneSource } from './volume-sources.ts'

const RECLAIM_POLICIES = ['Delete', 'Recycle', 'Retain']
/** The PersistentVolume source fields, in upstream's validation order. */
export const VOLUME_SOURCES: readonly string[] = [
  'hostPath',
  'gcePersistentDisk',
  'awsElasticBlockStore',
  'glusterfs',
  'flocker',
  'nfs',
  'rbd',
  'quobyte',
  'cephfs',
  'iscsi',
  'cinder',
  'fc',
  'flexVolume',
  'azureFile',
  'vsphereVolume',
  'photonPersistentDisk',
  'portworxVolume',
  'azureDisk',
  'scaleIO',
  'local',
  'storageos',
  'csi',
]

/**
 * Validates a PersistentVolume's spec (`ValidatePersistentVolumeSpec`).
 *
 * @param volume the volume's name
 */
export function validateVolumeSpec(path: string, spec: Fields, volume: string): FieldError[] {
  const errors = validateModes(path, spec)
  const capacity = mapAt(spec, 'capacity')
  const names = Object.keys(capacity)
  if (names.length === 0) errors.push(required(`${path}.capacity`, ''))
  if (!names.includes('storage') || names.length > 1) {
    errors.push(notSupported(`${path}.capacity`, isSet(spec, 'capacity') ? capacity : null, ['storage']))
  }
  for (const name of names) {
    const value = Quantity.parse(capacity[name]!)
    const at = `${path}.capacity[${name}]`
    if (value.nano < 0n) errors.push(invalid(at, String(value), 'must be a valid resource quantity'))
    errors.push(...validateStorage(at, capacity[name]!))
  }
  const reclaim = stringAt(spec, 'persistentVolumeReclaimPolicy')
  if (reclaim !== '' && !RECLAIM_POLICIES.includes(reclaim)) {
    errors.push(notSupported(`${path}.persistentVolumeReclaimPolicy`, reclaim, RECLAIM_POLICIES))
  }
  const affinity = fieldsAt(spec, 'nodeAffinity')
  if (affinity !== undefined) {
    const needed = fieldsAt(affinity, 'required')
    const at = `${path}.nodeAffinity.required`
    errors.push(
      ...(needed === undefined
        ? [required(at, 'must specify required node constraints')]
        : validateNodeSelector(at, needed)),
    )
  }
  errors.push(...validateSources(path, spec, affinity !== undefined, volume))
  const hostPath = stringAt(fieldsAt(spec, 'hostPath'), 'path')
  if (/^\/+(\.?\/*)*$/.test(hostPath) && reclaim === 'Recycle') {
    errors.push(forbidden(`${path}.persistentVolumeReclaimPolicy`, "may not be 'recycle' for a hostPath mount of '/'"))
  }
  const className = stringAt(spec, 'storageClassName')
  if (className !== '') errors.push(...checked(`${path}.storageClassName`, className, isDNSSubdomain))
  const mode = spec['volumeMode']
  if (typeof mode === 'string' && !VOLUME_MODES.includes(mode))
    errors.push(notSupported(`${path}.volumeMode`, mode, VOLUME_MODES))
  if (isSet(spec, 'volumeAttributesClassName')) {
    const at = `${path}.volumeAttributesClassName`
    const attributes = stringAt(spec, 'volumeAttributesClassName')
    if (attributes === '') errors.push(required(at, 'an empty string is disallowed'))
    else errors.push(...checked(at, attributes, isDNSSubdomain))
    if (!isSet(spec, 'csi'))
      errors.push(required(`${path}.csi`, 'has to be specified when using volumeAttributesClassName'))
  }
  return errors
}

/** Validates a VolumeAttachment's `inlineVolumeSpec`, which must have a CSI source. */
export function validateInlineVolume(path: string, spec: Fields): FieldError[] {
  const errors: FieldError[] = []
  const refuse = (name: string, text: string): void => {
    errors.push(forbidden(`${path}.${name}`, `${text} in the context of inline volumes`))
  }
  if (isSet(spec, 'claimRef')) refuse('claimRef', 'may not be specified')
  if (Object.keys(mapAt(spec, 'capacity')).length > 0) refuse('capacity', 'may not be specified')
  if (!isSet(spec, 'csi')) {
    errors.push(required(`${path}.csi`, 'has to be specified in the context of inline volumes'))
  }
  errors.push(...validateModes(path, spec))
  const reclaim = stringAt(spec, 'persistentVolumeReclaimPolicy')
  if (reclaim !== '' && reclaim !== 'Retain') refuse('persistentVolumeReclaimPolicy', 'may only be Retain')
  if (isSet(spec, 'nodeAffinity')) refuse('nodeAffinity', 'may not be specified')
  errors.push(...validateSources(path, spec, false, ''))
  if (stringAt(spec, 'storageClassName') !== '') refuse('storageClassName', 'may not be specified')
  if (isSet(spec, 'volumeMode') && spec['volumeMode'] !== 'Filesystem') {
    refuse('volumeMode', 'may not specify volumeMode other than Filesystem')
  }
  return errors
}

function validateModes(path: string, spec: Fields): FieldError[] {
  const modes = stringsAt(spec, 'accessModes')
  const errors = modes.length === 0 ? [required(`${path}.accessModes`, '')] : []
  return [...errors, ...validateAccessModes(`${path}.accessModes`, modes)]
}

function validateSources(specPath: string, spec: Fields, hasAffinity: boolean, volume: string): FieldError[] {
  const sources = VOLUME_SOURCES.filter((source) => isSet(spec, source))
  const [first, ...rest] = sources
  if (first === undefined) return [required(specPath, 'must specify a volume type')]
  const errors = rest.flatMap((source) => {
    // A second volume source is normally rejected. Upstream lacks that check for `flexVolume`, and validates its fields
    // instead.
    if (source === 'flexVolume') return validateOneSource(`${specPath}.flexVolume`, source, fieldsAt(spec, source)!)
    return [moreThanOne(`${specPath}.${source === 'cephfs' ? 'cephFS' : source}`, 'volume type')]
  })
  const source = fieldsAt(spec, first)!
  const path = `${specPath}.${first}`
  switch (first) {
    case 'hostPath':
      return [...validateHostPath(path, source), ...errors]
    case 'nfs':
      return [...validateNFS(path, source), ...errors]
    case 'local': {
      const value = stringAt(source, 'path')
      const own = value === '' ? [required(`${path}.path`, '')] : noBacksteps(`${path}.path`, value)
      if (!hasAffinity) own.push(required(`${specPath}.nodeAffinity`, 'Local volume requires node affinity'))
      return [...own, ...errors]
    }
    case 'csi': {
      const own = [
        ...validateDriverName(`${path}.driver`, stringAt(source, 'driver')),
        ...requiredFields(path, source, ['volumeHandle']),
      ]
      for (const name of [
        'controllerPublishSecretRef',
        'controllerExpandSecretRef',
        'nodePublishSecretRef',
        'nodeExpandSecretRef',
      ]) {
        const secret = fieldsAt(source, name)
        if (secret !== undefined) own.push(...requiredFields(`${path}.${name}`, secret, ['name', 'namespace']))
      }
      return [...own, ...errors]
    }
    case 'rbd': {
      const own = stringsAt(source, 'monitors').length === 0 ? [required(`${path}.monitors`, '')] : []
      return [...own, ...requiredFields(path, source, ['image']), ...errors]
    }
    case 'glusterfs': {
      const own = requiredFields(path, source, ['endpoints', 'path'])
      const namespace = stringAt(source, 'endpointsNamespace')
      if (isSet(source, 'endpointsNamespace')) {
        const at = `${path}.endpointsNamespace`
        const text = 'if the endpointnamespace is set, it must be a valid namespace name'
        own.push(...(namespace === '' ? [invalid(at, '', text)] : checked(at, namespace, isDNSLabel)))
      }
      return [...own, ...errors]
    }
    default:
      return [
        ...validateOneSource(
          first === 'gcePersistentDisk' ? `${specPath}.persistentDisk` : path,
          first,
          source,
          volume,
        ),
        ...errors,
      ]
  }
}
