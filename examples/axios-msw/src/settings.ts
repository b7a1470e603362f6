// The application is plain axios code. It needs no change to use FreshRead.
import type { AxiosInstance } from 'axios'

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps'

interface ConfigMapList {
  items: { metadata: { name: string } }[]
}

export async function addSetting(http: AxiosInstance, name: string): Promise<void> {
  await http.post(CONFIG_MAPS, { metadata: { name, labels: { app: 'settings' } } })
}

/** Lists the settings' names. A cached list is cheaper for the server, but accepts any old state. */
export async function listSettings(http: AxiosInstance, { cached = false } = {}): Promise<string[]> {
  const params = { labelSelector: 'app=settings', ...(cached && { resourceVersion: '0' }) }
  const { data } = await http.get<ConfigMapList>(CONFIG_MAPS, { params })
  return data.items.map(({ metadata }) => metadata.name)
}
