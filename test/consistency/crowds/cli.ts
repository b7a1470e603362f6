// Puts 300 and then 3,000 callers into each place where the client waits, and compares their CPU time and heap.
//   pnpm suite crowds [--only PATTERN] [--callers 300]
import { readOptions } from '../../../scripts/options.ts'
import { type Cost, measure } from './measure.ts'
import { MockCluster } from './mock-cluster.ts'
import type { Place } from './place.ts'
import { SESSION_PLACES } from './session-places.ts'
import { VIEW_PLACES } from './view-places.ts'

const FACTOR = 10
/** Linear growth gives a ratio of 10, and quadratic growth 100. */
const MAX_RATIO = 15
/** Smaller costs are raised to these, because their noise would decide the ratio. */
const MIN_CPU_MS = 10
const MIN_HEAP_BYTES = 500_000

const { values } = readOptions({
  options: { only: { type: 'string', default: '' }, callers: { type: 'string', default: '300' } },
})
const few = Number(values.callers)
if (!Number.isInteger(few) || few < 1) throw new Error(`--callers must be a positive integer, got ${values.callers}`)
const places = Object.entries({ ...SESSION_PLACES, ...VIEW_PLACES })
const selected = places.filter(([name]) => new RegExp(values.only).test(name))
if (selected.length === 0)
  throw new Error(`--only ${values.only} matches none of:\n${places.map(([name]) => name).join('\n')}`)

interface Comparison {
  readonly small: Cost
  readonly large: Cost
  readonly cpuRatio: number
  readonly heapRatio: number
}

async function compare(cluster: MockCluster, place: Place): Promise<Comparison> {
  const small = await measure(cluster, place, few)
  const large = await measure(cluster, place, few * FACTOR)
  const cpuRatio = large.cpuMs / Math.max(small.cpuMs, MIN_CPU_MS)
  return { small, large, cpuRatio, heapRatio: large.heapBytes / Math.max(small.heapBytes, MIN_HEAP_BYTES) }
}

function isLinear({ cpuRatio, heapRatio }: Comparison, { exception }: Place): boolean {
  return cpuRatio <= (exception?.maxCpuRatio ?? MAX_RATIO) && heapRatio <= MAX_RATIO
}

function describe({ small, large, cpuRatio, heapRatio }: Comparison): string {
  const [smallMB, largeMB] = [small, large].map(({ heapBytes }) => (heapBytes / 1e6).toFixed(1))
  return [
    `CPU x${cpuRatio.toFixed(1)} (${small.cpuMs.toFixed(0)} -> ${large.cpuMs.toFixed(0)} ms)`.padEnd(32),
    `heap x${heapRatio.toFixed(1)} (${smallMB} -> ${largeMB} MB)`.padEnd(31),
    `etcd lists/s ${small.peakLists} -> ${large.peakLists}`,
  ].join('')
}

const width = Math.max(...selected.map(([name]) => name.length))
let cluster = new MockCluster()
console.log(`${few} -> ${few * FACTOR} callers. A ratio may be at most ${MAX_RATIO}.`)
for (const [name, place] of selected) {
  try {
    // Without this run, the compiler's work would count against the small crowd, and hide a quadratic cost.
    await measure(cluster, place, few)
    let result = await compare(cluster, place)
    // A narrow miss may be noise, so it must happen twice.
    if (!isLinear(result, place) && result.cpuRatio < 2 * MAX_RATIO) result = await compare(cluster, place)
    const isOk = isLinear(result, place)
    const note = place.exception ? `  (exempt: ${place.exception.reason})` : ''
    console.log(`${isOk ? 'ok  ' : 'SLOW'} ${name.padEnd(width)}  ${describe(result)}${note}`)
    if (!isOk) process.exitCode = 1
  } catch (error) {
    console.log(`FAIL ${name.padEnd(width)}  ${(error as Error).message}`)
    process.exitCode = 1
    // The failed run may have left callers behind.
    await cluster.close()
    cluster = new MockCluster()
  }
}
await cluster.close()
