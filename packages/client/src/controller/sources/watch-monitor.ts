import { type Informer, internalsOf } from '../../cache/informer.ts'
import { waitUnless } from '../../cache/watch/waiters.ts'
import type { WatchStatus } from '../../cache/watch/watch-status.ts'
import { messageOf } from '../../lib/platform.ts'

/** A watch counts as failing once it is down this long. Shorter gaps are normal, as when the API server restarts. */
const FAILING_AFTER_MS = 10_000

interface WatchMonitorOptions {
  /** Selects the errors that neither the monitor nor the informer should report. */
  readonly isExpected: (error: unknown) => boolean
  /** Called when the watch begins to fail, and when its error changes. */
  onFailure(error: unknown): void
}

/** Follows the health of one informer for a controller. */
export class WatchMonitor {
  readonly informer: Informer
  readonly #options: WatchMonitorOptions
  readonly #status: WatchStatus
  /** Called whenever the informer's state may have changed. */
  readonly #checks = new Set<() => void>()
  /** The last error, kept until the watch opens. `informer.lastError` is cleared too early, when a list succeeds. */
  #lastError: unknown
  #reportedMessage: string | undefined
  #isDisposed = false

  constructor(informer: Informer, options: WatchMonitorOptions) {
    this.informer = informer
    this.#options = options
    this.#status = internalsOf(informer).connection
    this.#lastError = informer.lastError
    internalsOf(informer).observers.add(this.#onChange)
    this.#status.expectations.add(options.isExpected)
  }

  /** The error of a watch that the server refuses, that has never opened, or that has been down for a while. */
  get failure(): unknown {
    return this.#status.isRefused || this.#status.isDownFor(FAILING_AFTER_MS) ? this.#lastError : undefined
  }

  /** Runs `wait`, but resolves as soon as `canSkip` holds or the monitor is disposed. */
  waitUnless(
    canSkip: () => boolean,
    wait: (signal: AbortSignal) => Promise<void>,
    signal: AbortSignal | undefined,
  ): Promise<void> {
    return waitUnless(this.#checks, () => this.#isDisposed || canSkip(), wait, signal)
  }

  dispose(): void {
    this.#isDisposed = true
    internalsOf(this.informer).observers.delete(this.#onChange)
    this.#status.expectations.delete(this.#options.isExpected)
    for (const check of this.#checks) check()
  }

  readonly #onChange = (): void => {
    const { connection, lastError } = this.informer
    if (connection === 'live') this.#lastError = this.#reportedMessage = undefined
    else this.#lastError = lastError ?? this.#lastError
    const { failure } = this
    if (failure !== undefined && messageOf(failure) !== this.#reportedMessage) {
      this.#reportedMessage = messageOf(failure)
      if (!this.#options.isExpected(failure)) this.#options.onFailure(failure)
    }
    for (const check of this.#checks) check()
  }
}
