import { type KubeClient, type KubeObject, type ResourceClient, waitForCondition } from '@freshread/client'

export type ConfigMap = KubeObject & { data?: Record<string, string> }
type Pod = KubeObject & { spec: object }

export function mapsOf(kube: KubeClient): ResourceClient<ConfigMap> {
  return kube.resource<ConfigMap>('v1', 'configmaps').in('default')
}

export function podsOf(kube: KubeClient): ResourceClient<Pod> {
  return kube.resource<Pod>('v1', 'pods').in('default')
}

/** Creates the ConfigMap `a`, and returns a function that changes it. */
export async function changingMap(kube: KubeClient): Promise<(value: string | number) => Promise<ConfigMap>> {
  const metadata = { name: 'a' }
  let map = await mapsOf(kube).create({ metadata })
  return async (value) => (map = await mapsOf(kube).update({ ...map, data: { value: String(value) } }))
}

export function pod(name: string): Pod {
  const labels = { app: 'web', tier: 'frontend', 'pod-template-hash': '5d8f7c9b64', instance: name }
  return { metadata: { name, labels }, spec: { containers: [{ name: 'web', image: 'nginx' }] } }
}

/** Starts the pod `web` on a simulated cluster. */
export async function startPod(kube: KubeClient): Promise<ResourceClient<Pod>> {
  const pods = podsOf(kube)
  await pods.create(pod('web'))
  await waitForCondition(pods, 'web', 'Ready')
  return pods
}
