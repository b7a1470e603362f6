// Generated from packages/mock-server/data by `pnpm generate types`. Do not edit.

export const BUILT_IN_PLURALS: Readonly<Record<string, string>> = {
  'v1': 'bindings componentstatuses configmaps endpoints events limitranges namespaces nodes persistentvolumeclaims persistentvolumes pods podtemplates replicationcontrollers resourcequotas secrets serviceaccounts services',
  'apiregistration.k8s.io/v1': 'apiservices',
  'apps/v1': 'controllerrevisions daemonsets deployments replicasets statefulsets',
  'authentication.k8s.io/v1': 'selfsubjectreviews tokenreviews',
  'authorization.k8s.io/v1': 'localsubjectaccessreviews selfsubjectaccessreviews selfsubjectrulesreviews subjectaccessreviews',
  'autoscaling/v2': 'horizontalpodautoscalers',
  'batch/v1': 'cronjobs jobs',
  'certificates.k8s.io/v1': 'certificatesigningrequests clustertrustbundles podcertificaterequests',
  'networking.k8s.io/v1': 'ingressclasses ingresses ipaddresses networkpolicies servicecidrs',
  'policy/v1': 'poddisruptionbudgets',
  'rbac.authorization.k8s.io/v1': 'clusterrolebindings clusterroles rolebindings roles',
  'storage.k8s.io/v1': 'csidrivers csinodes csistoragecapacities storageclasses volumeattachments volumeattributesclasses',
  'admissionregistration.k8s.io/v1': 'mutatingadmissionpolicies mutatingadmissionpolicybindings mutatingwebhookconfigurations validatingadmissionpolicies validatingadmissionpolicybindings validatingwebhookconfigurations',
  'apiextensions.k8s.io/v1': 'customresourcedefinitions',
  'scheduling.k8s.io/v1': 'priorityclasses',
  'coordination.k8s.io/v1': 'leases',
  'node.k8s.io/v1': 'runtimeclasses',
  'discovery.k8s.io/v1': 'endpointslices',
  'resource.k8s.io/v1': 'deviceclasses devicetaintrules resourceclaims resourceclaimtemplates resourceslices',
  'flowcontrol.apiserver.k8s.io/v1': 'flowschemas prioritylevelconfigurations',
  'storagemigration.k8s.io/v1': 'storageversionmigrations',
}

export const CLUSTER_SCOPED_KINDS: string = 'ComponentStatus Namespace Node PersistentVolume APIService SelfSubjectReview TokenReview SelfSubjectAccessReview SelfSubjectRulesReview SubjectAccessReview CertificateSigningRequest ClusterTrustBundle IngressClass IPAddress ServiceCIDR ClusterRoleBinding ClusterRole CSIDriver CSINode StorageClass VolumeAttachment VolumeAttributesClass MutatingAdmissionPolicy MutatingAdmissionPolicyBinding MutatingWebhookConfiguration ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding ValidatingWebhookConfiguration CustomResourceDefinition PriorityClass RuntimeClass DeviceClass DeviceTaintRule ResourceSlice FlowSchema PriorityLevelConfiguration StorageVersionMigration'

export const CLUSTER_SCOPED_PLURALS: string = 'componentstatuses namespaces nodes persistentvolumes apiservices selfsubjectreviews tokenreviews selfsubjectaccessreviews selfsubjectrulesreviews subjectaccessreviews certificatesigningrequests clustertrustbundles ingressclasses ipaddresses servicecidrs clusterrolebindings clusterroles csidrivers csinodes storageclasses volumeattachments volumeattributesclasses mutatingadmissionpolicies mutatingadmissionpolicybindings mutatingwebhookconfigurations validatingadmissionpolicies validatingadmissionpolicybindings validatingwebhookconfigurations customresourcedefinitions priorityclasses runtimeclasses deviceclasses devicetaintrules resourceslices flowschemas prioritylevelconfigurations storageversionmigrations'

export const MERGED_LISTS: string = '.conditions .secrets .webhooks metadata.finalizers metadata.ownerReferences scheduling.resourceClaims spec.containers spec.driverRegistrations spec.drivers spec.ephemeralContainers spec.evictionResponders spec.hostAliases spec.imagePullSecrets spec.initContainers spec.matchConditions spec.podCIDRs spec.ports spec.resourceClaims spec.schedulingGates spec.topologySpreadConstraints spec.variables spec.volumes'
