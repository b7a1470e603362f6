import { errorToStatus } from '@freshread/core'
import { parseJSON } from '@freshread/core/apiserver'
import type { AuditContext } from '../audit/audit-context.ts'
import type { VerbResult } from '../request/scope.ts'
import { PlainTextError } from '../wire/errors.ts'
import type { KubeResponse } from '../wire/message.ts'
import type { RequestContext } from '../request/request-context.ts'

const decoder = new TextDecoder()

/** Records an error's Status in the request's audit event. */
export function auditError(audit: AuditContext, error: unknown): void {
  // Skip plain-text errors, which have no Status to record.
  if (error instanceof PlainTextError) return
  const status = errorToStatus(error)
  audit.responseStatus(status)
  if (audit.keeps('RequestResponse')) audit.responseObject(status, status.message?.length ?? 0)
}

/**
 * Records a verb's result in the audit event. If the audit level includes response bodies, calls `inJson` to encode the
 * response as JSON.
 */
export function auditResult(audit: AuditContext, result: VerbResult, inJson: () => KubeResponse): void {
  if (result.type === 'status') audit.responseStatus(result.status)
  if (!audit.keeps('RequestResponse') || result.type === 'watch' || result.type === 'text') return
  recordJsonBody(audit, inJson())
}

/**
 * Records the response body in the audit event if it is a discovery document under `/api` or `/apis`. The bodies of
 * other non-resource responses are not audited.
 */
export function auditDocument(audit: AuditContext, { info }: RequestContext, response: KubeResponse): void {
  if (!audit.keeps('RequestResponse') || !/^\/apis?(\/|$)/.test(info.path)) return
  recordJsonBody(audit, response)
}

function recordJsonBody(audit: AuditContext, { headers, body }: KubeResponse): void {
  if (!String(headers['content-type']).startsWith('application/json') || !ArrayBuffer.isView(body)) return
  audit.responseObject(parseJSON(decoder.decode(body)), body.length)
}
