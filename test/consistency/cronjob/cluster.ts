import assert from 'node:assert/strict'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { KubeClient } from '@freshread/client'
import type { OperatorManifest } from '@freshread/client/extension'
import type { Container } from '@freshread/client/types'
import { runFolder } from '../../support/real-server/files.ts'
import { RealServer, defaultPort } from '../../support/real-server/real-server.ts'
import { createToken } from '../operator/cluster.ts'
import { Pod } from '../operator/pod.ts'
import { CertManager } from './cert-manager.ts'
import { ServiceProxy } from './service-proxy.ts'

/**
 * The delay before the Service's endpoints reflect a pod's readiness. Until then, a stopping pod gets new connections.
 */
const ENDPOINT_LAG_MS = 1000

/** A real kube-apiserver with RBAC. An operator's manifests are installed unchanged, in the namespace `ops`. */
export class Cluster {
  /** Holds the bundle and every process's log. */
  readonly folder: string = runFolder(defaultPort)
  readonly caFile: string = join(this.folder, 'certs/apiserver.crt')
  readonly proxy: ServiceProxy = new ServiceProxy(this.folder)
  readonly server: RealServer
  readonly admin: KubeClient
  certManager!: CertManager
  /** The pods that have not been stopped. */
  readonly pods: Set<Pod> = new Set()
  /** The token of the operator's service account. */
  token = ''
  /** The container of the operator's Deployment, with the server's defaults applied. */
  container!: Container
  readonly #name: string
  #started = 0

  /** @param name the operator's name */
  constructor(name: string) {
    this.#name = name
    this.server = new RealServer({
      authorization: 'RBAC',
      admissionPlugins: { OwnerReferencesPermissionEnforcement: true },
      auditPolicy: { rules: [{ level: 'Metadata', users: [`system:serviceaccount:ops:${name}`] }] },
      flags: [this.proxy.flag],
    })
    this.admin = new KubeClient({ baseURL: this.server.base })
  }

  async start(manifests: readonly OperatorManifest[]): Promise<void> {
    await this.server.start()
    await this.admin.resource('v1', 'namespaces').create({ metadata: { name: 'ops' } })
    assert.deepEqual(await this.apply(manifests), [])
    const deployment = await this.admin.resource('apps/v1', 'deployments').in('ops').get(this.#name)
    this.container = deployment.spec.template.spec!.containers[0]!
    this.token = await createToken(this.server, this.#name)
    const { spec } = await this.admin.resource('v1', 'services').in('ops').get(this.#name)
    this.proxy.address = `${spec!.clusterIP}:${spec!.ports![0]!.port}`
    this.certManager = new CertManager(this.admin, manifests, this.folder)
    const mount = await this.certManager.issue()
    mount()
  }

  /**
   * Applies the manifests, and returns the errors. Like `kubectl apply --server-side`, it continues after a rejection.
   */
  async apply(manifests: readonly OperatorManifest[]): Promise<string[]> {
    const refusals: string[] = []
    for (const object of manifests.filter(({ apiVersion }) => apiVersion !== 'cert-manager.io/v1')) {
      await this.admin.apply(object, { fieldManager: 'suite' }).catch((error: unknown) => refusals.push(String(error)))
    }
    return refusals
  }

  /** @param slot from 0 to 2 */
  startPod(slot: number, bundle: string, variables: Readonly<Record<string, string>> = {}): Pod {
    const { certFile, keyFile } = this.certManager
    const tls = { TLS_PORT: String(webhookPortOf({ slot })), TLS_CERT_FILE: certFile, TLS_KEY_FILE: keyFile }
    const pod = new Pod(this, { name: `${this.#name}-${++this.#started}`, slot, bundle, env: { ...variables, ...tls } })
    this.pods.add(pod)
    void this.#followReadiness(pod)
    return pod
  }

  async stopPod(pod: Pod, signal: NodeJS.Signals): Promise<void> {
    await pod.delete(signal)
    this.pods.delete(pod)
  }

  /** Reads etcd, because the API server converts every object that it returns. */
  async storedApiVersions(prefix: string): Promise<Set<string>> {
    const body = JSON.stringify({ key: btoa(prefix), range_end: btoa(`${prefix}~`) })
    const response = await fetch(`${this.server.etcdBase}/v3/kv/range`, { method: 'POST', body })
    const { kvs } = (await response.json()) as { kvs: { value: string }[] }
    return new Set(kvs.map(({ value }) => (JSON.parse(atob(value)) as { apiVersion: string }).apiVersion))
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

/** A pod's webhook port. It comes after the real server's six ports and the three pods' probe ports. */
export function webhookPortOf({ slot }: { readonly slot: number }): number {
  return defaultPort + 9 + slot
}
