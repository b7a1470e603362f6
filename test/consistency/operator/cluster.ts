import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { KubeClient, type KubeObject, type Lease, type ResourceClient } from '@freshread/client'
import type { Container } from '@freshread/client/types'
import { startControllers, stopControllers } from '../../support/real-server/controllers.ts'
import { runFolder } from '../../support/real-server/files.ts'
import { RealServer, defaultPort } from '../../support/real-server/real-server.ts'
import { GUIDE, containerOf } from './guide.ts'

/** A real kube-apiserver with RBAC, on which the operator guide's manifests are installed. */
export class Cluster {
  readonly server: RealServer = new RealServer({
    authorization: 'RBAC',
    admissionPlugins: { OwnerReferencesPermissionEnforcement: true },
  })
  readonly admin: KubeClient = new KubeClient({ baseURL: this.server.base })
  readonly leases: ResourceClient<Lease> = this.admin.resource<Lease>('coordination.k8s.io/v1', 'leases').in('ops')
  /** Holds the bundles and every process's log. */
  readonly folder: string = runFolder(defaultPort)
  readonly caFile: string = join(this.folder, 'certs/apiserver.crt')
  /** The token of the guide's service account. */
  token = ''
  /** The container of the guide's Deployment. */
  container!: Container
  readonly #isSharded: boolean

  /** @param isSharded whether to extend the guide's Role with the extra verb that sharding needs */
  constructor(isSharded = false) {
    this.#isSharded = isSharded
  }

  async start({ withControllers }: { readonly withControllers: boolean }): Promise<void> {
    await this.server.start()
    if (withControllers) await startControllers(this.server.base, join(this.folder, 'controllers'))
    for (const file of ['website.yaml', 'namespace.yaml', 'rbac.yaml', 'deployment.yaml'])
      await this.install(join(GUIDE, file))
    await this.install(join(import.meta.dirname, 'sites.yaml'))
    this.container = await containerOf(this.admin)
    this.token = await createToken(this.server, 'website-controller')
  }

  install(file: string): Promise<KubeObject[]> {
    const text = readFileSync(file, 'utf8')
    const manifest = this.#isSharded ? text.replace('[leases], verbs: [', '$&patch, ') : text
    return this.admin.apply(manifest, { fieldManager: 'suite', force: true })
  }

  async stop(): Promise<void> {
    await stopControllers(join(this.folder, 'controllers'))
    await this.server.stop()
  }
}

/** A token of a service account in the namespace `ops`. */
export async function createToken(server: RealServer, account: string): Promise<string> {
  const response = await fetch(`${server.base}/api/v1/namespaces/ops/serviceaccounts/${account}/token`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ spec: { expirationSeconds: 7 * 24 * 3600 } }),
  })
  if (!response.ok) throw new Error(`Cannot create a token: ${await response.text()}`)
  return ((await response.json()) as { status: { token: string } }).status.token
}
