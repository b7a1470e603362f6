import type { ActiveFault } from '../dashboard-routes.ts'
import { usePage } from '../page.ts'
import { useReloaded, type Reloaded } from '../ui/use-reloaded.ts'

/**
 * Polls the faults and latency in effect, because the server's state does not show when they change.
 *
 * @param key discards the last result when it changes
 */
export function useActiveFaults(key?: unknown): Reloaded<readonly ActiveFault[]> {
  const { cluster } = usePage()
  return useReloaded(() => cluster.ask<ActiveFault[]>('dashboard/faults'), [cluster, key], 'always')
}
