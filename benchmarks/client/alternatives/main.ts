// Compares connect(), client-node and axios with axios-retry on a real kube-apiserver: start-up, CPU per GET, stale reads,
// etcd's lists during a stall, failed lists under a steady lag or two faults, writes that a retry undoes, and contending updates.
//   pnpm bench alternatives [--only-writes | --only-updates | --only-mixed]
import { readOptions } from '../../../scripts/options.ts'
import { CONTENDERS } from './contenders.ts'
import { measureContendingUpdates } from './contending-updates.ts'
import { measureCosts } from './cost.ts'
import { measureMixedFaults } from './mixed-faults.ts'
import { measureStaleReads } from './stale-reads.ts'
import { measureStalledLists } from './stalled-lists.ts'
import { measureFailedLists } from './steady-lag.ts'
import { measureUndoneWrites } from './undone-writes.ts'
import { withServer } from './with-server.ts'

const LAGS_MS = [0, 20]
/** This lag exceeds the three seconds for which the server waits for its cache. */
const STEADY_LAG_MS = 4000

const flag = { type: 'boolean', default: false } as const
const { values } = readOptions({ options: { 'only-writes': flag, 'only-updates': flag, 'only-mixed': flag } })
const runsAll = !Object.values(values).includes(true)
if (runsAll) await compareReads()
if (runsAll || values['only-writes']) await compareWrites()
if (runsAll || values['only-updates']) await compareUpdates()
if (runsAll || values['only-mixed']) await compareMixedFaults()

async function compareReads(): Promise<void> {
  await withServer({}, async (server, target) => {
    console.log('Fresh lists during a stall')
    console.table(await measureStalledLists(server, target))
    console.table(await measureCosts(target))
    for (const lagMs of LAGS_MS) {
      await server.control('lag', { ms: String(lagMs) })
      console.log(`Stale reads and median latency, with ${lagMs} ms of injected lag`)
      const rows: Record<string, object> = {}
      for (const [title, createClient] of Object.entries(CONTENDERS))
        rows[title] = await measureStaleReads(target, await createClient(target))
      console.table(rows)
    }
  })
  await withServer({ ConsistentListFromCacheSkipTimeoutFallback: true }, async (server, target) => {
    await server.control('lag', { ms: String(STEADY_LAG_MS) })
    console.log(`Lists with the 429 gate and ${STEADY_LAG_MS} ms of injected lag`)
    console.table(await measureFailedLists(target))
  })
}

async function compareWrites(): Promise<void> {
  const rows: Record<string, object> = {}
  for (const [title, createClient] of Object.entries(CONTENDERS)) {
    // The server's Retry-After grows with its recent rejections, so each client gets a new server.
    await withServer({}, async (server) => {
      rows[title] = await measureUndoneWrites(server, createClient)
    })
  }
  console.log('Overlapping patches under throttling')
  console.table(rows)
}

async function compareUpdates(): Promise<void> {
  await withServer({}, async (_, target) => {
    console.log('Concurrent updates of one counter')
    console.table(await measureContendingUpdates(target))
  })
}

async function compareMixedFaults(): Promise<void> {
  const rows: Record<string, object> = {}
  for (const [title, createClient] of Object.entries(CONTENDERS)) {
    // Without a session, only a plain list includes the write.
    const method = title.startsWith('FreshRead') ? 'listAtVersion0' : 'list'
    await withServer({}, async (server) => {
      rows[title] = await measureMixedFaults(server, createClient, (client) => client[method])
    })
  }
  console.log('Fresh lists during a stall with throttling')
  console.table(rows)
}
