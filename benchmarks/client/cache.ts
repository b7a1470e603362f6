// Cached reads on a real kube-apiserver, beside controller-runtime's consistent client.
//   pnpm oracle build && node --conditions=@freshread/source benchmarks/client/cache.ts
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { KubeCache } from '@freshread/client'
import { connect } from '@freshread/client/node'
import { adminToken } from '../../test/conformance/engine/users.ts'
import { build } from '../../test/conformance/oracle/build.ts'
import { RealServer } from '../../test/conformance/oracle/real-server.ts'
import { cpuMicroseconds } from './cpu.ts'

const OBJECTS = 1000
const WRITES = 1000

/** `cachebench` prints the same fields. */
interface Figures {
  readonly cachedGetMicroseconds: number
  /** Total milliseconds of the writes, and of the cached reads that follow each. */
  readonly writeMs: number
  readonly readMs: number
  readonly staleReads: number
}

async function measureFreshRead(kubeconfig: string): Promise<Figures> {
  const kube = connect({ kubeconfig })
  const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
  for (let index = 0; index < OBJECTS; index++) {
    await maps.create({ metadata: { name: `map-${index}` }, data: { text: 'x'.repeat(1000) } })
  }
  const cache = new KubeCache()
  const view = cache.of(maps)
  await view.waitForSession()
  const sentBefore = kube.session.stats().sent
  const cachedGetMicroseconds = await cpuMicroseconds(() => view.get('map-0'), 300_000)
  const totals = { writeMs: 0, readMs: 0, staleReads: 0 }
  for (let index = 0; index < WRITES; index++) {
    const startedAt = performance.now()
    const written = await maps.patch('map-0', { data: { count: String(index) } })
    const writtenAt = performance.now()
    const read = await view.get('map-0')
    totals.readMs += performance.now() - writtenAt
    totals.writeMs += writtenAt - startedAt
    if (read?.metadata?.resourceVersion !== written.metadata?.resourceVersion) totals.staleReads++
  }
  console.log(`Requests for cached reads: ${kube.session.stats().sent - sentBefore - WRITES}`)
  await cache.close()
  return { cachedGetMicroseconds, ...totals }
}

function row({ cachedGetMicroseconds, writeMs, readMs, staleReads }: Figures): object {
  return {
    'cached get, µs': cachedGetMicroseconds.toFixed(1),
    'write, ms': (writeMs / WRITES).toFixed(2),
    'write and read / write': (1 + readMs / writeMs).toFixed(2),
    'stale reads': staleReads,
  }
}

const cachebench = build('cachebench')
const folder = mkdtempSync(join(tmpdir(), 'freshread-'))
const server = new RealServer()
try {
  await server.start()
  const kubeconfig = join(folder, 'kubeconfig')
  const name = 'benchmark'
  const config = {
    'current-context': name,
    clusters: [{ name, cluster: { server: server.secureBase, 'insecure-skip-tls-verify': true } }],
    users: [{ name, user: { token: adminToken } }],
    contexts: [{ name, context: { cluster: name, user: name } }],
  }
  writeFileSync(kubeconfig, JSON.stringify(config))
  const ours = await measureFreshRead(kubeconfig)
  const { stdout } = await promisify(execFile)(cachebench, [server.secureBase, adminToken, String(WRITES)])
  console.table({ KubeCache: row(ours), 'controller-runtime': row(JSON.parse(stdout) as Figures) })
} finally {
  await server.stop()
  rmSync(folder, { recursive: true })
}
