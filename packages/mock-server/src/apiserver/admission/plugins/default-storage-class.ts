import { specOf } from '../../registry/common.ts'
import { isSet } from '../../resources/fields.ts'
import { annotationsOf } from '../../metadata/labels.ts'
import { defaultClassName } from '../default-class.ts'
import type { AdmissionPlugin } from '../plugin.ts'

/** The legacy annotation that `spec.storageClassName` replaced. */
export const STORAGE_CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class'

/** Sets the default StorageClass on claims that have none (`plugin/pkg/admission/storage/storageclass/setdefault`). */
export const defaultStorageClass: AdmissionPlugin = {
  resources: ['persistentvolumeclaims'],
  subresources: [''],
  operations: ['CREATE'],
  async admit({ scope, object }) {
    const spec = specOf(object!)
    if (isSet(spec, 'storageClassName') || annotationsOf(object)[STORAGE_CLASS_ANNOTATION] !== undefined) return
    const classes = await scope.host.lookupAll('storage.k8s.io', 'storageclasses', '')
    const name = defaultClassName(classes, 'storageclass.kubernetes.io/is-default-class')
    if (name !== undefined) spec['storageClassName'] = name
  },
}
