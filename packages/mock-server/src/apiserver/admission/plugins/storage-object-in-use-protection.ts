import type { AdmissionPlugin } from '../plugin.ts'

const FINALIZERS: Readonly<Record<string, string>> = {
  persistentvolumes: 'kubernetes.io/pv-protection',
  persistentvolumeclaims: 'kubernetes.io/pvc-protection',
  volumeattributesclasses: 'kubernetes.io/vac-protection',
}

/**
 * Adds the finalizer that keeps volumes, claims and VolumeAttributesClasses from being deleted while in use
 * (`plugin/pkg/admission/storage/storageobjectinuseprotection`).
 */
export const storageObjectInUseProtection: AdmissionPlugin = {
  resources: ['persistentvolumes', 'persistentvolumeclaims', 'volumeattributesclasses.storage.k8s.io'],
  subresources: [''],
  operations: ['CREATE'],
  admit({ scope, object }) {
    const { metadata } = object!
    const finalizer = FINALIZERS[scope.resource.resource]!
    const finalizers = metadata.finalizers ?? []
    if (!finalizers.includes(finalizer)) metadata.finalizers = [...finalizers, finalizer]
  },
}
