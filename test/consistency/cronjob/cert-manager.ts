import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, renameSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import type { KubeClient, KubeObject } from '@freshread/client'
import type { OperatorManifest } from '@freshread/client/extension'

const INJECTION = 'cert-manager.io/inject-ca-from'
const INJECTED = [
  ['apiextensions.k8s.io/v1', 'customresourcedefinitions'],
  ['admissionregistration.k8s.io/v1', 'mutatingwebhookconfigurations'],
  ['admissionregistration.k8s.io/v1', 'validatingwebhookconfigurations'],
] as const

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
  readonly #resource: Extract<OperatorManifest, { kind: 'Certificate' }>
  readonly #volume: string
  #bundle = ''

  constructor(admin: KubeClient, manifests: readonly OperatorManifest[], folder: string) {
    this.#admin = admin
    this.#resource = manifests.find((object) => object.kind === 'Certificate')!
    this.#volume = mkdtempSync(join(folder, 'secret-'))
    this.certFile = join(this.#volume, 'tls.crt')
    this.keyFile = join(this.#volume, 'tls.key')
    symlinkSync('..data/tls.crt', this.certFile)
    symlinkSync('..data/tls.key', this.keyFile)
  }

  /**
   * Issues a certificate and adds it to every `caBundle`. Returns a function that updates the volume, as a kubelet
   * would.
   */
  async issue(): Promise<() => void> {
    const version = `..${Date.now()}`
    const cwd = join(this.#volume, version)
    mkdirSync(cwd)
    // The subject is empty, as in a cert-manager certificate without a commonName.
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

  /**
   * Sets `caBundle` in the annotated objects. It uses server-side apply, so it becomes a co-owner of each webhook
   * entry.
   */
  async inject(): Promise<void> {
    const source = `${this.#resource.metadata.namespace}/${this.#resource.metadata.name}`
    const clientConfig = { caBundle: btoa(this.#bundle) }
    for (const [apiVersion, plural] of INJECTED) {
      const client = this.#admin.resource<KubeObject & { webhooks?: { name: string }[] }>(apiVersion, plural)
      for (const { metadata, webhooks } of (await client.list().all()).items) {
        if (metadata?.annotations?.[INJECTION] !== source) continue
        const fields = webhooks
          ? { webhooks: webhooks.map(({ name }) => ({ name, clientConfig })) }
          : { spec: { conversion: { webhook: { clientConfig } } } }
        const object = { metadata: { name: metadata.name! }, ...fields }
        await client.apply(object, { fieldManager: 'cert-manager-cainjector', force: true })
      }
    }
  }

  #trust(bundle: string): Promise<void> {
    this.#bundle = bundle
    return this.inject()
  }
}
