/**
 * Admission plugins, in the order in which they see a write (`pkg/kubeapiserver/options: AllOrderedPlugins`). All but
 * `OFF_BY_DEFAULT` are on by default. Of the real server's defaults PodGroupProtection is missing: it does nothing unless the
 * feature GenericWorkload is on.
 */
export const ADMISSION_PLUGINS = [
  'NamespaceLifecycle',
  'LimitRanger',
  'ServiceAccount',
  'TaintNodesByCondition',
  'PodSecurity',
  'Priority',
  'DefaultTolerationSeconds',
  'DefaultStorageClass',
  'StorageObjectInUseProtection',
  'OwnerReferencesPermissionEnforcement',
  'PersistentVolumeClaimResize',
  'RuntimeClass',
  'CertificateApproval',
  'CertificateSigning',
  'ClusterTrustBundleAttest',
  'CertificateSubjectRestriction',
  'DefaultIngressClass',
  'PodTopologyLabels',
  'NodeDeclaredFeatureValidator',
  'PodResizeValidator',
  'MutatingAdmissionPolicy',
  'MutatingAdmissionWebhook',
  'ValidatingAdmissionPolicy',
  'ValidatingAdmissionWebhook',
  'ResourceQuota',
] as const

/** An admission plugin, as `kube-apiserver --enable-admission-plugins` has it. */
export type AdmissionPluginName = (typeof ADMISSION_PLUGINS)[number]

/** The plugins that must be enabled explicitly. */
export const OFF_BY_DEFAULT: readonly AdmissionPluginName[] = ['ServiceAccount', 'OwnerReferencesPermissionEnforcement']

/** The plugins that are on, for those that are told to be on or off. */
export function enabledPlugins(
  wanted: Partial<Readonly<Record<AdmissionPluginName, boolean>>> = {},
): ReadonlySet<AdmissionPluginName> {
  return new Set(ADMISSION_PLUGINS.filter((name) => wanted[name] ?? !OFF_BY_DEFAULT.includes(name)))
}
