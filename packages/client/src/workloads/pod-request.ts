import type { CallLimits } from '../lib/deadline.ts'
import { withRemedy } from '../api/explain/remedy.ts'
import { KubeError, isNotFound } from '../api/kube-error.ts'
import { namespaceNotFound, requireNamespace } from '../api/resource/missing-namespace.ts'
import type { CallOptions } from '../api/transport/kube-request.ts'
import { objectPath } from '../api/transport/request/paths.ts'
import type { ResourceClient } from '../api/resource/resource-client.ts'
import type { Pod } from '../api/types/objects.generated.ts'

/**
 * A `ResourceClient` for pods, of any object type.
 *
 * If it covers all namespaces, logs, exec, eviction and port-forward use the `KubeClient`'s default namespace. If the
 * namespace does not exist, their error says so.
 */
export type PodResource = Pick<ResourceClient, 'client' | 'apiVersion' | 'name' | 'namespace'>

export function podPath(pods: PodResource, name: string, subresource: string): string {
  if (pods?.name !== 'pods') {
    throw new TypeError("Expected a client for pods: kube.resource('v1', 'pods', { namespace })")
  }
  return `${objectPath(pods, requireNamespace(pods), name)}/${subresource}`
}

/** Reads the pod's current state. */
export function readPod(pods: PodResource, name: string, options: CallOptions): Promise<Pod> {
  const path = objectPath(pods, requireNamespace(pods), name)
  return pods.client.request<Pod>({ method: 'GET', path }, { ...options, consistent: true })
}

/** Rethrows the error of a pod request. Explains a missing permission, or a 404 caused by a missing namespace. */
export async function rethrowPodError(error: unknown, pods: PodResource, limits: CallLimits): Promise<never> {
  // A WebSocket needs both "get" and "create". If only "create" is denied, the server gives no reason.
  if (error instanceof KubeError && /is forbidden: ?$/.test(error.status?.message ?? '')) {
    throw withRemedy(error, 'Allow "create" as well as "get" on pods/exec, pods/attach or pods/portforward')
  }
  throw (
    (isNotFound(error) && (await namespaceNotFound(pods.client, requireNamespace(pods), limits, error as object))) ||
    error
  )
}
