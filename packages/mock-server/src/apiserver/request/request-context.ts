import type { AuditContext } from '../audit/audit-context.ts'
import type { RequestTrace } from './scope.ts'
import type { KubeRequest } from '../wire/message.ts'
import type { RequestInfo } from '../wire/request-info.ts'
import type { ResponseContext } from '../wire/response-context.ts'

/** A parsed request and the state that filters and endpoints attach to it. */
export interface RequestContext {
  readonly request: KubeRequest
  readonly info: RequestInfo
  readonly context: ResponseContext
  readonly trace: RequestTrace
  /** Collects the request's audit data. Undefined if the request is not audited. */
  audit?: AuditContext | undefined
}
