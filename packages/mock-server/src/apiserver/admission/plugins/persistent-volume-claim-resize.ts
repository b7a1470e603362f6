import type { KubeObject } from '@freshread/core'
import { Quantity } from '../../../lib/go/quantity.ts'
import { specOf, statusOf } from '../../registry/common.ts'
import { fieldsAt, mapAt, stringAt } from '../../resources/fields.ts'
import { annotationsOf } from '../../metadata/labels.ts'
import { refusal, type AdmissionPlugin } from '../plugin.ts'
import { STORAGE_CLASS_ANNOTATION } from './default-storage-class.ts'

/**
 * Allows expanding a claim only if it is bound and its StorageClass permits it
 * (`plugin/pkg/admission/storage/persistentvolume/resize`).
 */
export const persistentVolumeClaimResize: AdmissionPlugin = {
  resources: ['persistentvolumeclaims'],
  subresources: [''],
  operations: ['UPDATE'],
  async validate(write) {
    const { scope } = write
    const [object, current] = [write.object!, write.current!]
    if (sizeOf(object).compare(sizeOf(current)) <= 0) return
    if (statusOf(current)['phase'] !== 'Bound')
      throw refusal(write, 'Only bound persistent volume claims can be expanded')
    const name = classOf(object)
    if (name !== '' && name === classOf(current)) {
      const found = await scope.host.lookup('storage.k8s.io', 'storageclasses', '', name)
      if (found?.['allowVolumeExpansion'] === true) return
    }
    const text = 'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc'
    throw refusal(write, `${text} must support resize`)
  },
}

const sizeOf = (claim: KubeObject): Quantity =>
  Quantity.parse(mapAt(fieldsAt(specOf(claim), 'resources'), 'requests')['storage'] ?? '0')

const classOf = (claim: KubeObject): string =>
  annotationsOf(claim)[STORAGE_CLASS_ANNOTATION] ?? stringAt(specOf(claim), 'storageClassName')
