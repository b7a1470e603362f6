// Leader election faults that could make two replicas reconcile the same object at once.
import { setTimeout as sleep } from 'node:timers/promises'
import type { Fault } from './faults.ts'
import { withWebsites } from './users.ts'
import { waitFor } from './wait-for.ts'

const LEASE_SECONDS = 15

export const ELECTION_FAULTS: Readonly<Record<string, Fault>> = {
  // Drops the leaders' traffic and deletes their Leases during slow reconciles. The leaders cannot see the deletion, so
  // they keep working until a renewal times out. No other replica may take over before then.
  async 'every Lease deleted'({ cluster, victims }) {
    const until = Date.now() + 20_000
    await withWebsites(cluster.admin, 16, { 'slow-until': until }, async () => {
      await sleep(3000)
      for (const { relay } of victims) void relay.dropTraffic()
      await cluster.leases.deleteCollection()
      await sleep(until - Date.now())
    })
  },

  // The test acts as a rival. It creates the Lease just after the candidate has found it missing, and then deletes it.
  // The rival could still be working, so the candidate must wait until that Lease would have expired.
  async 'lost race to create a Lease'({ cluster: { leases }, checker, replicas }) {
    await replicas.delete(replicas.pods('variant'), 'SIGTERM')
    await leases.delete('variant')
    const candidate = replicas.start('variant', { BLOCK_AT_MISSING_LEASE: 'true' })
    await waitFor('the read of the missing Lease', () => candidate.printed('blocked').length > 0)
    const expiry = Date.now() + LEASE_SECONDS * 1000
    const spec = { holderIdentity: 'rival', leaseDurationSeconds: LEASE_SECONDS }
    await leases.create({ metadata: { name: 'variant' }, spec })
    candidate.kill('SIGCONT')
    await waitFor('the lost race', () => candidate.printed('lost-race').length > 0)
    await leases.delete('variant')
    await sleep(expiry - Date.now())
    const [first] = candidate.printed('start')
    if (first && first.at < expiry) {
      checker.violate(`${candidate.name} began to work ${expiry - first.at} ms before its rival's Lease expired`)
    }
    await waitFor("the candidate's first reconcile", () => candidate.printed('start').length > 0)
    await replicas.delete([candidate], 'SIGTERM')
    replicas.replenish()
  },

  // Blocks the leader in a reconcile until a new leader has created the same child. The old leader resumes before its
  // timers can report the lost Lease, so it attempts the create too. The client must reject that write.
  async 'blocked event loop'({ cluster, checker, replicas }) {
    await withWebsites(cluster.admin, 1, { 'block-until': Date.now() + 10_000 }, async ([key]) => {
      const leader = await waitFor('the block', () => replicas.printerOf('blocked', key))
      await waitFor('the takeover', () => replicas.printerOf('created', key))
      checker.onPause(leader.name)
      leader.kill('SIGCONT')
      await sleep(5000)
    })
  },
}
