import { checkOptionNames } from './options.ts'

/** One entry of a Status's `details.causes`. Its `reason` is the field that the Go struct calls `Type`. */
export interface StatusCause {
  reason?: string
  message?: string
  field?: string
}

/** The `details` field of a Status. */
export interface StatusDetails {
  name?: string
  group?: string
  kind?: string
  uid?: string
  causes?: StatusCause[]
  retryAfterSeconds?: number
}

/**
 * A Kubernetes Status response (`apimachinery: pkg/apis/meta/v1/types.go: Status`). The fields are listed in the order
 * that kube-apiserver sends them.
 */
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

/**
 * An error that carries a Kubernetes Status. A server sends {@link StatusError.status} as the response body, and uses
 * the Status's `code` as the HTTP status code.
 */
export class StatusError extends Error {
  override readonly name: string = 'StatusError'
  readonly status: Status

  // The type of `options` is written out, because the built-in `ErrorOptions` type is missing in programs that target
  // ES2020.
  constructor(status: Status, options?: { cause?: unknown }) {
    checkOptionNames('StatusError', options, { cause: true })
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
