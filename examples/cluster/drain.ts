import { setTimeout } from 'node:timers/promises'
import { controllerOf, evictPod, isKubeError, matchFields, waitForDeletion, type KubeClient } from '@freshread/client'

/** `kubectl drain --ignore-daemonsets`. Evicts nothing if a pod or its local data would be lost for good. */
export async function drain(kube: KubeClient, node: string, backOff = () => setTimeout(5000)): Promise<void> {
  await kube.resource('v1', 'nodes').patch(node, { spec: { unschedulable: true } })
  const pods = kube.resource('v1', 'pods')
  const evictable = []
  for (const pod of (await pods.list({ fieldSelector: matchFields({ 'spec.nodeName': node }) }).all()).items) {
    const { name, namespace = '', uid = '', annotations = {} } = pod.metadata
    if ('kubernetes.io/config.mirror' in annotations) continue
    const owner = controllerOf(pod)
    const isFinished = pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed'
    const isReplaceable = owner && !pod.spec?.volumes?.some(({ emptyDir }) => emptyDir)
    const isDaemon = !isFinished && owner?.kind === 'DaemonSet'
    if (isDaemon) await kube.resource('apps/v1', 'daemonsets', { namespace }).get(owner.name) // Throws for an orphan.
    else if (isFinished || isReplaceable) evictable.push({ name, namespace, uid })
    else throw new Error(`Cannot drain ${node}: Pod ${namespace}/${name} has no controller, or has an emptyDir`)
  }
  async function evict(name: string, namespace: string, uid: string): Promise<void> {
    try {
      await evictPod(pods.in(namespace), name, { preconditions: { uid } })
    } catch (error) {
      // Either the pod is gone or was replaced, or a PodDisruptionBudget prevents the eviction for now.
      if (!isKubeError(error) || ![404, 409, 429].includes(error.code)) throw error
      const { items } = await pods
        .in(namespace)
        .list({ fieldSelector: matchFields({ 'metadata.name': name }) })
        .all()
      if (items[0]?.metadata.uid === uid) await backOff().then(() => evict(name, namespace, uid))
    }
  }
  for (const { name, namespace, uid } of evictable) await evict(name, namespace, uid)
  for (const { name, namespace, uid } of evictable) await waitForDeletion(pods.in(namespace), name, { uid })
}
