import type { Clock } from '@freshread/core'
import type { Journal, JournalEntry } from './journal.ts'
import type { RequestTrace } from '../apiserver/scope.ts'
import type { KubeRequest, KubeResponse } from '../apiserver/endpoints/wire/message.ts'
import { firstValue } from '../apiserver/endpoints/wire/query.ts'
import type { RequestInfo } from '../apiserver/endpoints/wire/request-info.ts'
import type { ResponseContext } from '../apiserver/endpoints/wire/response-context.ts'

/** Notes a request that has come in. */
export function beginEntry(
  journal: Journal,
  clock: Clock,
  { request, info, context }: { request: KubeRequest; info: RequestInfo; context: ResponseContext },
): JournalEntry {
  // Field by field: a spread here would cost a tenth of a get.
  return journal.add({
    time: clock.now(),
    method: request.method,
    url: request.query === '' ? request.path : `${request.path}?${request.query}`,
    verb: info.verb,
    group: info.apiGroup,
    version: info.apiVersion,
    resource: info.resource,
    subresource: info.subresource,
    namespace: info.namespace,
    name: info.name,
    resourceVersion: firstValue(context.query, 'resourceVersion'),
    resourceVersionMatch: firstValue(context.query, 'resourceVersionMatch'),
    userAgent: request.headers['user-agent'],
    status: 0,
    reason: undefined,
    givenResourceVersion: undefined,
    source: undefined,
    waitedMs: undefined,
    fallback: undefined,
    stale: false,
    durationMs: 0,
  })
}

/** Records the response. */
export function endEntry(entry: JournalEntry, durationMs: number, trace: RequestTrace, response: KubeResponse): void {
  entry.status = response.status
  entry.durationMs = durationMs
  entry.source = trace.source
  entry.waitedMs = trace.waitedMs
  entry.stale = trace.stale === true
  entry.fallback = trace.fallback
  entry.givenResourceVersion = trace.givenResourceVersion
}
