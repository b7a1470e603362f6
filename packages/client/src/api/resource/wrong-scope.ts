import { type RequestInfo, parseRequest } from '../../protocol/request-path.ts'
import { KubeError, badRequest, isNotFound, wrongScopeError } from '../kube-error.ts'
import type { CallOptions, KubeRequest } from '../transport/kube-request.ts'
import type { Discovery } from './discovery.ts'
import { namespaceRequired } from './missing-namespace.ts'

/** The text of a 404 from a server's router, which says nothing about any object. */
const NO_SUCH_ROUTE = /could not find the requested resource|404 page not found/

/**
 * Explains the generic error for a URL that lacks a namespace, or has one although the resource is cluster-scoped, or
 * has a kind in place of the plural. A 404 becomes a 400, because a caller would conclude that the object is gone.
 * If discovery fails, the error is returned unchanged.
 */
export async function explainWrongScope(
  error: unknown,
  { method, path }: KubeRequest,
  discovery: Discovery,
  { signal, timeoutMs, background }: CallOptions,
): Promise<unknown> {
  if (!(error instanceof KubeError) || error.status?.details?.name) return error
  const request = parseRequest(method, `http://server${path}`)
  if (!request || !mayHaveWrongScope(request, error)) return error
  const { group, version, resource, namespace } = request
  // An informer polls for a CRD that is not installed yet, and must not double its requests.
  if (namespace && background) return error
  const apiVersion = group ? `${group}/${version}` : version
  const found = await discovery.tryByName(apiVersion, resource, { signal, timeoutMs })
  if (!found) {
    const plural = isNoSuchRoute(error) && !background && discovery.pluralFor(apiVersion, resource)
    if (!plural) return error
    return badRequest(`${apiVersion} has no resource "${resource}"; use the plural, "${plural}"`, error.request)
  }
  const { namespaced } = found
  if (namespaced === Boolean(namespace)) return error
  const message = namespaced
    ? namespaceRequired(resource)
    : `The resource ${resource} is cluster-scoped: omit the namespace "${namespace}", or call .in('')`
  if (isNotFound(error)) return wrongScopeError(resource, message, error.request)
  return new KubeError(error.code, { ...error.status, message }, error.response, error.request)
}

function mayHaveWrongScope({ namespace, verb }: RequestInfo, error: KubeError): boolean {
  // A test's stub may return a bare 404 for a missing object, and does not expect a further request.
  if (namespace) return isNoSuchRoute(error)
  // Every resource can be listed without a namespace. The path of a watch is that of a list.
  return verb !== 'list' && [400, 404, 405].includes(error.code)
}

export function isNoSuchRoute(error: KubeError): boolean {
  return isNotFound(error) && NO_SUCH_ROUTE.test(error.message)
}
