import { errorToStatus, type Clock } from '@freshread/core'
import { parseJSON } from '@freshread/core/apiserver'
import { AuditContext } from '../../apiserver/filters/audit/audit-context.ts'
import type { MemoryAuditLog } from '../../apiserver/filters/audit/audit-log.ts'
import { evaluatePolicyRule, type AuditPolicy } from '../../apiserver/filters/audit/policy.ts'
import { attributesOf } from '../../apiserver/filters/authorization/authorizer.ts'
import type { OpenStreams } from '../../control/open-streams.ts'
import type { UserInfo } from '../../apiserver/resources/strategy.ts'
import type { VerbResult } from '../../apiserver/scope.ts'
import { PlainTextError } from '../../apiserver/endpoints/wire/errors.ts'
import type { KubeResponse } from '../../apiserver/endpoints/wire/message.ts'
import type { Call } from './read-request.ts'
import { isLongRunning } from '../../apiserver/filters/request-timeout.ts'

const NOBODY: UserInfo = { username: '', groups: [] }

const decoder = new TextDecoder()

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

  /**
   * Begins to write about a request, if the policy wants it.
   *
   * @param user undefined for one that is refused since nobody knows whom it comes from
   */
  begin(call: Call, user: UserInfo | undefined): void {
    const { request, info, context } = call
    const attributes = attributesOf(user ?? NOBODY, info)
    const config = evaluatePolicyRule(this.#policy, attributes)
    if (config === undefined) return
    const auditID = String(context.headers['audit-id'])
    const received = this.#clock.now()
    call.audit = new AuditContext(this.#log, config, this.#clock, { auditID, request, user, attributes, received })
    if (user !== undefined) call.audit.processStage('RequestReceived')
  }

  /** Writes how a request was answered; of a stream when it ends, too. */
  end({ audit, info }: Call, { status, body }: KubeResponse): void {
    if (audit === undefined) return
    const isKnown = audit.hasUser
    if (!isKnown || isLongRunning(info)) audit.processStage('ResponseStarted', status)
    if (!isKnown) return
    const complete = (): void => audit.processStage('ResponseComplete', status)
    if (body === undefined || ArrayBuffer.isView(body) || !this.#streams.whenOver(body, complete)) complete()
  }
}

/** Notes an error that is the answer. */
export function auditError(audit: AuditContext, error: unknown): void {
  // What no handler has seen is told in a line of text.
  if (error instanceof PlainTextError) return
  const status = errorToStatus(error)
  audit.responseStatus(status)
  if (audit.keeps('RequestResponse')) audit.responseObject(status, status.message?.length ?? 0)
}

/**
 * Notes what a verb has come to.
 *
 * @param inJson answers with it once more, in JSON
 */
export function auditResult(audit: AuditContext, result: VerbResult, inJson: () => KubeResponse): void {
  if (result.type === 'status') audit.responseStatus(result.status)
  if (!audit.keeps('RequestResponse') || result.type === 'watch' || result.type === 'text') return
  noteBody(audit, inJson())
}

/** Notes a document of discovery that the answer is: of all that is for no resource, only these are kept. */
export function auditDocument(audit: AuditContext, { info }: Call, response: KubeResponse): void {
  if (!audit.keeps('RequestResponse') || !/^\/apis?(\/|$)/.test(info.path)) return
  noteBody(audit, response)
}

/** Notes the object in an answer, if that is JSON. */
function noteBody(audit: AuditContext, { headers, body }: KubeResponse): void {
  if (!String(headers['content-type']).startsWith('application/json') || !ArrayBuffer.isView(body)) return
  audit.responseObject(parseJSON(decoder.decode(body)), body.length)
}
