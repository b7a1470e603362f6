import type { Clock } from '../../index.ts'
import type { MutatingWebhook } from '../../types.ts'

/** What the server that hosts a webhook provides to it. */
export interface WebhookHost {
  /**
   * Receives the errors of your functions, which the response leaves out.
   * @default console.error
   */
  readonly onError?: ((error: unknown) => void) | undefined
  /**
   * Measures the review's timeout.
   * @default systemClock
   */
  readonly clock?: Clock | undefined
}

/** An admission or conversion webhook. `runOperator` serves it over TLS, and the mock server calls it in process. */
export interface Webhook {
  /** The URL path at which the API server calls it. */
  readonly path: string
  /** Other paths to serve it at. A default name has the storage version in it, so another release may register one of these. */
  readonly aliases?: readonly string[] | undefined
  /** Responds to a review. A request that is not a valid review gets a 4xx response with a Status. */
  readonly fetch: (request: Request, host?: WebhookHost) => Promise<Response>
  /** The configuration that `operatorManifests` writes for it. */
  readonly registration:
    | { readonly type: 'conversion'; readonly crd: string }
    | { readonly type: 'mutating' | 'validating'; readonly webhook: Omit<MutatingWebhook, 'clientConfig'> }
}
