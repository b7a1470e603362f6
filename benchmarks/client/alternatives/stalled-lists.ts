import { setTimeout as sleep } from 'node:timers/promises'
import type { RealServer } from '../../../test/support/real-server/real-server.ts'
import { median } from '../../statistics.ts'
import { etcdLists } from '../stall/measure.ts'
import type { Target } from '../target.ts'
import { type Client, nextConfigMap } from './client.ts'
import { CONTENDERS } from './contenders.ts'

const USERS = 20
const USER_INTERVAL_MS = 100
const STALL_MS = 8000

/** Counts the lists that reach etcd when each of a client's users writes and lists during a stall. */
export async function measureStalledLists(server: RealServer, target: Target): Promise<object[]> {
  const rows: object[] = []
  for (const [title, createClient] of Object.entries(CONTENDERS)) {
    const client = await createClient(target)
    // Without a session, only a plain list includes the write.
    const list = title.startsWith('FreshRead') ? client.listAtVersion0 : client.list
    await client.list()
    const before = await etcdLists(server)
    await server.control('freeze', {})
    const users = Array.from({ length: USERS }, (_, index) =>
      sleep(index * USER_INTERVAL_MS).then(() => timeList(client, list)),
    )
    const [seconds] = await Promise.all([Promise.all(users), sleep(STALL_MS).then(() => server.control('thaw', {}))])
    rows.push({
      client: title,
      [`etcd lists, of ${USERS}`]: (await etcdLists(server)) - before,
      'median seconds': median(seconds).toFixed(1),
    })
  }
  return rows
}

async function timeList(client: Client, list: Client['list']): Promise<number> {
  const written = await client.replace(nextConfigMap())
  const startedAt = performance.now()
  const [listed] = await list()
  const isFresh = Number(listed?.metadata?.resourceVersion) >= Number(written.metadata?.resourceVersion)
  if (!isFresh) throw new Error('A list missed the preceding write')
  return (performance.now() - startedAt) / 1000
}
