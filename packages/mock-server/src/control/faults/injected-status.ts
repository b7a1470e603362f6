import { StatusError } from '@freshread/core'
import { newTooLargeResourceVersionError, newTooManyRequests } from '@freshread/core/apiserver'
import type { KubeRequest } from '../../apiserver/wire/message.ts'
import { firstValue, parseQuery } from '../../apiserver/wire/query.ts'
import { printWarning } from '../../lib/terminal.ts'
import type { StatusFault } from './request-fault.ts'

const TOO_LARGE = 'ResourceVersionTooLarge'
const STATUSES_BY_CAUSE: ReadonlyMap<unknown, readonly number[]> = new Map([
  [TOO_LARGE, [504, 429]],
  ['ServerStarting', [403]],
])

/** A starting server classifies requests with its built-in FlowSchemas and priority levels, which have no uid. */
export const STARTING_HEADERS = {
  'x-kubernetes-pf-flowschema-uid': '',
  'x-kubernetes-pf-prioritylevel-uid': '',
} as const

/** The reasons that kube-apiserver sends (`apimachinery: pkg/apis/meta/v1: StatusReason`). */
const REASONS: Readonly<Record<number, string>> = {
  400: 'BadRequest',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'NotFound',
  405: 'MethodNotAllowed',
  406: 'NotAcceptable',
  409: 'Conflict',
  410: 'Expired',
  413: 'RequestEntityTooLarge',
  415: 'UnsupportedMediaType',
  422: 'Invalid',
  429: 'TooManyRequests',
  500: 'InternalError',
  503: 'ServiceUnavailable',
  504: 'Timeout',
}

/** @throws TypeError if no server sends the fault's `cause` with its status */
export function checkCause(method: string, { cause, reason, status }: StatusFault): void {
  if (reason === TOO_LARGE) {
    printWarning(
      `${method}: no server sends the reason ${TOO_LARGE}. ` +
        `Write ${method}({ status: ${status === 429 ? 429 : 504}, cause: '${TOO_LARGE}' }).`,
    )
  }
  if (cause === undefined) return
  const statuses = STATUSES_BY_CAUSE.get(cause)
  if (!statuses)
    throw new TypeError(`${method}: cause must be '${TOO_LARGE}' or 'ServerStarting', got ${String(cause)}`)
  if (!statuses.includes(status)) {
    throw new TypeError(`${method}: the cause ${cause} needs the status ${statuses.join(' or ')}, got ${status}`)
  }
}

export function errorOf(
  code: number,
  { reason = REASONS[code], message = 'injected fault', retryAfterSeconds }: Partial<StatusFault>,
): StatusError {
  return new StatusError({
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message,
    ...(reason !== undefined && { reason }),
    ...(retryAfterSeconds !== undefined && { details: { retryAfterSeconds } }),
    code,
  })
}

/**
 * The error of a cache that is one version short of the request's resourceVersion.
 *
 * @param revision the storage's revision, which a request without a resourceVersion waits for
 */
export function tooLargeErrorOf(fault: StatusFault, request: KubeRequest, revision: number): StatusError {
  const requested = firstValue(parseQuery(request.query), 'resourceVersion') ?? ''
  const awaited = BigInt(/^[1-9]\d*$/.test(requested) ? requested : revision)
  const { retryAfterSeconds = 1 } = fault
  const timeout = newTooLargeResourceVersionError(awaited, Math.min(Number(awaited) - 1, revision), retryAfterSeconds)
  const { status } = fault.status === 429 ? newTooManyRequests(timeout.message, retryAfterSeconds) : timeout
  const { reason, message } = fault
  return new StatusError({ ...status, ...(reason && { reason }), ...(message && { message }) })
}
