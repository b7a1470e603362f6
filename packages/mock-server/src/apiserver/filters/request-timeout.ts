import { newBadRequest } from '@freshread/core/apiserver'
import { parseGoDuration } from '../../lib/go/duration.ts'
import { firstValue, type Query } from '../wire/query.ts'
import type { RequestInfo } from '../wire/request-info.ts'

const LONG_RUNNING_VERBS: ReadonlySet<string> = new Set(['watch', 'proxy'])
const LONG_RUNNING_SUBRESOURCES: ReadonlySet<string> = new Set(['attach', 'exec', 'proxy', 'log', 'portforward'])

/** Whether a request is exempt from the request timeout (`pkg/server/filters/longrunning.go`). */
export function isLongRunning({ verb, isResourceRequest, subresource }: RequestInfo): boolean {
  return LONG_RUNNING_VERBS.has(verb) || (isResourceRequest && LONG_RUNNING_SUBRESOURCES.has(subresource))
}

/** The signals of the requests whose response came from the timeout filter, instead of from a handler inside it. */
export const refusedByTimeoutFilter: WeakSet<AbortSignal> = new WeakSet()

/** Default of `--request-timeout`, in milliseconds. */
export const DEFAULT_REQUEST_TIMEOUT_MS = 60_000

/**
 * Returns a request's timeout in milliseconds (`pkg/endpoints/filters/request_deadline.go`): the value of `?timeout=`,
 * capped at the server's limit. Throws a 400 for an invalid duration. Long-running requests have no such timeout.
 */
export function requestTimeout(query: Query, maxMs: number = DEFAULT_REQUEST_TIMEOUT_MS): number {
  const value = firstValue(query, 'timeout') ?? ''
  if (value === '') return maxMs
  let ms: number
  try {
    ms = Number(parseGoDuration(value)) / 1e6
  } catch (error) {
    throw newBadRequest(`invalid timeout specified in the request URL - ${(error as Error).message}`)
  }
  return ms <= 0 || ms > maxMs ? maxMs : ms
}
