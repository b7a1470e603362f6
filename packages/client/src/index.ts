export { FreshReadSession } from './session/fresh-read-session.ts'
export type {
  AttemptEvent,
  RequestEvent,
  ResponseEvent,
  SessionEvents,
  SessionStats,
} from './session/session-events.ts'
export type { RequestOptions, SessionOptions } from './session/options.ts'
export type { ExportedPins, ImportOptions } from './session/token/pins.ts'
export { RetryBudget } from './retry/budget.ts'
export type { RetryBudgetOptions } from './retry/budget.ts'
export type { ClusterSelector } from './protocol/cluster.ts'
export { attachDebugLog } from './integrations/debug-log.ts'
export type { StatusLike } from './retry/classify.ts'
export { Session, attachFreshRead, classify, decide } from './compat/deprecated.ts'
export type { AnswerView, Decision, Exchange, Outcome, PolicyState } from './compat/deprecated.ts'
export type { GiveUpReason } from './retry/loop.ts'
export type { Reason } from './retry/policy.ts'
export { compareResourceVersions, isComparable } from './protocol/resource-version.ts'
export { parseRequest } from './protocol/request-path.ts'
export type { RequestInfo, Verb } from './protocol/request-path.ts'
export { triesOf } from './session/exchange.ts'
export type { Try } from './session/exchange.ts'
export { systemClock } from './lib/clock.ts'
export type { Clock } from './lib/clock.ts'
export { wrapFetch } from './adapters/fetch.ts'
export type { Fetch, FreshRequestInit } from './adapters/fetch.ts'
export { KubeClient } from './api/kube-client.ts'
export type { KubeClientOptions } from './api/kube-client.ts'
export type { CallOptions, KubeRequest, KubeSender } from './api/transport/kube-request.ts'
export type { HeaderValues, HeadersProvider } from './api/transport/header-source.ts'
export type { WebSocketConnection, WebSocketFactory, WebSocketLike } from './api/transport/websocket.ts'
export { matchFields, matchLabels } from './api/resource/selectors.ts'
export { ApplyError } from './api/apply/apply-manifests.ts'
export type { ApplyFailure, ApplyOptions } from './api/apply/apply-manifests.ts'
export type { AxiosLike } from './adapters/axios-fetch.ts'
export { ResourceClient } from './api/resource/resource-client.ts'
export type {
  DeleteOptions,
  GetOptions,
  ListOptions,
  Listing,
  Page,
  PatchType,
  Scale,
  Selection,
  StatusClient,
  SubresourceClient,
  WatchOptions,
  WriteOptions,
} from './api/resource/resource-client.ts'
export type { KubeList, KubeObject, ObjectMeta, Status, WatchEvent } from './protocol/kube-types.ts'
export type {
  CustomInputs,
  CustomKinds,
  CustomResources,
  DeepPartial,
  KindType,
  ResourceType,
} from './api/types/inference.ts'
export type { Wire } from './api/types/wire.ts'
export { KubeError, isConflict, isGone, isNotFound } from './api/kube-error.ts'
export { isApplyError, isJobFailedError, isKubeError } from './integrations/error-guards.ts'
export type { CallLimits } from './lib/deadline.ts'
export type { ByteStream } from './protocol/json-lines.ts'
export { KubeCache } from './cache/views/kube-cache.ts'
export type { KubeCacheEvents, KubeCacheStats } from './cache/views/read-monitor.ts'
export type { KubeCacheOptions } from './cache/views/kube-cache.ts'
export type { CacheView } from './cache/views/cache-view.ts'
export type { CachedListOptions, CachedReadOptions, ViewOptions } from './cache/views/view-options.ts'
export type { ViewSnapshot } from './cache/views/snapshot.ts'
export type { ConnectionState } from './cache/watch/watch-status.ts'
export { Informer } from './cache/informer.ts'
export type { InformerEvents, InformerOptions } from './cache/informer.ts'
export type { IndexFunction } from './cache/store/indexes.ts'
export type { ReadonlyStore } from './cache/store/store.ts'
export { Controller } from './controller/controller.ts'
export type { ControllerEvents, ReconcileOutcome } from './controller/events.ts'
export type {
  CommonControllerOptions,
  ControllerRunOptions,
  ObjectControllerOptions,
  ReconcileContext,
  ReconcileResult,
  Reconciler,
  SourceOptions,
} from './controller/options.ts'
export type { ControllerOptions } from './compat/controller-options.ts'
export type { ControllerSource } from './controller/source.ts'
export { annotationsChanged, generationChanged, labelsChanged } from './controller/objects/predicates.ts'
export type { Predicate } from './controller/objects/predicates.ts'
export { hasFinalizer, removeFinalizer, withFinalizer } from './controller/finalizers.ts'
export type { FinalizerHandlers } from './controller/finalizers.ts'
export {
  controllerOf,
  controllerReference,
  setControllerReference,
  setOwnerReference,
} from './controller/objects/owner-references.ts'
export { resolveKind } from './controller/objects/object-kind.ts'
export {
  findCondition,
  isConditionTrue,
  nextCondition,
  removeCondition,
  setCondition,
} from './controller/objects/conditions.ts'
export type { StatusCondition, WithConditions } from './controller/objects/conditions.ts'
export { EventRecorder } from './controller/recorder/event-recorder.ts'
export type { EventRecorderOptions } from './controller/recorder/event-recorder.ts'
export { LeaderElector } from './controller/election/leader-election.ts'
export type { LeaderElectionEvents, LeaderElectionOptions, Lease } from './controller/election/leader-election.ts'
export { retryOnConflict } from './api/resource/retry-on-conflict.ts'
export type { RetryOnConflictOptions } from './api/resource/retry-on-conflict.ts'
export {
  JobFailedError,
  waitFor,
  waitForCondition,
  waitForDeletion,
  waitForJob,
  waitForRollout,
} from './cache/wait/wait-for.ts'
export type { WaitForConditionOptions } from './cache/wait/wait-for.ts'
export { evictPod } from './api/pods/pod-eviction.ts'
export { execInPod } from './api/pods/pod-exec.ts'
export type { ExecOptions, ExecResult } from './api/pods/pod-exec.ts'
export { followPodLogs, podLogs } from './api/pods/pod-logs.ts'
export type { LogOptions } from './api/pods/pod-logs.ts'
export type { PodResource } from './api/pods/pod-request.ts'
export { createKubeProxy } from './integrations/proxy/kube-proxy.ts'
export { freshReadToken } from './integrations/token-middleware.ts'
export type { NodeRequest, NodeResponse, TokenMiddleware, TokenOptions } from './integrations/token-middleware.ts'
