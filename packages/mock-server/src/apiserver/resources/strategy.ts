import type { Clock, KubeObject } from '@freshread/core'
import type { FieldError, GroupKind } from '@freshread/core/apiserver'
import type { Quantity } from '../../lib/go/quantity.ts'
import type { Identifiers } from './identifiers.ts'
import type { Fields } from './fields.ts'
import type { ServiceClaims } from './service-claims.ts'
import type { ServiceRange } from './service-ranges.ts'
import type { UserInfo } from '../../lib/auth/users.ts'

/** What a strategy may know of the request it serves. */
export interface StrategyContext {
  readonly clock: Clock
  readonly identifiers: Identifiers
  readonly namespace: string
  readonly name: string
  readonly dryRun: boolean
  readonly user: UserInfo
  /** Whether privileged containers are valid. Default true. */
  readonly allowPrivileged?: boolean | undefined
  /** `''` for the object itself, else `status`, `scale`, … */
  readonly subresource: string
  /** Of an update: `update` or `patch`. */
  readonly verb: string
  /** Adds a `Warning` header to the answer. */
  readonly warn: (text: string) => void
  /**
   * Whether the request gives an empty list or map at a path, or anywhere in it. Where upstream compares by
   * `reflect.DeepEqual`, that is a change: what is stored has none.
   */
  readonly givesEmpty: (path: string) => boolean
  /** Why the user may not do something with a part of the resource; `undefined` when it is allowed. */
  readonly refusal: (asked: AskedRight) => Promise<string | undefined>
  /** Other objects, read as they are in the storage (for references, quotas, allocation, admission). */
  readonly lookup: (group: string, resource: string, namespace: string, name: string) => Promise<KubeObject | undefined>
  readonly lookupAll: (group: string, resource: string, namespace: string) => Promise<readonly KubeObject[]>
  /** `--service-cluster-ip-range`, primary family first. */
  readonly serviceRanges: readonly ServiceRange[]
  readonly serviceClaims: ServiceClaims
}

/** A right that no request is about, and that some need all the same. */
export interface AskedRight {
  /** Stands before the request's own verb, such as `arbitrary-node:`. */
  readonly verbPrefix?: string
  readonly subresource: string
  /** Default: all. */
  readonly namespace?: string
  /** Default: all. */
  readonly name?: string
}

/** How an object of a kind may be deleted. */
export interface DeletionGrace {
  /** Seconds between the request and the object's end; 0 deletes at once. */
  readonly gracePeriodSeconds: number | bigint
}

/**
 * What is particular to one kind (`pkg/registry/rest: RESTCreateStrategy, RESTUpdateStrategy,
 * RESTGracefulDeleteStrategy`). All functions work on objects of the storage version; those that change an
 * object change the one they are given, which is the caller's own copy. Every member is optional: what the
 * schema says is done for all kinds alike.
 */
export interface Strategy {
  /**
   * Takes out of a request's object what the kind does not know, before defaulting, and returns the paths of
   * what went (`spec.x`), for strict field validation. Kinds with this are not pruned by their schema. Throws a
   * StatusError where the metadata cannot be read.
   */
  readonly coerce?: (object: KubeObject) => readonly string[]
  /**
   * Fills in the defaults of the version that a request speaks, on every decode of its object; without a clock when it
   * comes from the storage. Does not look into fields that are known to be complete.
   */
  readonly defaultRequest?: (object: KubeObject, clock?: Clock, isComplete?: (field: string) => boolean) => void
  /** Defaults that are the same in every version, when the object is in that of the storage. */
  readonly setDefaults?: (object: KubeObject) => void
  /** Clears and sets what only the server may (status, generation …) before a create. */
  readonly prepareForCreate?: (object: KubeObject, context: StrategyContext) => void | Promise<void>
  /** Replaces `prepareForCreate` in a load: reserves the object's addresses and ports, whatever their range. */
  readonly restore?: (object: KubeObject, current: KubeObject | undefined, context: StrategyContext) => Promise<void>
  readonly prepareForUpdate?: (
    object: KubeObject,
    current: KubeObject,
    context: StrategyContext,
  ) => void | Promise<void>
  /**
   * Errors that only other objects or the rights of the user can tell: those of a create, without `current`, and of an
   * update. They come before those of the other checks of the kind.
   */
  readonly confirm?: (
    object: KubeObject,
    current: KubeObject | undefined,
    context: StrategyContext,
  ) => Promise<readonly FieldError[]>
  readonly validate?: (object: KubeObject, context: StrategyContext) => readonly FieldError[]
  readonly validateUpdate?: (object: KubeObject, current: KubeObject, context: StrategyContext) => readonly FieldError[]
  /** Brings an object that is valid into the form it is stored in; may change it, but not what is the current one's. */
  readonly canonicalize?: (object: KubeObject, current?: KubeObject) => void
  /** Texts for `Warning` headers. */
  readonly warnings?: (
    object: KubeObject,
    current: KubeObject | undefined,
    context: StrategyContext,
  ) => readonly string[]
  /** Texts for `Warning` headers of a deletion that does not say what becomes of dependents. */
  readonly deleteWarnings?: readonly string[]
  /** How validation errors name the kind, where that is not its own group. */
  readonly errorKind?: GroupKind
  /** Runs when a create or update has been stored, or is given up (`stored: false`): releases what was allocated. */
  readonly afterWrite?: (object: KubeObject, stored: boolean, context: StrategyContext) => Promise<void>
  readonly afterDelete?: (object: KubeObject, context: StrategyContext) => Promise<void>
  /** Of errors that are found twice, both are told. */
  readonly repeatsErrors?: boolean
  /** Metadata is looked at only when all else is right. */
  readonly metadataLast?: boolean
  /** Refuses names; default: DNS subdomain (`apimachinery: pkg/api/validation: NameIsDNSSubdomain`). Returns messages. */
  readonly validateName?: (name: string) => readonly string[]
  /** A PUT to a name that does not exist creates it. */
  readonly allowCreateOnUpdate?: boolean
  /** A PUT without resourceVersion overwrites; default true. */
  readonly allowUnconditionalUpdate?: boolean
  /** Whether `metadata.generation` is kept, and what counts as a change of the desired state. */
  readonly generation?: 'none' | ((object: KubeObject, current: KubeObject, context: StrategyContext) => boolean)
  /** Graceful deletion (pods): how long; `undefined` for kinds without. */
  readonly checkGracefulDelete?: (object: KubeObject, requestedSeconds: number | bigint | undefined) => DeletionGrace
  /** Propagation when the request names none; default `Background` (which deletes the object at once). */
  readonly defaultPropagation?: 'Orphan' | 'Background' | 'Foreground'
  /** Values of selectable fields beside metadata.name and metadata.namespace. */
  readonly fields?: (object: KubeObject) => Readonly<Record<string, string>>
  /** Selectable field names and aliases: alias → field. */
  readonly fieldLabels?: Readonly<Record<string, string>>
  /** What is said of a field that cannot be selected by; default `field label not supported: …`. */
  readonly fieldLabelError?: (label: string) => string
  /** Fields that an index is kept for, and that watchers are grouped by (`registry.Store: TriggerFunc, Indexers`). */
  readonly indexedFields?: readonly string[]
  /** `spec.selector` is a map of labels, not a label selector. */
  readonly selectsByMap?: boolean
  /** Zero-value fields that a bookmark's object of the typed kind prints. */
  readonly emptyObject?: () => Readonly<Record<string, unknown>>
  /** Annotations that stand for fields inside the server, with the values that conversion gives an empty object. */
  readonly emptyAnnotations?: Readonly<Record<string, string>>
  /** Fields that an update to the main resource leaves as they are, and those the status subresource may change. */
  readonly hasStatus?: boolean
  /** The status endpoint takes no metadata; those of other kinds do (`metav1.ResetObjectMetaForStatus`). */
  readonly statusKeepsMetadata?: boolean
  /**
   * Fields that a write cannot set, for managed fields (`rest.ResetFieldsStrategy`), by subresource, `''` for the object
   * itself; default: its status, and all but the status through `status`.
   */
  readonly resetFields?: Readonly<Record<string, readonly (readonly string[])[]>>
  /** Metadata is validated no further than that of custom resources. */
  readonly plainMetadata?: boolean
  /** Seconds after which objects vanish by themselves; default: never. */
  readonly ttlSeconds?: number
  /** `false`: there is no watch cache (`DefaultWatchCacheSizes`). */
  readonly watchCache?: boolean
  /** `false`: the garbage collector does not deal with them (`rest.Unsupported`). */
  readonly collected?: boolean
  /**
   * A deletion answers the object that is gone instead of a Status (`installer.go: ReturnDeletedObject`); `untold` where
   * OpenAPI tells of a Status all the same.
   */
  readonly answersDeleted?: boolean | 'untold'
  /** Says why an object of that name must stay. */
  readonly refuseDeletion?: (name: string) => string | undefined
  /** For objects that others live in: how they are deleted in two steps. */
  readonly twoStepDeletion?: TwoStepDeletion
  /** How quotas count its objects beside their number; `false`: not at all. */
  readonly quota?: QuotaEvaluator | false
}

/** What a request says of the dependents of an object that it deletes. */
export interface DependentsOptions {
  readonly orphanDependents?: boolean | undefined
  readonly propagationPolicy?: string | undefined
}

/** How objects are deleted that first only become `Terminating`, and go when whoever empties them asks again. */
export interface TwoStepDeletion {
  /** How the 409 begins that says which precondition does not hold. */
  readonly failed: 'Precondition failed' | 'precondition failed'
  /** The object as `Terminating`; may change what it is given. `now` as Kubernetes writes times. */
  readonly terminating: (object: KubeObject, now: string, options: DependentsOptions) => KubeObject
  /** Whether an object that is `Terminating` already has to stay. */
  readonly stays?: (object: KubeObject) => boolean
}

/** Amounts by the names that quotas have for them. */
export type QuotaUsage = Readonly<Record<string, Quantity>>

/** How quotas see the objects of a kind (`pkg/quota/v1: Evaluator`). */
export interface QuotaEvaluator {
  /** What an object uses, at a time in milliseconds since the epoch. */
  readonly usage: (object: KubeObject, now: number) => QuotaUsage
  /** Whether a name of a quota is about such objects. */
  readonly limits: (name: string) => boolean
  /** Each object uses one of every name, whatever is in it. */
  readonly isCount?: true
  /** Whether an update may change what is used; without this only creates do. */
  readonly changes?: (object: KubeObject, current: KubeObject, subresource: string) => boolean
  /** Whether an object is in the scope of a quota; without this it is in none. */
  readonly inScope?: (object: KubeObject, scope: Fields) => boolean
  /** What an object must say when there is a quota on it, and does not; `undefined` when there is nothing. */
  readonly missing?: (object: KubeObject, hard: readonly string[]) => string | undefined
}
