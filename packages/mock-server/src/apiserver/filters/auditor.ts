import type { Clock } from '@freshread/core'
import { AuditContext } from '../audit/audit-context.ts'
import type { MemoryAuditLog } from '../audit/audit-log.ts'
import { evaluatePolicyRule, type AuditPolicy } from '../audit/policy.ts'
import { attributesOf } from '../authorization/authorizer.ts'
import type { OpenStreams } from '../endpoints/open-streams.ts'
import type { UserInfo } from '../../lib/auth/users.ts'
import type { KubeResponse } from '../wire/message.ts'
import type { RequestContext } from '../request/request-context.ts'
import { isLongRunning } from './request-timeout.ts'

const NOBODY: UserInfo = { username: '', groups: [] }

/** Writes the audit log (`apiserver: pkg/endpoints/filters: audit.go, authn_audit.go`). */
export class Auditor {
  readonly #policy: AuditPolicy
  readonly #log: MemoryAuditLog
  readonly #clock: Clock
  readonly #streams: OpenStreams

  constructor(policy: AuditPolicy, log: MemoryAuditLog, clock: Clock, streams: OpenStreams) {
    this.#policy = policy
    this.#log = log
    this.#clock = clock
    this.#streams = streams
  }

  /** Starts an audit event if the policy selects the request. `user` is undefined if authentication failed. */
  begin(call: RequestContext, user: UserInfo | undefined): void {
    const { request, info, context } = call
    const attributes = attributesOf(user ?? NOBODY, info)
    const config = evaluatePolicyRule(this.#policy, attributes)
    if (config === undefined) return
    const auditID = String(context.headers['audit-id'])
    const received = this.#clock.now()
    call.audit = new AuditContext(this.#log, config, this.#clock, { auditID, request, user, attributes, received })
    if (user !== undefined) call.audit.processStage('RequestReceived')
  }

  /**
   * Logs the audit stages of the response. A long-running request logs ResponseStarted now, and ResponseComplete when
   * its stream ends. A request that failed authentication logs only ResponseStarted.
   */
  end({ audit, info }: RequestContext, { status, body }: KubeResponse): void {
    if (audit === undefined) return
    const isKnown = audit.hasUser
    if (!isKnown || isLongRunning(info)) audit.processStage('ResponseStarted', status)
    if (!isKnown) return
    const complete = (): void => audit.processStage('ResponseComplete', status)
    if (body === undefined || ArrayBuffer.isView(body) || !this.#streams.whenOver(body, complete)) complete()
  }
}
