// The cost of a write and a read among 3,000 ConfigMaps on a real kube-apiserver, with and without a pin.
// It measures a quiet server, and then one on which another resource changes.
//   pnpm oracle build && node --conditions=@freshread/source benchmarks/client/pin/main.ts
//     [--apiserver BINARY] [--rounds 5]
import { resolve } from 'node:path'
import { Worker } from 'node:worker_threads'
import { FreshReadSession, type KubeClient } from '@freshread/client'
import { connect } from '@freshread/client/node'
import { readOptions } from '../../../scripts/options.ts'
import { RealServer } from '../../../test/support/real-server/real-server.ts'
import { formatQuartiles, mean, median } from '../../statistics.ts'
import { targetOf } from '../target.ts'
import { type Usage, usageDuring } from './usage.ts'
import { READS, type Read, createObjects, writeAndRead } from './workload.ts'

const OTHER_WRITES_PER_SECOND = 100

interface Batch extends Usage {
  readonly latenciesMs: readonly number[]
  readonly pinned: number
}

const { values } = readOptions({ options: { apiserver: { type: 'string' }, rounds: { type: 'string', default: '5' } } })
const rounds = Number(values.rounds)
if (!Number.isInteger(rounds) || rounds < 1)
  throw new Error(`--rounds must be a positive integer, got ${values.rounds}`)

const server = new RealServer(values.apiserver ? { apiServer: resolve(values.apiserver) } : {})
try {
  await server.start()
  const config = targetOf(server).kubeconfig
  const clients = {
    plain: connect({ config }),
    pinned: connect({ config, session: new FreshReadSession({ plainReads: 'after-write' }) }),
  }
  const { gitVersion } = await clients.plain.request<{ gitVersion: string }>({ method: 'GET', path: '/version' })
  await createObjects(connect({ config }))
  console.log(`${gitVersion}, quiet. Bytes and CPU include the write.`)
  console.table(await compare(clients))

  const workerData = { config, writesPerSecond: OTHER_WRITES_PER_SECOND }
  await using writer = new Worker(new URL('other-writer.ts', import.meta.url), { workerData })
  const failure = new Promise<never>((_, reject) => writer.once('error', reject))
  console.log(`${gitVersion}, ${OTHER_WRITES_PER_SECOND} other writes a second. Bytes and CPU include those too.`)
  console.table(await Promise.race([compare(clients), failure]))
} finally {
  await server.stop()
}

async function compare(clients: Readonly<Record<string, KubeClient>>): Promise<Record<string, object>> {
  const rows: Record<string, object> = {}
  for (const [title, read] of Object.entries(READS)) {
    const runs = Object.entries(clients).map(([name, kube]) => ({ name, kube, batches: [] as Batch[] }))
    // Round 0 warms up. The order alternates, so that neither client always inherits the other's garbage.
    for (let round = 0; round <= rounds; round++) {
      for (const { kube, batches } of round % 2 === 0 ? runs : runs.toReversed()) {
        const batch = await runBatch(kube, read)
        if (round > 0) batches.push(batch)
      }
    }
    for (const { name, batches } of runs) rows[`${title}, ${name}`] = summarize(batches, read)
  }
  return rows
}

async function runBatch(kube: KubeClient, read: Read): Promise<Batch> {
  const latenciesMs: number[] = []
  const pinnedBefore = kube.session.stats().pinned
  const usage = await usageDuring(server, async () => {
    while (latenciesMs.length < read.batchSize) latenciesMs.push(await writeAndRead(kube, read))
  })
  return { ...usage, latenciesMs, pinned: kube.session.stats().pinned - pinnedBefore }
}

function summarize(batches: readonly Batch[], { batchSize }: Read): object {
  const perRead = (key: keyof Usage | 'pinned'): number[] => batches.map((batch) => batch[key] / batchSize)
  const latencies = batches.flatMap(({ latenciesMs }) => latenciesMs)
  return {
    pins: mean(perRead('pinned')).toFixed(2),
    'etcd reads': median(perRead('etcdReads')).toFixed(2),
    'etcd kB': (median(perRead('etcdBytes')) / 1000).toFixed(2),
    'server CPU, ms': formatQuartiles(perRead('cpuMs'), 2),
    'latency, ms': formatQuartiles(latencies, 1),
    'mean latency': mean(latencies).toFixed(1),
  }
}
