export { emulatedVersions, MemoryKV, type Clock, type KubeObject, type KV } from '@freshread/core'
export { FakeClock } from '@freshread/core/testing'
export { createKubeServer, type KubeServer } from './server/kube-server.ts'
export type { Authorize } from './apiserver/authorization/authorizer.ts'
export type { AuthorizationAttributes } from './lib/auth/attributes.ts'
export type { AuditLog } from './apiserver/audit/audit-log.ts'
export type { AuditEvent, AuditLevel, AuditObjectReference, AuditStage } from './apiserver/audit/event.ts'
export type { AuditPolicy, AuditPolicyRule, AuditResources } from './apiserver/audit/policy.ts'
export type { KubeServerOptions } from './server/options.ts'
export type {
  AdmissionResponse,
  AdmissionReview,
  ConversionReview,
  WebhookTarget,
} from './apiserver/resources/webhook-target.ts'
export { isLoadError, type LoadError, type LoadFailure } from './server/load/errors.ts'
export type { LoadOptions } from './server/load/load.ts'
export type { LoadInput, LoadSource, TypedObject } from './server/load/source.ts'
export type {
  Cluster,
  PodFilter,
  PodUsage,
  ResourceUsage,
  SettledController,
  SettledOptions,
} from './cluster/cluster.ts'
export type {
  ContainerContext,
  ContainerFileSystem,
  ContainerFunction,
  ContainerInput,
  ContainerOutput,
  ContainerRequestHandler,
  ContainerSocketHandler,
  CrashOptions,
  ImageDefinition,
  Images,
} from './cluster/kubelet/container-api.ts'
export type { ClusterDelays, ClusterOptions, Delay, NodeOptions } from './cluster/options.ts'
export type { CacheStatus } from './control/cache-status.ts'
export type { Control, ControlState, ResourceFilter, Snapshot } from './control/control.ts'
export type { FaultResponse } from './control/fault-response.ts'
export type { FaultMatch, FaultResponder, StatusFault } from './control/faults.ts'
export type { ScheduleActors } from './control/schedule-control.ts'
export type { KeptBody, KeptExchange } from './control/exchanges.ts'
export type { Happening, ServerEvent } from './control/server-events.ts'
export { CONTROL_PREFIX } from './control/http.ts'
export type { Journal, JournalEntry } from './control/journal.ts'
export { rbacRules } from './control/rbac-rules.ts'
export {
  MAX_BODY_BYTES,
  type BodySink,
  type BodyStream,
  type KubeRequest,
  type KubeResponse,
} from './apiserver/wire/message.ts'
export type { RequestInfo } from './apiserver/wire/request-info.ts'
export type { UserInfo } from './lib/auth/users.ts'
