import { failureResponse } from '../../lib/failure-response.ts'

const REASONS = {
  400: 'BadRequest',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'NotFound',
  405: 'MethodNotAllowed',
  413: 'RequestEntityTooLarge',
  500: 'InternalError',
  502: 'BadGateway',
} as const

/** An error that the proxy itself reports to the page. Its message must reveal nothing about the cluster. */
export class Refusal extends Error {
  readonly code: keyof typeof REASONS

  constructor(code: keyof typeof REASONS, message: string) {
    super(message)
    this.code = code
  }

  /** A Kubernetes Status, so that the page's client throws a `KubeError`. */
  toResponse(): Response {
    const { code, message } = this
    return failureResponse({ reason: REASONS[code], message, code }, { 'cache-control': 'no-store' })
  }
}
