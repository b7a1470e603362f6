import { ownError } from '../../lib/caller-stack.ts'
import { warnOnce } from '../../lib/warnings.ts'
import { clusterKey } from '../../protocol/cluster.ts'
import { type RequestInfo, parseRequest } from '../../protocol/request-path.ts'
import { withRemedy } from '../explain/remedy.ts'
import { isBuiltIn, resourceMeant, unknownResourceRemedy } from '../explain/unknown-resource.ts'
import { KubeError, badRequest, isNotFound, wrongScopeError } from '../kube-error.ts'
import type { CallOptions, KubeRequest, KubeSender } from '../transport/kube-request.ts'
import { PROBE } from '../transport/request/optional-read.ts'
import { type DiscoveredResource, Discovery } from './discovery.ts'
import { explanationMs } from './explanation-limits.ts'
import { namespaceRequired } from './missing-namespace.ts'

/** Matches the 404 for an unknown URL, as opposed to the 404 for a missing object. */
const NO_SUCH_ROUTE = /could not find the requested resource|404 page not found/

/**
 * The discovery timeout when a write needs to know its resource's scope. It equals kube-apiserver's request timeout.
 */
const MAX_LOOKUP_MS = 60_000

/** For each client, the collection paths of the writes in flight that were passed to {@link seekScope}. */
const scopeSeekers = new WeakMap<object, Set<{ readonly path: string }>>()

/**
 * Gives discovery a longer timeout for `path` until `write` settles. Use it for a write that has guessed that its
 * resource is namespaced. If the guess is wrong, the write can only be corrected with discovery's result.
 */
export function seekScope<R>(client: KubeSender, path: string, write: Promise<R>): Promise<R> {
  const seeker = { path }
  const seekers = scopeSeekers.getOrInsertComputed(client, () => new Set())
  seekers.add(seeker)
  const forget = (): void => void seekers.delete(seeker)
  // Return the chained promise, because V8 loses the async stack trace at a promise that has two handlers.
  return write.finally(forget)
}

/**
 * Explains the server's generic error for an unknown URL.
 *
 * These mistakes turn a 404 into a 400, so that the caller does not conclude that the object is gone:
 * - The URL lacks a required namespace.
 * - The URL has a namespace, but the resource is cluster-scoped.
 * - The URL has a kind in place of the plural.
 *
 * If the resource is not served, or discovery fails, the error keeps its code and only gains a remedy.
 */
export async function explainAddress(
  error: unknown,
  sent: KubeRequest,
  client: KubeSender,
  { signal, timeoutMs, background }: CallOptions,
): Promise<unknown> {
  if (!(error instanceof KubeError) || error.status?.details?.name) return error
  const request = parseRequest(sent.method, `http://server${sent.path}`)
  if (!request) return error
  const { resource, namespace } = request
  const apiVersion = apiVersionOf(request)
  // Skip discovery for a namespaced informer. The informer may be polling for a missing CRD, and a lookup after each
  // 404 would double its requests.
  if (!mayHaveWrongScope(request, error) || (namespace && background)) return explainUnknown(error, request, client)
  const isNeeded = [...(scopeSeekers.get(client) ?? [])].some(({ path }) => sent.path.startsWith(path))
  const lookup = isNeeded ? { maxMs: MAX_LOOKUP_MS } : { maxMs: explanationMs(client, error), query: PROBE }
  const { served, isCutOff } = await Discovery.of(client).tryResources(
    apiVersion,
    resource,
    { signal, timeoutMs },
    lookup,
  )
  if (isCutOff && isNotFound(error)) {
    const message = `discovery did not respond in time, so a 404 for ${resource} may be about a wrong namespace or plural, and not about the object`
    warnOnce(client.session, 'wrong address', message)
  }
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
  return ownError(new KubeError(error.code, { ...error.status, message }, error.response, error.request))
}

/**
 * Adds a remedy to the 404 for an unknown resource. A delete also warns, because clean-up code usually ignores a 404.
 */
function explainUnknown(
  error: KubeError,
  request: RequestInfo,
  client: KubeSender,
  served?: readonly DiscoveredResource[],
): KubeError {
  const { resource, subresource, verb } = request
  const apiVersion = apiVersionOf(request)
  // Add no remedy if the resource may exist. The 404 may then be about the scope or the subresource, or come from an
  // application behind `proxy`.
  const mayExist = served
    ? served.some(({ name }) => name === resource)
    : subresource !== '' || isBuiltIn(apiVersion, resource)
  if (mayExist || !isNoSuchRoute(error)) return error
  const scope = !served && request.namespace ? ". If it is cluster-scoped, call .in('')" : ''
  const remedy = unknownResourceRemedy(apiVersion, resource, served) + scope
  if (verb.startsWith('delete')) {
    const { session } = client
    const key = `${clusterKey(client)} delete of ${apiVersion} ${resource}`
    warnOnce(session, 'nothing deleted', `nothing was deleted. ${remedy}`, key)
  }
  return withRemedy(error, remedy)
}

function apiVersionOf({ group, version }: RequestInfo): string {
  return group ? `${group}/${version}` : version
}

function mayHaveWrongScope({ namespace, verb }: RequestInfo, error: KubeError): boolean {
  // Require the API server's message for an unknown URL. Any other 404 may come from a test stub, which expects no
  // discovery request.
  if (namespace) return isNoSuchRoute(error)
  // A list never needs a namespace. This also covers watches, which have the same path.
  return verb !== 'list' && [400, 404, 405].includes(error.code)
}

export function isNoSuchRoute(error: KubeError): boolean {
  return isNotFound(error) && NO_SUCH_ROUTE.test(error.message)
}
