import type { View } from '../../printers/view.ts'

const ACCESS_MODES = [
  ['ReadWriteOnce', 'RWO'],
  ['ReadOnlyMany', 'ROX'],
  ['ReadWriteMany', 'RWX'],
  ['ReadWriteOncePod', 'RWOP'],
] as const

/** Abbreviates access modes, as in `RWO,ROX`. */
export function accessModes(modes: View): string {
  const given = new Set(modes.strings())
  return ACCESS_MODES.filter(([mode]) => given.has(mode))
    .map(([, short]) => short)
    .join(',')
}

/** The storage class of a volume or claim. The beta annotation takes precedence over the field. */
export function storageClassOf(object: View): string {
  return object
    .at('metadata', 'annotations', 'volume.beta.kubernetes.io/storage-class')
    .string(object.at('spec', 'storageClassName').string())
}

/** The phase of a volume or claim, or `Terminating` if it is being deleted. */
export const phaseOf = (object: View): string =>
  object.at('metadata', 'deletionTimestamp').exists ? 'Terminating' : object.at('status', 'phase').string()
