import type { Emitter } from '../lib/emitter.ts'
import { nodeModule } from '../lib/platform.ts'

/** How a reconcile ended. */
export interface ReconcileOutcome {
  readonly key: string
  /** Excludes the time in the queue and the wait for the sources. */
  readonly durationMs: number
  /** The key's consecutive failures, including this one: 0 after a success. */
  readonly failures: number
  readonly error: unknown
}

/** Events of a {@link Controller}. */
export interface ControllerEvents {
  /** A reconcile succeeded. */
  reconciled: (key: string) => void
  /**
   * A reconcile failed and will be retried, a predicate or mapping threw for the object `key`, or a source is failing.
   * For a source, `key` is `''`. Without a listener, the error goes to the session's `warn`.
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
  // For tools that cannot reach the controller, such as the mock server's `explore()`. Does nothing in a browser.
  const diagnostics = nodeModule<DiagnosticsChannels>('node:diagnostics_channel')
  if (key) diagnostics?.channel('freshread:reconcile:error').publish({ key, error })
  return events.emit('error', error, key)
}
