import { type Rules, atLeast, duration, ofType, validateOptions } from '../lib/validate.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import { resolveKind } from './object-kind.ts'
import type { Predicate } from './predicates.ts'
import { type ControllerSource, SOURCE, type Source, toSource } from './source.ts'

/** The second argument of `reconcile`. */
export interface ReconcileContext {
  /** Aborts when the controller stops. */
  readonly signal: AbortSignal
  /** The key's consecutive failures. */
  readonly failures: number
}

/** The optional result of `reconcile`. */
export interface ReconcileResult {
  /** Reconciles the key again after this many milliseconds: at least 1, and never for `Infinity`. */
  readonly requeueAfterMs?: number
}

/** Reconciles an object or a key. If it throws, the error is emitted and it is retried with backoff. */
export type Reconciler<Subject> = (subject: Subject, context: ReconcileContext) => Promise<ReconcileResult | void>

/** Keeps a predicate for any object from widening `T`. The built-in `NoInfer` would need TypeScript 5.4. */
type NotInferred<T> = T extends infer Same ? Same : never

/** Options for one source of a controller. */
export interface SourceOptions<T> {
  /** Skips the source's changes for which it returns false. Default: every change is reconciled. */
  readonly predicate?: Predicate<NotInferred<T>>
}

/** The options that every controller accepts. */
export interface CommonControllerOptions<T> extends SourceOptions<T> {
  /** Identifies the controller in metrics and errors. Default: the name of its resource. */
  readonly name?: string
  /** Skips a change unless the object passes before or after it. Default: every change is reconciled. */
  filter?(object: T): boolean
  /** How many keys are reconciled at a time. Default 1. */
  readonly concurrency?: number
  /**
   * Lets a key wait only for the writes of its own last reconcile, instead of all the session's. This is faster, and
   * safe if no reconcile reads what another key or caller writes. With `false`, a key waits for all of them.
   *
   * Default: `false` with `for`.
   */
  readonly independentKeys?: boolean
  /** Delays a key until its changes pause for this many milliseconds, but ten times as long at most. Default 0. */
  readonly debounceMs?: number
  /** Milliseconds before a key's first retry, doubling with each failure. Default 5, as in client-go. */
  readonly baseDelayMs?: number
  /** The longest retry delay in milliseconds. Default 1,000,000, as in client-go. */
  readonly maxDelayMs?: number
}

/** Options of a controller whose reconciler receives objects. */
export interface ObjectControllerOptions<T extends KubeObject> extends CommonControllerOptions<T> {
  /** The objects to reconcile: a view of a `KubeCache`, or an `Informer`. */
  readonly for: ControllerSource<T>
  /** Receives a copy of the object, which it may change. */
  readonly reconcile: Reconciler<T>
  /** Receives the key instead if the source lacks the object. Clean-up that must not be missed needs a finalizer. */
  readonly reconcileMissing?: Reconciler<string>
}

/** Options of `Controller.run`. */
export interface ControllerRunOptions {
  /** Stops the controller. */
  readonly signal: AbortSignal
  /**
   * For a manager that runs many controllers over its own informers. The controller then neither starts nor stops
   * them, and calls this instead of waiting for a source to sync and to reflect the session's writes. It must settle
   * when `signal` aborts.
   */
  readonly waitForSource?: (source: ControllerSource) => Promise<void>
}

/** A controller's validated options. */
export interface ControllerSettings extends Omit<CommonControllerOptions<KubeObject>, 'independentKeys'> {
  readonly source: Source
  readonly reconcileKey: Reconciler<string>
  /** How long a key waits for the writes of other keys and callers. It always waits for its own. */
  readonly waitForOthersMs: number
}

export const CONTROLLER_RULES: Rules<ObjectControllerOptions<KubeObject>> = {
  for: SOURCE,
  name: ofType('string'),
  reconcile: ofType('function'),
  reconcileMissing: ofType('function'),
  filter: ofType('function'),
  predicate: ofType('function'),
  concurrency: atLeast(1),
  independentKeys: ofType('boolean'),
  debounceMs: duration,
  baseDelayMs: duration,
  maxDelayMs: duration,
}

/** @throws TypeError for a missing, unknown or invalid option */
export function resolveControllerSettings(given: ObjectControllerOptions<KubeObject>): ControllerSettings {
  const options = validateOptions('Controller', given, CONTROLLER_RULES)
  if (!options.for) throw new TypeError('Controller: option "for" is required; pass a view from cache.of()')
  if (!options.reconcile) throw new TypeError('Controller: option "reconcile" is required')
  const source = toSource(options.for)
  return {
    ...options,
    source,
    async reconcileKey(key, context) {
      const { signal } = context
      const object = await source.get(key, signal)
      if (!object) return options.reconcileMissing?.(key, context)
      return options.reconcile(await resolveKind(source.resource, object, { signal }), context)
    },
    waitForOthersMs: options.independentKeys ? 0 : Infinity,
  }
}
