// Measures a read after a write while kube-apiserver's watch cache is stalled: the result, time and requests to etcd.
//   pnpm oracle build && node --conditions=@freshread/source benchmarks/client/stall/main.ts [--rounds 1] [--only axios]
import { readOptions } from '../../../scripts/options.ts'
import { RealServer } from '../../../test/support/real-server/real-server.ts'
import { clients } from './clients.ts'
import { type Measurement, measure } from './measure.ts'

const STALLS_MS = { 'no stall': 0, '1 s': 1000, '5 s': 5000, 'for ever': Infinity }

const { values } = readOptions({
  options: { rounds: { type: 'string', default: '1' }, only: { type: 'string', default: '' } },
})
const rounds = Number(values.rounds)
if (!Number.isInteger(rounds) || rounds < 1)
  throw new Error(`--rounds must be a positive integer, got ${values.rounds}`)
const selected = Object.entries(clients).filter(([title]) => title.includes(values.only))
if (selected.length === 0) throw new Error(`--only must be a part of one of: ${Object.keys(clients).join('; ')}`)

const server = new RealServer()
try {
  await server.start()
  for (const verb of ['get', 'list'] as const) {
    const rows: object[] = []
    for (const [client, createClient] of selected) {
      for (const [stall, stallMs] of Object.entries(STALLS_MS)) {
        const runs: Measurement[] = []
        while (runs.length < rounds) runs.push(await measure(server, createClient(server.base), verb, stallMs))
        rows.push({ verb, client, stall, ...summarize(runs) })
      }
    }
    console.table(rows)
  }
} finally {
  await server.stop()
}

/** Shows every distinct result and count, because a median could hide a failure. */
function summarize(runs: readonly Measurement[]): object {
  const distinct = (texts: readonly string[]): string => [...new Set(texts)].join(' or ')
  const times = runs.map(({ seconds }) => seconds).toSorted((a, b) => a - b)
  const requests = runs.map(({ etcdRequests }) =>
    Object.entries(etcdRequests).map(([operation, count]) => `${count} ${operation}`),
  )
  return {
    result: distinct(runs.map(({ result }) => result)),
    'median, s': times[times.length >> 1]!.toFixed(2),
    'range, s': `${times[0]!.toFixed(2)} to ${times.at(-1)!.toFixed(2)}`,
    'requests to etcd': distinct(requests.map((counts) => counts.join(', ') || 'none')),
  }
}
