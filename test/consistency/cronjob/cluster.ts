import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { KubeClient } from '@freshread/client'
import type { Container } from '@freshread/client/types'
import manifests from '../../../examples/cronjob/manifests.ts'
import { repository, runFolder } from '../../conformance/oracle/files.ts'
import { RealServer, defaultPort } from '../../conformance/oracle/real-server.ts'
import { createToken } from '../operator/cluster.ts'
import { bundle } from '../operator/guide.ts'
import { Pod } from '../operator/pod.ts'
import { CertManager } from './cert-manager.ts'
import { ServiceProxy } from './service-proxy.ts'

/** How long the Service takes to follow a pod's readiness. A pod that is stopping gets new connections meanwhile. */
const ENDPOINT_LAG_MS = 1000

/** The oracle with RBAC, on which the example's manifests are installed unchanged. */
export class Cluster {
  /** Holds the bundle and every process's log. */
  readonly folder: string = runFolder(defaultPort)
  readonly caFile: string = join(this.folder, 'certs/apiserver.crt')
  readonly proxy: ServiceProxy = new ServiceProxy(this.folder)
  readonly server: RealServer = new RealServer({
    authorization: 'RBAC',
    admissionPlugins: { OwnerReferencesPermissionEnforcement: true },
    auditPolicy: { rules: [{ level: 'Metadata', users: ['system:serviceaccount:ops:cronjobs'] }] },
    flags: [this.proxy.flag],
  })
  readonly admin: KubeClient = new KubeClient({ baseURL: this.server.base })
  readonly certManager: CertManager = new CertManager(this.admin, manifests, this.folder)
  /** The pods that have not been stopped. */
  readonly pods: Set<Pod> = new Set()
  /** Of the operator's service account. */
  token = ''
  /** Of the Deployment, with the server's defaults. */
  container!: Container
  readonly #bundle = join(this.folder, 'cronjobs.mjs')
  #started = 0

  async start(): Promise<void> {
    bundle(join(repository, 'examples/cronjob/main.ts'), this.#bundle, '--conditions=@freshread/source')
    await this.server.start()
    for (const object of manifests.filter(({ apiVersion }) => apiVersion !== 'cert-manager.io/v1')) {
      await this.admin.apply(object, { fieldManager: 'suite' })
    }
    const deployment = await this.admin.resource('apps/v1', 'deployments').in('ops').get('cronjobs')
    this.container = deployment.spec.template.spec!.containers[0]!
    this.token = await createToken(this.server, 'cronjobs')
    const { spec } = await this.admin.resource('v1', 'services').in('ops').get('cronjobs')
    this.proxy.address = `${spec!.clusterIP}:${spec!.ports![0]!.port}`
    const mount = await this.certManager.issue()
    mount()
  }

  /** Starts the Deployment's two pods. */
  startPods(): void {
    const { certFile, keyFile } = this.certManager
    for (const slot of [0, 1]) {
      const env = { TLS_PORT: String(webhookPortOf({ slot })), TLS_CERT_FILE: certFile, TLS_KEY_FILE: keyFile }
      const pod = new Pod(this, { name: `cronjobs-${++this.#started}`, slot, bundle: this.#bundle, env })
      this.pods.add(pod)
      void this.#followReadiness(pod)
    }
  }

  async stopPod(pod: Pod, signal: NodeJS.Signals): Promise<void> {
    await pod.delete(signal)
    this.pods.delete(pod)
  }

  async stop(): Promise<void> {
    await Promise.all([...this.pods].map((pod) => this.stopPod(pod, 'SIGKILL')))
    await this.server.stop()
    this.proxy.close()
  }

  /** Stands in for the EndpointSlice controller. */
  async #followReadiness(pod: Pod): Promise<void> {
    while (this.pods.has(pod)) {
      const isReady = await pod.isReady()
      await sleep(ENDPOINT_LAG_MS)
      this.proxy.endpoints[isReady ? 'add' : 'delete'](webhookPortOf(pod))
    }
    this.proxy.endpoints.delete(webhookPortOf(pod))
  }
}

/** After the oracle's six ports, and those of the two pods' probes. */
export function webhookPortOf({ slot }: { readonly slot: number }): number {
  return defaultPort + 8 + slot
}
