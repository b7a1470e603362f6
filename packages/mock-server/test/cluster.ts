// oxlint-disable typescript/no-explicit-any -- tests write partial manifests and read any field
import { FreshReadSession, KubeClient, type ResourceClient } from '@freshread/client'
import { onTestFinished, vi } from 'vitest'
import { API_VERSIONS, type ResourceName } from '../src/cluster/framework/resources.ts'
import { createKubeServer, FakeClock, type KubeServer, type KubeServerOptions } from '../src/index.ts'
import { pod } from '../../../test/support/objects.ts'

/** A pod with one container that runs until it is stopped. */
export const plainPod: (...args: Parameters<typeof pod>) => any = pod

/** Collects the messages of `console.warn` until the test ends. */
export function captureWarnings(): string[] {
  const messages: string[] = []
  const warn = vi.spyOn(console, 'warn').mockImplementation((message) => void messages.push(message))
  onTestFinished(() => warn.mockRestore())
  return messages
}

const CLUSTER_SCOPED = new Set(['namespaces', 'nodes', 'persistentvolumes', 'storageclasses'])

interface TestCluster {
  kube: KubeServer
  clock: FakeClock
  client: KubeClient
  settled: () => Promise<void>
  api: (resource: ResourceName, namespace?: string) => ResourceClient<any>
  /** Stored objects outside the system namespaces. */
  list: (resource: string) => Promise<any[]>
  /** Settles, advances the clock and settles again. */
  step: (ms: number) => Promise<void>
}

/** Starts a settled cluster on a fake clock, and closes it after the test. */
export async function startCluster(
  cluster: KubeServerOptions['cluster'] = true,
  options: KubeServerOptions = {},
): Promise<TestCluster> {
  const clock = new FakeClock()
  const kube = createKubeServer({ clock, cluster, ...options })
  onTestFinished(() => kube.close())
  const session = new FreshReadSession({ clock })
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
    list: async (resource: string): Promise<any[]> =>
      (await kube.dump(resource)).filter(({ metadata }) => !metadata.namespace?.startsWith('kube-')),
    async step(ms: number) {
      await settled()
      await clock.step(ms)
      await settled()
    },
  }
}
