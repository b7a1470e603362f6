import type { KubeObject } from '@freshread/core'

const GROUP = 'admissionregistration.k8s.io'

/** The prefix of the namespace labels that configure Pod Security admission. */
export const POD_SECURITY_PREFIX = 'pod-security.kubernetes.io/'

export function hasPodSecurity({ metadata }: KubeObject): boolean {
  return Object.keys(metadata.labels ?? {}).some((key) => key.startsWith(POD_SECURITY_PREFIX))
}

/** The resources whose objects configure admission. */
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

/**
 * The API group of each admission resource. If a resource has a `counts` predicate, an object affects admission only if
 * the predicate returns true for it.
 */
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

/** An in-memory copy of the objects that configure admission, so that plugins need not read storage. */
export interface AdmissionObjects {
  /** Returns a resource's objects, keyed and sorted by name. */
  of(resource: AdmissionResource): ReadonlyMap<string, KubeObject>
  get(resource: AdmissionResource, name: string): KubeObject | undefined
  /** Whether the resource has an object in any namespace. */
  any(resource: AdmissionResource): boolean
}
