// Compares the retained memory, sockets and timers after N and 3N operations, for each long-lived object. Each workload
// runs the built packages in a process of its own. On Linux, the kernel caps that process's memory.
//   pnpm suite leaks [--node PATH] [--only PATTERN]
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { serve } from '@freshread/mock-server/http'
import { readOptions } from '../../../scripts/options.ts'
import { MB, type Samples, type Workload } from './workload.ts'
import { workloads } from './workloads.ts'

const MAX_GROWTH_BYTES = 0.3 * MB
/** A few extra sockets and timers are allowed, because a request may be in flight during a sample. */
const MAX_EXTRA_HANDLES = 5
/** Limits the whole process's memory, because a heap limit would not stop a leak of buffers. */
const MAX_PROCESS_KIB = 1024 * 1024
const TIMEOUT_MS = 900_000
/** Disables V8's JIT compilers, whose growing metadata would look like a leak. */
const INTERPRETER_FLAGS = ['--no-opt', '--no-maglev', '--no-sparkplug', '--no-flush-bytecode']
const NODE_FLAGS = ['--expose-gc', '--max-old-space-size=256', ...INTERPRETER_FLAGS]
const PROGRAM = join(import.meta.dirname, 'child.ts')

const run = promisify(execFile)
const { values } = readOptions({
  options: { node: { type: 'string', default: process.execPath }, only: { type: 'string', default: '' } },
})

async function measure(name: string, workload: Workload): Promise<Samples> {
  const served = await serve(workload.server)
  try {
    const command = [values.node, ...NODE_FLAGS, PROGRAM, name, served.url, served.kubeconfig]
    const script = `ulimit -c 0; ulimit -d ${MAX_PROCESS_KIB}; exec "$@"`
    const { stdout } = await run('sh', ['-c', script, 'sh', ...command], { timeout: TIMEOUT_MS, killSignal: 'SIGKILL' })
    return JSON.parse(stdout.trim().split('\n').at(-1)!) as Samples
  } finally {
    await served.close()
  }
}

function isBounded({ firstBytes, afterN, after3N }: Samples, workload: Workload): boolean {
  const { maxGrowthBytes = MAX_GROWTH_BYTES, maxRetainedBytes = Infinity } = workload
  return (
    after3N.bytes - afterN.bytes <= maxGrowthBytes &&
    after3N.bytes - firstBytes <= maxRetainedBytes &&
    after3N.sockets - afterN.sockets <= MAX_EXTRA_HANDLES &&
    after3N.timers - afterN.timers <= MAX_EXTRA_HANDLES
  )
}

function describe({ firstBytes, afterN, after3N }: Samples): string {
  const sizes = [afterN, after3N].map(({ bytes }) => ((bytes - firstBytes) / MB).toFixed(2)).join(' -> ')
  return `${sizes} MB, ${afterN.sockets} -> ${after3N.sockets} sockets, ${afterN.timers} -> ${after3N.timers} timers`
}

const selected = Object.entries(workloads).filter(([name]) => new RegExp(values.only).test(name))
if (selected.length === 0)
  throw new Error(`--only ${values.only} matches none of: ${Object.keys(workloads).join(', ')}`)
console.log(`Node ${(await run(values.node, ['--version'])).stdout.trim()}`)

for (const [name, workload] of selected) {
  try {
    const samples = await measure(name, workload)
    const isOk = isBounded(samples, workload)
    console.log(`${isOk ? 'ok  ' : 'LEAK'} ${name} (N = ${workload.operations}): ${describe(samples)}`)
    if (!isOk) process.exitCode = 1
  } catch (error) {
    const { stderr, signal } = error as { stderr?: string; signal?: string }
    console.log(`FAIL ${name}: ${signal ?? ''}\n${stderr ?? String(error)}`)
    process.exitCode = 1
  }
}
