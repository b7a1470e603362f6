import type { CallLimits } from '../../lib/deadline.ts'
import type { KubeList } from '../../protocol/kube-types.ts'
import { requireNamespace } from '../../api/resource/missing-namespace.ts'
import { collectionPath, objectPath } from '../../api/transport/request/paths.ts'
import { type PodResource, podPath, rethrowPodError } from '../pod-request.ts'
import { matchLabels } from '../../api/resource/selectors.ts'
import type { KindType } from '../../api/types/inference.ts'

type Pod = KindType<'v1', 'Pod'>
type Service = KindType<'v1', 'Service'>

/** Resolves a port of a pod or a Service as `kubectl port-forward` does, and returns the path to upgrade. */
export async function portForwardPath(
  resource: PodResource,
  name: string,
  port: number | string,
  limits: CallLimits | undefined,
): Promise<string> {
  const { client } = resource
  const namespace = requireNamespace(resource)
  const pods = { client, apiVersion: 'v1', name: 'pods', namespace }
  const pathOf = (pod: Pod, target: number | string): string =>
    `${podPath(pods, pod.metadata!.name!, 'portforward')}?ports=${containerPort(pod, target)}`
  const object = await client
    .request({ method: 'GET', path: objectPath(resource, namespace, name) }, { ...limits, consistent: true })
    .catch((error) => rethrowPodError(error, pods, { signal: limits?.signal }))
  if (resource.name === 'pods') return pathOf(object as Pod, port)
  const target = targetPort(object as Service, port)
  return pathOf(await selectPod(pods, object as Service, limits), target)
}

function targetPort(service: Service, wanted: number | string): number | string {
  const { ports = [], clusterIP } = service.spec ?? {}
  const tcpPorts = ports.filter(({ protocol = 'TCP' }) => protocol === 'TCP')
  const found = tcpPorts.find(({ name, port }) => wanted === name || wanted === port)
  if (found) return (clusterIP !== 'None' && found.targetPort) || found.port
  const available = tcpPorts.map(({ name, port }) => (name ? `${port} (${name})` : port)).join(', ')
  throw new Error(`Service ${nameOf(service)} has no TCP port ${JSON.stringify(wanted)}; it has ${available || 'none'}`)
}

/** Prefers a ready pod that is not terminating. */
async function selectPod(pods: PodResource, service: Service, limits: CallLimits | undefined): Promise<Pod> {
  const labelSelector = matchLabels(service.spec?.selector ?? {})
  if (!labelSelector) throw new Error(`Service ${nameOf(service)} has no selector; forward to a pod instead`)
  const request = {
    method: 'GET',
    path: collectionPath(pods, pods.namespace),
    query: { labelSelector, fieldSelector: 'status.phase=Running' },
  }
  const { items } = await pods.client.request<KubeList<Pod>>(request, { ...limits, consistent: true })
  const active = items.filter(({ metadata }) => !metadata?.deletionTimestamp)
  const pod = active.find(isReady) ?? active[0] ?? items[0]
  if (!pod) throw new Error(`Service ${nameOf(service)} has no running pod with ${labelSelector}; wait for one first`)
  return pod
}

function isReady(pod: Pod): boolean {
  return !!pod.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True')
}

function containerPort(pod: Pod, wanted: number | string): number {
  const { spec, status } = pod
  if (status?.phase !== 'Running')
    throw new Error(`Pod ${nameOf(pod)} is ${status?.phase}; port-forward needs a running pod`)
  if (typeof wanted === 'number') return wanted
  const ports = [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])].flatMap(
    (container) => container.ports ?? [],
  )
  const found = ports.find(({ name, protocol = 'TCP' }) => name === wanted && protocol === 'TCP')
  if (!found)
    throw new Error(
      `Pod ${nameOf(pod)} has no TCP port named ${JSON.stringify(wanted)}; use a declared name or a number`,
    )
  return found.containerPort
}

function nameOf({ metadata }: Pod | Service): string {
  return `${metadata?.namespace}/${metadata?.name}`
}
