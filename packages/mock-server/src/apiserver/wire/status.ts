import { errorToStatus, type Status } from '@freshread/core'
import { goJSON, isStackOverflow, MAX_ERROR_TEXT, newBadRequest } from '@freshread/core/apiserver'
import { PlainTextError } from './errors.ts'
import type { KubeResponse } from './message.ts'
import { allCodecs, negotiateOutput, noTransform, type Negotiated } from './negotiation.ts'
import { responseHeaders, type ResponseContext } from './response-context.ts'
import { encodeObject } from './serialize.ts'

/**
 * Responds with a Status in a format that the client accepts. If the client accepts no supported format, the Status is
 * sent as JSON, because a 406 would hide the original error.
 *
 * @param format the negotiated format, if known
 */
export function respondStatus(
  context: ResponseContext,
  status: Status,
  statusCode: number,
  format: Pick<Negotiated, 'mediaType' | 'pretty'> = failureFormat(context),
): KubeResponse {
  return {
    status: statusCode,
    headers: responseHeaders(context, { 'content-type': format.mediaType }),
    body: encodeObject(status, format),
  }
}

function failureFormat({ requestHeaders, query }: ResponseContext): Negotiated {
  const { accept, 'user-agent': userAgent } = requestHeaders
  try {
    return negotiateOutput({ accept, 'user-agent': userAgent }, query, { allows: noTransform, codecs: allCodecs })
  } catch {
    return { mediaType: 'application/json', pretty: true, convert: undefined }
  }
}

/**
 * The error message for a request that causes a stack overflow. Objects are processed recursively, so the stack size
 * limits their nesting depth.
 */
const TOO_DEEP = 'the body is nested too deeply for this process: freshread serve accepts 10,000 levels'

/**
 * Converts a thrown error to a Status response, with `Retry-After` if the Status has `retryAfterSeconds`
 * (`pkg/endpoints/handlers/responsewriters/writers.go: ErrorNegotiated`). An error without a Status becomes a 500 that
 * includes its message but never its stack.
 */
export function respondError(context: ResponseContext, error: unknown): KubeResponse {
  if (error instanceof PlainTextError) return respondText(context, error.code, error.message)
  const status = truncateStatus(errorToStatus(isStackOverflow(error) ? newBadRequest(TOO_DEEP) : error))
  const response = respondStatus(context, status, status.code ?? 500)
  const seconds = status.details?.retryAfterSeconds ?? 0
  return seconds > 0 ? { ...response, headers: { ...response.headers, 'retry-after': String(seconds) } } : response
}

/**
 * Truncates a Status's message to {@link MAX_ERROR_TEXT} characters, and limits the combined length of its causes in
 * the same way. Validation errors can be very long, because they quote the whole invalid value, sometimes more than
 * once.
 */
function truncateStatus(status: Status): Status {
  const { message = '', details } = status
  let causesLength = 0
  const causes = details?.causes?.filter((cause, i) => {
    causesLength += cause.message?.length ?? 0
    return i === 0 || causesLength <= MAX_ERROR_TEXT
  })
  if (message.length <= MAX_ERROR_TEXT && causesLength <= MAX_ERROR_TEXT) return status
  const shortCauses = causes?.map((cause) => ({ ...cause, message: truncate(cause.message ?? '') }))
  return {
    ...status,
    message: truncate(message),
    ...(details !== undefined && { details: { ...details, ...(shortCauses && { causes: shortCauses }) } }),
  }
}

function truncate(text: string): string {
  const more = text.length - MAX_ERROR_TEXT
  return more <= 0 ? text : `${text.slice(0, MAX_ERROR_TEXT)}… and ${more} more characters`
}

const encoder = new TextEncoder()

/** A plain-text response, like those of Go's `http.Error` and the health checks. */
export function respondText(context: ResponseContext, statusCode: number, text: string): KubeResponse {
  return {
    status: statusCode,
    headers: responseHeaders(context, {
      'content-type': 'text/plain; charset=utf-8',
      'x-content-type-options': 'nosniff',
    }),
    body: encoder.encode(text),
  }
}

/** The plain-text response to a request whose path cannot be parsed, and which therefore reaches no handler. */
export function respondUnreadable(context: ResponseContext, statusCode: number, text: string): KubeResponse {
  const { 'audit-id': auditId = '' } = context.headers
  return {
    status: statusCode,
    headers: { 'audit-id': auditId, 'content-type': 'text/plain; charset=utf-8' },
    body: encoder.encode(text),
  }
}

/**
 * Returns the 500 that replaces a response that could not be sent. The client needs a response even then, because its
 * request may already have taken effect.
 */
export function sendFailureResponse(): KubeResponse {
  const body = goJSON(errorToStatus(new Error('the response could not be sent')))
  return { status: 500, headers: { 'content-type': 'application/json' }, body: encoder.encode(body) }
}

/**
 * The response if a request's deadline passes before its handler finishes (`pkg/server/filters/timeout.go`). The body
 * is a Status without `kind` or `apiVersion`, sent as `text/plain`. There is no `Retry-After` header.
 */
export function respondTimeout(context: ResponseContext): KubeResponse {
  const status = {
    metadata: {},
    status: 'Failure',
    message: 'Timeout: request did not complete within the allotted timeout',
    reason: 'Timeout',
    details: {},
    code: 504,
  }
  return {
    status: 504,
    headers: {
      'audit-id': context.headers['audit-id'] ?? '',
      'cache-control': 'no-cache, private',
      'content-type': 'text/plain; charset=utf-8',
    },
    body: encoder.encode(`${goJSON(status)}\n`),
  }
}
