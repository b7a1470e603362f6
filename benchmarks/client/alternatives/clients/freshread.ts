import { connect } from '@freshread/client/node'
import type { Target } from '../../target.ts'
import { type Client, name, namespace } from '../client.ts'

export function createClient({ kubeconfig }: Target): Client {
  const configMaps = connect({ config: kubeconfig }).resource('v1', 'configmaps', { namespace })
  return {
    replace: (body) => configMaps.update(body),
    patch: (object, body) => configMaps.patch(object, body),
    update: (change) => configMaps.createOrUpdate({ metadata: { name } }, change),
    get: () => configMaps.get(name),
    list: async () => (await configMaps.list().all()).items,
    listAtVersion0: async () => (await configMaps.list({ resourceVersion: '0' }).all()).items,
    async startCache() {
      // A program without a cache does not load this entry point.
      const { KubeCache } = await import('@freshread/client')
      const cache = new KubeCache()
      const view = cache.of(configMaps)
      await view.list()
      return { get: () => view.get(name), [Symbol.asyncDispose]: () => cache.close() }
    },
  }
}
