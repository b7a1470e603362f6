// Runs the controller against the current context of your KubeConfig, as one of several that elect a leader.
import { readFile } from 'node:fs/promises'
import { hostname } from 'node:os'
import { LeaderElector } from '@freshread/client'
import { makeKubeClient } from '@freshread/client/client-node'
import { KubeConfig } from '@kubernetes/client-node'
import { websiteController } from './website-controller.ts'

const kubeConfig = new KubeConfig()
kubeConfig.loadFromDefault()
const kube = makeKubeClient(kubeConfig)
await kube.apply(await readFile(new URL('website.yaml', import.meta.url), 'utf8'))

const stop = new AbortController()
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => stop.abort())

const controller = await websiteController(kube)
controller.on('reconciled', (key) => console.log(`Reconciled ${key}`))
const leases = kube.resource('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
const elector = new LeaderElector(leases, {
  name: 'website-controller',
  identity: `${hostname()}-${process.pid}`,
  releaseOnCancel: true,
})
await elector.run((signal) => controller.run({ signal }), { signal: stop.signal })
