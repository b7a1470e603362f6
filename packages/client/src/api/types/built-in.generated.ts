// Generated from packages/mock-server/data by `pnpm generate types`. Do not edit.

import type * as k8s from './objects.generated.ts'

export type BuiltInKinds = {
  'v1/Binding': k8s.Binding
  'v1/ComponentStatus': k8s.ComponentStatus
  'v1/ConfigMap': k8s.ConfigMap
  'v1/Endpoints': k8s.Endpoints
  'v1/Event': k8s.Event
  'v1/LimitRange': k8s.LimitRange
  'v1/Namespace': k8s.Namespace
  'v1/Node': k8s.Node
  'v1/PersistentVolumeClaim': k8s.PersistentVolumeClaim
  'v1/PersistentVolume': k8s.PersistentVolume
  'v1/Pod': k8s.Pod
  'v1/PodTemplate': k8s.PodTemplate
  'v1/ReplicationController': k8s.ReplicationController
  'v1/ResourceQuota': k8s.ResourceQuota
  'v1/Secret': k8s.Secret
  'v1/ServiceAccount': k8s.ServiceAccount
  'v1/Service': k8s.Service
  'apiregistration.k8s.io/v1/APIService': k8s.APIService
  'apps/v1/ControllerRevision': k8s.ControllerRevision
  'apps/v1/DaemonSet': k8s.DaemonSet
  'apps/v1/Deployment': k8s.Deployment
  'apps/v1/ReplicaSet': k8s.ReplicaSet
  'apps/v1/StatefulSet': k8s.StatefulSet
  'events.k8s.io/v1/Event': k8s.EventsV1Event
  'authentication.k8s.io/v1/SelfSubjectReview': k8s.SelfSubjectReview
  'authentication.k8s.io/v1/TokenReview': k8s.TokenReview
  'authorization.k8s.io/v1/LocalSubjectAccessReview': k8s.LocalSubjectAccessReview
  'authorization.k8s.io/v1/SelfSubjectAccessReview': k8s.SelfSubjectAccessReview
  'authorization.k8s.io/v1/SelfSubjectRulesReview': k8s.SelfSubjectRulesReview
  'authorization.k8s.io/v1/SubjectAccessReview': k8s.SubjectAccessReview
  'autoscaling/v2/HorizontalPodAutoscaler': k8s.AutoscalingV2HorizontalPodAutoscaler
  'autoscaling/v1/HorizontalPodAutoscaler': k8s.AutoscalingV1HorizontalPodAutoscaler
  'batch/v1/CronJob': k8s.CronJob
  'batch/v1/Job': k8s.Job
  'certificates.k8s.io/v1/CertificateSigningRequest': k8s.CertificateSigningRequest
  'certificates.k8s.io/v1/ClusterTrustBundle': k8s.ClusterTrustBundle
  'certificates.k8s.io/v1/PodCertificateRequest': k8s.PodCertificateRequest
  'networking.k8s.io/v1/IngressClass': k8s.IngressClass
  'networking.k8s.io/v1/Ingress': k8s.Ingress
  'networking.k8s.io/v1/IPAddress': k8s.IPAddress
  'networking.k8s.io/v1/NetworkPolicy': k8s.NetworkPolicy
  'networking.k8s.io/v1/ServiceCIDR': k8s.ServiceCIDR
  'policy/v1/PodDisruptionBudget': k8s.PodDisruptionBudget
  'rbac.authorization.k8s.io/v1/ClusterRoleBinding': k8s.ClusterRoleBinding
  'rbac.authorization.k8s.io/v1/ClusterRole': k8s.ClusterRole
  'rbac.authorization.k8s.io/v1/RoleBinding': k8s.RoleBinding
  'rbac.authorization.k8s.io/v1/Role': k8s.Role
  'storage.k8s.io/v1/CSIDriver': k8s.CSIDriver
  'storage.k8s.io/v1/CSINode': k8s.CSINode
  'storage.k8s.io/v1/CSIStorageCapacity': k8s.CSIStorageCapacity
  'storage.k8s.io/v1/StorageClass': k8s.StorageClass
  'storage.k8s.io/v1/VolumeAttachment': k8s.VolumeAttachment
  'storage.k8s.io/v1/VolumeAttributesClass': k8s.VolumeAttributesClass
  'admissionregistration.k8s.io/v1/MutatingAdmissionPolicy': k8s.MutatingAdmissionPolicy
  'admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding': k8s.MutatingAdmissionPolicyBinding
  'admissionregistration.k8s.io/v1/MutatingWebhookConfiguration': k8s.MutatingWebhookConfiguration
  'admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy': k8s.ValidatingAdmissionPolicy
  'admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding': k8s.ValidatingAdmissionPolicyBinding
  'admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration': k8s.ValidatingWebhookConfiguration
  'apiextensions.k8s.io/v1/CustomResourceDefinition': k8s.CustomResourceDefinition
  'scheduling.k8s.io/v1/PriorityClass': k8s.PriorityClass
  'coordination.k8s.io/v1/Lease': k8s.Lease
  'node.k8s.io/v1/RuntimeClass': k8s.RuntimeClass
  'discovery.k8s.io/v1/EndpointSlice': k8s.EndpointSlice
  'resource.k8s.io/v1/DeviceClass': k8s.DeviceClass
  'resource.k8s.io/v1/DeviceTaintRule': k8s.DeviceTaintRule
  'resource.k8s.io/v1/ResourceClaim': k8s.ResourceClaim
  'resource.k8s.io/v1/ResourceClaimTemplate': k8s.ResourceClaimTemplate
  'resource.k8s.io/v1/ResourceSlice': k8s.ResourceSlice
  'flowcontrol.apiserver.k8s.io/v1/FlowSchema': k8s.FlowSchema
  'flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration': k8s.PriorityLevelConfiguration
  'storagemigration.k8s.io/v1/StorageVersionMigration': k8s.StorageVersionMigration
}

export type BuiltInResources = {
  'v1/bindings': k8s.Binding
  'v1/componentstatuses': k8s.ComponentStatus
  'v1/configmaps': k8s.ConfigMap
  'v1/endpoints': k8s.Endpoints
  'v1/events': k8s.Event
  'v1/limitranges': k8s.LimitRange
  'v1/namespaces': k8s.Namespace
  'v1/nodes': k8s.Node
  'v1/persistentvolumeclaims': k8s.PersistentVolumeClaim
  'v1/persistentvolumes': k8s.PersistentVolume
  'v1/pods': k8s.Pod
  'v1/podtemplates': k8s.PodTemplate
  'v1/replicationcontrollers': k8s.ReplicationController
  'v1/resourcequotas': k8s.ResourceQuota
  'v1/secrets': k8s.Secret
  'v1/serviceaccounts': k8s.ServiceAccount
  'v1/services': k8s.Service
  'apiregistration.k8s.io/v1/apiservices': k8s.APIService
  'apps/v1/controllerrevisions': k8s.ControllerRevision
  'apps/v1/daemonsets': k8s.DaemonSet
  'apps/v1/deployments': k8s.Deployment
  'apps/v1/replicasets': k8s.ReplicaSet
  'apps/v1/statefulsets': k8s.StatefulSet
  'events.k8s.io/v1/events': k8s.EventsV1Event
  'authentication.k8s.io/v1/selfsubjectreviews': k8s.SelfSubjectReview
  'authentication.k8s.io/v1/tokenreviews': k8s.TokenReview
  'authorization.k8s.io/v1/localsubjectaccessreviews': k8s.LocalSubjectAccessReview
  'authorization.k8s.io/v1/selfsubjectaccessreviews': k8s.SelfSubjectAccessReview
  'authorization.k8s.io/v1/selfsubjectrulesreviews': k8s.SelfSubjectRulesReview
  'authorization.k8s.io/v1/subjectaccessreviews': k8s.SubjectAccessReview
  'autoscaling/v2/horizontalpodautoscalers': k8s.AutoscalingV2HorizontalPodAutoscaler
  'autoscaling/v1/horizontalpodautoscalers': k8s.AutoscalingV1HorizontalPodAutoscaler
  'batch/v1/cronjobs': k8s.CronJob
  'batch/v1/jobs': k8s.Job
  'certificates.k8s.io/v1/certificatesigningrequests': k8s.CertificateSigningRequest
  'certificates.k8s.io/v1/clustertrustbundles': k8s.ClusterTrustBundle
  'certificates.k8s.io/v1/podcertificaterequests': k8s.PodCertificateRequest
  'networking.k8s.io/v1/ingressclasses': k8s.IngressClass
  'networking.k8s.io/v1/ingresses': k8s.Ingress
  'networking.k8s.io/v1/ipaddresses': k8s.IPAddress
  'networking.k8s.io/v1/networkpolicies': k8s.NetworkPolicy
  'networking.k8s.io/v1/servicecidrs': k8s.ServiceCIDR
  'policy/v1/poddisruptionbudgets': k8s.PodDisruptionBudget
  'rbac.authorization.k8s.io/v1/clusterrolebindings': k8s.ClusterRoleBinding
  'rbac.authorization.k8s.io/v1/clusterroles': k8s.ClusterRole
  'rbac.authorization.k8s.io/v1/rolebindings': k8s.RoleBinding
  'rbac.authorization.k8s.io/v1/roles': k8s.Role
  'storage.k8s.io/v1/csidrivers': k8s.CSIDriver
  'storage.k8s.io/v1/csinodes': k8s.CSINode
  'storage.k8s.io/v1/csistoragecapacities': k8s.CSIStorageCapacity
  'storage.k8s.io/v1/storageclasses': k8s.StorageClass
  'storage.k8s.io/v1/volumeattachments': k8s.VolumeAttachment
  'storage.k8s.io/v1/volumeattributesclasses': k8s.VolumeAttributesClass
  'admissionregistration.k8s.io/v1/mutatingadmissionpolicies': k8s.MutatingAdmissionPolicy
  'admissionregistration.k8s.io/v1/mutatingadmissionpolicybindings': k8s.MutatingAdmissionPolicyBinding
  'admissionregistration.k8s.io/v1/mutatingwebhookconfigurations': k8s.MutatingWebhookConfiguration
  'admissionregistration.k8s.io/v1/validatingadmissionpolicies': k8s.ValidatingAdmissionPolicy
  'admissionregistration.k8s.io/v1/validatingadmissionpolicybindings': k8s.ValidatingAdmissionPolicyBinding
  'admissionregistration.k8s.io/v1/validatingwebhookconfigurations': k8s.ValidatingWebhookConfiguration
  'apiextensions.k8s.io/v1/customresourcedefinitions': k8s.CustomResourceDefinition
  'scheduling.k8s.io/v1/priorityclasses': k8s.PriorityClass
  'coordination.k8s.io/v1/leases': k8s.Lease
  'node.k8s.io/v1/runtimeclasses': k8s.RuntimeClass
  'discovery.k8s.io/v1/endpointslices': k8s.EndpointSlice
  'resource.k8s.io/v1/deviceclasses': k8s.DeviceClass
  'resource.k8s.io/v1/devicetaintrules': k8s.DeviceTaintRule
  'resource.k8s.io/v1/resourceclaims': k8s.ResourceClaim
  'resource.k8s.io/v1/resourceclaimtemplates': k8s.ResourceClaimTemplate
  'resource.k8s.io/v1/resourceslices': k8s.ResourceSlice
  'flowcontrol.apiserver.k8s.io/v1/flowschemas': k8s.FlowSchema
  'flowcontrol.apiserver.k8s.io/v1/prioritylevelconfigurations': k8s.PriorityLevelConfiguration
  'storagemigration.k8s.io/v1/storageversionmigrations': k8s.StorageVersionMigration
}

export type KindsByVersion = {
  v1:
    | 'Binding'
    | 'ComponentStatus'
    | 'ConfigMap'
    | 'Endpoints'
    | 'Event'
    | 'LimitRange'
    | 'Namespace'
    | 'Node'
    | 'PersistentVolumeClaim'
    | 'PersistentVolume'
    | 'Pod'
    | 'PodTemplate'
    | 'ReplicationController'
    | 'ResourceQuota'
    | 'Secret'
    | 'ServiceAccount'
    | 'Service'
  'apiregistration.k8s.io/v1': 'APIService'
  'apps/v1': 'ControllerRevision' | 'DaemonSet' | 'Deployment' | 'ReplicaSet' | 'StatefulSet'
  'events.k8s.io/v1': 'Event'
  'authentication.k8s.io/v1': 'SelfSubjectReview' | 'TokenReview'
  'authorization.k8s.io/v1':
    | 'LocalSubjectAccessReview'
    | 'SelfSubjectAccessReview'
    | 'SelfSubjectRulesReview'
    | 'SubjectAccessReview'
  'autoscaling/v2': 'HorizontalPodAutoscaler'
  'autoscaling/v1': 'HorizontalPodAutoscaler'
  'batch/v1': 'CronJob' | 'Job'
  'certificates.k8s.io/v1': 'CertificateSigningRequest' | 'ClusterTrustBundle' | 'PodCertificateRequest'
  'networking.k8s.io/v1': 'IngressClass' | 'Ingress' | 'IPAddress' | 'NetworkPolicy' | 'ServiceCIDR'
  'policy/v1': 'PodDisruptionBudget'
  'rbac.authorization.k8s.io/v1': 'ClusterRoleBinding' | 'ClusterRole' | 'RoleBinding' | 'Role'
  'storage.k8s.io/v1':
    | 'CSIDriver'
    | 'CSINode'
    | 'CSIStorageCapacity'
    | 'StorageClass'
    | 'VolumeAttachment'
    | 'VolumeAttributesClass'
  'admissionregistration.k8s.io/v1':
    | 'MutatingAdmissionPolicy'
    | 'MutatingAdmissionPolicyBinding'
    | 'MutatingWebhookConfiguration'
    | 'ValidatingAdmissionPolicy'
    | 'ValidatingAdmissionPolicyBinding'
    | 'ValidatingWebhookConfiguration'
  'apiextensions.k8s.io/v1': 'CustomResourceDefinition'
  'scheduling.k8s.io/v1': 'PriorityClass'
  'coordination.k8s.io/v1': 'Lease'
  'node.k8s.io/v1': 'RuntimeClass'
  'discovery.k8s.io/v1': 'EndpointSlice'
  'resource.k8s.io/v1': 'DeviceClass' | 'DeviceTaintRule' | 'ResourceClaim' | 'ResourceClaimTemplate' | 'ResourceSlice'
  'flowcontrol.apiserver.k8s.io/v1': 'FlowSchema' | 'PriorityLevelConfiguration'
  'storagemigration.k8s.io/v1': 'StorageVersionMigration'
}

export type PluralsByVersion = {
  v1:
    | 'bindings'
    | 'componentstatuses'
    | 'configmaps'
    | 'endpoints'
    | 'events'
    | 'limitranges'
    | 'namespaces'
    | 'nodes'
    | 'persistentvolumeclaims'
    | 'persistentvolumes'
    | 'pods'
    | 'podtemplates'
    | 'replicationcontrollers'
    | 'resourcequotas'
    | 'secrets'
    | 'serviceaccounts'
    | 'services'
  'apiregistration.k8s.io/v1': 'apiservices'
  'apps/v1': 'controllerrevisions' | 'daemonsets' | 'deployments' | 'replicasets' | 'statefulsets'
  'events.k8s.io/v1': 'events'
  'authentication.k8s.io/v1': 'selfsubjectreviews' | 'tokenreviews'
  'authorization.k8s.io/v1':
    | 'localsubjectaccessreviews'
    | 'selfsubjectaccessreviews'
    | 'selfsubjectrulesreviews'
    | 'subjectaccessreviews'
  'autoscaling/v2': 'horizontalpodautoscalers'
  'autoscaling/v1': 'horizontalpodautoscalers'
  'batch/v1': 'cronjobs' | 'jobs'
  'certificates.k8s.io/v1': 'certificatesigningrequests' | 'clustertrustbundles' | 'podcertificaterequests'
  'networking.k8s.io/v1': 'ingressclasses' | 'ingresses' | 'ipaddresses' | 'networkpolicies' | 'servicecidrs'
  'policy/v1': 'poddisruptionbudgets'
  'rbac.authorization.k8s.io/v1': 'clusterrolebindings' | 'clusterroles' | 'rolebindings' | 'roles'
  'storage.k8s.io/v1':
    | 'csidrivers'
    | 'csinodes'
    | 'csistoragecapacities'
    | 'storageclasses'
    | 'volumeattachments'
    | 'volumeattributesclasses'
  'admissionregistration.k8s.io/v1':
    | 'mutatingadmissionpolicies'
    | 'mutatingadmissionpolicybindings'
    | 'mutatingwebhookconfigurations'
    | 'validatingadmissionpolicies'
    | 'validatingadmissionpolicybindings'
    | 'validatingwebhookconfigurations'
  'apiextensions.k8s.io/v1': 'customresourcedefinitions'
  'scheduling.k8s.io/v1': 'priorityclasses'
  'coordination.k8s.io/v1': 'leases'
  'node.k8s.io/v1': 'runtimeclasses'
  'discovery.k8s.io/v1': 'endpointslices'
  'resource.k8s.io/v1':
    | 'deviceclasses'
    | 'devicetaintrules'
    | 'resourceclaims'
    | 'resourceclaimtemplates'
    | 'resourceslices'
  'flowcontrol.apiserver.k8s.io/v1': 'flowschemas' | 'prioritylevelconfigurations'
  'storagemigration.k8s.io/v1': 'storageversionmigrations'
}
