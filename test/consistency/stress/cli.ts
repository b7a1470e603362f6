// Kills, pauses, freezes and restores mock server replicas and their etcd, and compares every response with storage.
//   pnpm suite stress --seconds 600
// It needs etcd (`export FRESHREAD_ETCD=$(.ci/install-etcd)`), unless you pass `--in-process`.
import { externalTool } from '../../support/external-tool.ts'
import type { Cluster } from './cluster.ts'
import { InProcessCluster } from './in-process.ts'
import { plansOf } from './plan.ts'
import { ProcessCluster } from './processes.ts'
import { Stress } from './stress.ts'
import { readOptions } from '../../../scripts/options.ts'

const { values } = readOptions({
  options: {
    seconds: { type: 'string', default: '60' },
    seed: { type: 'string', default: String(Date.now() % 1e9) },
    replicas: { type: 'string', default: '3' },
    'in-process': { type: 'boolean', default: false },
  },
})
const binary = externalTool('etcd')
if (binary === undefined && !values['in-process']) throw new Error('no etcd: set FRESHREAD_ETCD, or give --in-process')

const total: Record<string, number> = { rounds: 0, violations: 0 }
const begun = Date.now()
await using cluster: Cluster = values['in-process']
  ? new InProcessCluster(Number(values.replicas))
  : await ProcessCluster.start(binary!, Number(values.replicas))
const stress = new Stress(cluster)
console.log(`seed ${values.seed}`)
for (let seed = Number(values.seed); Date.now() - begun < Number(values.seconds) * 1000; seed++) {
  const { violations, counts } = await stress.play(plansOf(seed, 1, 200)[0]!)
  total['rounds']!++
  total['violations']! += violations.length
  for (const [name, count] of Object.entries(counts)) total[name] = (total[name] ?? 0) + count
  for (const { rule, text } of violations) console.log(`round ${total['rounds']}, seed ${seed}: ${rule}: ${text}`)
}
console.log(
  Object.entries(total)
    .map(([name, count]) => `${count} ${name}`)
    .join(', '),
)
process.exitCode = total['violations']! > 0 ? 1 : 0
