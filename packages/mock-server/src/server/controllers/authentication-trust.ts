import { StoredValue, type Clock, type KubeObject, type KV } from '@freshread/core'
import { messageOf } from '@freshread/core/apiserver'
import { newObjects } from '../../apiserver/resources/bootstrap.ts'
import type { Identifiers } from '../../apiserver/resources/identifiers.ts'
import { mapAt } from '../../apiserver/resources/fields.ts'
import type { MutableRegistry } from '../../apiserver/resources/mutable-registry.ts'
import { storedObjectDecoder } from '../../apiserver/storage/stored-decoder.ts'
import { printWarning } from '../../lib/terminal.ts'
import { KeyFollower } from './key-follower.ts'

const PREFIX = '/registry/configmaps/kube-system/'
const NAME = 'extension-apiserver-authentication'
const FIELD = 'client-ca-file'

const emptyConfigMap = newObjects(() => {
  const fieldsV1 = { 'f:data': { '.': {}, [`f:${FIELD}`]: {} } }
  const managedFields = [
    { manager: 'kube-apiserver', operation: 'Update', apiVersion: 'v1', fieldsType: 'FieldsV1', fieldsV1 },
  ]
  return [{ kind: 'ConfigMap', apiVersion: 'v1', metadata: { name: NAME, namespace: 'kube-system', managedFields } }]
})

/**
 * Publishes the client CAs in a ConfigMap (`pkg/controlplane/controller/clusterauthenticationtrust`). Extension API
 * servers and metrics endpoints read that ConfigMap to authenticate their clients. CAs that other replicas published
 * are kept.
 */
export class AuthenticationTrustController {
  readonly #clock: Clock
  readonly #identifiers: Identifiers
  readonly #registry: MutableRegistry
  readonly #certificates: readonly string[]
  #follower: KeyFollower | undefined

  constructor(clock: Clock, identifiers: Identifiers, registry: MutableRegistry, clientCA: string) {
    this.#clock = clock
    this.#identifiers = identifiers
    this.#registry = registry
    this.#certificates = certificatesOf(clientCA)
  }

  async start(kv: KV): Promise<void> {
    this.stop()
    this.#follower = new KeyFollower(this.#clock, PREFIX, (changes) => {
      if (!changes.some(({ name }) => name === NAME)) return
      this.#publish(kv).catch((error: unknown) => {
        if (this.#follower !== undefined)
          printWarning(`freshread: cannot update ConfigMap ${NAME}: ${messageOf(error)}`)
      })
    })
    await this.#publish(kv)
    await this.#follower?.start(kv)
  }

  stop(): void {
    this.#follower?.stop()
    this.#follower = undefined
  }

  /**
   * Adds this server's CAs to the ConfigMap. A conflict is not retried, because the watch event of the conflicting
   * write causes this method to run again.
   */
  async #publish(kv: KV): Promise<void> {
    const key = PREFIX + NAME
    const { kv: stored } = await kv.get(key)
    const decode = storedObjectDecoder(this.#registry.preferred('', 'configmaps')!, this.#registry)
    const configMap: KubeObject =
      stored === undefined ? emptyConfigMap(this.#clock, this.#identifiers)[0]! : decode(stored.value)
    const data = mapAt(configMap, 'data')
    const bundle = [...new Set([...certificatesOf(data[FIELD] ?? ''), ...this.#certificates])].join('')
    if (bundle === data[FIELD]) return
    const put = StoredValue.fromObject({ ...configMap, data: { ...data, [FIELD]: bundle } })
    await kv.txn({ key, expectedRevision: stored?.modRevision ?? 0, put })
  }
}

function certificatesOf(bundle: string): string[] {
  const blocks = bundle.replaceAll('\r', '').match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []
  return blocks.map((block) => `${block}\n`)
}
