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

/** How admission sees the objects of a subresource that are of a kind of their own. */
export interface AdmissionView {
  readonly resource: Resource
  /** Makes such an object of what the verb has. */
  readonly show: (object: KubeObject) => KubeObject
  /** Decodes a webhook's or a policy's result, for a kind that has no schema. */
  readonly decode?: (value: unknown, mode: 'Strict' | 'Ignore') => KubeObject
}

/** The changes that were held back from a cache at one moment. */
export interface CacheBacklog {
  /** Those that the cache still has not received, oldest first. */
  readonly remaining: () => readonly KVEvent[]
  readonly decode: ObjectDecoder
}

/** What the verbs ask of the server they run in. */
export interface VerbHost {
  readonly clock: Clock
  readonly identifiers: Identifiers
  readonly registry: MutableRegistry
  /** The cached storage of a resource, shared by all its versions. */
  readonly storageOf: (resource: Resource) => Storage
  /** Undefined if no change is held back from the resource's cache. */
  readonly cacheBacklog: (resource: Resource) => CacheBacklog | undefined
  /** Undefined for the server's own requests. */
  readonly expiredVersions?: ExpiredVersions
  /** The revision at which the storage was empty. */
  readonly initialRevision: () => number
  readonly admissionObjects: AdmissionObjects
  readonly mutatedObjects: MutatedObjects
  /** Admission plugins that are on. */
  readonly plugins: ReadonlySet<AdmissionPluginName>
  /** Where webhooks are; undefined when none is to be called. */
  readonly webhooks: WebhookTargets | undefined
  /** Whether a controller creates the `default` ServiceAccount of each namespace. */
  readonly createsDefaultAccounts?: boolean
  /** The kubelet; undefined without a simulated cluster. */
  readonly nodeRuntime?: (() => Promise<NodeRuntime>) | undefined
  /** Whether privileged containers are valid. Default true. */
  readonly allowPrivileged?: boolean | undefined
  /** Whether a feature gate is on. */
  readonly enabled: (gate: string) => boolean
  /** Of Kubernetes 1, as which the server behaves. */
  readonly emulatedMinor: number
  /** Seconds a watch lasts at least when its request does not say. */
  readonly minRequestTimeoutSeconds: number
  readonly lookup: StrategyContext['lookup']
  readonly lookupAll: StrategyContext['lookupAll']
  readonly serviceRanges: StrategyContext['serviceRanges']
  readonly serviceClaims: StrategyContext['serviceClaims']
  /** Knows whose tokens are whose. */
  readonly authenticator: Authenticator
  readonly authorizer: Authorizer
  /** Keeps people from granting what they do not have; undefined where roles grant nothing. */
  readonly escalation: EscalationCheck | undefined
  /** Metrics of the watches that are served. */
  readonly watchMetrics: () => WatchMetrics
  /** Runs after each write that was stored, with the object as it is now; `undefined` when it is gone. */
  readonly afterWrite: (resource: Resource, object: KubeObject, deleted: boolean) => void | Promise<void>
}

/** How a request was served, for the journal and the `Server-Timing` header. */
export interface RequestTrace extends ReadTrace {
  /** The resourceVersion given: of the object or of the list. */
  givenResourceVersion?: string
  /** The read missed a change that was committed before it began. */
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
  /** Whether it changes the owner references of an existing object. */
  readonly changesOwners: boolean
  /** The resources of the owners for which it turns on `blockOwnerDeletion`. */
  readonly blockedOwners: readonly Resource[]
}

/** One request on its way through a verb. */
export interface RequestScope {
  readonly host: VerbHost
  readonly request: KubeRequest
  readonly query: Query
  readonly resource: Resource
  readonly subresource: SubresourceInfo | undefined
  readonly namespace: string
  readonly name: string
  /** Came by a deprecated `/watch/` path. */
  readonly watchPath: boolean
  readonly user: UserInfo
  /** Default: objects are seen as they are. `admitted`: this write is part of one that has been admitted. */
  readonly admission?: AdmissionView | 'admitted'
  /** Filled in by the storage: how a read was served. */
  readonly trace: RequestTrace
  readonly warnings: WarningRecorder
  /** Aborted when the client goes away or the request's time is over. */
  readonly signal: AbortSignal
  /** What the audit log hears of the request; undefined when that is nothing. */
  readonly audit?: AuditContext | undefined
  /** The object that one of the server's own parts writes, in place of a body. Its spec is a stored one's. */
  readonly own?: KubeObject
}

/** What is found out about the object that a request writes, on its way. */
export interface Findings {
  /** It has no room for what tells the owners of its fields: nobody need find out who they are. */
  readonly withoutOwners?: boolean
  /** Filled in when it is decoded: see {@link StrategyContext.givesEmpty}. */
  readonly empty?: readonly string[]
  /** The unknown fields after a mutation in the request's version. One in another version may add that version's fields. */
  readonly addedFields?: readonly string[] | undefined
  readonly rawFields?: readonly RawField[] | undefined
}

/** A value that a mutation left in another form than its decoded one. See `admission/raw-fields.ts`. */
export interface RawField {
  readonly path: readonly [field: string, key: string]
  readonly raw: unknown
  readonly decoded: unknown
}

const findings = new WeakMap<RequestScope, Findings>()
const NONE: Findings = {}

/** Those of this scope alone: one that is made from it writes another object. */
export function findingsOf(scope: RequestScope): Findings {
  return findings.get(scope) ?? NONE
}

/** Adds to the {@link findingsOf} a scope. */
export function find(scope: RequestScope, found: Findings): void {
  findings.set(scope, { ...findings.get(scope), ...found })
}

/** Reports a create or an update to {@link VerbHost.mutatedObjects} and {@link VerbHost.afterWrite}. */
export function afterStore(scope: RequestScope, object: KubeObject): void | Promise<void> {
  const { host, resource } = scope
  host.mutatedObjects.noteWrite(object, findingsOf(scope).addedFields)
  return host.afterWrite(resource, object, false)
}

/** Adds paths that are given and empty: few objects have any. */
export function findEmpty(scope: RequestScope, empty: readonly string[]): void {
  if (empty.length > 0 || findings.has(scope)) find(scope, { empty })
}

/** See {@link StrategyContext.givesEmpty}. */
export function givesEmpty(scope: RequestScope, path: string): boolean {
  return findingsOf(scope).empty?.some((at) => isWithin(at, path)) ?? false
}

/** What a verb answers. Stored objects are in the version of the storage until they are written. */
export type VerbResult =
  | { readonly type: 'object'; readonly code: number; readonly object: StoredObject }
  /** An object that is not stored as it is: a dry run's, a review's; in the version of the request. */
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

/** Whether a path is that of a field, or of something in it. */
function isWithin(path: string, field: string): boolean {
  return path.startsWith(field) && (path.length === field.length || '.['.includes(path[field.length]!))
}
