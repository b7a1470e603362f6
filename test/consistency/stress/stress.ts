import { delay } from '@freshread/core'
import { StorageHistory } from '../history/storage-history.ts'
import { Client, CONFIGMAPS, type Round } from './client.ts'
import type { Cluster } from './cluster.ts'
import { judge, type Violation } from './judge.ts'
import { Observations } from './observations.ts'
import type { Disturbance, Plan } from './plan.ts'

/** How long a healthy cluster may take to deliver a watch event. */
const LATE_MS = 15_000

/** The result of one round. */
export interface Result {
  readonly violations: readonly Violation[]
  readonly counts: Readonly<Record<'reads' | 'writes' | 'unanswered' | 'undecided' | 'events' | 'faults', number>>
}

/**
 * Runs rounds on a cluster. In each, clients read and write under faults, and their responses are checked after
 * recovery.
 */
export class Stress {
  readonly #cluster: Cluster
  #history = new StorageHistory()
  #round = 0

  constructor(cluster: Cluster) {
    this.#cluster = cluster
    this.#history.follow(cluster.storage())
  }

  play(plan: Plan): Promise<Result> {
    return this.#cluster.until(this.#play(plan))
  }

  async #play({ clients, disturbances, restore }: Plan): Promise<Result> {
    const cluster = this.#cluster
    await cluster.heal()
    if (restore) await this.#restore()
    else await cluster.backUp()
    await cluster.heal()

    const over = Promise.withResolvers<void>()
    const end = new AbortController()
    const round: Round = {
      // Each round uses new names, because a write without a response from an earlier round may still take effect.
      names: Array.from('abcdefgh', (name) => `${name}-${this.#round}`),
      last: `last-${this.#round++}`,
      over: over.promise,
      end: end.signal,
    }
    const observations = new Observations(this.#history.revision)
    const disturbed = this.#disturb(disturbances)
    await Promise.all(
      clients.map(async (steps, i) => {
        const client = new Client(`client ${i}: `, cluster, observations, round)
        for (const step of steps) await client.do(step)
      }),
    )
    await disturbed
    await cluster.heal()
    observations.recordVersion(await this.#create(round.last))
    over.resolve()
    const late = cluster.nowWithoutCpuWaits() + LATE_MS
    const isLate = (): boolean => cluster.nowWithoutCpuWaits() > late
    while (!isLate() && observations.watches.some((watch) => !watch.over)) await delay(cluster.clock, 10)
    while (!isLate() && this.#history.revision < observations.newest) await delay(cluster.clock, 10)
    const violations = judge(observations, this.#history)
    end.abort()
    const events = observations.watches.reduce((sum, watch) => sum + watch.events.length, 0)
    return { violations, counts: { ...observations.counts, events, faults: disturbances.length + Number(restore) } }
  }

  async #restore(): Promise<void> {
    const revision = await this.#cluster.restore()
    if (revision === undefined) return
    this.#history = this.#history.restoredTo(revision)
    this.#history.follow(this.#cluster.storage())
  }

  async #disturb(disturbances: readonly Disturbance[]): Promise<void> {
    const cluster = this.#cluster
    for (const { afterMs, fault, replica, ms } of disturbances) {
      await delay(cluster.clock, afterMs)
      if (fault !== 'compact') await cluster.disturb(fault, replica % cluster.replicas, ms)
      // Compact only up to the revision that the history has recorded. Ignore the error if that is already compacted.
      else
        await cluster
          .storage()
          .compact(this.#history.revision)
          .catch(() => {})
    }
  }

  /** Creates an object, retrying until it succeeds, and returns its resourceVersion. */
  async #create(name: string): Promise<number> {
    const body = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } })
    const headers = { 'content-type': 'application/json' }
    for (;;) {
      const response = await this.#cluster
        .fetch(0, CONFIGMAPS, { method: 'POST', headers, body })
        .catch(() => undefined)
      if (response?.status === 201) {
        const { metadata } = (await response.json()) as { readonly metadata: { readonly resourceVersion: string } }
        return Number(metadata.resourceVersion)
      }
      await response?.body?.cancel()
      await delay(this.#cluster.clock, 100)
    }
  }
}
