import { type RequestInfo, parseRequest } from '../../protocol/request-path.ts'
import { KubeError, isNotFound, wrongScopeError } from '../kube-error.ts'
import type { CallOptions, KubeRequest } from '../transport/kube-request.ts'
import type { Discovery } from './discovery.ts'
import { namespaceRequired } from './missing-namespace.ts'

/** The text of a 404 from a server's router, which says nothing about any object. */
const NO_SUCH_ROUTE = /could not find the requested resource|404 page not found/

/**
 * Explains the generic error for a URL that lacks a namespace, or has one although the resource is cluster-scoped. A
 * 404 becomes a 400, because a caller would conclude from it that the object is gone.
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
  let namespaced: boolean
  try {
    const apiVersion = group ? `${group}/${version}` : version
    namespaced = (await discovery.byName(apiVersion, resource, { signal, timeoutMs })).namespaced
  } catch (failure) {
    // Unless the resource itself is gone, an object whose namespace was omitted may still exist.
    const mayExist = !namespace && isNotFound(error) && NO_SUCH_ROUTE.test(error.message) && !isNotFound(failure)
    return mayExist ? failure : error
  }
  if (namespaced === Boolean(namespace)) return error
  const message = namespaced
    ? namespaceRequired(resource)
    : `The resource ${resource} is cluster-scoped: omit the namespace "${namespace}", or call .in('')`
  if (isNotFound(error)) return wrongScopeError(resource, message, error.request)
  return new KubeError(error.code, { ...error.status, message }, error.response, error.request)
}

function mayHaveWrongScope({ namespace, verb }: RequestInfo, { code }: KubeError): boolean {
  if (namespace) return code === 404
  // Every resource can be listed without a namespace. The path of a watch is that of a list.
  return verb !== 'list' && [400, 404, 405].includes(code)
}
