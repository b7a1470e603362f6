/** One entry of a Status's `details.causes`. Go's `Type` field is called `reason` in JSON. */
export interface StatusCause {
  reason?: string
  message?: string
  field?: string
}

/** `details` of a Status. */
export interface StatusDetails {
  name?: string
  group?: string
  kind?: string
  uid?: string
  causes?: StatusCause[]
  retryAfterSeconds?: number
}

/** A Kubernetes Status response, with keys in wire order (`apimachinery: pkg/apis/meta/v1/types.go: Status`). */
export interface Status {
  kind?: 'Status'
  apiVersion?: 'v1'
  metadata: { resourceVersion?: string; continue?: string; remainingItemCount?: number }
  status?: 'Success' | 'Failure'
  message?: string
  reason?: string
  details?: StatusDetails
  code?: number
}

/** An error with a Kubernetes Status. {@link StatusError.status} supplies the HTTP response's body and status code. */
export class StatusError extends Error {
  override readonly name: string = 'StatusError'
  readonly status: Status

  // Avoids the type `ErrorOptions`, which is missing in programs that target ES2020.
  constructor(status: Status, options?: { cause?: unknown }) {
    super(status.message ?? '', options)
    this.status = status
  }

  /** The HTTP status code. */
  get code(): number {
    return this.status.code ?? 500
  }

  /** The machine-readable reason, `''` when there is none. */
  get reason(): string {
    return this.status.reason ?? ''
  }

  /** Seconds to wait before retrying, or 0 if unspecified. */
  get retryAfterSeconds(): number {
    return this.status.details?.retryAfterSeconds ?? 0
  }
}
