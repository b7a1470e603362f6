import { requireNamespace } from '../api/resource/missing-namespace.ts'
import { refuseBareLimit } from '../api/transport/options/call-limits.ts'
import { type PodResource, podPath, rethrowPodError } from './pod-request.ts'
import { type DeleteOptions, splitDeleteOptions } from '../api/resource/resource-client.ts'

/**
 * Starts a pod's graceful deletion, if its PodDisruptionBudgets allow it.
 *
 * While a new or changed budget is unprocessed, the server asks for a retry after ten seconds, and the call follows
 * that. A later delete of that pod through the same session waits behind those retries.
 *
 * @throws KubeError with code 429 if a budget forbids it. That response is retried only while the budget is unprocessed
 *
 * @example
 * ```ts
 * // Without the uid, a retry could evict a StatefulSet's replacement pod.
 * const { name, uid = '' } = (await pods.get('web')).metadata
 * await evictPod(pods, name, { preconditions: { uid } })
 * ```
 */
export async function evictPod(pods: PodResource, name: string, options: DeleteOptions = {}): Promise<void> {
  refuseBareLimit('evictPod', options)
  const path = podPath(pods, name, 'eviction')
  const { body: deleteOptions, call } = splitDeleteOptions(options)
  const body = {
    apiVersion: 'policy/v1',
    kind: 'Eviction',
    metadata: { name, namespace: requireNamespace(pods) },
    deleteOptions,
  }
  await pods.client
    .request({ method: 'POST', path, query: { dryRun: options.dryRun }, body }, call)
    .catch((error) => rethrowPodError(error, pods, call))
}
