/*
 * FreshRead's client sends some optional reads of its own, and ignores their failures. Injecting a fault into such a
 * read therefore tests nothing. The client marks these reads with the parameter `freshread=optional`, which real API
 * servers ignore.
 */
import type { RequestContext } from '../../apiserver/request/request-context.ts'
import type { KubeRequest } from '../../apiserver/wire/message.ts'
import { printWarning } from '../../lib/terminal.ts'
import { faultPoints } from './fault-points.ts'
import { splitEvent, type Event } from './schedule.ts'

/** Whether a request only adds detail to an error or a warning. */
export function isOptionalRead({ query, headers }: KubeRequest): boolean {
  return /(^|&)freshread=optional(&|$)/.test(query) || /;\s*freshread=optional\b/.test(headers['accept'] ?? '')
}

/**
 * Whether a request is a probe. The client sends probes by itself, for example to detect a lagging cache before a
 * watch. Fault schedules refer to requests by number, and do not count probes. Earlier releases sent no probes, so
 * counting them would shift the numbers in schedules that users have stored.
 */
export function isProbe({ query }: KubeRequest): boolean {
  return /(^|&)freshread=probe(&|$)/.test(query)
}

/**
 * Whether `connect()` is comparing two connections after a slow read. That depends on real time, so no test can expect
 * the request. The client marks only a get or a list, and the parameter must not hide any other request.
 */
export function isReplicaCheck({ request, info }: RequestContext): boolean {
  const isRead = request.method === 'GET' && (info.verb === 'get' || info.verb === 'list')
  return isRead && info.isResourceRequest && !info.subresource && /(^|&)freshread=replica(&|$)/.test(request.query)
}

/**
 * Warns if a scheduled fault hits an optional read. The client ignores the failure of such a read, so a test that
 * replays the schedule could pass although its bug is not fixed.
 */
export function warnIfOptional(event: Event, request: KubeRequest): void {
  if (faultPoints[splitEvent(event).kind]?.fault === undefined || !isOptionalRead(request)) return
  printWarning(
    `FreshRead: the scheduled fault '${event.request} ${event.name}' lands on ${request.method} ${request.path}, ` +
      "an optional read that only adds detail to one of the client's messages. The schedule may no longer test " +
      'its bug. Renumber it, or search again with explore().',
  )
}
