// Requests and bytes of four workloads, with KubeCache and without a cache.
//   node --conditions=@freshread/source benchmarks/client/cache-cost.ts [--scale 1] [--real]
// --real starts a kube-apiserver instead of the mock server, and needs `pnpm oracle build`.
import { systemClock } from '@freshread/core'
import { createKubeServer } from '@freshread/mock-server'
import { readOptions } from '../../scripts/options.ts'
import { RealServer } from '../../test/support/real-server/real-server.ts'
import { type Fetch, costOf } from '../../test/consistency/cache/meter.ts'
import { conflicts, liveLists, manyViews, replicasWithTokens } from '../../test/consistency/cache/workloads.ts'
import { BASE } from '../../test/consistency/sessions/network.ts'

const WORKLOADS = {
  'three replicas with tokens': replicasWithTokens,
  'a view for each label': manyViews,
  'live lists in a controller': liveLists,
  'conflicts in a controller': conflicts,
}

const { values } = readOptions({
  options: { scale: { type: 'string', default: '1' }, real: { type: 'boolean', default: false } },
})
const scale = Number(values.scale)
if (!(scale > 0)) throw new TypeError(`--scale must be a positive number; got ${values.scale}`)

async function startServer(): Promise<AsyncDisposable & { fetch: Fetch }> {
  if (!values.real) {
    const mock = createKubeServer()
    return { fetch: (url, init) => mock.fetch(new Request(url, init)), [Symbol.asyncDispose]: () => mock.close() }
  }
  const real = new RealServer()
  await real.start()
  return { fetch: (url, init) => fetch(url.replace(BASE, real.base), init), [Symbol.asyncDispose]: () => real.stop() }
}

const megabytes = (bytes: number): number => Number((bytes / 1e6).toFixed(2))

await using server = await startServer()
const rows: Record<string, object> = {}
for (const [name, workload] of Object.entries(WORKLOADS)) {
  for (const isCached of [true, false]) {
    const namespace = `cost-${Object.keys(rows).length}`
    const cost = await workload({
      clock: systemClock,
      fetch: server.fetch,
      namespace,
      scale,
      isCached,
    })
    rows[`${name}, ${isCached ? 'KubeCache' : 'no cache'}`] = {
      requests: cost.reads.length,
      'lists among them': cost.reads.filter(({ kind }) => kind === 'list').length,
      MB: megabytes(costOf(cost.reads).bytes),
      'events, MB': megabytes(cost.eventBytes),
      'first load, MB': megabytes(cost.loading.bytes),
    }
  }
}
console.table(rows)
