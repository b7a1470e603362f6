import { type ApiException, CoreV1Api, KubeConfig } from '@kubernetes/client-node'

const kubeConfig = new KubeConfig()
kubeConfig.loadFromDefault()
const core = kubeConfig.makeApiClient(CoreV1Api)

/** Stores a value in the ConfigMap `settings`, which it creates on first use. */
export async function saveSetting(namespace: string, key: string, value: string): Promise<void> {
  const name = 'settings'
  const configMap = await core.readNamespacedConfigMap({ namespace, name }).catch((error: ApiException<string>) => {
    if (error.code !== 404) throw error
  })
  if (configMap) {
    const body = { ...configMap, data: { ...configMap.data, [key]: value } }
    await core.replaceNamespacedConfigMap({ namespace, name, body })
  } else {
    await core.createNamespacedConfigMap({ namespace, body: { metadata: { name }, data: { [key]: value } } })
  }
}
