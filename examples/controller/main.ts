// Runs the controller against your kubeconfig's current context. Of several copies, one is elected to work.
import { hostname } from 'node:os'
import { KubeCache, LeaderElector } from '@freshread/client'
import { connect } from '@freshread/client/node'
import { MANAGER } from './manifests.ts'
import { websiteController } from './website-controller.ts'

const kube = connect()
const cache = new KubeCache()
const controller = websiteController(kube, cache).on('reconciled', (key) => console.log(`Reconciled ${key}`))

const stop = new AbortController()
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => stop.abort())

const leases = kube.resource('coordination.k8s.io/v1', 'leases', { namespace: kube.namespace ?? 'default' })
const elector = new LeaderElector(leases, {
  name: MANAGER,
  identity: `${hostname()}-${process.pid}`,
  releaseOnCancel: true,
})
try {
  await elector.run((signal) => controller.run({ signal }), { signal: stop.signal })
} finally {
  await cache.close()
}
