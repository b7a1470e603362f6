import { setTimeout } from 'node:timers/promises'
import { KubeCache, type KubeClient, readinessOf } from '@freshread/client'

/** Waits until `count` pods with these labels are ready. It polls a view, so the polls read from memory. */
export async function waitForPods(kube: KubeClient, labelSelector: string, count: number, signal: AbortSignal) {
  const cache = new KubeCache()
  const pods = cache.of(kube.resource('v1', 'pods', { namespace: 'default' }), { labelSelector })
  try {
    for (;;) {
      // A pod that has succeeded is also `ready`, but a terminating one is not.
      const running = (await pods.list({ signal })).filter(({ status }) => status?.phase === 'Running')
      const ready = running.filter((pod) => readinessOf(pod).state === 'ready')
      if (ready.length >= count) return ready
      await setTimeout(250, undefined, { signal }).catch((cause) => {
        throw new Error(`Only ${ready.length} of ${count} pods with ${labelSelector} are ready`, { cause })
      })
    }
  } finally {
    await cache.close()
  }
}
