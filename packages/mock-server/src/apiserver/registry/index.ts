import type { KindRecord } from './kind.ts'
import {
  validatingAdmissionPolicy,
  validatingAdmissionPolicyBinding,
} from './admissionregistration/admission-policy.ts'
import {
  mutatingAdmissionPolicy,
  mutatingAdmissionPolicyBinding,
} from './admissionregistration/mutating-admission-policy.ts'
import { apiService } from './apiregistration/api-service.ts'
import { certificateSigningRequest } from './certificates/certificate-signing-request.ts'
import { clusterTrustBundle } from './certificates/cluster-trust-bundle.ts'
import { componentStatus } from './core/component-status.ts'
import { configMap } from './core/config-map.ts'
import { controllerRevision } from './apps/controller-revision.ts'
import { cronJob } from './batch/cron-job.ts'
import { csiDriver, volumeAttachment, csiNode, csiStorageCapacity } from './storage/csi.ts'
import { customResourceDefinition } from './apiextensions/custom-resource-definition.ts'
import { daemonSet } from './apps/daemon-set.ts'
import { deployment } from './apps/deployment.ts'
import {
  deviceClass,
  deviceTaintRule,
  resourceClaim,
  resourceClaimTemplate,
  resourceSlice,
} from './resource/dynamic-resources.ts'
import { endpointSlice } from './discovery/endpoint-slice.ts'
import { endpoints } from './core/endpoints.ts'
import { event, groupEvent } from './core/event.ts'
import { flowSchema } from './flowcontrol/flow-schema.ts'
import { horizontalPodAutoscaler } from './autoscaling/horizontal-pod-autoscaler.ts'
import { ingress, ingressClass } from './networking/ingress.ts'
import { ipAddress } from './networking/ip-address.ts'
import { job } from './batch/job.ts'
import { lease } from './coordination/lease.ts'
import { limitRange } from './core/limit-range.ts'
import { namespace } from './core/namespace.ts'
import { networkPolicy } from './networking/network-policy.ts'
import { node } from './core/node.ts'
import { persistentVolumeClaim } from './core/persistent-volume-claim.ts'
import { persistentVolume } from './core/persistent-volume.ts'
import { podCertificateRequest } from './certificates/pod-certificate-request.ts'
import { podDisruptionBudget } from './policy/pod-disruption-budget.ts'
import { podTemplate } from './core/pod-template.ts'
import { pod } from './core/pod.ts'
import { priorityClass } from './scheduling/priority-class.ts'
import { priorityLevelConfiguration } from './flowcontrol/priority-level-configuration.ts'
import { role, clusterRole, roleBinding, clusterRoleBinding } from './rbac/rbac.ts'
import { replicaSet } from './apps/replica-set.ts'
import { replicationController } from './core/replication-controller.ts'
import { resourceQuota } from './core/resource-quota.ts'
import { runtimeClass } from './node/runtime-class.ts'
import { secret } from './core/secret.ts'
import { serviceAccount } from './core/service-account.ts'
import { serviceCIDR } from './networking/service-cidr.ts'
import { service } from './core/service.ts'
import { statefulSet } from './apps/stateful-set.ts'
import { storageClass } from './storage/storage-class.ts'
import { storageVersionMigration } from './storagemigration/storage-version-migration.ts'
import { volumeAttributesClass } from './storage/volume-attributes-class.ts'
import {
  validatingWebhookConfiguration,
  mutatingWebhookConfiguration,
} from './admissionregistration/webhook-configuration.ts'

/** The built-in kinds that need kind-specific code. Any other built-in kind is served using only its schema in `data/`. */
export const builtInKinds: readonly KindRecord[] = [
  apiService,
  certificateSigningRequest,
  clusterRole,
  clusterRoleBinding,
  clusterTrustBundle,
  componentStatus,
  configMap,
  controllerRevision,
  cronJob,
  csiDriver,
  csiNode,
  csiStorageCapacity,
  customResourceDefinition,
  daemonSet,
  deployment,
  deviceClass,
  deviceTaintRule,
  endpoints,
  endpointSlice,
  event,
  flowSchema,
  groupEvent,
  horizontalPodAutoscaler,
  ingress,
  ingressClass,
  ipAddress,
  job,
  lease,
  limitRange,
  mutatingAdmissionPolicy,
  mutatingAdmissionPolicyBinding,
  mutatingWebhookConfiguration,
  namespace,
  networkPolicy,
  node,
  persistentVolume,
  persistentVolumeClaim,
  pod,
  podCertificateRequest,
  podDisruptionBudget,
  podTemplate,
  priorityClass,
  priorityLevelConfiguration,
  replicaSet,
  replicationController,
  resourceClaim,
  resourceClaimTemplate,
  resourceQuota,
  resourceSlice,
  role,
  roleBinding,
  runtimeClass,
  secret,
  service,
  serviceAccount,
  serviceCIDR,
  statefulSet,
  storageClass,
  storageVersionMigration,
  validatingAdmissionPolicy,
  validatingAdmissionPolicyBinding,
  validatingWebhookConfiguration,
  volumeAttachment,
  volumeAttributesClass,
]
