// FreshRead's client marks the reads that it sends by itself with the query parameter `freshread`, which real API
// servers ignore.
import type { RequestContext } from '../../apiserver/request/request-context.ts'
import type { KubeRequest } from '../../apiserver/wire/message.ts'

/**
 * Whether the client has sent a read by itself, for example to explain an error or to detect a lagging cache. A fault
 * there would test nothing of the program, so schedules do not number such a read, and a broad `failNext` skips it.
 */
export function isOwnRead({ query }: KubeRequest): boolean {
  return /(^|&)freshread=(optional|probe)(&|$)/.test(query)
}

/**
 * Whether `connect()` is comparing two connections after a slow read. That depends on real time, so no test can expect
 * the request. The client marks only a get or a list, and the parameter must not hide any other request.
 */
export function isReplicaCheck({ request, info }: RequestContext): boolean {
  const isRead = request.method === 'GET' && (info.verb === 'get' || info.verb === 'list')
  return isRead && info.isResourceRequest && !info.subresource && /(^|&)freshread=replica(&|$)/.test(request.query)
}
