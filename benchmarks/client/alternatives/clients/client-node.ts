import { CoreV1Api, KubeConfig, type RequestContext, makeInformer, setHeaderOptions } from '@kubernetes/client-node'
import type { Target } from '../../target.ts'
import { COLLECTION, type Client, MERGE_PATCH, name, namespace } from '../client.ts'

/** `KubeConfig` creates an undici agent, and thus a TLS connection, for each request. This one keeps the first agent. */
class KeepAliveConfig extends KubeConfig {
  #dispatcher: ReturnType<RequestContext['getDispatcher']>

  override async applySecurityAuthentication(context: RequestContext): Promise<void> {
    await super.applySecurityAuthentication(context)
    this.#dispatcher ??= context.getDispatcher()
    context.setDispatcher(this.#dispatcher!)
  }
}

export function createClient({ kubeconfig }: Target, options: { reuseConnection?: boolean } = {}): Client {
  const config = options.reuseConnection ? new KeepAliveConfig() : new KubeConfig()
  config.loadFromString(kubeconfig)
  const api = config.makeApiClient(CoreV1Api)
  return {
    replace: (body) => api.replaceNamespacedConfigMap({ namespace, name, body }),
    patch: (object, body) =>
      api.patchNamespacedConfigMap({ namespace, name: object, body }, setHeaderOptions('Content-Type', MERGE_PATCH)),
    get: () => api.readNamespacedConfigMap({ namespace, name }),
    list: async () => (await api.listNamespacedConfigMap({ namespace })).items,
    listAtVersion0: async () => (await api.listNamespacedConfigMap({ namespace, resourceVersion: '0' })).items,
    async startCache() {
      const informer = makeInformer(config, COLLECTION, () => api.listNamespacedConfigMap({ namespace }))
      await informer.start()
      return { get: () => Promise.resolve(informer.get(name, namespace)), [Symbol.asyncDispose]: () => informer.stop() }
    },
  }
}
