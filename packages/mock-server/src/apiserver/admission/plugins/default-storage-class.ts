import { specOf } from '../../registry/common.ts'
import { isSet } from '../../resources/fields.ts'
import { annotationsOf } from '../../metadata/labels.ts'
import { defaultClassName } from '../default-class.ts'
import type { AdmissionPlugin } from '../plugin.ts'

/** Claims used to name their class here. */
export const STORAGE_CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class'

/** Gives claims that name no class the default one (`plugin/pkg/admission/storage/storageclass/setdefault`). */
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
