import type { Clock, FeatureName } from '@freshread/core'
import type { AuditContext } from '../../apiserver/filters/audit/audit-context.ts'
import { newUid } from '../../apiserver/resources/system-fields.ts'
import type { RequestTrace } from '../../apiserver/scope.ts'
import { BASE_HEADERS, WarningRecorder, type ResponseHeaders } from '../../apiserver/endpoints/wire/headers.ts'
import type { KubeRequest, KubeResponse } from '../../apiserver/endpoints/wire/message.ts'
import { parseQuery } from '../../apiserver/endpoints/wire/query.ts'
import {
  decodePath,
  newRequestInfo,
  RequestInfoError,
  type RequestInfo,
} from '../../apiserver/endpoints/wire/request-info.ts'
import type { ResponseContext } from '../../apiserver/endpoints/wire/response-context.ts'
import { respondError, respondUnreadable } from '../../apiserver/endpoints/wire/status.ts'
import type { Way } from './known-ways.ts'

/** A request that could be read, and what its answer is made with. */
export interface Call {
  readonly request: KubeRequest
  readonly info: RequestInfo
  readonly context: ResponseContext
  readonly trace: RequestTrace
  /** What the audit log hears of it; undefined when that is nothing. */
  audit?: AuditContext | undefined
}

/** Finds out what requests ask for, and begins their answers. */
export class RequestReader {
  readonly #clock: Clock
  readonly #enabled: (gate: FeatureName) => boolean
  readonly #auditId: () => string = auditIds()

  constructor(clock: Clock, enabled: (gate: FeatureName) => boolean) {
    this.#clock = clock
    this.#enabled = enabled
  }

  /** What a request asks for whose way is known. */
  again(request: KubeRequest, { info, headers }: Way): Call {
    return { request, info, context: this.newContext(request, headers), trace: {} }
  }

  /** What a request asks for; the answer at once to one that cannot be read. */
  read(request: KubeRequest): Call | KubeResponse {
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

  /** @param known headers that the answer has besides its id */
  newContext(
    { headers, query, local }: Pick<KubeRequest, 'headers' | 'query' | 'local'>,
    known: ResponseHeaders = BASE_HEADERS,
  ): ResponseContext {
    return {
      requestHeaders: headers,
      query: parseQuery(query),
      headers: { ...known, 'audit-id': headers['audit-id'] || this.#auditId() },
      warnings: new WarningRecorder(),
      clock: this.#clock,
      local,
      enabled: this.#enabled,
    }
  }
}

/** Path and query as they came. */
function uriOf({ path, query }: KubeRequest): string {
  return query === '' ? path : `${path}?${query}`
}

/** Makes ids of requests: UUIDs that count in their last part, since random ones cost as much as the rest of a get. */
function auditIds(): () => string {
  const prefix = newUid().slice(0, -12)
  let next = 0
  return () => prefix + (next++).toString(16).padStart(12, '0')
}
