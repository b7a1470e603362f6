import type { Clock, KubeObject } from '@freshread/core'
import { deepEqual } from '@freshread/core/apiserver'
import { Quantity } from '../../lib/go/quantity.ts'
import { sortedByKey } from '../../lib/go/order.ts'
import { collectionPath, ComponentClient, type LoopbackClient } from '../loopback-client.ts'
import { countsAll, quotaCovers, quotaLimits, quotaUsage } from '../../apiserver/registry/quota.ts'
import { fieldsAt, mapAt } from '../../apiserver/resources/fields.ts'
import type { Resource } from '../../apiserver/resources/resource.ts'
import { serviceAccount } from '../../lib/auth/users.ts'

const USER_AGENT = 'resourcequota-controller'
const CONTROLLER = serviceAccount('kube-system', 'resourcequota-controller')

type Amounts = Readonly<Record<string, string>>

/**
 * Maintains `status.hard` and `status.used` of ResourceQuotas, as kube-controller-manager does
 * (`pkg/controller/resourcequota`). Quota admission only increases the usage, so this controller is needed to lower it.
 */
export class ResourceQuotaController {
  readonly #loopback: LoopbackClient
  readonly #client: ComponentClient
  readonly #clock: Clock
  readonly #busy = new Map<string, 'once' | 'again'>()

  constructor(loopback: LoopbackClient, clock: Clock) {
    this.#loopback = loopback
    this.#client = new ComponentClient(loopback, USER_AGENT, CONTROLLER)
    this.#clock = clock
  }

  /**
   * Called after each write. Resolves once the namespace's quotas are recalculated, or immediately if a recalculation
   * is already running.
   */
  async afterWrite(resource: Resource, object: KubeObject): Promise<void> {
    const { namespace = '' } = object.metadata
    if (namespace === '' || resource.strategy.quota === false) return
    // Ignore a quota write that leaves the limits unchanged. Admission adds a new object's usage to the quota before
    // the object is stored. A recalculation now would not find the object, and would remove that usage again.
    if (isQuota(resource) && deepEqual(hardOf(object, 'spec'), hardOf(object, 'status'))) return
    if (this.#busy.has(namespace)) {
      this.#busy.set(namespace, 'again')
      return
    }
    try {
      do {
        this.#busy.set(namespace, 'once')
        await this.#recalculate(namespace)
      } while (this.#busy.get(namespace) === 'again')
    } finally {
      this.#busy.delete(namespace)
    }
  }

  async #recalculate(namespace: string): Promise<void> {
    const resource = this.#loopback.registry.find('', 'v1', 'resourcequotas')!
    for (const quota of await this.#loopback.listStored(resource, namespace)) {
      const hard = hardOf(quota, 'spec')
      const counted = await this.#usage(quota, namespace)
      const before = mapAt(fieldsAt(quota, 'status'), 'used')
      const used = Object.fromEntries(
        Object.keys(hard).flatMap((name) => {
          const amount = counted[name] ?? before[name]
          return amount === undefined ? [] : [[name, amount]]
        }),
      )
      const status = { hard, used: sortedByKey(used) }
      if (deepEqual(status, { hard: hardOf(quota, 'status'), used: before })) continue
      const path = `${collectionPath(resource, namespace)}/${encodeURIComponent(quota.metadata.name!)}/status`
      const response = await this.#client.send('PUT', path, { ...quota, status })
      if (response.status === 409) this.#busy.set(namespace, 'again')
    }
  }

  /** Calculates the namespace's usage of each resource that the quota limits. */
  async #usage(quota: KubeObject, namespace: string): Promise<Amounts> {
    const used: Record<string, Quantity> = {}
    const seen = new Set<string>()
    for (const resource of this.#loopback.registry.all()) {
      if (!resource.namespaced || !resource.verbs.includes('list') || seen.has(resource.storageKey)) continue
      seen.add(resource.storageKey)
      const limits = resource.strategy.quota === false ? [] : quotaLimits(quota, resource, 'spec')
      if (limits.length === 0) continue
      for (const name of limits) used[name] ??= Quantity.zero()
      if (countsAll(quota, resource, limits)) {
        const count = Quantity.parse(String(await this.#loopback.countStored(resource, namespace)))
        for (const name of limits) used[name] = used[name]!.add(count)
        continue
      }
      for (const object of await this.#loopback.listStored(resource, namespace)) {
        if (!quotaCovers(quota, resource, object)) continue
        const usage = quotaUsage(resource, object, this.#clock.now())
        for (const name of limits) if (usage[name] !== undefined) used[name] = used[name]!.add(usage[name])
      }
    }
    return Object.fromEntries(Object.entries(used).map(([name, amount]) => [name, amount.toString()]))
  }
}

const isQuota = ({ group, resource }: Resource): boolean => group === '' && resource === 'resourcequotas'

function hardOf(quota: KubeObject, part: 'spec' | 'status'): Amounts {
  return mapAt(fieldsAt(quota, part), 'hard')
}
