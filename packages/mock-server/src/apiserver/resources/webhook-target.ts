import type { Clock, KubeObject } from '@freshread/core'

/** An admission webhook's request and response (`admission.k8s.io/v1: AdmissionReview`). */
export interface AdmissionReview {
  readonly apiVersion?: string
  readonly kind?: string
  readonly request?: Readonly<Record<string, unknown>> & { readonly uid: string }
  readonly response?: AdmissionResponse
}

/** An admission webhook's decision. */
export interface AdmissionResponse {
  /** The request's uid. */
  readonly uid: string
  /** Whether the request is admitted. Default false. */
  readonly allowed?: boolean
  readonly status?: { readonly code?: number; readonly reason?: string; readonly message?: string }
  /** A JSON patch in base64. */
  readonly patch?: string
  readonly patchType?: string
  readonly warnings?: readonly string[]
}

/** A CRD conversion webhook's request and response (`apiextensions.k8s.io/v1: ConversionReview`). */
export interface ConversionReview {
  readonly apiVersion?: string
  readonly kind?: string
  readonly request?: {
    readonly uid: string
    /** The version to convert to. */
    readonly desiredAPIVersion: string
    readonly objects: readonly KubeObject[]
    readonly [field: string]: unknown
  }
  readonly response?: {
    /** The request's uid. */
    readonly uid: string
    readonly result: { readonly status: 'Success' | 'Failure'; readonly message?: string }
    /** The converted objects, in the same order as the request's `objects`. */
    readonly convertedObjects?: readonly KubeObject[]
  }
}

/** A webhook that runs as a function in this process. It receives the review and the request path. */
interface Webhook {
  // Declared as a method, because TypeScript checks method parameters bivariantly. The type therefore also accepts a
  // function that handles only ConversionReviews.
  answer(review: AdmissionReview, path: string): Review | Promise<Review>
}

type Review = AdmissionReview | ConversionReview

/**
 * Where a webhook call goes: either to an origin such as `http://127.0.0.1:9443`, or to a function that handles the
 * AdmissionReview or ConversionReview.
 */
export type WebhookTarget = string | Webhook['answer']

/** A fetch-style webhook, such as one from `@freshread/client/extension`. The server logs the errors passed to `onError`. */
export interface WebhookHandler {
  fetch(
    request: Request,
    options: { readonly clock: Clock; readonly onError: (error: unknown) => void },
  ): Response | Promise<Response>
}

/** Either one handler that serves all paths, or a list in which each handler serves its own `path` and `aliases`. */
export type WebhookHandlers =
  | WebhookHandler
  | readonly (WebhookHandler & { readonly path: string; readonly aliases?: readonly string[] | undefined })[]

/** The webhook implementations, keyed by the `namespace/name` of a webhook's Service or by the origin of its URL. */
export type WebhookTargets = Readonly<Record<string, WebhookTarget | WebhookHandlers>>
