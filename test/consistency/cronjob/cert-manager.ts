import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, renameSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import type { KubeClient } from '@freshread/client'
import type { OperatorManifest } from '@freshread/client/extension'

const INJECTION = 'cert-manager.io/inject-ca-from'

/**
 * Stands in for cert-manager and for the kubelet's Secret volume. It issues the manifests' Certificate with openssl, and
 * adds each new certificate to the earlier ones in every `caBundle`, as cert-manager has done since 1.19.
 */
export class CertManager {
  /** The Secret's files. */
  readonly certFile: string
  readonly keyFile: string
  /** The newest certificate. */
  certificate = ''
  readonly #admin: KubeClient
  readonly #manifests: readonly OperatorManifest[]
  readonly #resource: Extract<OperatorManifest, { kind: 'Certificate' }>
  readonly #volume: string
  #bundle = ''

  constructor(admin: KubeClient, manifests: readonly OperatorManifest[], folder: string) {
    this.#admin = admin
    this.#manifests = manifests
    this.#resource = manifests.find((object) => object.kind === 'Certificate')!
    this.#volume = mkdtempSync(join(folder, 'secret-'))
    this.certFile = join(this.#volume, 'tls.crt')
    this.keyFile = join(this.#volume, 'tls.key')
    symlinkSync('..data/tls.crt', this.certFile)
    symlinkSync('..data/tls.key', this.keyFile)
  }

  /** Creates a key and a certificate, and injects it. Returns a function that updates the volume, as a kubelet later does. */
  async issue(): Promise<() => void> {
    const version = `..${Date.now()}`
    const cwd = join(this.#volume, version)
    mkdirSync(cwd)
    // Without a commonName, cert-manager's certificates have an empty subject too.
    const request = 'req -x509 -newkey rsa:2048 -nodes -subj / -keyout tls.key -out tls.crt'.split(' ')
    const names = (this.#resource.spec['dnsNames'] as string[]).map((name) => `DNS:${name}`).join()
    const extensions = ['-addext', `subjectAltName=critical,${names}`, '-addext', 'basicConstraints=critical,CA:FALSE']
    execFileSync('openssl', [...request, ...extensions], { cwd, stdio: 'pipe' })
    this.certificate = readFileSync(join(cwd, 'tls.crt'), 'utf8')
    await this.#trust(this.#bundle + this.certificate)
    return () => {
      symlinkSync(version, join(this.#volume, '..data_tmp'))
      renameSync(join(this.#volume, '..data_tmp'), join(this.#volume, '..data'))
    }
  }

  /** Removes the earlier certificates from every `caBundle`, as cert-manager does once they have expired. */
  dropEarlier(): Promise<void> {
    return this.#trust(this.certificate)
  }

  async #trust(bundle: string): Promise<void> {
    this.#bundle = bundle
    const { namespace, name } = this.#resource.metadata
    for (const object of this.#manifests) {
      if (object.metadata.annotations?.[INJECTION] === `${namespace}/${name}`) await this.#inject(object)
    }
  }

  async #inject(object: OperatorManifest): Promise<void> {
    const holders =
      'webhooks' in object ? object.webhooks.map((_, index) => `/webhooks/${index}`) : ['/spec/conversion/webhook']
    const value = btoa(this.#bundle)
    const patch = holders.map((holder) => ({ op: 'add' as const, path: `${holder}/clientConfig/caBundle`, value }))
    await this.#admin
      .resource(object.apiVersion, `${object.kind.toLowerCase()}s`)
      .patch(object.metadata.name, patch, 'json')
  }
}
