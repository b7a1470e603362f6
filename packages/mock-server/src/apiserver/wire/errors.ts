import { StatusError } from '@freshread/core'
import { newGenericServerResponse } from '@freshread/core/apiserver'

// This file creates two forms of Status. A routing error, such as an unknown path or method, has an empty `details`
// object. An error from a request handler has no `details` field.

/** The 404 for an unknown path under a known API group. */
export function newPathNotFound(): StatusError {
  return newGenericServerResponse(404)
}

/** The 405 for a known path that does not support the method. */
export function newPathMethodNotAllowed(): StatusError {
  return newGenericServerResponse(405)
}

/** The router's 406, for an Accept header that lists none of the media types that the route can return. */
export function newRouteNotAcceptable(available: readonly string[]): StatusError {
  const serverMessage = `406: Not Acceptable\n\nAvailable representations: ${available.join(', ')}`
  return newGenericServerResponse(406, { serverMessage })
}

/** The router's 415, for a Content-Type that the route does not accept. */
export function newRouteUnsupportedMediaType(): StatusError {
  return newGenericServerResponse(415, { serverMessage: '415: Unsupported Media Type' })
}

/** The 406 for a conversion, such as to PartialObjectMetadataList, that does not apply to the object. */
export function newNotAcceptableTransform(message: string): StatusError {
  return new StatusError({
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message,
    reason: 'NotAcceptable',
    code: 406,
  })
}

/** An error that is sent as plain text instead of a Status, because the request reached no API handler. */
export class PlainTextError extends Error {
  override readonly name: string = 'PlainTextError'
  readonly code: number

  constructor(code: number, message: string) {
    super(message)
    this.code = code
  }
}

/** The plain-text 503 for a path whose extension API server is unreachable. */
export function newServiceUnavailable(): PlainTextError {
  return new PlainTextError(503, 'service unavailable\n')
}

/** The plain-text 404 for a path that belongs to no API group. */
export function newPageNotFound(): PlainTextError {
  return new PlainTextError(404, '404 page not found\n')
}

/**
 * Converts {@link newPageNotFound}'s error to the Status that replaces it from Kubernetes 1.38
 * (`pkg/util/notfoundhandler`). Returns any other error unchanged.
 */
export function interpretRoutingError(error: unknown, emulatedMinor: number): unknown {
  if (emulatedMinor < 38 || !(error instanceof PlainTextError) || error.code !== 404) return error
  const message = error.message.trimEnd()
  return new StatusError({ metadata: {}, status: 'Failure', message, reason: 'NotFound', code: 404 })
}
