/**
 * A mock Kubernetes API server for tests, with a real watch cache and a simulated cluster.
 *
 * {@link createKubeServer} creates a {@link KubeServer} that you call through its `fetch`. Its {@link Control} delays
 * caches and injects faults, its {@link Journal} records requests, and its {@link Cluster} runs workloads.
 *
 * Most tests get their server from `@freshread/mock-server/vitest`, `@freshread/mock-server/msw` or
 * `@freshread/mock-server/http`.
 *
 * @see [Test set-up](../../../docs/testing/setup.md) and [Writing tests](../../../docs/testing/writing-tests.md)
 *
 * @module
 */

// Building blocks: versions, storage and clocks from `@freshread/core`.
export { emulatedVersions, MemoryKV, type Clock, type KubeObject, type KV } from '@freshread/core'
export { FakeClock } from '@freshread/core/testing'

// Server.
export { createKubeServer, type KubeServer } from './server/kube-server.ts'

// Authorization and auditing.
export type { Authorize } from './apiserver/authorization/authorizer.ts'
export type { AuthorizationAttributes } from './lib/auth/attributes.ts'
export type { AuditLog } from './apiserver/audit/audit-log.ts'
export type { AuditEvent, AuditLevel, AuditObjectReference, AuditStage } from './apiserver/audit/event.ts'
export type { AuditPolicy, AuditPolicyRule, AuditResources } from './apiserver/audit/policy.ts'

// Server.
export type { KubeServerOptions } from './server/options.ts'

// Webhooks.
export type {
  AdmissionResponse,
  AdmissionReview,
  ConversionReview,
  WebhookTarget,
} from './apiserver/resources/webhook-target.ts'

// Loading objects.
export { isLoadError, type LoadError, type LoadFailure } from './server/load/errors.ts'
export type { LoadOptions } from './server/load/load.ts'
export type { LoadInput, LoadSource, TypedObject } from './server/load/source.ts'

// Simulated cluster.
export type {
  Cluster,
  PodFilter,
  PodUsage,
  ResourceUsage,
  SettledController,
  SettledOptions,
} from './cluster/cluster.ts'

// Containers: functions that run in place of images.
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

// Simulated cluster.
export type { ClusterDelays, ClusterOptions, Delay, NodeOptions } from './cluster/options.ts'

// Caches and faults.
export type { CacheStatus, ServedResource } from './control/cache-status.ts'
export type { CompactOptions, Control, ControlState, ResourceFilter, Snapshot } from './control/control.ts'
export type { FaultResponse } from './control/faults/fault-response.ts'
export type { FaultResponder } from './control/faults/faults.ts'
export type { FaultMatch, RequestFault, StatusFault } from './control/faults/request-fault.ts'
export type { ScheduleActors } from './control/faults/schedule-control.ts'
export type { ThrottleOptions } from './control/faults/throttle.ts'

// Recorded requests and events.
export type { EntryDetails, ReportedEntry, RequestVersions } from './control/journal/details.ts'
export type { KeptBody, KeptExchange } from './control/journal/exchanges.ts'
export type { ServerEvent } from './control/routes/server-events.ts'
export type { Journal, JournalEntry } from './control/journal/journal.ts'

// Authorization and auditing.
export { rbacRules, type RbacRule } from './control/journal/rbac-rules.ts'

// Requests and responses.
export type { BodySink, BodyStream, KubeRequest, KubeResponse, WebSocketUpgrade } from './apiserver/wire/message.ts'
export type { RequestInfo } from './apiserver/wire/request-info.ts'
export type { UserInfo } from './lib/auth/users.ts'
