import type {
  Clock,
  KubeObject,
  KVEvent,
  ObjectDecoder,
  ListResult,
  ReadTrace,
  Status,
  Storage,
  StoredObject,
  Watch,
} from '@freshread/core'
import type { WatchMetrics } from '@freshread/core/apiserver'
import type { MutatedObjects } from '../resources/mutated-objects.ts'
import type { Identifiers } from '../resources/identifiers.ts'
import type { WarningRecorder } from '../wire/headers.ts'
import type { KubeRequest, KubeResponse } from '../wire/message.ts'
import type { Query } from '../wire/query.ts'
import type { AuditContext } from '../audit/audit-context.ts'
import type { Authenticator } from '../authentication/authenticator.ts'
import { alwaysAllow, type Authorizer } from '../authorization/authorizer.ts'
import { forbidden } from '../authorization/forbidden.ts'
import type { EscalationCheck } from '../authorization/escalation.ts'
import type { NodeRuntime } from '../node-runtime.ts'
import type { WebhookTargets } from '../resources/webhook-target.ts'
import type { AdmissionObjects } from '../resources/admission-objects.ts'
import type { AdmissionPluginName } from '../resources/admission-plugins.ts'
import type { ExpiredVersions } from '../resources/expired-versions.ts'
import type { MutableRegistry } from '../resources/mutable-registry.ts'
import type { Resource, SubresourceInfo } from '../resources/resource.ts'
import type { AskedRight, StrategyContext } from '../resources/strategy.ts'
import type { UserInfo } from '../../lib/auth/users.ts'

/** A kind with its group and version. */
export interface GroupVersionKind {
  readonly group: string
  readonly version: string
  readonly kind: string
}

/** How admission sees the objects of a subresource that has its own kind, such as Scale. */
export interface AdmissionView {
  readonly resource: Resource
  /** Converts the parent object, such as a Deployment, to the subresource's kind. */
  readonly show: (object: KubeObject) => KubeObject
  /** Decodes a webhook's or a policy's result, for a kind that has no schema. */
  readonly decode?: (value: unknown, mode: 'Strict' | 'Ignore') => KubeObject
}

/** A snapshot of the committed changes that a lagging or frozen watch cache had not yet received. */
export interface CacheBacklog {
  /** Returns the changes that the cache has still not received, oldest first. */
  readonly remaining: () => readonly KVEvent[]
  readonly decode: ObjectDecoder
}

/** The server's services and settings that the verb handlers use. */
export interface VerbHost {
  readonly clock: Clock
  readonly identifiers: Identifiers
  readonly registry: MutableRegistry
  /** The cached storage of a resource, shared by all its versions. */
  readonly storageOf: (resource: Resource) => Storage
  /** Returns the changes that are held back from the resource's cache, or `undefined` if there are none. */
  readonly cacheBacklog: (resource: Resource) => CacheBacklog | undefined
  /** The resourceVersions that `dropWatches({ expired: true })` has expired. Undefined for the server's own requests. */
  readonly expiredVersions?: ExpiredVersions
  /** The revision at which the storage was empty. */
  readonly initialRevision: () => number
  readonly admissionObjects: AdmissionObjects
  readonly mutatedObjects: MutatedObjects
  /** The enabled admission plugins. */
  readonly plugins: ReadonlySet<AdmissionPluginName>
  /** Locates the webhooks. Undefined if webhooks are not called. */
  readonly webhooks: WebhookTargets | undefined
  /** Whether a controller creates the `default` ServiceAccount of each namespace. */
  readonly createsDefaultAccounts?: boolean
  /** The kubelet; undefined without a simulated cluster. */
  readonly nodeRuntime?: (() => Promise<NodeRuntime>) | undefined
  /** Whether privileged containers are valid. Default true. */
  readonly allowPrivileged?: boolean | undefined
  /** Whether a feature gate is on. */
  readonly enabled: (gate: string) => boolean
  /** The emulated Kubernetes minor version, such as 37. */
  readonly emulatedMinor: number
  /** The minimum duration of a watch whose request sets no timeout, in seconds. */
  readonly minRequestTimeoutSeconds: number
  readonly lookup: StrategyContext['lookup']
  readonly lookupAll: StrategyContext['lookupAll']
  readonly serviceRanges: StrategyContext['serviceRanges']
  readonly serviceClaims: StrategyContext['serviceClaims']
  readonly authenticator: Authenticator
  readonly authorizer: Authorizer
  /** Prevents RBAC privilege escalation. Undefined if RBAC is not in use. */
  readonly escalation: EscalationCheck | undefined
  /** Metrics of the watches that are served. */
  readonly watchMetrics: () => WatchMetrics
  /** Runs after each stored write. It receives the object's new state or, if `deleted` is true, its last state. */
  readonly afterWrite: (resource: Resource, object: KubeObject, deleted: boolean) => void | Promise<void>
}

/** How a request was served, for the journal and the `Server-Timing` header. */
export interface RequestTrace extends ReadTrace {
  /** The resourceVersion of the returned object or list. */
  givenResourceVersion?: string
  /** Whether the read missed a change that was committed before it began. */
  stale?: boolean
  /** The name of the user that the request acts as. */
  user?: string
  /** Set when a create or an update reaches validating admission. */
  write?: WriteSummary | undefined
}

/** The parts of a written object that affect which permissions its writer needs. */
export interface WriteSummary {
  readonly name: string
  readonly annotationKeys: readonly string[]
  readonly changesFinalizers: boolean
  /** Whether the write changes the owner references of an existing object. */
  readonly changesOwners: boolean
  /** The resources of the owners for which the write turns on `blockOwnerDeletion`. */
  readonly blockedOwners: readonly Resource[]
}

/** The state of one request that a verb handler serves. */
export interface RequestScope {
  readonly host: VerbHost
  readonly request: KubeRequest
  readonly query: Query
  readonly resource: Resource
  readonly subresource: SubresourceInfo | undefined
  readonly namespace: string
  readonly name: string
  /** Whether the request uses a deprecated `/watch/` path. */
  readonly watchPath: boolean
  readonly user: UserInfo
  /**
   * How admission sees the request's objects. By default it sees them unchanged. The value `admitted` marks a write that
   * is part of a request that has already passed admission.
   */
  readonly admission?: AdmissionView | 'admitted'
  /** Records how a read was served. The storage fills it in. */
  readonly trace: RequestTrace
  readonly warnings: WarningRecorder
  /** Aborts when the client disconnects or the request times out. */
  readonly signal: AbortSignal
  /** The request's audit context. Undefined if the request is not audited. */
  readonly audit?: AuditContext | undefined
  /** The object that an internal component writes, in place of a request body. Its spec comes from a stored object. */
  readonly own?: KubeObject
}

/** Facts about the object that a request writes, which are collected while the request is processed. */
export interface Findings {
  /** Whether the object is too large to store with managedFields, so that field ownership is not tracked. */
  readonly withoutManagedFields?: boolean
  /** The paths of the fields that the request sets to an empty value. See {@link StrategyContext.givesEmpty}. */
  readonly empty?: readonly string[]
  /**
   * The paths of the unknown fields that remain after mutating admission in the request's API version. They can exist
   * because a mutation in another API version may add fields that only that version has.
   */
  readonly addedFields?: readonly string[] | undefined
  readonly rawFields?: readonly RawField[] | undefined
}

/** A field whose raw value after a mutation differs from its decoded value. See `admission/raw-fields.ts`. */
export interface RawField {
  readonly path: readonly [field: string, key: string]
  readonly raw: unknown
  readonly decoded: unknown
}

const findings = new WeakMap<RequestScope, Findings>()
const NONE: Findings = {}

/** Returns the findings of this scope. A derived scope does not inherit them, because it writes another object. */
export function findingsOf(scope: RequestScope): Findings {
  return findings.get(scope) ?? NONE
}

/** Adds findings to a scope. See {@link findingsOf}. */
export function addFindings(scope: RequestScope, found: Findings): void {
  findings.set(scope, { ...findings.get(scope), ...found })
}

/** Reports a create or an update to {@link VerbHost.mutatedObjects} and {@link VerbHost.afterWrite}. */
export function afterStore(scope: RequestScope, object: KubeObject): void | Promise<void> {
  const { host, resource } = scope
  host.mutatedObjects.noteWrite(object, findingsOf(scope).addedFields)
  return host.afterWrite(resource, object, false)
}

/** Records the paths that the request sets to an empty value. Most objects have none, so this usually stores nothing. */
export function recordEmptyPaths(scope: RequestScope, empty: readonly string[]): void {
  if (empty.length > 0 || findings.has(scope)) addFindings(scope, { empty })
}

/** Whether the request sets `path`, or a field inside it, to an empty value. See {@link StrategyContext.givesEmpty}. */
export function givesEmpty(scope: RequestScope, path: string): boolean {
  return findingsOf(scope).empty?.some((at) => isWithin(at, path)) ?? false
}

/** The result of a verb. Stored objects stay in the storage version until the response is encoded. */
export type VerbResult =
  | { readonly type: 'object'; readonly code: number; readonly object: StoredObject }
  /**
   * An object that does not come from storage, such as the result of a dry run or a review. It is in the request's
   * version.
   */
  | { readonly type: 'value'; readonly code: number; readonly object: KubeObject }
  | { readonly type: 'list'; readonly list: ListResult }
  | { readonly type: 'watch'; readonly watch: Watch; readonly timeoutMs: number; readonly watchList: boolean }
  | { readonly type: 'status'; readonly code: number; readonly status: Status }
  | { readonly type: 'text'; readonly code: number; readonly text: string }
  /** A response from a pod: logs, exec, attach, port-forward or proxy. */
  | { readonly type: 'stream'; readonly response: KubeResponse }
  | { readonly type: 'empty'; readonly code: number }

/** The strategy's view of a request. */
export function strategyContext(
  scope: RequestScope,
  options: { readonly name?: string; readonly dryRun?: boolean } = {},
): StrategyContext {
  return {
    clock: scope.host.clock,
    identifiers: scope.host.identifiers,
    namespace: scope.namespace,
    name: options.name ?? scope.name,
    dryRun: options.dryRun ?? false,
    user: scope.user,
    allowPrivileged: scope.host.allowPrivileged,
    subresource: scope.subresource?.name ?? '',
    verb: verbOf(scope),
    warn: (text) => scope.warnings.add(text),
    givesEmpty: (path) => givesEmpty(scope, path),
    refusal: (asked) => refusalOf(scope, asked),
    lookup: scope.host.lookup,
    lookupAll: scope.host.lookupAll,
    serviceRanges: scope.host.serviceRanges,
    serviceClaims: scope.host.serviceClaims,
  }
}

function verbOf({ request }: RequestScope): string {
  return request.method === 'PATCH' ? 'patch' : 'update'
}

async function refusalOf(
  scope: RequestScope,
  { verbPrefix = '', subresource, namespace = '', name = '' }: AskedRight,
): Promise<string | undefined> {
  const { host, user } = scope
  if (host.authorizer === alwaysAllow) return undefined
  const { group, version, resource } = scope.resource
  const verb = verbPrefix + verbOf(scope)
  const attributes = { user, verb, group, version, resource, subresource, namespace, name, path: '' }
  const { allowed, reason } = await host.authorizer.authorize(attributes)
  return allowed ? undefined : forbidden(attributes, reason).message
}

/** Whether `path` is `field` or a path inside it. */
function isWithin(path: string, field: string): boolean {
  return path.startsWith(field) && (path.length === field.length || '.['.includes(path[field.length]!))
}
