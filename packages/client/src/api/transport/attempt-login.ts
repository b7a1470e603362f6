import type { HttpTransport, TransportRequest, TransportResponse } from '../../adapters/http-transport.ts'
import { expectNestedRequests, trackPreparation } from '../../session/request/nested-requests.ts'

/**
 * Carries the credentials of one call from its login to its next request, so that the session can time the two
 * separately. A request without a login of its own, such as a probe, loads its credentials as it is sent.
 */
export class AttemptLogin {
  readonly #transport: HttpTransport
  #sendNext: HttpTransport['send'] | undefined

  constructor(transport: HttpTransport) {
    this.#transport = transport
  }

  /** Resolves to whether the login succeeded. The next `send` throws its error, so that the retry rules apply to it. */
  async run(headers: TransportRequest['headers'], signal: AbortSignal | undefined): Promise<boolean> {
    const transport = this.#transport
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
    return send ? send(url, request) : this.#transport.send(url, request)
  }
}
