import { clusterKey } from '../../protocol/cluster.ts'
import { type RequestInfo, parseRequest } from '../../protocol/request-path.ts'
import { warnOnce } from '../../session/warnings.ts'
import { withRemedy } from '../explain/remedy.ts'
import { isBuiltIn, resourceMeant, unknownResourceRemedy } from '../explain/unknown-resource.ts'
import { KubeError, badRequest, isNotFound, wrongScopeError } from '../kube-error.ts'
import type { CallOptions, KubeRequest, KubeSender } from '../transport/kube-request.ts'
import { type DiscoveredResource, Discovery } from './discovery.ts'
import { explanationMs } from './explanation-limits.ts'
import { namespaceRequired } from './missing-namespace.ts'

/** The text of a 404 from a server's router, which says nothing about any object. */
const NO_SUCH_ROUTE = /could not find the requested resource|404 page not found/

/** kube-apiserver ends a request after a minute. */
const MAX_LOOKUP_MS = 60_000

/** For each error whose discovery ran out of time, the function that tries again with more. */
const cutOff = new WeakMap<object, () => Promise<unknown>>()

/** For a caller that can repeat its request once it knows the scope. It waits longer than a mere explanation may. */
export function finishExplaining(error: unknown): unknown {
  return cutOff.get(error as object)?.() ?? error
}

/**
 * Explains the generic error for a URL that the server does not have.
 *
 * If the URL lacks a namespace, has one although the resource is cluster-scoped, or has a kind in place of the plural, a
 * 404 becomes a 400. A caller would otherwise conclude that the object is gone. For a resource that the server does not
 * serve, and whenever discovery fails, the error only gains a remedy.
 */
export async function explainAddress(
  error: unknown,
  sent: KubeRequest,
  client: KubeSender,
  options: CallOptions,
  maxMs?: number,
): Promise<unknown> {
  const { signal, timeoutMs, background } = options
  if (!(error instanceof KubeError) || error.status?.details?.name) return error
  const request = parseRequest(sent.method, `http://server${sent.path}`)
  if (!request) return error
  const { resource, namespace } = request
  const apiVersion = apiVersionOf(request)
  // An informer polls for a CRD that is not installed yet, and must not double its requests.
  if (!mayHaveWrongScope(request, error) || (namespace && background)) return explainUnknown(error, request, client)
  const lookupMs = maxMs ?? explanationMs(client, error)
  const { served, isCutOff } = await Discovery.of(client).tryResources(
    apiVersion,
    resource,
    { signal, timeoutMs },
    lookupMs,
  )
  if (isCutOff) cutOff.set(error, () => explainAddress(error, sent, client, options, MAX_LOOKUP_MS))
  const found = served?.find(({ name }) => name === resource)
  if (!found) {
    const plural = isNoSuchRoute(error) && !background && resourceMeant(resource, served ?? [])?.name
    if (!plural) return explainUnknown(error, request, client, served)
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

/** A clean-up usually ignores a 404 and would silently delete nothing, so a delete also warns. */
function explainUnknown(
  error: KubeError,
  request: RequestInfo,
  client: KubeSender,
  served?: readonly DiscoveredResource[],
): KubeError {
  const { resource, subresource, verb } = request
  const apiVersion = apiVersionOf(request)
  // Without discovery, the 404 may be about the scope or the subresource, or come from an application behind `proxy`.
  const mayExist = served
    ? served.some(({ name }) => name === resource)
    : subresource !== '' || isBuiltIn(apiVersion, resource)
  if (mayExist || !isNoSuchRoute(error)) return error
  const remedy = unknownResourceRemedy(apiVersion, resource, served)
  if (verb.startsWith('delete')) {
    const { session } = client
    const key = `${clusterKey(client)} delete of ${apiVersion} ${resource}`
    warnOnce(session, session.options.warn, key, `FreshRead: nothing was deleted. ${remedy}`)
  }
  return withRemedy(error, remedy)
}

function apiVersionOf({ group, version }: RequestInfo): string {
  return group ? `${group}/${version}` : version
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
