import type { KubeRequest } from '../../apiserver/wire/message.ts'
import { parseQuery } from '../../apiserver/wire/query.ts'
import { newRequestInfo, type RequestInfo } from '../../apiserver/wire/request-info.ts'
import { describeRequest } from './trace.ts'

const WRITE_VERBS: ReadonlySet<string> = new Set(['create', 'update', 'patch', 'delete', 'deletecollection'])

export function isWriteRequest({ verb }: RequestInfo): boolean {
  return WRITE_VERBS.has(verb)
}

export function isLeaseRequest({ apiGroup, resource }: RequestInfo): boolean {
  return apiGroup === 'coordination.k8s.io' && resource === 'leases'
}

/**
 * Whether a path belongs to the Lease API. Lease requests are periodic, so they do not show that a program makes
 * progress.
 */
export function isLeasePath(path: string): boolean {
  return path.startsWith('/apis/coordination.k8s.io/')
}

/** Returns a key such as `PATCH widgets/a/status`. The key omits the query string, so that a retry has the same key. */
export function keyOf({ isResourceRequest, verb, path, resource, name, subresource }: RequestInfo): string {
  return `${verb.toUpperCase()} ${isResourceRequest ? [resource, name, subresource].filter(Boolean).join('/') : path}`
}

/** A parsed request line. */
export interface RequestLabel {
  readonly info: RequestInfo
  /** The request's text in traces, such as `GET pods/web-0`. */
  readonly label: string
}

/** Caches parsed request lines, so that each distinct line is parsed only once across all runs. */
export class RequestLabels {
  readonly #labels = new Map<string, RequestLabel>()

  of(request: KubeRequest): RequestLabel {
    const { method, path, query } = request
    const key = `${method} ${path}?${query}`
    return this.#labels.getOrInsertComputed(key, () => {
      const info = newRequestInfo(method, path, parseQuery(query))
      return { info, label: describeRequest(request, info) }
    })
  }
}
