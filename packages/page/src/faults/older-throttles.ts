import type { Cluster } from '../cluster.ts'
import type { ActiveFault } from '../dashboard-routes.ts'
import { matching, type Match } from './outcome.ts'

/** Removes all but the newest throttle with this match. The server keeps them all, whereas it replaces a delay. */
export async function removeOlderThrottles(cluster: Cluster, match: Match): Promise<void> {
  const throttles = matching(await cluster.ask<ActiveFault[]>('dashboard/faults'), match, 'concurrency')
  for (const { id } of throttles.slice(0, -1)) await cluster.control(`dashboard/faults/${id}/remove`)
}
