import type { ValidatingWebhook } from '../../types.ts'

/** An admission or conversion webhook. `runOperator` serves it over TLS, and the mock server calls it in process. */
export interface Webhook {
  /** The URL path at which the API server calls it. */
  readonly path: string
  /** Responds to a review. `onError` receives the errors of your functions, whose stacks the response leaves out. */
  readonly fetch: (request: Request, options?: { readonly onError?: (error: unknown) => void }) => Promise<Response>
  /** The configuration that `operatorManifests` writes for it. */
  readonly registration:
    | { readonly type: 'conversion'; readonly crd: string }
    | { readonly type: 'mutating' | 'validating'; readonly webhook: Omit<ValidatingWebhook, 'clientConfig'> }
}
