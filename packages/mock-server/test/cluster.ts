import { FreshReadSession, KubeClient } from '@freshread/client'
import { onTestFinished } from 'vitest'
import { API_VERSIONS, type ResourceName } from '../src/cluster/framework/resources.ts'
import { createKubeServer, FakeClock, type KubeServerOptions } from '../src/index.ts'

const CLUSTER_SCOPED = new Set(['namespaces', 'nodes', 'persistentvolumes', 'storageclasses'])

/** Starts a settled cluster on a fake clock, and closes it after the test. */
export async function startCluster(cluster: KubeServerOptions['cluster'] = true, options: KubeServerOptions = {}) {
  const clock = new FakeClock()
  const kube = createKubeServer({ clock, cluster, ...options })
  onTestFinished(() => kube.close())
  const session = new FreshReadSession({ clock, plainReads: 'keep' })
  const client = new KubeClient({ baseURL: 'https://cluster.test', fetch: kube.fetch, session, namespace: 'default' })
  const settled = () => kube.cluster.settled()
  await settled()
  return {
    kube,
    clock,
    client,
    settled,
    api: (resource: ResourceName, namespace = CLUSTER_SCOPED.has(resource) ? '' : 'default') =>
      client.resource<any>(API_VERSIONS[resource], resource, { namespace }),
    /** Stored objects outside the system namespaces. */
    list: async (resource: string): Promise<any[]> =>
      (await kube.dump(resource)).filter(({ metadata }) => !metadata.namespace?.startsWith('kube-')),
    /** Settles, advances the clock and settles again. */
    async step(ms: number) {
      await settled()
      await clock.step(ms)
      await settled()
    },
  }
}
