import { FreshReadSession, KubeCache, KubeClient, type ResourceClient } from '@freshread/client'
import type { Data, Widget } from '../fixtures.ts'
import type { Context } from '../program.ts'

export interface Clients {
  readonly kube: KubeClient
  readonly widgets: ResourceClient<Widget>
  readonly configMaps: ResourceClient<Data>
  readonly secrets: ResourceClient<Data>
}

export function kubeClient({ fetch, options }: Context): KubeClient {
  const session = new FreshReadSession(options)
  return new KubeClient({ baseURL: 'https://cluster.test', fetch, namespace: 'default', session })
}

export function clientsOf(kube: KubeClient): Clients {
  const scope = { namespace: 'default' }
  return {
    kube,
    widgets: kube.resource<Widget>('example.com/v1', 'widgets', scope),
    configMaps: kube.resource<Data>('v1', 'configmaps', scope),
    secrets: kube.resource<Data>('v1', 'secrets', scope),
  }
}

interface Runnable {
  run(options: { signal: AbortSignal }): Promise<void>
}

/** Returns a program that runs one controller, with its own client and cache. */
export function runController(
  create: (clients: Clients, cache: KubeCache) => Runnable,
): (context: Context) => Promise<void> {
  return async (context) => {
    const cache = new KubeCache()
    try {
      await create(clientsOf(kubeClient(context)), cache).run({ signal: context.signal })
    } finally {
      await cache.close()
    }
  }
}
