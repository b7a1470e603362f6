import type { Clock, FeatureName } from '@freshread/core'
import { newUid } from '../resources/system-fields.ts'
import { BASE_HEADERS, WarningRecorder } from '../wire/headers.ts'
import type { KubeRequest, KubeResponse } from '../wire/message.ts'
import { parseQuery } from '../wire/query.ts'
import { decodePath, newRequestInfo, RequestInfoError } from '../wire/request-info.ts'
import type { ResponseContext } from '../wire/response-context.ts'
import { respondError, respondUnreadable } from '../wire/status.ts'
import type { RequestContext } from '../request/request-context.ts'

/** Resolves RequestInfo and assigns the audit ID (`filters: WithRequestInfo, WithAuditInit`). */
export class RequestReader {
  readonly #clock: Clock
  readonly #enabled: (gate: FeatureName) => boolean
  readonly #auditId: () => string = auditIds()

  constructor(clock: Clock, enabled: (gate: FeatureName) => boolean) {
    this.#clock = clock
    this.#enabled = enabled
  }

  /** Parses a request's path and query into a RequestContext. Returns an error response instead if parsing fails. */
  read(request: KubeRequest): RequestContext | KubeResponse {
    const context = this.newContext(request)
    const path = decodePath(request.path)
    if (path === undefined) return respondUnreadable(context, 400, '400 Bad Request')
    try {
      const info = newRequestInfo(request.method, path, context.query, uriOf(request))
      return { request, info, context, trace: {} }
    } catch (error) {
      if (error instanceof RequestInfoError) return respondUnreadable(context, 500, `${error.message}\n`)
      return respondError(context, error)
    }
  }

  newContext({ headers, query, local }: Pick<KubeRequest, 'headers' | 'query' | 'local'>): ResponseContext {
    return {
      requestHeaders: headers,
      query: parseQuery(query),
      headers: { ...BASE_HEADERS, 'audit-id': headers['audit-id'] || this.#auditId() },
      warnings: new WarningRecorder(),
      clock: this.#clock,
      local,
      enabled: this.#enabled,
    }
  }
}

function uriOf({ path, query }: KubeRequest): string {
  return query === '' ? path : `${path}?${query}`
}

/**
 * Returns a generator of audit IDs. Each ID is a UUID with a fixed random prefix and a counter in its last 12 digits,
 * which is cheaper than generating a random UUID for each request.
 */
function auditIds(): () => string {
  const prefix = newUid().slice(0, -12)
  let next = 0
  return () => prefix + (next++).toString(16).padStart(12, '0')
}
