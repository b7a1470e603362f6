import type { ObjectMeta } from '@freshread/core'
import { duplicate, invalid, required, type FieldError } from '@freshread/core/apiserver'
import { fieldsAt, isSet, stringAt, type Fields } from '../../resources/fields.ts'
import { moreThanOne } from './common.ts'
import { checked, isDNSLabel, isDNSSubdomain } from '../../../lib/validation/names.ts'
import { validateOneSource } from './volume-sources.ts'

/** A pod's valid volumes, by name. */
export type Volumes = ReadonlyMap<string, Fields>

const NO_VOLUMES: Volumes = new Map()

/** The volume source fields, in validation order. If a volume sets several, all but the first are rejected. */
const SOURCES = [
  'emptyDir',
  'hostPath',
  'gitRepo',
  'gcePersistentDisk',
  'awsElasticBlockStore',
  'secret',
  'nfs',
  'iscsi',
  'glusterfs',
  'flocker',
  'persistentVolumeClaim',
  'rbd',
  'cinder',
  'cephfs',
  'quobyte',
  'downwardAPI',
  'fc',
  'flexVolume',
  'configMap',
  'azureFile',
  'vsphereVolume',
  'photonPersistentDisk',
  'portworxVolume',
  'azureDisk',
  'storageos',
  'projected',
  'scaleIO',
  'csi',
  'ephemeral',
  'image',
]

/** Validates a pod's volumes (`ValidateVolumes`). Returns the valid volumes and the errors for the others. */
export function validateVolumes(
  path: string,
  volumes: readonly Fields[],
  meta: ObjectMeta | undefined,
): [Volumes, FieldError[]] {
  if (volumes.length === 0) return [NO_VOLUMES, []]
  const errors: FieldError[] = []
  const known = new Map<string, Fields>()
  const podName = meta?.name ?? ''
  const ownClaims = new Set(
    volumes
      .filter((volume) => podName !== '' && isSet(volume, 'ephemeral'))
      .map((volume) => `${podName}-${stringAt(volume, 'name')}`),
  )
  for (const [index, volume] of volumes.entries()) {
    const at = `${path}[${index}]`
    const name = stringAt(volume, 'name')
    const own = validateSource(at, volume, name, podName)
    if (name === '') own.push(required(`${at}.name`, ''))
    else own.push(...checked(`${at}.name`, name, isDNSLabel))
    if (known.has(name)) own.push(duplicate(`${at}.name`, name))
    if (own.length === 0) known.set(name, volume)
    errors.push(...own)
    const claim = stringAt(fieldsAt(volume, 'persistentVolumeClaim'), 'claimName')
    if (claim !== '' && ownClaims.has(claim)) {
      const text = 'must not reference a PVC that gets created for an ephemeral volume'
      errors.push(invalid(`${at}.persistentVolumeClaim.claimName`, claim, text))
    }
  }
  return [known, errors]
}

function validateSource(path: string, volume: Fields, name: string, podName: string): FieldError[] {
  const errors: FieldError[] = []
  const sources = SOURCES.filter((source) => isSet(volume, source))
  if (sources.length === 0) errors.push(required(path, 'must specify a volume type'))
  for (const [index, source] of sources.entries()) {
    const at = `${path}.${source}`
    if (index > 0) {
      // kube-apiserver misspells these two field names in its errors, so the mock does too.
      const shown = source === 'downwardAPI' ? 'downwarAPI' : source === 'cephfs' ? 'cephFS' : source
      errors.push(moreThanOne(`${path}.${shown}`, 'volume type'))
    } else
      errors.push(
        ...validateOneSource(
          source === 'gcePersistentDisk' ? `${path}.persistentDisk` : at,
          source,
          fieldsAt(volume, source)!,
        ),
      )
    if (source === 'ephemeral' && podName !== '' && name !== '') {
      const claim = `${podName}-${name}`
      for (const text of isDNSSubdomain(claim))
        errors.push(invalid(`${path}.name`, name, `PVC name "${claim}": ${text}`))
    }
  }
  return errors
}
