import type { Emitter } from '../lib/emitter.ts'
import { nodeModule } from '../lib/platform.ts'

/** How a reconcile ended. */
export interface ReconcileOutcome {
  readonly key: string
  /** How long the reconcile ran, excluding the time in the queue and the wait for the sources. */
  readonly durationMs: number
  /** The key's consecutive failures, including this one: 0 after a success. */
  readonly failures: number
  readonly error: unknown
}

/**
 * Events of a {@link Controller}.
 *
 * After it has emitted an `error`, the controller continues as follows:
 *
 * - If a reconcile throws or times out, it retries the key.
 * - If a mapping function throws or rejects, it skips that change.
 * - If a predicate throws, it reconciles that change.
 * - If a view's watch is refused or has been down for ten seconds, it keeps reconciling, because the view reads from
 *   the server. Changes in that view trigger nothing until the watch is back.
 * - If the same happens to an informer's watch, it holds reconciles back while the informer lacks one of the session's
 *   writes. It stops waiting if the resource no longer exists.
 * - If a source's cache is closed or its informer is stopped, it keeps running, but changes in that source trigger
 *   nothing. That is not an error if you abort the controller before the next `await`.
 *
 * If an index function throws, the informer reports that error instead.
 */
export interface ControllerEvents {
  /** A reconcile succeeded. */
  reconciled: (key: string) => void
  /**
   * Emitted in these cases:
   * - A reconcile of `key` failed, and will be retried.
   * - A predicate or mapping function threw for the object `key`.
   * - A source is failing. `key` is then `''`.
   *
   * Without a listener, the error goes to the session's `warn`. If `runOperator` has a `logger`, the error goes there
   * instead.
   */
  error: (error: unknown, key: string) => void
  /** A reconcile succeeded or failed. */
  finished: (outcome: ReconcileOutcome) => void
}

interface DiagnosticsChannels {
  channel(name: string): { publish(message: unknown): void }
}

/** Emits `error`, and returns whether there was a listener. */
export function emitError(events: Emitter<ControllerEvents>, error: unknown, key: string): boolean {
  // In Node, also publish the error for tools that cannot add a listener, such as the mock server's `explore()`.
  const diagnostics = nodeModule<DiagnosticsChannels>('node:diagnostics_channel')
  if (key) diagnostics?.channel('freshread:reconcile:error').publish({ key, error })
  return events.emit('error', error, key)
}
