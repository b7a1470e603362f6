import type { KubeObject } from '@freshread/core'
import { listAt, numberAt, stringsAt } from '../../resources/fields.ts'
import type { Claimable } from '../../resources/service-claims.ts'
import type { StrategyContext } from '../../resources/strategy.ts'
import { specOf } from '../common.ts'
import { formatIP, parseIP } from '../../../lib/validation/ip.ts'

/** Returns the cluster IPs and node ports that a Service uses. The IPs are in canonical form. */
export function allocatedValues(service: KubeObject | undefined): Claimable[] {
  const spec = service === undefined ? {} : specOf(service)
  const addresses = stringsAt(spec, 'clusterIPs').flatMap((ip) => parseIP(ip) ?? [])
  const ports = [
    ...listAt(spec, 'ports').map((port) => numberAt(port, 'nodePort')),
    numberAt(spec, 'healthCheckNodePort'),
  ]
  return [...addresses.map(formatIP), ...ports.flatMap((port) => port || [])]
}

/** Tracks the cluster IPs and node ports that are allocated during one attempt to write a Service. */
export class ServiceTransaction {
  readonly service: KubeObject
  readonly context: StrategyContext
  /** Whether `server.load()` is restoring the Service. If so, its IPs and ports may be outside this cluster's ranges. */
  readonly isRestore: boolean
  readonly #previous: ReadonlySet<Claimable>
  readonly #acquired = new Set<Claimable>()
  readonly #attempted = new Set<Claimable>()
  #used: ReadonlySet<Claimable> | undefined

  constructor(service: KubeObject, current: KubeObject | undefined, context: StrategyContext, isRestore: boolean) {
    this.service = service
    this.context = context
    this.isRestore = isRestore
    this.#previous = new Set(allocatedValues(current))
  }

  /** Allocates a specific IP or port. Returns false if it is already in use. */
  async allocate(value: Claimable): Promise<boolean> {
    const { serviceClaims } = this.context
    if (this.isRestore && (this.#previous.has(value) || (await serviceClaims.revisionOf(value, this.service))))
      return true
    return !(await this.#usedValues()).has(value) && this.#acquire(value)
  }

  /** Allocates the first IP or port in `candidates` that is free. Returns `undefined` if all are in use. */
  async allocateNext<T extends Claimable>(candidates: Iterable<T>): Promise<T | undefined> {
    const used = await this.#usedValues()
    const { inFlight } = this.context.serviceClaims
    for (const value of candidates) {
      if (used.has(value) || inFlight.has(value) || this.#attempted.has(value)) continue
      if (await this.#acquire(value)) return value
    }
    return undefined
  }

  /**
   * Ends the transaction. If the Service was stored, releases the IPs and ports that it no longer uses. If the write
   * failed, releases the ones that this transaction allocated.
   */
  async finish(stored: boolean): Promise<void> {
    const { serviceClaims, dryRun } = this.context
    if (dryRun) return
    const kept = stored ? new Set(allocatedValues(this.service)) : this.#previous
    const unused = [...this.#previous, ...this.#acquired].filter((value) => !kept.has(value))
    await serviceClaims.release(unused, this.service)
    for (const value of this.#attempted) serviceClaims.inFlight.delete(value)
  }

  async #acquire(value: Claimable): Promise<boolean> {
    const { serviceClaims, dryRun } = this.context
    if (this.#attempted.has(value)) return false
    this.#attempted.add(value)
    if (dryRun) return true
    serviceClaims.inFlight.add(value)
    const acquired = await serviceClaims.acquire(value, this.service)
    if (acquired) this.#acquired.add(value)
    return acquired
  }

  /**
   * Lists all Services to find the IPs and ports in use. The allocation records in `context.serviceClaims` can be
   * incomplete, because earlier releases of the mock stored Services without such records.
   */
  async #usedValues(): Promise<ReadonlySet<Claimable>> {
    return (this.#used ??= new Set((await this.context.lookupAll('', 'services', '')).flatMap(allocatedValues)))
  }
}
