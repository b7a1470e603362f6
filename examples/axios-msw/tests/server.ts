import { createKubeServer } from '@freshread/mock-server'
import { kubeHandlers } from '@freshread/mock-server/msw'

export const baseURL = 'https://cluster.test'

export const server = createKubeServer({
  // A read waits 20 ms for a frozen cache, instead of three seconds.
  tuning: { blockTimeout: 20 },
  // After that wait, a consistent list gets 429 instead of going to storage.
  featureGates: { ConsistentListFromCacheSkipTimeoutFallback: true },
})

export const handlers = kubeHandlers(server, { baseUrl: baseURL })
