import type { Clock } from '../../index.ts'
import type { MutatingWebhook } from '../../types.ts'

/** The options that a server passes to a webhook's `fetch`. */
export interface WebhookHost {
  /**
   * Receives the errors that your webhook's functions throw. The response omits them.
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
  /** The URL path at which the API server calls the webhook. */
  readonly path: string
  /**
   * Additional paths at which to serve the webhook. Its default name contains the storage version, so another release
   * of the operator may register a different path.
   */
  readonly aliases?: readonly string[] | undefined
  /** Responds to a review. A request that is not a valid review gets a 4xx response with a Status. */
  readonly fetch: (request: Request, host?: WebhookHost) => Promise<Response>
  /** The configuration that `operatorManifests` writes for the webhook. */
  readonly registration:
    | { readonly type: 'conversion'; readonly crd: string }
    | { readonly type: 'mutating' | 'validating'; readonly webhook: Omit<MutatingWebhook, 'clientConfig'> }
}
