// Faults that move shards, and limits on what a move may cost.
import { setTimeout as sleep } from 'node:timers/promises'
import type { Fault } from './faults.ts'
import type { Pod } from './pod.ts'
import { withWebsites } from './users.ts'
import { waitFor } from './wait-for.ts'

/**
 * How often a joining replica may list each resource: once when it takes over its shards, and twice more for shards
 * that their owners release late. Its initial sync uses a watch, and so needs no list.
 */
const MAX_LISTS = 3
/** The time allowed for shards to move: about seven seconds, plus a margin for a busy machine. */
const MOVE_MS = 12_000
const MANY = { keys: 150_000, shards: 128 }

async function countShards(pods: readonly Pod[]): Promise<number> {
  const leases = await Promise.all(pods.map((pod) => pod.leases()))
  return leases.flat().filter((name) => name.includes('-of-')).length
}

export const SHARD_FAULTS: Readonly<Record<string, Fault>> = {
  async 'two replicas leave, and join again'({ checker, replicas }) {
    const shards = replicas.shards!
    await replicas.delete(replicas.pods('variant').slice(0, -1), 'SIGTERM')
    await waitFor('the move to the last replica', async () => (await countShards(replicas.pods())) === shards)
    const joiner = replicas.start('variant')
    const share = Math.floor(shards / 2)
    await waitFor('the move to the new replica', async () => (await countShards([joiner])) >= share)
    await waitFor("the new replica's first reconcile", () => joiner.printed('start').length > 0)
    await sleep(3000)
    for (const [resource, { length }] of Map.groupBy(joiner.printed('list'), ({ subject }) => subject)) {
      checker.note(`${joiner.name}'s lists of ${resource}: ${length}`)
      if (length > MAX_LISTS) checker.violate(`${joiner.name} listed ${resource} over ${MAX_LISTS} times to join`)
    }
    replicas.replenish()
  },

  async 'many keys'({ checker, replicas }) {
    // Clear NODE_OPTIONS, because the guide's heap limit is meant for far fewer objects.
    const pod = replicas.start('many-keys', { NODE_OPTIONS: '', KEYS: String(MANY.keys), SHARDS: String(MANY.shards) })
    const hasLostLease = (): boolean => pod.log.some((line) => /lost Lease|not renewed in time|^exited/.test(line))
    await waitFor(`${MANY.keys} keys`, () => pod.printed('reconciled-all').length > 0 || hasLostLease())
    if (hasLostLease()) checker.violate(`${pod.name} lost a Lease while it took ${MANY.keys} keys`)
    else await waitFor('all shards in the metrics', async () => (await countShards([pod])) === MANY.shards)
    await replicas.delete([pod], 'SIGTERM')
    if (pod.log.at(-1) !== 'exited with 0') checker.violate(`${pod.name} ${pod.log.at(-1)}`)
  },

  // The slow reconcile ends within the 20 s grace period, so its shard must not move before it has finished.
  async 'SIGTERM with one slow reconcile'({ cluster, checker, replicas }) {
    const shards = replicas.shards!
    const until = Date.now() + 19_000
    await withWebsites(cluster.admin, 1, { 'slow-until': until }, async ([key]) => {
      const victim = await waitFor('the slow reconcile', () => replicas.printerOf('start', key))
      const others = replicas.pods('variant').filter((pod) => pod !== victim)
      const sentAt = Date.now()
      victim.kill('SIGTERM')
      await waitFor('the move of the other shards', async () => (await countShards(others)) >= shards - 1)
      const movedMs = Date.now() - sentAt
      checker.note(`the other shards of ${victim.name} moved in ${movedMs} ms`)
      if (movedMs > MOVE_MS) checker.violate(`one slow reconcile kept the other shards of ${victim.name} idle`)
      await waitFor('the end of the slow reconcile', () => victim.printed('end', key).length > 0)
      if (victim.printed('created', key).length === 0) checker.violate(`${victim.name} did not finish ${key}`)
    })
  },
}
