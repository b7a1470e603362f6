import type { HttpTransport, TransportRequest, TransportResponse } from '../../adapters/http-transport.ts'
import { onAbort } from '../../lib/signal.ts'
import { mentionLogin } from '../explain/pending-login.ts'
import { expectNestedRequests, trackPreparation } from '../../session/request/nested-requests.ts'

/**
 * Carries the credentials of one call from its login to its next request, so that the session can time the two
 * separately. A request without a login of its own, such as a probe, loads its credentials as it is sent.
 */
export class AttemptLogin {
  readonly #transport: HttpTransport
  #sendNext: HttpTransport['send'] | undefined
  #hasSent = false

  constructor(transport: HttpTransport) {
    this.#transport = transport
  }

  /** Resolves to whether the login succeeded. The next `send` throws its error, so that the retry rules apply to it. */
  async run(headers: TransportRequest['headers'], signal: AbortSignal | undefined): Promise<boolean> {
    const transport = this.#transport
    this.#hasSent = false
    // A `token` function may send a write, which must not wait for the place that this call holds.
    if (!transport.shareable) expectNestedRequests()
    try {
      this.#sendNext = await trackPreparation(() => transport.login!(headers, signal))
      return true
    } catch (error) {
      this.#sendNext = () => Promise.reject(error as Error)
      return false
    }
  }

  send(url: string, request: TransportRequest): Promise<TransportResponse> {
    const send = this.#sendNext
    this.#sendNext = undefined
    this.#hasSent = true
    return send ? send(url, request) : this.#transport.send(url, request)
  }

  /** Explains a timeout of `call` even if it waits for another call's login, as a shared read or a queued write does. */
  explainTimeout<T>(call: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
    const explain = (): void => {
      if (!this.#hasSent) mentionLogin(signal?.reason, this.#transport)
    }
    return call.finally(onAbort(signal, explain))
  }
}
