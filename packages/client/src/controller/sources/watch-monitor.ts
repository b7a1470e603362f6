import { type Informer, internalsOf } from '../../cache/informer.ts'
import { waitUnless } from '../../cache/watch/waiters.ts'
import type { WatchStatus } from '../../cache/watch/watch-status.ts'
import { messageOf } from '../../lib/platform.ts'

/** A watch that is down for less than this is reconnecting, as after a restart of the API server. */
const FAILING_AFTER_MS = 10_000

interface WatchMonitorOptions {
  /** Such errors are not reported, by the monitor or the informer. */
  readonly isExpected: (error: unknown) => boolean
  /** The watch has begun to fail, or now fails for another reason. */
  onFailure(error: unknown): void
}

/** Follows the health of one informer for a controller. */
export class WatchMonitor {
  readonly informer: Informer
  readonly #options: WatchMonitorOptions
  readonly #status: WatchStatus
  /** Called whenever the informer's state may have changed. */
  readonly #checks = new Set<() => void>()
  /** The informer forgets its error after a list, even if the watch is then refused again. */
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
