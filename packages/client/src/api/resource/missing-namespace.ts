import type { CallLimits } from '../../lib/deadline.ts'
import { parseRequest } from '../../protocol/request-path.ts'
import type { Discovery } from './discovery.ts'
import { KubeError, isNotFound } from '../kube-error.ts'
import type { KubeRequest, KubeSender } from '../transport/kube-request.ts'
import { pathSegment } from '../transport/paths.ts'

/** The namespace of a resource that is known to be namespaced, or else the client's default. */
export function requireNamespace(resource: { client: KubeSender; name: string; namespace: string }): string {
  const namespace = resource.namespace || resource.client.namespace
  if (!namespace) throw new TypeError(namespaceRequired(resource.name))
  return namespace
}

export function namespaceRequired(resource: string): string {
  return `A namespace is required for ${resource}: pass { namespace } or call .in(namespace)`
}

/** Adds the cause to the generic error that the server returns for a namespaced object without a namespace. */
export async function explainOmittedNamespace(
  error: unknown,
  { method, path }: KubeRequest,
  discovery: Discovery,
  { signal, timeoutMs }: CallLimits,
): Promise<unknown> {
  if (!(error instanceof KubeError) || ![400, 404, 405].includes(error.code) || error.status?.details?.name)
    return error
  const request = parseRequest(method, `http://server${path}`)
  if (!request || request.namespace || request.verb === 'list') return error
  const apiVersion = request.group ? `${request.group}/${request.version}` : request.version
  const resource = await discovery.byName(apiVersion, request.resource, { signal, timeoutMs }).catch(() => undefined)
  if (!resource?.namespaced) return error
  const message = namespaceRequired(resource.name)
  return new KubeError(error.code, { ...error.status, message }, error.response, error.request)
}

/** Returns the server's 404 if the namespace does not exist. Reading it may be forbidden, so other errors are ignored. */
export function namespaceNotFound(
  client: KubeSender,
  namespace: string,
  { signal, timeoutMs }: CallLimits,
): Promise<KubeError | undefined> {
  const path = `/api/v1/namespaces/${pathSegment('namespace', namespace)}`
  return client.request({ method: 'GET', path }, { signal, timeoutMs }).then(
    () => undefined,
    (error: KubeError) => (isNotFound(error) && error.status?.details?.kind === 'namespaces' ? error : undefined),
  )
}
