// Memory, CPU and event-loop pauses of loading a large collection and relisting it after a 410, compared with client-go.
//   node --conditions=@freshread/source benchmarks/client/large-cluster/main.ts [--objects 150000]
//     [--workloads pods,unshared,secrets] [--clients view,paged-view,observed-view,informer,client-go]
// Each client runs in its own process. FreshRead's clients also hold a Lease, with the default durations.
// Exits with 1 if a client loses its Lease.
import { execFile } from 'node:child_process'
import { parseArgs, promisify } from 'node:util'
import { serve } from '@freshread/mock-server/http'
import { build } from '../../../test/support/real-server/build.ts'
import { cpuMicroseconds } from '../cpu.ts'
import type { Figures } from './measure.ts'
import { APP_LABEL, VERSION, WORKLOADS, appOf, namespaceOf } from './objects.ts'
import { serveCollection, toTemplate } from './server.ts'

const { values } = parseArgs({
  options: {
    objects: { type: 'string', default: '150000' },
    workloads: { type: 'string', default: 'pods' },
    clients: { type: 'string', default: 'view,paged-view,observed-view,informer,client-go' },
  },
})
const count = Number(values.objects)
const leaseServer = await serve({ port: 0 })

async function measure(client: string, url: string, resource: string): Promise<Figures> {
  const target = [url, resource, String(count)]
  const read = [namespaceOf(count / 2), `${APP_LABEL}=${appOf(count / 2)}`]
  const node = [...process.execArgv, '--expose-gc', '--max-old-space-size=8192', `${import.meta.dirname}/measure.ts`]
  const { stdout } = await (client === 'client-go'
    ? promisify(execFile)(build('informerbench'), target)
    : promisify(execFile)(process.execPath, [...node, client, ...target, leaseServer.url, ...read]))
  return JSON.parse(stdout) as Figures
}

function row(figures: Figures, parseMs: number): object {
  const round = (value: number | undefined, digits = 0): number | string => (value ? +value.toFixed(digits) : '')
  return {
    'kB each': round(figures.loadedBytes / count / 1000, 1),
    'after relist': round(figures.relistedBytes / count / 1000, 1),
    'peak MB': round(figures.peakBytes / 1e6),
    'load / parse': round(figures.loadCpuMs / parseMs, 1),
    'relist / parse': round(figures.relistCpuMs / parseMs, 1),
    'load pause ms': round(figures.loadPauseMs),
    'relist pause ms': round(figures.relistPauseMs),
    'kept lease': figures.keptLease ?? '',
    'list ms': round(figures.listMs, 2),
    'snapshot ms': round(figures.snapshotMs, 2),
  }
}

for (const name of values.workloads.split(',')) {
  const { resource, text } = await WORKLOADS[name]!()
  // The JSON.parse baseline discards each result, so it excludes the cost of a growing heap.
  const sample = Array.from({ length: 5000 }, (_, index) => text(index).replace(VERSION, String(index)))
  const parseAll = async (): Promise<void> => sample.forEach((each) => void JSON.parse(each))
  const parseMs = ((await cpuMicroseconds(parseAll, 10)) / 1000 / sample.length) * count
  const templates = Array.from({ length: count }, (_, index) => toTemplate(text(index)))
  const rows: Record<string, object> = {}
  for (const client of values.clients.split(',')) {
    if (client === 'client-go' && name === 'unshared') continue
    const server = await serveCollection(resource === 'pods' ? 'Pod' : 'Secret', templates)
    const figures = await measure(client, server.url, resource).finally(server.close)
    if (figures.keptLease === false) process.exitCode = 1
    rows[client] = row(figures, parseMs)
    // Print progress, because a full run takes minutes.
    console.error(name, client, JSON.stringify(rows[client]))
  }
  console.log(`${name}: ${count} objects of ${sample.at(-1)!.length} bytes; JSON.parse takes ${Math.round(parseMs)} ms`)
  console.table(rows)
}
await leaseServer.close()
