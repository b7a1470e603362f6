import { type LinkedSignal, anySignal, releaseWith } from '../../lib/any-signal.ts'
import { fieldsOf } from '../../lib/thrown.ts'
import type { Config } from './attempt.ts'

/** Joins axios's two ways to cancel a request, `signal` and `cancelToken`, into the one signal that a session accepts. */
export class Cancellation {
  readonly signal: AbortSignal | undefined
  readonly #config: Config
  readonly #callerSignal: AbortSignal | undefined
  readonly #token: { readonly linked: LinkedSignal; readonly abort: () => void } | undefined

  constructor(config: Config) {
    const { signal, cancelToken } = config
    this.#config = config
    // Ignore a signal without `addEventListener`. axios accepts an object that only has `aborted`.
    this.#callerSignal = signal?.addEventListener && (signal as AbortSignal)
    if (cancelToken) {
      const controller = new AbortController()
      const abort = (): void => controller.abort(cancelToken.reason)
      cancelToken.subscribe(abort)
      this.#token = { linked: anySignal([this.#callerSignal, controller.signal]), abort }
    }
    this.signal = this.#token?.linked.signal ?? this.#callerSignal
  }

  /** The reason of the caller's signal. */
  get reason(): unknown {
    return this.#callerSignal?.reason
  }

  /** Whether the caller has aborted without a `CanceledError` of its own, such as a cancel token's, which axios passes on. */
  get needsCanceledError(): boolean {
    const { signal, cancelToken } = this.#config
    return !!signal?.aborted && !cancelToken?.reason && fieldsOf(this.reason).code !== 'ERR_CANCELED'
  }

  /** Keeps the signals linked for as long as `owner` lives, if the caller can abort a streamed body after the call. */
  keepForStream(owner: object): void {
    if (this.#token && this.#config.responseType === 'stream') releaseWith(owner, this.#token.linked)
  }

  release(): void {
    if (!this.#token) return
    this.#config.cancelToken?.unsubscribe(this.#token.abort)
    if (this.#config.responseType !== 'stream') this.#token.linked.release()
  }
}
