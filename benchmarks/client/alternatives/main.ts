// connect(), client-node and axios with axios-retry on a real kube-apiserver: stale reads, start-up and CPU per GET.
//   pnpm build && pnpm oracle build && node benchmarks/client/alternatives/main.ts
import { KubeClient } from '@freshread/client'
import { readOptions } from '../../../scripts/options.ts'
import { RealServer } from '../../../test/conformance/oracle/real-server.ts'
import { targetOf } from '../target.ts'
import { namespace, nextConfigMap } from './client.ts'
import { measureCosts } from './cost.ts'
import { measureStaleReads } from './stale-reads.ts'

const LAGS_MS = [0, 20]

readOptions({})
const server = new RealServer()
try {
  await server.start()
  await new KubeClient({ baseURL: server.base }).resource('v1', 'configmaps', { namespace }).create(nextConfigMap())
  const target = targetOf(server)
  console.table(await measureCosts(target))
  for (const lagMs of LAGS_MS) {
    await server.control('lag', { ms: String(lagMs) })
    console.log(`Stale reads and median latency, with ${lagMs} ms of injected lag`)
    console.table(await measureStaleReads(target))
  }
} finally {
  await server.stop()
}
