// How `runOperator` controls a controller. None of this is public.
import type { Logger } from '../lib/logger.ts'
import { BUILD_ID } from '../lib/shared-state.ts'
import type { WarningSession } from '../lib/warnings.ts'
import type { FreshReadSession } from '../session/fresh-read-session.ts'
import type { Priority, QueueObserver } from './queue/work-queue.ts'

/** The key of a controller's method that starts a supervised run. It works across copies of one build. */
export const SUPERVISE: unique symbol = /* @__PURE__ */ Symbol.for(`freshread.supervise.${BUILD_ID}`)

export type Probe = 'livez' | 'healthz' | 'readyz'

/** For a problem within the process, which a restart solves. */
export const NEEDS_RESTART: readonly Probe[] = ['livez', 'healthz', 'readyz']
/** For a problem that a new process would have too. */
export const UNHEALTHY: readonly Probe[] = ['healthz', 'readyz']

/** Something that keeps a controller from working, and the probes that it fails. */
export interface Problem {
  readonly message: string
  readonly fails: readonly Probe[]
  readonly cause?: unknown
  /** Repeats the failed request now, instead of after its backoff. */
  readonly retry?: () => void
}

/** How a reconcile ended. `requeue` is a success with `requeueAfterMs`. */
export type ReconcileEnding = 'success' | 'requeue' | 'error' | 'timeout'

export interface RunObserver extends QueueObserver {
  onFinished(ending: ReconcileEnding, durationMs: number): void
  /** A key from `enqueue()` or a timer belongs to another replica. */
  onSkipped(): void
}

/** An error of a reconcile, predicate, mapping or source. */
export interface Failure {
  readonly error: unknown
  /** `''` for a source. */
  readonly key: string
  /** Missing if an informer warns by itself. */
  readonly warning: string | undefined
}

export interface ControllerLog {
  /** The `logger` for a reconcile of `key`. */
  loggerFor(key: string): Logger | undefined
  /** @param session logs the warning, unless an `error` listener has received the error */
  onFailure(failure: Failure, session: WarningSession | undefined): void
}

/** What an operator imposes on one run of a controller. */
export interface Supervision {
  /** For the options that the controller does not set. */
  readonly defaults: { readonly timeoutMs: number; readonly retriesPerSecond: number; readonly resyncMs: number }
  readonly observer: RunObserver | undefined
  readonly log: ControllerLog
  /** Aborts when the operator begins to shut down. The run continues until its reconciles have drained. */
  readonly shutdown: AbortSignal
  /** Returns the signal for a reconcile of `key`, or `undefined` if this replica may not reconcile it now. */
  admit(key: string): AbortSignal | undefined
  /** The steps of an election that are in progress. They may admit further keys. */
  transitions(): Promise<void>[]
}

export type KeyFilter = (key: string) => boolean

/** What an operator can ask of one run of a controller. */
export interface SupervisedRun {
  /** Settles as `Controller.run` does. */
  readonly ended: Promise<void>
  /** Resolves once the sources have synced and their watches are open. */
  whenWatching(signal: AbortSignal): Promise<void>
  /** Describes the sources for which that is not true yet. */
  loadingSources(): string[]
  problems(): Problem[]
  sessions(): FreshReadSession[]
  /** Resolves once the sources reflect everything that their sessions know. */
  catchUp(): Promise<void>
  /** Queues the matching keys that the run has seen, whether they were admitted then or not. */
  revisit(filter: KeyFilter): Promise<void>
  /** The reconciles that have not ended, including those that have timed out. */
  active(): readonly ActiveReconcile[]
  depthOf(priority: Priority): number
  readonly concurrency: number
}

export interface ActiveReconcile {
  readonly key: string
  /** In monotonic time. */
  readonly startedAt: number
  /** Never rejects. */
  readonly ended: Promise<void>
}

export interface Supervisable {
  [SUPERVISE](supervision: Supervision, signal: AbortSignal): SupervisedRun
}
