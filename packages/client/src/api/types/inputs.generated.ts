// Generated from packages/mock-server/data by `pnpm generate types`. Do not edit.

import type * as k8s from './objects.generated.ts'

type DaemonSetInput = Omit<k8s.DaemonSet, 'spec'> & {
  spec: DaemonSetSpecInput
}

type DaemonSetSpecInput = Omit<k8s.DaemonSetSpec, 'template'> & {
  template: PodTemplateSpecInput
}

type DeploymentInput = Omit<k8s.Deployment, 'spec'> & {
  spec: DeploymentSpecInput
}

type DeploymentSpecInput = Omit<k8s.DeploymentSpec, 'template'> & {
  template: PodTemplateSpecInput
}

type ReplicaSetInput = Omit<k8s.ReplicaSet, 'spec'> & {
  spec: ReplicaSetSpecInput
}

type ReplicaSetSpecInput = Omit<k8s.ReplicaSetSpec, 'template'> & {
  template?: PodTemplateSpecInput
}

type StatefulSetInput = Omit<k8s.StatefulSet, 'spec'> & {
  spec: StatefulSetSpecInput
}

type StatefulSetSpecInput = Omit<k8s.StatefulSetSpec, 'template' | 'volumeClaimTemplates'> & {
  template: PodTemplateSpecInput
  volumeClaimTemplates?: PersistentVolumeClaimInput[]
}

type ContainerResourceMetricSourceInput = Omit<k8s.ContainerResourceMetricSource, 'target'> & {
  target: MetricTargetInput
}

type ContainerResourceMetricStatusInput = Omit<k8s.ContainerResourceMetricStatus, 'current'> & {
  current: MetricValueStatusInput
}

type ExternalMetricSourceInput = Omit<k8s.ExternalMetricSource, 'target'> & {
  target: MetricTargetInput
}

type ExternalMetricStatusInput = Omit<k8s.ExternalMetricStatus, 'current'> & {
  current: MetricValueStatusInput
}

type HPAScalingRulesInput = Omit<k8s.HPAScalingRules, 'tolerance'> & {
  tolerance?: number | string
}

type AutoscalingV2HorizontalPodAutoscalerInput = Omit<k8s.AutoscalingV2HorizontalPodAutoscaler, 'spec' | 'status'> & {
  spec: AutoscalingV2HorizontalPodAutoscalerSpecInput
  status?: AutoscalingV2HorizontalPodAutoscalerStatusInput
}

type HorizontalPodAutoscalerBehaviorInput = Omit<k8s.HorizontalPodAutoscalerBehavior, 'scaleUp' | 'scaleDown'> & {
  scaleUp?: HPAScalingRulesInput
  scaleDown?: HPAScalingRulesInput
}

type AutoscalingV2HorizontalPodAutoscalerSpecInput = Omit<k8s.AutoscalingV2HorizontalPodAutoscalerSpec, 'metrics' | 'behavior'> & {
  metrics?: MetricSpecInput[]
  behavior?: HorizontalPodAutoscalerBehaviorInput
}

type AutoscalingV2HorizontalPodAutoscalerStatusInput = Omit<k8s.AutoscalingV2HorizontalPodAutoscalerStatus, 'currentMetrics'> & {
  currentMetrics?: MetricStatusInput[] | null
}

type MetricSpecInput = Omit<k8s.MetricSpec, 'object' | 'pods' | 'resource' | 'containerResource' | 'external'> & {
  object?: ObjectMetricSourceInput
  pods?: PodsMetricSourceInput
  resource?: ResourceMetricSourceInput
  containerResource?: ContainerResourceMetricSourceInput
  external?: ExternalMetricSourceInput
}

type MetricStatusInput = Omit<k8s.MetricStatus, 'object' | 'pods' | 'resource' | 'containerResource' | 'external'> & {
  object?: ObjectMetricStatusInput
  pods?: PodsMetricStatusInput
  resource?: ResourceMetricStatusInput
  containerResource?: ContainerResourceMetricStatusInput
  external?: ExternalMetricStatusInput
}

type MetricTargetInput = Omit<k8s.MetricTarget, 'value' | 'averageValue'> & {
  value?: number | string
  averageValue?: number | string
}

type MetricValueStatusInput = Omit<k8s.MetricValueStatus, 'value' | 'averageValue'> & {
  value?: number | string
  averageValue?: number | string
}

type ObjectMetricSourceInput = Omit<k8s.ObjectMetricSource, 'target'> & {
  target: MetricTargetInput
}

type ObjectMetricStatusInput = Omit<k8s.ObjectMetricStatus, 'current'> & {
  current: MetricValueStatusInput
}

type PodsMetricSourceInput = Omit<k8s.PodsMetricSource, 'target'> & {
  target: MetricTargetInput
}

type PodsMetricStatusInput = Omit<k8s.PodsMetricStatus, 'current'> & {
  current: MetricValueStatusInput
}

type ResourceMetricSourceInput = Omit<k8s.ResourceMetricSource, 'target'> & {
  target: MetricTargetInput
}

type ResourceMetricStatusInput = Omit<k8s.ResourceMetricStatus, 'current'> & {
  current: MetricValueStatusInput
}

type CronJobInput = Omit<k8s.CronJob, 'spec'> & {
  spec: CronJobSpecInput
}

type CronJobSpecInput = Omit<k8s.CronJobSpec, 'jobTemplate'> & {
  jobTemplate: JobTemplateSpecInput
}

type JobInput = Omit<k8s.Job, 'spec'> & {
  spec?: JobSpecInput
}

type JobSpecInput = Omit<k8s.JobSpec, 'template'> & {
  template: PodTemplateSpecInput
}

type JobTemplateSpecInput = Omit<k8s.JobTemplateSpec, 'spec'> & {
  spec?: JobSpecInput
}

type ContainerInput = Omit<k8s.Container, 'env' | 'resources'> & {
  env?: EnvVarInput[]
  resources?: ResourceRequirementsInput
}

type ContainerStatusInput = Omit<k8s.ContainerStatus, 'allocatedResources' | 'resources'> & {
  allocatedResources?: Record<string, number | string>
  resources?: ResourceRequirementsInput
}

type DownwardAPIProjectionInput = Omit<k8s.DownwardAPIProjection, 'items'> & {
  items?: DownwardAPIVolumeFileInput[]
}

type DownwardAPIVolumeFileInput = Omit<k8s.DownwardAPIVolumeFile, 'resourceFieldRef'> & {
  resourceFieldRef?: ResourceFieldSelectorInput
}

type DownwardAPIVolumeSourceInput = Omit<k8s.DownwardAPIVolumeSource, 'items'> & {
  items?: DownwardAPIVolumeFileInput[]
}

type EmptyDirVolumeSourceInput = Omit<k8s.EmptyDirVolumeSource, 'sizeLimit'> & {
  sizeLimit?: number | string
}

type EnvVarInput = Omit<k8s.EnvVar, 'valueFrom'> & {
  valueFrom?: EnvVarSourceInput
}

type EnvVarSourceInput = Omit<k8s.EnvVarSource, 'resourceFieldRef'> & {
  resourceFieldRef?: ResourceFieldSelectorInput
}

type EphemeralContainerInput = Omit<k8s.EphemeralContainer, 'env' | 'resources'> & {
  env?: EnvVarInput[]
  resources?: ResourceRequirementsInput
}

type EphemeralVolumeSourceInput = Omit<k8s.EphemeralVolumeSource, 'volumeClaimTemplate'> & {
  volumeClaimTemplate?: PersistentVolumeClaimTemplateInput
}

type ExtraNodeAllocatableResourceInput = Omit<k8s.ExtraNodeAllocatableResource, 'requests' | 'limits'> & {
  requests?: Record<string, number | string>
  limits: Record<string, number | string>
}

type LimitRangeInput = Omit<k8s.LimitRange, 'spec'> & {
  spec?: LimitRangeSpecInput
}

type LimitRangeItemInput = Omit<k8s.LimitRangeItem, 'max' | 'min' | 'default' | 'defaultRequest' | 'maxLimitRequestRatio'> & {
  max?: Record<string, number | string>
  min?: Record<string, number | string>
  default?: Record<string, number | string>
  defaultRequest?: Record<string, number | string>
  maxLimitRequestRatio?: Record<string, number | string>
}

type LimitRangeSpecInput = Omit<k8s.LimitRangeSpec, 'limits'> & {
  limits?: LimitRangeItemInput[] | null
}

type NodeInput = Omit<k8s.Node, 'status'> & {
  status?: NodeStatusInput
}

type NodeStatusInput = Omit<k8s.NodeStatus, 'capacity' | 'allocatable'> & {
  capacity?: Record<string, number | string>
  allocatable?: Record<string, number | string>
}

type PersistentVolumeInput = Omit<k8s.PersistentVolume, 'spec'> & {
  spec?: PersistentVolumeSpecInput
}

type PersistentVolumeClaimInput = Omit<k8s.PersistentVolumeClaim, 'spec' | 'status'> & {
  spec?: PersistentVolumeClaimSpecInput
  status?: PersistentVolumeClaimStatusInput
}

type PersistentVolumeClaimSpecInput = Omit<k8s.PersistentVolumeClaimSpec, 'resources'> & {
  resources?: VolumeResourceRequirementsInput
}

type PersistentVolumeClaimStatusInput = Omit<k8s.PersistentVolumeClaimStatus, 'capacity' | 'allocatedResources'> & {
  capacity?: Record<string, number | string>
  allocatedResources?: Record<string, number | string>
}

type PersistentVolumeClaimTemplateInput = Omit<k8s.PersistentVolumeClaimTemplate, 'spec'> & {
  spec: PersistentVolumeClaimSpecInput
}

type PersistentVolumeSpecInput = Omit<k8s.PersistentVolumeSpec, 'capacity'> & {
  capacity?: Record<string, number | string>
}

type PodInput = Omit<k8s.Pod, 'spec' | 'status'> & {
  spec?: PodSpecInput
  status?: PodStatusInput
}

type PodSpecInput = Omit<k8s.PodSpec, 'volumes' | 'initContainers' | 'containers' | 'ephemeralContainers' | 'overhead' | 'resources'> & {
  volumes?: VolumeInput[]
  initContainers?: ContainerInput[]
  containers: ContainerInput[]
  ephemeralContainers?: EphemeralContainerInput[]
  overhead?: Record<string, number | string>
  resources?: ResourceRequirementsInput
}

type PodStatusInput = Omit<k8s.PodStatus, 'initContainerStatuses' | 'containerStatuses' | 'ephemeralContainerStatuses' | 'allocatedResources' | 'resources' | 'extraNodeAllocatableResources'> & {
  initContainerStatuses?: ContainerStatusInput[]
  containerStatuses?: ContainerStatusInput[]
  ephemeralContainerStatuses?: ContainerStatusInput[]
  allocatedResources?: Record<string, number | string>
  resources?: ResourceRequirementsInput
  extraNodeAllocatableResources?: ExtraNodeAllocatableResourceInput[]
}

type PodTemplateInput = Omit<k8s.PodTemplate, 'template'> & {
  template?: PodTemplateSpecInput
}

type PodTemplateSpecInput = Omit<k8s.PodTemplateSpec, 'spec'> & {
  spec?: PodSpecInput
}

type ProjectedVolumeSourceInput = Omit<k8s.ProjectedVolumeSource, 'sources'> & {
  sources?: VolumeProjectionInput[] | null
}

type ReplicationControllerInput = Omit<k8s.ReplicationController, 'spec'> & {
  spec?: ReplicationControllerSpecInput
}

type ReplicationControllerSpecInput = Omit<k8s.ReplicationControllerSpec, 'template'> & {
  template?: PodTemplateSpecInput
}

type ResourceFieldSelectorInput = Omit<k8s.ResourceFieldSelector, 'divisor'> & {
  divisor?: number | string
}

type ResourceQuotaInput = Omit<k8s.ResourceQuota, 'spec' | 'status'> & {
  spec?: ResourceQuotaSpecInput
  status?: ResourceQuotaStatusInput
}

type ResourceQuotaSpecInput = Omit<k8s.ResourceQuotaSpec, 'hard'> & {
  hard?: Record<string, number | string>
}

type ResourceQuotaStatusInput = Omit<k8s.ResourceQuotaStatus, 'hard' | 'used'> & {
  hard?: Record<string, number | string>
  used?: Record<string, number | string>
}

type ResourceRequirementsInput = Omit<k8s.ResourceRequirements, 'limits' | 'requests'> & {
  limits?: Record<string, number | string>
  requests?: Record<string, number | string>
}

type VolumeInput = Omit<k8s.Volume, 'emptyDir' | 'downwardAPI' | 'projected' | 'ephemeral'> & {
  emptyDir?: EmptyDirVolumeSourceInput
  downwardAPI?: DownwardAPIVolumeSourceInput
  projected?: ProjectedVolumeSourceInput
  ephemeral?: EphemeralVolumeSourceInput
}

type VolumeProjectionInput = Omit<k8s.VolumeProjection, 'downwardAPI'> & {
  downwardAPI?: DownwardAPIProjectionInput
}

type VolumeResourceRequirementsInput = Omit<k8s.VolumeResourceRequirements, 'limits' | 'requests'> & {
  limits?: Record<string, number | string>
  requests?: Record<string, number | string>
}

type OverheadInput = Omit<k8s.Overhead, 'podFixed'> & {
  podFixed?: Record<string, number | string>
}

type RuntimeClassInput = Omit<k8s.RuntimeClass, 'overhead'> & {
  overhead?: OverheadInput
}

type AllocationResultInput = Omit<k8s.AllocationResult, 'devices'> & {
  devices?: DeviceAllocationResultInput
}

type CapacityRequestPolicyInput = Omit<k8s.CapacityRequestPolicy, 'default' | 'validValues' | 'validRange'> & {
  default?: number | string | null
  validValues?: (number | string)[]
  validRange?: CapacityRequestPolicyRangeInput
}

type CapacityRequestPolicyRangeInput = Omit<k8s.CapacityRequestPolicyRange, 'min' | 'max' | 'step'> & {
  min: number | string
  max?: number | string
  step?: number | string
}

type CapacityRequirementsInput = Omit<k8s.CapacityRequirements, 'requests'> & {
  requests?: Record<string, number | string>
}

type CounterInput = Omit<k8s.Counter, 'value' | 'consumptionPolicy'> & {
  value: number | string
  consumptionPolicy?: CapacityRequestPolicyInput
}

type CounterRequirementInput = Omit<k8s.CounterRequirement, 'value'> & {
  value: number | string
}

type CounterSetInput = Omit<k8s.CounterSet, 'counters'> & {
  counters: Record<string, CounterInput>
}

type CounterSetConsumptionInput = Omit<k8s.CounterSetConsumption, 'counters'> & {
  counters: Record<string, number | string>
}

type DeviceInput = Omit<k8s.Device, 'capacity' | 'consumesCounters' | 'nodeAllocatableResources'> & {
  capacity?: Record<string, DeviceCapacityInput>
  consumesCounters?: DeviceCounterConsumptionInput[]
  nodeAllocatableResources?: Record<string, NodeAllocatableResourceInput>
}

type DeviceAllocationResultInput = Omit<k8s.DeviceAllocationResult, 'results'> & {
  results?: DeviceRequestAllocationResultInput[]
}

type DeviceCapacityInput = Omit<k8s.DeviceCapacity, 'value' | 'requestPolicy'> & {
  value: number | string
  requestPolicy?: CapacityRequestPolicyInput
}

type DeviceClaimInput = Omit<k8s.DeviceClaim, 'requests'> & {
  requests?: DeviceRequestInput[] | null
}

type DeviceClassInput = Omit<k8s.DeviceClass, 'spec'> & {
  spec?: DeviceClassSpecInput
}

type DeviceClassSpecInput = Omit<k8s.DeviceClassSpec, 'extendedResourceRequest'> & {
  extendedResourceRequest?: ExtendedResourceRequestInput
}

type DeviceCounterConsumptionInput = Omit<k8s.DeviceCounterConsumption, 'counters'> & {
  counters: Record<string, CounterRequirementInput>
}

type DeviceRequestInput = Omit<k8s.DeviceRequest, 'exactly' | 'firstAvailable'> & {
  exactly?: ExactDeviceRequestInput
  firstAvailable?: DeviceSubRequestInput[]
}

type DeviceRequestAllocationResultInput = Omit<k8s.DeviceRequestAllocationResult, 'consumedCapacity' | 'consumedCounters'> & {
  consumedCapacity?: Record<string, number | string>
  consumedCounters?: CounterSetConsumptionInput[]
}

type DeviceSubRequestInput = Omit<k8s.DeviceSubRequest, 'capacity'> & {
  capacity?: CapacityRequirementsInput
}

type ExactDeviceRequestInput = Omit<k8s.ExactDeviceRequest, 'capacity'> & {
  capacity?: CapacityRequirementsInput
}

type ExtendedResourceRequestInput = Omit<k8s.ExtendedResourceRequest, 'capacity'> & {
  capacity?: CapacityRequirementsInput
}

type NodeAllocatableMappingInput = Omit<k8s.NodeAllocatableMapping, 'capacityMultiplier' | 'deviceMultiplier'> & {
  capacityMultiplier?: number | string
  deviceMultiplier?: number | string
}

type NodeAllocatableOverheadInput = Omit<k8s.NodeAllocatableOverhead, 'perPod' | 'perContainer'> & {
  perPod?: number | string
  perContainer?: number | string
}

type NodeAllocatableResourceInput = Omit<k8s.NodeAllocatableResource, 'mapping' | 'overhead'> & {
  mapping?: NodeAllocatableMappingInput
  overhead?: NodeAllocatableOverheadInput
}

type ResourceClaimInput = Omit<k8s.ResourceClaim, 'spec' | 'status'> & {
  spec?: ResourceClaimSpecInput
  status?: ResourceClaimStatusInput
}

type ResourceClaimSpecInput = Omit<k8s.ResourceClaimSpec, 'devices'> & {
  devices?: DeviceClaimInput
}

type ResourceClaimStatusInput = Omit<k8s.ResourceClaimStatus, 'allocation'> & {
  allocation?: AllocationResultInput
}

type ResourceClaimTemplateInput = Omit<k8s.ResourceClaimTemplate, 'spec'> & {
  spec?: ResourceClaimTemplateSpecInput
}

type ResourceClaimTemplateSpecInput = Omit<k8s.ResourceClaimTemplateSpec, 'spec'> & {
  spec?: ResourceClaimSpecInput
}

type ResourceSliceInput = Omit<k8s.ResourceSlice, 'spec'> & {
  spec: ResourceSliceSpecInput
}

type ResourceSliceSpecInput = Omit<k8s.ResourceSliceSpec, 'devices' | 'sharedCounters'> & {
  devices?: DeviceInput[]
  sharedCounters?: CounterSetInput[]
}

type CSIStorageCapacityInput = Omit<k8s.CSIStorageCapacity, 'capacity' | 'maximumVolumeSize'> & {
  capacity?: number | string
  maximumVolumeSize?: number | string
}

type VolumeAttachmentInput = Omit<k8s.VolumeAttachment, 'spec'> & {
  spec: VolumeAttachmentSpecInput
}

type VolumeAttachmentSourceInput = Omit<k8s.VolumeAttachmentSource, 'inlineVolumeSpec'> & {
  inlineVolumeSpec?: PersistentVolumeSpecInput
}

type VolumeAttachmentSpecInput = Omit<k8s.VolumeAttachmentSpec, 'source'> & {
  source: VolumeAttachmentSourceInput
}

export type BuiltInInputs =
  | [object: k8s.LimitRange, input: LimitRangeInput]
  | [object: k8s.Node, input: NodeInput]
  | [object: k8s.PersistentVolumeClaim, input: PersistentVolumeClaimInput]
  | [object: k8s.PersistentVolume, input: PersistentVolumeInput]
  | [object: k8s.Pod, input: PodInput]
  | [object: k8s.PodTemplate, input: PodTemplateInput]
  | [object: k8s.ReplicationController, input: ReplicationControllerInput]
  | [object: k8s.ResourceQuota, input: ResourceQuotaInput]
  | [object: k8s.DaemonSet, input: DaemonSetInput]
  | [object: k8s.Deployment, input: DeploymentInput]
  | [object: k8s.ReplicaSet, input: ReplicaSetInput]
  | [object: k8s.StatefulSet, input: StatefulSetInput]
  | [object: k8s.AutoscalingV2HorizontalPodAutoscaler, input: AutoscalingV2HorizontalPodAutoscalerInput]
  | [object: k8s.CronJob, input: CronJobInput]
  | [object: k8s.Job, input: JobInput]
  | [object: k8s.CSIStorageCapacity, input: CSIStorageCapacityInput]
  | [object: k8s.VolumeAttachment, input: VolumeAttachmentInput]
  | [object: k8s.RuntimeClass, input: RuntimeClassInput]
  | [object: k8s.DeviceClass, input: DeviceClassInput]
  | [object: k8s.ResourceClaim, input: ResourceClaimInput]
  | [object: k8s.ResourceClaimTemplate, input: ResourceClaimTemplateInput]
  | [object: k8s.ResourceSlice, input: ResourceSliceInput]
