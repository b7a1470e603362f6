import { errorToStatus, type Status } from '@freshread/core'
import { goJSON, isStackOverflow, MAX_ERROR_TEXT, newBadRequest } from '@freshread/core/apiserver'
import { PlainTextError } from './errors.ts'
import type { KubeResponse } from './message.ts'
import { allCodecs, negotiateOutput, noTransform, type Negotiated } from './negotiation.ts'
import { answerHeaders, type ResponseContext } from './response-context.ts'
import { encodeObject } from './serialize.ts'

/**
 * Answers with a Status in what the client accepts. A failure is told in JSON when nothing acceptable can
 * be written: negotiation must not hide it.
 *
 * @param format how a resource's answers are written, where that is known
 */
export function respondStatus(
  context: ResponseContext,
  status: Status,
  statusCode: number,
  format: Pick<Negotiated, 'mediaType' | 'pretty'> = failureFormat(context),
): KubeResponse {
  return {
    status: statusCode,
    headers: answerHeaders(context, { 'content-type': format.mediaType }),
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

/** Objects are walked recursively, so the stack size limits their depth. */
const TOO_DEEP = 'the body is nested too deeply for this process: freshread serve accepts 10,000 levels'

/**
 * The answer for anything that was thrown: its Status, with `Retry-After` where it asks to wait
 * (`pkg/endpoints/handlers/responsewriters/writers.go: ErrorNegotiated`); errors without a Status are a 500
 * that tells their message, never their stack.
 */
export function respondError(context: ResponseContext, error: unknown): KubeResponse {
  if (error instanceof PlainTextError) return respondText(context, error.code, error.message)
  const status = shortened(errorToStatus(isStackOverflow(error) ? newBadRequest(TOO_DEEP) : error))
  const response = respondStatus(context, status, status.code ?? 500)
  const seconds = status.details?.retryAfterSeconds ?? 0
  return seconds > 0 ? { ...response, headers: { ...response.headers, 'retry-after': String(seconds) } } : response
}

/**
 * A Status that tells no more than {@link MAX_ERROR_TEXT} characters, and as many in its causes: what is wrong with a
 * value shows all of it, and may do so several times.
 */
function shortened(status: Status): Status {
  const { message = '', details } = status
  let told = 0
  const causes = details?.causes?.filter((cause, i) => {
    told += cause.message?.length ?? 0
    return i === 0 || told <= MAX_ERROR_TEXT
  })
  if (message.length <= MAX_ERROR_TEXT && told <= MAX_ERROR_TEXT) return status
  const shortCauses = causes?.map((cause) => ({ ...cause, message: beginningOf(cause.message ?? '') }))
  return {
    ...status,
    message: beginningOf(message),
    ...(details !== undefined && { details: { ...details, ...(shortCauses && { causes: shortCauses }) } }),
  }
}

function beginningOf(text: string): string {
  const more = text.length - MAX_ERROR_TEXT
  return more <= 0 ? text : `${text.slice(0, MAX_ERROR_TEXT)}… and ${more} more characters`
}

const encoder = new TextEncoder()

/** A plain-text answer, as Go's `http.Error` and health checks give. */
export function respondText(context: ResponseContext, statusCode: number, text: string): KubeResponse {
  return {
    status: statusCode,
    headers: answerHeaders(context, {
      'content-type': 'text/plain; charset=utf-8',
      'x-content-type-options': 'nosniff',
    }),
    body: encoder.encode(text),
  }
}

/** The answer to a request that no handler gets to see, as its path cannot be read: nothing but a line of text. */
export function respondUnreadable(context: ResponseContext, statusCode: number, text: string): KubeResponse {
  const { 'audit-id': auditId = '' } = context.headers
  return {
    status: statusCode,
    headers: { 'audit-id': auditId, 'content-type': 'text/plain; charset=utf-8' },
    body: encoder.encode(text),
  }
}

/** The answer when the real one cannot be sent: what was asked for may have been done, so there has to be one. */
export function unsentAnswer(): KubeResponse {
  const body = goJSON(errorToStatus(new Error('the response could not be sent')))
  return { status: 500, headers: { 'content-type': 'application/json' }, body: encoder.encode(body) }
}

/**
 * The answer when a request's deadline passes before its handler is done (`pkg/server/filters/timeout.go`):
 * a Status without kind, apiVersion or `Retry-After`, told as plain text.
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
