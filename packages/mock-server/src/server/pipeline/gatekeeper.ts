import { newUnauthorized } from '@freshread/core/apiserver'
import { Impersonation } from '../../apiserver/filters/authentication/impersonation.ts'
import { wantedUser } from '../../apiserver/filters/authentication/wanted-user.ts'
import { alwaysAllow, attributesOf } from '../../apiserver/filters/authorization/authorizer.ts'
import { forbidden } from '../../apiserver/filters/authorization/forbidden.ts'
import type { FlowControl } from '../controllers/flow-control.ts'
import type { UserInfo } from '../../apiserver/resources/strategy.ts'
import type { VerbHost } from '../../apiserver/scope.ts'
import type { Auditor } from './auditor.ts'
import type { Call } from './read-request.ts'
import { isLongRunning } from '../../apiserver/filters/request-timeout.ts'

/** Lets requests in: finds out who asks, whom they want to be taken for, and whether they may. */
export class Gatekeeper {
  readonly #host: VerbHost
  readonly #auditor: Auditor | undefined
  readonly #flowControl: FlowControl
  readonly #impersonation: Impersonation

  /** @param auditor undefined when nothing is audited */
  constructor(host: VerbHost, flowControl: FlowControl, auditor: Auditor | undefined) {
    this.#auditor = auditor
    this.#host = host
    this.#flowControl = flowControl
    this.#impersonation = new Impersonation(host.authorizer)
  }

  /** Who a request comes from. Throws the 401 or the 403 that it is refused with. */
  async admit(call: Call): Promise<UserInfo> {
    const { request, info, context } = call
    const { authorizer } = this.#host
    const found = this.#authenticate(call)
    let user = 'then' in found ? await found : found
    this.#auditor?.begin(call, user)
    const { audit } = call
    const wanted = wantedUser(request.headers)
    if (wanted !== undefined) {
      const impersonated = await this.#impersonation.impersonate(wanted, attributesOf(user, info))
      user = impersonated.user
      audit?.impersonated(user, impersonated.constraint)
    }
    if (!isLongRunning(info) || info.verb === 'watch') {
      Object.assign(context.headers, this.#flowControl.headersOf(user, info))
    }
    if (authorizer === alwaysAllow && audit === undefined) return user
    const attributes = attributesOf(user, info)
    const { allowed, reason } = await authorizer.authorize(attributes)
    audit?.annotate('authorization.k8s.io/decision', allowed ? 'allow' : 'forbid')
    audit?.annotate('authorization.k8s.io/reason', reason)
    if (allowed) return user
    throw user.username === '' ? newUnauthorized('') : forbidden(attributes, reason)
  }

  /**
   * Whether all requests with the same headers are let in as this one, with nothing to be told: neither tokens that expire
   * nor roles play a part, and nobody writes about it.
   */
  admitsAlike({ request, context }: Call): boolean {
    const { authenticator, authorizer } = this.#host
    return (
      this.#auditor === undefined &&
      authorizer === alwaysAllow &&
      context.warnings.isEmpty &&
      wantedUser(request.headers) === undefined &&
      authenticator.knows(request)
    )
  }

  #authenticate(call: Call): UserInfo | Promise<UserInfo> {
    const { request, context } = call
    const { authenticator } = this.#host
    if (this.#auditor === undefined) return authenticator.authenticateRequest(request, context.warnings)
    return this.#authenticateAudited(call, this.#auditor)
  }

  async #authenticateAudited(call: Call, auditor: Auditor): Promise<UserInfo> {
    try {
      return await this.#host.authenticator.authenticateRequest(call.request, call.context.warnings)
    } catch (error) {
      auditor.begin(call, undefined)
      throw error
    }
  }
}
