// How `runOperator` controls a controller. None of this is public.
import { KubeError } from '../api/kube-error.ts'
import type { Logger } from '../lib/logger.ts'
import { messageOf } from '../lib/platform.ts'
import { BUILD_ID } from '../lib/shared-state.ts'
import type { WarningSession } from '../lib/warnings.ts'
import type { FreshReadSession } from '../session/index.ts'
import type { Priority, QueueObserver } from './queue/work-queue.ts'

/**
 * The key of the hidden method that `runOperator` calls to start a controller. Installed copies of this package share
 * the symbol if they are the same build.
 */
export const SUPERVISE: unique symbol = /* @__PURE__ */ Symbol.for(`freshread.supervise.${BUILD_ID}`)

export type Probe = 'livez' | 'healthz' | 'readyz'

/** The probes to fail for a problem that restarting the process would solve. */
export const NEEDS_RESTART: readonly Probe[] = ['livez', 'healthz', 'readyz']
/** The probes to fail for a problem that a restart would not solve. */
export const UNHEALTHY: readonly Probe[] = ['healthz', 'readyz']

/** Something that keeps a controller from working, and the probes that it fails. */
export interface Problem {
  readonly message: string
  readonly fails: readonly Probe[]
  readonly cause?: unknown
  /** Repeats the failed request now, instead of after its backoff. */
  readonly retry?: () => void
}

const HIDDEN_REASON = '; the log has the reason'

/**
 * Returns the end of a problem's message. The probes have no authentication, so they quote only the API server's
 * response. Another error, such as that of a `transform` or a login, may contain a credential.
 */
export function publicReason(error: unknown): string {
  return error instanceof KubeError ? `: ${error.message}` : HIDDEN_REASON
}

/** Returns a problem's message with the reason that {@link publicReason} has hidden, for the program itself. */
export function withPrivateReason({ message, cause }: Problem): string {
  return message.replace(HIDDEN_REASON, () => `: ${messageOf(cause)}`)
}

/** How a reconcile ended. `requeue` is a success with `requeueAfterMs`. */
export type ReconcileEnding = 'success' | 'requeue' | 'error' | 'timeout'

export interface RunObserver extends QueueObserver {
  onFinished(ending: ReconcileEnding, durationMs: number): void
  /** Called when a key from `enqueue()` or a timer is skipped because it belongs to another replica. */
  onSkipped(): void
}

/** An error of a reconcile, predicate, mapping or source. */
export interface Failure {
  readonly error: unknown
  /** The object's key, or `''` if a source failed. */
  readonly key: string
  /** The message to log, or `undefined` if the informer logs its own warning. */
  readonly warning: string | undefined
}

export interface ControllerLog {
  /** The `logger` for a reconcile of `key`. */
  loggerFor(key: string): Logger | undefined
  /** Logs a failure. `session` is where to send the warning, or `undefined` if an `error` listener handled it. */
  onFailure(failure: Failure, session: WarningSession | undefined): void
}

/** The settings and hooks that `runOperator` passes to one run of a controller. */
export interface Supervision {
  /** Defaults for the options that the controller does not set. */
  readonly defaults: { readonly timeoutMs: number; readonly retriesPerSecond: number; readonly resyncMs: number }
  readonly observer: RunObserver | undefined
  readonly log: ControllerLog
  /** Aborts when the operator begins to shut down. The run continues until its reconciles have drained. */
  readonly shutdown: AbortSignal
  /** Returns the signal for a reconcile of `key`, or `undefined` if this replica may not reconcile it now. */
  admit(key: string): AbortSignal | undefined
  /** Returns the leadership changes in progress. They may give this replica more keys to reconcile. */
  transitions(): Promise<void>[]
}

export type KeyFilter = (key: string) => boolean

/** The interface through which `runOperator` inspects and controls a running controller. */
export interface SupervisedRun {
  /** Settles as `Controller.run` does. */
  readonly ended: Promise<void>
  /** Resolves once the sources have synced and their watches are open. */
  whenWatching(signal: AbortSignal): Promise<void>
  /** Describes the sources that have not synced yet, or whose watches are not open. */
  loadingSources(): string[]
  problems(): Problem[]
  sessions(): FreshReadSession[]
  /** Resolves once the sources reflect every change that their sessions have recorded. */
  catchUp(): Promise<void>
  /** Queues all matching keys that this run has seen, including those that belonged to another replica at the time. */
  revisit(filter: KeyFilter): Promise<void>
  /** The reconciles that have not ended, including those that have timed out. */
  active(): readonly ActiveReconcile[]
  depthOf(priority: Priority): number
  readonly concurrency: number
}

export interface ActiveReconcile {
  readonly key: string
  /** When the reconcile started, on the monotonic clock. */
  readonly startedAt: number
  /** Resolves when the reconcile ends, even if it fails. */
  readonly ended: Promise<void>
}

export interface Supervisable {
  [SUPERVISE](supervision: Supervision, signal: AbortSignal): SupervisedRun
}
