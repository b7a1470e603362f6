import { createKubeServer, MemoryKV, type KubeServer } from '@freshread/mock-server'
import { kubeHandlers } from '@freshread/mock-server/msw'

export const balancerURL = 'https://replicas.test'

const options = { storage: new MemoryKV(), tuning: { blockTimeout: 20 } }
export const fastReplica = createKubeServer(options)
export const slowReplica = createKubeServer(options)

let requests = 0
const balancer: KubeServer = {
  ...fastReplica,
  handle: (request) => (requests++ % 2 === 0 ? fastReplica : slowReplica).handle(request),
}

export const replicaHandlers = kubeHandlers(balancer, { baseUrl: balancerURL })
