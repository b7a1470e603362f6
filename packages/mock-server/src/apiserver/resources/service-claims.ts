import { StoredValue, type Clock, type KubeObject, type KV, type ObjectDecoder } from '@freshread/core'
import bootstrapData from '../../../data/bootstrap.json' with { type: 'json' }
import { fieldsAt } from './fields.ts'
import type { Identifiers } from './identifiers.ts'
import { timestamp } from './system-fields.ts'

/** A cluster IP (string) or a node port (number). */
export type Claimable = string | number

/**
 * A claim on an IP or port counts as leaked if it is older than this and no Service uses it. No request runs for this
 * long, so such a claim cannot belong to a write in progress. Upstream's repair loop uses the same delay.
 */
const LEAKED_AFTER_MS = 60_000
const MANAGED_BY = 'ipaddress.kubernetes.io/managed-by'
const ALLOCATOR = 'ipallocator.k8s.io'

/**
 * Reserves cluster IPs and node ports for Services. Each reservation, called a claim, atomically creates a storage key
 * for the IP or port, so two server replicas never allocate the same value. As in kube-apiserver, the claim on an IP is
 * an IPAddress object. The claim on a port has the same shape, but the API does not serve it.
 */
export class ServiceClaims {
  /**
   * The IPs and ports that requests on this replica are currently claiming. The allocator skips them to save storage
   * round trips. This is only an optimization, because storage rejects a second claim anyway.
   */
  readonly inFlight: Set<Claimable> = new Set()
  readonly #kv: () => KV
  readonly #decode: ObjectDecoder
  readonly #clock: Clock
  readonly #identifiers: Identifiers

  /** @param decode reads a stored IPAddress */
  constructor(kv: () => KV, decode: ObjectDecoder, clock: Clock, identifiers: Identifiers) {
    this.#identifiers = identifiers
    this.#decode = decode
    this.#kv = kv
    this.#clock = clock
  }

  /**
   * Claims an IP or port for a Service. Returns false if it is already claimed.
   *
   * A claim older than `LEAKED_AFTER_MS` is assumed to have leaked and is overwritten. The caller must therefore check
   * first that no stored Service uses the value.
   */
  async acquire(value: Claimable, service: KubeObject): Promise<boolean> {
    const key = keyOf(value)
    const put = StoredValue.fromObject(newClaim(value, service, this.#clock, this.#identifiers))
    const { succeeded, current } = await this.#kv().txn({ key, expectedRevision: 0, put })
    if (succeeded || current === undefined || !this.#hasLeaked(this.#decode(current.value))) return succeeded
    return (await this.#kv().txn({ key, expectedRevision: current.modRevision, put })).succeeded
  }

  /** Returns the storage revision of a Service's claim on a value, or undefined if that Service has not claimed the value. */
  async revisionOf(value: Claimable, { metadata }: KubeObject): Promise<number | undefined> {
    const { kv: stored } = await this.#kv().get(keyOf(value))
    if (stored === undefined) return undefined
    const { resource, namespace, name } = fieldsAt(fieldsAt(this.#decode(stored.value), 'spec'), 'parentRef') ?? {}
    return resource === 'services' && namespace === metadata.namespace && name === metadata.name
      ? stored.modRevision
      : undefined
  }

  /**
   * Releases a Service's claims. Errors are ignored, because the write of the Service has already succeeded or failed. A
   * claim that is left behind counts as leaked later, and is then reused.
   */
  async release(values: Iterable<Claimable>, service: KubeObject): Promise<void> {
    await Promise.allSettled(
      Array.from(values, async (value) => {
        const expectedRevision = await this.revisionOf(value, service)
        if (expectedRevision !== undefined)
          await this.#kv().txn({ key: keyOf(value), expectedRevision, put: undefined })
      }),
    )
  }

  #hasLeaked({ metadata }: KubeObject): boolean {
    const age = this.#clock.now() - Date.parse(metadata.creationTimestamp ?? '')
    return metadata.labels?.[MANAGED_BY] === ALLOCATOR && age > LEAKED_AFTER_MS
  }
}

function keyOf(value: Claimable): string {
  return typeof value === 'string' ? `/registry/ipaddresses/${value}` : `/registry/freshread/nodeports/${value}`
}

/** The object that records a Service's claim on a value. */
export function newClaim(value: Claimable, service: KubeObject, clock: Clock, identifiers: Identifiers): KubeObject {
  const time = timestamp(clock)
  const name = String(value)
  const uid = identifiers.uid('IPAddress', { name })
  const metadata = { name, uid, creationTimestamp: time, labels: { [MANAGED_BY]: ALLOCATOR } }
  const spec = {
    parentRef: { resource: 'services', namespace: service.metadata.namespace, name: service.metadata.name },
  }
  if (typeof value === 'number') return { metadata, spec }
  const template = (bootstrapData as unknown as readonly KubeObject[]).find(({ kind }) => kind === 'IPAddress')!
  const labels = { 'ipaddress.kubernetes.io/ip-family': value.includes(':') ? 'IPv6' : 'IPv4', ...metadata.labels }
  const managedFields = template.metadata.managedFields!.map((entry) => ({ ...entry, time }))
  return { ...template, metadata: { ...metadata, labels, managedFields }, spec }
}
