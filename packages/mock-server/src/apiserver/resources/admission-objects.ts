import type { KubeObject } from '@freshread/core'

const GROUP = 'admissionregistration.k8s.io'

/** Labels by which a namespace says what it wants of its pods. */
export const POD_SECURITY_PREFIX = 'pod-security.kubernetes.io/'

export function hasPodSecurity({ metadata }: KubeObject): boolean {
  return Object.keys(metadata.labels ?? {}).some((key) => key.startsWith(POD_SECURITY_PREFIX))
}

/** Resources whose objects have a say in the writes of others. */
export type AdmissionResource =
  | 'namespaces'
  | 'limitranges'
  | 'resourcequotas'
  | 'priorityclasses'
  | 'validatingadmissionpolicies'
  | 'validatingadmissionpolicybindings'
  | 'mutatingadmissionpolicies'
  | 'mutatingadmissionpolicybindings'
  | 'validatingwebhookconfigurations'
  | 'mutatingwebhookconfigurations'

/** Their groups, and which of the objects have a say. */
export const ADMISSION_RESOURCES: Readonly<
  Record<AdmissionResource, { readonly group: string; readonly counts?: (object: KubeObject) => boolean }>
> = {
  namespaces: { group: '' },
  limitranges: { group: '' },
  resourcequotas: { group: '' },
  priorityclasses: { group: 'scheduling.k8s.io', counts: ({ globalDefault }) => globalDefault === true },
  validatingadmissionpolicies: { group: GROUP },
  validatingadmissionpolicybindings: { group: GROUP },
  mutatingadmissionpolicies: { group: GROUP },
  mutatingadmissionpolicybindings: { group: GROUP },
  validatingwebhookconfigurations: { group: GROUP },
  mutatingwebhookconfigurations: { group: GROUP },
}

/** The objects that writes are held against, at hand without a look into the storage. */
export interface AdmissionObjects {
  /** Objects of a resource by their names, which are in order. */
  of(resource: AdmissionResource): ReadonlyMap<string, KubeObject>
  /** One of them. */
  get(resource: AdmissionResource, name: string): KubeObject | undefined
  /** Whether there is one of a resource, in any namespace. */
  any(resource: AdmissionResource): boolean
}
