/**
 * The admission plugins, in the order in which they run (`pkg/kubeapiserver/options: AllOrderedPlugins`). All except
 * `OFF_BY_DEFAULT` are enabled by default. Upstream also enables PodGroupProtection. The mock omits that plugin, because
 * it does nothing without the GenericWorkload feature gate.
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

/** The name of an admission plugin, as in `kube-apiserver --enable-admission-plugins`. */
export type AdmissionPluginName = (typeof ADMISSION_PLUGINS)[number]

/** The plugins that must be enabled explicitly. */
export const OFF_BY_DEFAULT: readonly AdmissionPluginName[] = ['ServiceAccount', 'OwnerReferencesPermissionEnforcement']

/** Returns the enabled plugins: the defaults, with the overrides in `wanted` applied. */
export function enabledPlugins(
  wanted: Partial<Readonly<Record<AdmissionPluginName, boolean>>> = {},
): ReadonlySet<AdmissionPluginName> {
  return new Set(ADMISSION_PLUGINS.filter((name) => wanted[name] ?? !OFF_BY_DEFAULT.includes(name)))
}
