import { setTimeout as sleep } from 'node:timers/promises'
import { KubeClient } from '@freshread/client'
import type { RealServer } from '../../../test/support/real-server/real-server.ts'
import { SMALL_PRIORITY_LEVEL, occupySeats } from '../small-priority-level.ts'
import { type Target, targetOf } from '../target.ts'
import { type Client, nextConfigMap } from './client.ts'

const LISTS = 60
const LIST_INTERVAL_MS = 200
const STALL_MS = 15_000
const THROTTLED_MS = 4000

/**
 * Counts the lists that fail while the cache stalls, and the client's priority level is full.
 *
 * @param listOf selects the client's way to list its own write
 */
export async function measureMixedFaults(
  server: RealServer,
  createClient: (target: Target) => Promise<Client>,
  listOf: (client: Client) => Client['list'],
): Promise<object> {
  await new KubeClient({ baseURL: server.base }).apply(SMALL_PRIORITY_LEVEL, { fieldManager: 'benchmark' })
  await sleep(2000)
  const target = targetOf(server, 'jane')
  const client = await createClient(target)
  await client.list()
  await server.control('freeze', {})
  const written = await client.replace(nextConfigMap())
  const release = await occupySeats(target)
  const lists = Array.from({ length: LISTS }, (_, index) => sleep(index * LIST_INTERVAL_MS).then(listOf(client)))
  const [results] = await Promise.all([
    Promise.allSettled(lists),
    sleep(THROTTLED_MS).then(release),
    sleep(STALL_MS).then(() => server.control('thaw', {})),
  ])
  const isStale = results.some(
    (result) => result.status === 'fulfilled' && result.value[0]?.data?.['value'] !== written.data?.['value'],
  )
  if (isStale) throw new Error('A list missed the preceding write')
  return { [`failed lists, of ${LISTS}`]: results.filter(({ status }) => status === 'rejected').length }
}
