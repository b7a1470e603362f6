import { type WarningSession, isNewWarning, warnOnce } from '../lib/warnings.ts'
import { clusterKey } from '../protocol/cluster.ts'
import { type HeaderLookup, parseWarnings } from '../protocol/headers.ts'
import type { RequestInfo } from '../protocol/request-path.ts'
import { secretRedactor } from '../protocol/redaction.ts'
import type { SessionEmitter } from './session-events.ts'

/**
 * Emits each distinct `Warning` header of a cluster once, or logs it if the session has no listener.
 *
 * @param body the request body, which is used to redact any Secret values that a warning quotes
 */
export function reportServerWarnings(
  session: SessionEmitter & WarningSession,
  request: RequestInfo,
  headers: HeaderLookup,
  body?: unknown,
): void {
  const messages = parseWarnings(headers)
  const redact = messages.length > 0 ? secretRedactor(request, body) : undefined
  for (const message of redact ? messages.map(redact) : messages) {
    const key = `${clusterKey(request)} ${message}`
    if (!isNewWarning(session, 'server event', key) || session.emit('warning', { request, message })) continue
    warnOnce(session, 'server', `Kubernetes warning (${request.verb} ${request.resource}): ${message}`, key)
  }
}
