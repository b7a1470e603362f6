import type { CallLimits } from '../lib/deadline.ts'
import { logWarning } from '../lib/warnings.ts'
import { KubeError } from '../api/kube-error.ts'
import { requireNamespace } from '../api/resource/missing-namespace.ts'
import { objectPath } from '../api/transport/request/paths.ts'
import type { PodResource } from './pod-request.ts'
import type { Pod } from '../api/types/objects.generated.ts'

const ANNOTATION = 'kubectl.kubernetes.io/default-container'

/**
 * Calls `open` with the caller's container. If the server requires a container name, calls `open` again with the
 * container that kubectl would choose. A pod with one container therefore needs no further request or permission.
 */
export async function withDefaultContainer<T>(
  pods: PodResource,
  name: string,
  { container, signal, timeoutMs }: CallLimits & { readonly container?: string | undefined },
  open: (container: string | undefined) => Promise<T>,
): Promise<T> {
  try {
    return await open(container)
  } catch (error) {
    if (container || !(error instanceof KubeError && error.message.includes('a container name must be specified')))
      throw error
    const chosen = await defaultContainer(pods, name, { signal, timeoutMs }).catch((failure: unknown) => {
      // If the pod cannot be read, throw the original error, which lists the container names.
      throw failure instanceof KubeError ? error : failure
    })
    return open(chosen)
  }
}

async function defaultContainer(pods: PodResource, name: string, limits: CallLimits): Promise<string | undefined> {
  const path = objectPath(pods, requireNamespace(pods), name)
  const pod = await pods.client.request<Pod>({ method: 'GET', path }, limits)
  const chosen = defaultContainerOf(pod)
  const annotated = pod.metadata?.annotations?.[ANNOTATION]
  if (annotated && annotated !== chosen) {
    logWarning(
      pods.client.session,
      'default container',
      `Pod ${name} has no container "${annotated}", which ${ANNOTATION} names; using "${chosen}"`,
    )
  }
  return chosen
}

/** The container that kubectl would choose. */
export function defaultContainerOf(pod: Pod): string | undefined {
  const names = containerNames(pod)
  return names.find((name) => name === pod.metadata?.annotations?.[ANNOTATION]) ?? names[0]
}

export function containerNames({ spec }: Pod): string[] {
  return [spec?.containers, spec?.initContainers, spec?.ephemeralContainers].flatMap(
    (list) => list?.map((container) => container.name) ?? [],
  )
}
