// CPU time and peak memory from import to a ready Deployment, compared with webernetes. Measures the built packages.
//   pnpm build && node benchmarks/cluster/main.ts
import { execFileSync } from 'node:child_process'
import { cpus, loadavg } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import type { Measurement } from './rollout.ts'

const BOTH = ['freshread', 'webernetes']
const CASES = [
  { replicas: 3, nodes: 3, rounds: 7, simulators: BOTH },
  { replicas: 500, nodes: 3, rounds: 1, simulators: BOTH },
  ...[1250, 2500, 5000].map((replicas) => ({ replicas, nodes: 100, rounds: 1, simulators: ['freshread'] })),
]

function measure(simulator: string, replicas: number, nodes: number): Measurement {
  const args = [join(import.meta.dirname, 'rollout.ts'), simulator, String(replicas), String(nodes)]
  return JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' })) as Measurement
}

function formatMedian(measurements: readonly Measurement[]): string {
  const median = measurements.toSorted((a, b) => a.cpuSeconds - b.cpuSeconds)[measurements.length >> 1]
  return median ? `${median.cpuSeconds.toFixed(2)} s, ${Math.round(median.peakMegabytes)} MB` : ''
}

// Node cannot import webernetes as published, because its imports lack file extensions.
const outDir = join(import.meta.dirname, '../node_modules/.cache/webernetes')
const entry = fileURLToPath(import.meta.resolve('@ngrok/webernetes'))
// Bundle in a separate process, because the measured child processes inherit this process's peak memory figure.
const tsdown = fileURLToPath(import.meta.resolve('tsdown/run'))
execFileSync(process.execPath, [tsdown, entry, '--no-config', '--no-dts', '--out-dir', outDir])
process.env['WEBERNETES_BUNDLE'] = pathToFileURL(join(outDir, 'index.mjs')).href

console.log(`| Pods | Nodes | ${BOTH.join(' | ')} |\n|--:|--:|--:|--:|`)
for (const { replicas, nodes, rounds, simulators } of CASES) {
  // The simulators alternate, so that both run under the same machine load.
  const results = Array.from({ length: rounds }, () => simulators.map((name) => measure(name, replicas, nodes)))
  const cells = BOTH.map((_, index) => formatMedian(results.flatMap((round) => round[index] ?? [])))
  console.log(`| ${replicas} | ${nodes} | ${cells.join(' | ')} |`)
}
console.log(`\nNode ${process.version}, ${cpus().length} x ${cpus()[0]?.model}, load ${loadavg()[0]?.toFixed(1)}`)
