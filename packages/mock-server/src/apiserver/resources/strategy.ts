import type { Clock, KubeObject } from '@freshread/core'
import type { FieldError, GroupKind } from '@freshread/core/apiserver'
import type { Quantity } from '../../lib/go/quantity.ts'
import type { Identifiers } from './identifiers.ts'
import type { Fields } from './fields.ts'
import type { ServiceClaims } from './service-claims.ts'
import type { ServiceRange } from './service-ranges.ts'
import type { UserInfo } from '../../lib/auth/users.ts'

/** The request information and services that are available to a strategy. */
export interface StrategyContext {
  readonly clock: Clock
  readonly identifiers: Identifiers
  readonly namespace: string
  readonly name: string
  readonly dryRun: boolean
  readonly user: UserInfo
  /** Whether privileged containers are valid. Default true. */
  readonly allowPrivileged?: boolean | undefined
  /** Whether a feature gate is on. */
  readonly enabled: (gate: string) => boolean
  /** The emulated Kubernetes minor version, such as 37. */
  readonly emulatedMinor: number
  /** The subresource of the request, such as `status` or `scale`, or `''` for the object itself. */
  readonly subresource: string
  /** The request's verb. For an update, it is either `update` or `patch`. */
  readonly verb: string
  /** Adds a `Warning` header to the response. */
  readonly warn: (text: string) => void
  /**
   * Whether the object in the request has an empty list or map at or below `path`.
   *
   * Upstream detects some changes with Go's `reflect.DeepEqual`, which treats an empty collection as different from nil.
   * Storage turns empty collections into nil, so a request that sends an empty collection counts as a change.
   */
  readonly givesEmpty: (path: string) => boolean
  /**
   * Runs an additional authorization check. Returns the reason for a denial, or `undefined` if the user has the
   * permission.
   */
  readonly refusal: (asked: AskedRight) => Promise<string | undefined>
  /** Reads another object directly from storage. Reference checks, quotas, IP allocation and admission plugins use it. */
  readonly lookup: (group: string, resource: string, namespace: string, name: string) => Promise<KubeObject | undefined>
  readonly lookupAll: (group: string, resource: string, namespace: string) => Promise<readonly KubeObject[]>
  /** The ranges of `--service-cluster-ip-range`, with the primary IP family first. */
  readonly serviceRanges: readonly ServiceRange[]
  readonly serviceClaims: ServiceClaims
}

/** A permission that some requests need in addition to the one for their own verb and resource. */
export interface AskedRight {
  /** A prefix for the request's verb, such as `arbitrary-node:`. */
  readonly verbPrefix?: string
  readonly subresource: string
  /** The namespace in which the permission is needed. Default: all namespaces. */
  readonly namespace?: string
  /** The name of the object for which the permission is needed. Default: all names. */
  readonly name?: string
}

/** The result of a graceful deletion check. */
export interface DeletionGrace {
  /** The seconds from the request until the object is removed. 0 deletes it immediately. */
  readonly gracePeriodSeconds: number | bigint
}

/**
 * The behavior that is specific to one kind (`pkg/registry/rest: RESTCreateStrategy, RESTUpdateStrategy,
 * RESTGracefulDeleteStrategy`). The functions receive objects in the storage version. They modify them in place, so the
 * caller passes its own copy. Every member is optional, because generic code handles whatever the schema specifies.
 */
export interface Strategy {
  /**
   * Removes unknown fields from a request's object before defaulting, and returns their paths (`spec.x`) for strict field
   * validation. If set, it runs instead of the default pruning based on `Resource.schema`. Throws a StatusError if the
   * metadata cannot be decoded.
   */
  readonly coerce?: (object: KubeObject) => readonly string[]
  /**
   * Applies the defaults of the request's API version. It runs each time an object is decoded.
   *
   * @param clock the server's clock, or undefined if the object was read from storage
   * @param isComplete returns true for a field that already has its defaults, so that the field can be skipped
   */
  readonly defaultRequest?: (object: KubeObject, clock?: Clock, isComplete?: (field: string) => boolean) => void
  /** Applies the defaults that all versions share, after conversion to the storage version. */
  readonly setDefaults?: (object: KubeObject) => void
  /**
   * Returns the object with the defaults that a feature gate turns on, without mutating it. It also runs on each read
   * from storage, because a server without that gate may have stored the object.
   */
  readonly withGatedDefaults?: (object: KubeObject) => KubeObject
  /** Resets the server-managed fields, such as status and generation, before a create. */
  readonly prepareForCreate?: (object: KubeObject, context: StrategyContext) => void | Promise<void>
  /**
   * Runs instead of `prepareForCreate` when `load()` stores an object. It reserves the object's IP addresses and
   * ports, even if they are outside the configured ranges.
   */
  readonly restore?: (object: KubeObject, current: KubeObject | undefined, context: StrategyContext) => Promise<void>
  readonly prepareForUpdate?: (
    object: KubeObject,
    current: KubeObject,
    context: StrategyContext,
  ) => void | Promise<void>
  /**
   * Validation that needs other objects or an authorization check. `current` is undefined on create. These errors are
   * listed before the kind's other validation errors.
   */
  readonly confirm?: (
    object: KubeObject,
    current: KubeObject | undefined,
    context: StrategyContext,
  ) => Promise<readonly FieldError[]>
  readonly validate?: (object: KubeObject, context: StrategyContext) => readonly FieldError[]
  readonly validateUpdate?: (object: KubeObject, current: KubeObject, context: StrategyContext) => readonly FieldError[]
  /** Normalizes a valid object before it is stored. It may mutate `object`, but not values shared with `current`. */
  readonly canonicalize?: (object: KubeObject, current?: KubeObject) => void
  /** Returns the messages for `Warning` headers. */
  readonly warnings?: (
    object: KubeObject,
    current: KubeObject | undefined,
    context: StrategyContext,
  ) => readonly string[]
  /** Warnings for a delete request that sets no propagation policy. */
  readonly deleteWarnings?: readonly string[]
  /** The group and kind in validation errors, if they differ from the resource's own. */
  readonly errorKind?: GroupKind
  /** Runs after a create or update has been stored or has failed (`stored: false`), to release unused allocations. */
  readonly afterWrite?: (object: KubeObject, stored: boolean, context: StrategyContext) => Promise<void>
  readonly afterDelete?: (object: KubeObject, context: StrategyContext) => Promise<void>
  /** If true, duplicate validation errors are all reported. By default, duplicates are removed. */
  readonly repeatsErrors?: boolean
  /** If true, metadata is validated only after the rest of the object has passed validation. */
  readonly metadataLast?: boolean
  /**
   * Returns the error messages for an invalid name. The default requires a DNS subdomain
   * (`apimachinery: pkg/api/validation: NameIsDNSSubdomain`).
   */
  readonly validateName?: (name: string) => readonly string[]
  /** Whether a PUT creates the object if it does not exist. */
  readonly allowCreateOnUpdate?: boolean
  /** Whether a PUT without a resourceVersion may overwrite the object. Default true. */
  readonly allowUnconditionalUpdate?: boolean
  /** Returns whether an update increments `metadata.generation`. `'none'` means that the kind has no generation. */
  readonly generation?: 'none' | ((object: KubeObject, current: KubeObject, context: StrategyContext) => boolean)
  /** Returns the grace period of a delete. Only kinds with graceful deletion, such as Pod, define it. */
  readonly checkGracefulDelete?: (object: KubeObject, requestedSeconds: number | bigint | undefined) => DeletionGrace
  /**
   * The propagation policy of a delete request that sets none. The default, `Background`, deletes the object immediately.
   */
  readonly defaultPropagation?: 'Orphan' | 'Background' | 'Foreground'
  /** Returns the values of the selectable fields other than `metadata.name` and `metadata.namespace`. */
  readonly fields?: (object: KubeObject) => Readonly<Record<string, string>>
  /** Maps each name that a field selector may use, including aliases, to the field that it selects. */
  readonly fieldLabels?: Readonly<Record<string, string>>
  /** The error message for an unsupported field selector. Default: `field label not supported: …`. */
  readonly fieldLabelError?: (label: string) => string
  /** The fields by which the watch cache indexes objects and watchers (`registry.Store: TriggerFunc, Indexers`). */
  readonly indexedFields?: readonly string[]
  /** Whether `spec.selector` is a plain map of labels instead of a LabelSelector. */
  readonly selectsByMap?: boolean
  /**
   * Returns the fields of the object in a watch bookmark. Each has its zero value, because upstream sends an empty Go
   * struct.
   */
  readonly emptyObject?: () => Readonly<Record<string, unknown>>
  /**
   * The annotations in which upstream's versioned type exposes fields that only the internal Go type has, such as a
   * DaemonSet's template generation. Upstream adds them on every conversion from the internal type, so even the empty
   * object in a watch bookmark has them. The values given here are the ones for that bookmark object.
   */
  readonly emptyAnnotations?: Readonly<Record<string, string>>
  /** If true, an update of the main resource leaves `status` unchanged, even if the kind has no `status` subresource. */
  readonly hasStatus?: boolean
  /**
   * If true, an update of `status` ignores changes to the metadata (`metav1.ResetObjectMetaForStatus`). By default, such
   * changes are accepted.
   */
  readonly statusKeepsMetadata?: boolean
  /**
   * Maps each subresource (`''` for the main resource) to the fields that a write to that subresource cannot change
   * (`rest.ResetFieldsStrategy`). The write's field manager does not become an owner of those fields.
   *
   * By default, a write to the main resource cannot change `status` if the kind has a `status` subresource. A write to
   * that subresource cannot change `spec`. For a custom resource, or if `statusKeepsMetadata` is set, it cannot change
   * the metadata either.
   */
  readonly resetFields?: Readonly<Record<string, readonly (readonly string[])[]>>
  /** If true, metadata is validated like that of a custom resource, without the additional checks for built-in kinds. */
  readonly plainMetadata?: boolean
  /** The time to live of stored objects. By default, they never expire. */
  readonly ttlSeconds?: number
  /** `false` disables the watch cache (`DefaultWatchCacheSizes`). */
  readonly watchCache?: boolean
  /** `false` excludes the kind from garbage collection (`rest.Unsupported`). */
  readonly collected?: boolean
  /**
   * If true, a delete returns the deleted object instead of a Status (`installer.go: ReturnDeletedObject`). With
   * `'untold'`, a delete also returns the object, but the OpenAPI document says that it returns a Status.
   */
  readonly answersDeleted?: boolean | 'untold'
  /** Returns the reason why the named object cannot be deleted, or `undefined` if it can. */
  readonly refuseDeletion?: (name: string) => string | undefined
  /** The two-step deletion of a kind that contains other objects, such as Namespace. */
  readonly twoStepDeletion?: TwoStepDeletion
  /** Computes the kind's quota usage beyond the plain object count. `false` exempts the kind from quotas. */
  readonly quota?: QuotaEvaluator | false
}

/** The DeleteOptions fields that control the deletion of dependents. */
export interface DependentsOptions {
  readonly orphanDependents?: boolean | undefined
  readonly propagationPolicy?: string | undefined
}

/**
 * Deletion in two steps. The first delete marks the object `Terminating`. A controller then deletes the object's
 * contents, such as a namespace's pods, and sends a second delete to remove the object itself.
 */
export interface TwoStepDeletion {
  /** The start of the 409 message for a failed precondition. Upstream capitalizes it differently for different kinds. */
  readonly failed: 'Precondition failed' | 'precondition failed'
  /** Returns the object marked as `Terminating`, and may mutate the input. `now` is an RFC 3339 timestamp. */
  readonly terminating: (object: KubeObject, now: string, options: DependentsOptions) => KubeObject
  /** Returns true if an object that is already `Terminating` must not be removed from storage yet. */
  readonly stays?: (object: KubeObject) => boolean
}

/** The amounts that an object uses, keyed by quota resource name, such as `requests.cpu`. */
export type QuotaUsage = Readonly<Record<string, Quantity>>

/** Computes the quota usage of a kind's objects (`pkg/quota/v1: Evaluator`). */
export interface QuotaEvaluator {
  /** Returns an object's quota usage. `now` is the current time, in milliseconds since the epoch. */
  readonly usage: (object: KubeObject, now: number) => QuotaUsage
  /** Whether a quota resource name applies to this kind. */
  readonly limits: (name: string) => boolean
  /** If true, each object uses exactly 1 of every quota resource that applies to it, regardless of the object's content. */
  readonly isCount?: true
  /** Whether an update can change the usage. If omitted, only creates are charged. */
  readonly changes?: (object: KubeObject, current: KubeObject, subresource: string) => boolean
  /** Whether an object matches a quota scope. If omitted, it matches none. */
  readonly inScope?: (object: KubeObject, scope: Fields) => boolean
  /**
   * Checks that the object specifies a value for each of the quota's `hard` limits that requires one. Returns a
   * description of the missing values, or `undefined` if none is missing.
   */
  readonly missing?: (object: KubeObject, hard: readonly string[]) => string | undefined
}
