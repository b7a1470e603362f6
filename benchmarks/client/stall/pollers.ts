// Measures how twenty polling users delay writes and another user while kube-apiserver's watch cache is stalled.
//   pnpm oracle build && node --conditions=@freshread/source benchmarks/client/stall/pollers.ts
//     --apiserver BINARY  another kube-apiserver
//     --only TITLE        only the clients whose titles contain this: 'plain axios' or 'FreshRead'
//     --shares 22         the priority level's nominalConcurrencyShares. 22 give 50 seats, and 28 give 62
// ORACLE_PORT sets the first of the server's six ports.
import { resolve } from 'node:path'
import { readOptions } from '../../../scripts/options.ts'
import { RealServer } from '../../../test/support/real-server/real-server.ts'
import { COLLECTION, httpOf, pollingClients } from './clients.ts'
import { measurePollers } from './measure-pollers.ts'
import { createPriorityLevel, untilListsAreCharged } from './priority-level.ts'

const OBJECTS = 300
const OBJECT_BYTES = 5000

const { values } = readOptions({
  options: {
    apiserver: { type: 'string' },
    only: { type: 'string', default: '' },
    shares: { type: 'string', default: '22' },
  },
})
const shares = Number(values.shares)
if (!Number.isInteger(shares) || shares < 1)
  throw new Error(`--shares must be a positive integer, got ${values.shares}`)
const selected = Object.entries(pollingClients).filter(([title]) => title.includes(values.only))
if (selected.length === 0) throw new Error(`--only must be a part of one of: ${Object.keys(pollingClients).join('; ')}`)

const server = new RealServer(values.apiserver ? { apiServer: resolve(values.apiserver) } : {})
try {
  const rows: Record<string, object> = {}
  for (const [title, createClient] of selected) {
    // Flow control remembers earlier requests, so each client gets a new server.
    await server.start()
    await prepare(title)
    rows[title] = await measurePollers(server, createClient(server.base, 'jane'))
  }
  console.table(rows)
} finally {
  await server.stop()
}

async function prepare(title: string): Promise<void> {
  const admin = httpOf(server.base)
  await createPriorityLevel(server, shares)
  for (let index = 0; index < OBJECTS; index++)
    await admin.post(COLLECTION, { metadata: { name: `large-${index}` }, data: { value: 'x'.repeat(OBJECT_BYTES) } })
  const jane = httpOf(server.base, 'jane')
  const { ofLevel, perList } = await untilListsAreCharged(server, () => jane.get(`${COLLECTION}?resourceVersion=0`))
  const { data } = await admin.get<{ gitVersion: string }>('/version')
  console.log(`${title}: ${data.gitVersion} charges a list ${perList} of ${ofLevel} seats`)
}
