import { Agent } from 'node:https'
import { create } from 'axios'
import axiosRetry, { exponentialDelay } from 'axios-retry'
import type { Target } from '../../target.ts'
import { COLLECTION, type Client, type ConfigMap, MERGE_PATCH, name } from '../client.ts'

export function createClient({ url, ca, token }: Target): Client {
  const httpsAgent = new Agent({ keepAlive: true, ca })
  const http = create({ baseURL: url, headers: { authorization: `Bearer ${token}` }, httpsAgent, proxy: false })
  axiosRetry(http, { retries: 9, retryDelay: exponentialDelay })
  return {
    replace: async (body) => (await http.put<ConfigMap>(`${COLLECTION}/${name}`, body)).data,
    patch: (object, body) =>
      http.patch(`${COLLECTION}/${object}`, body, {
        headers: { 'content-type': MERGE_PATCH },
        // By default, axios-retry does not retry a throttled PATCH.
        'axios-retry': { retryCondition: ({ response }) => response?.status === 429 },
      }),
    get: async () => (await http.get<ConfigMap>(`${COLLECTION}/${name}`)).data,
    list: async () => (await http.get<{ items: ConfigMap[] }>(COLLECTION)).data.items,
    listAtVersion0: async () => (await http.get<{ items: ConfigMap[] }>(`${COLLECTION}?resourceVersion=0`)).data.items,
  }
}
