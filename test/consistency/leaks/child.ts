// Runs one workload, and prints its samples as JSON.
import { Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { queryObjects } from 'node:v8'
import type { Sample, Samples } from './workload.ts'
import { workloads } from './workloads.ts'

const [name, url, kubeconfig] = process.argv.slice(2) as [string, string, string]
const workload = workloads[name]!
const shutdown = new AbortController()
// The timer gives access to Node's Timeout class, and keeps `shutdown` from being garbage-collected.
const Timeout = setInterval(() => shutdown, 60_000).constructor
const operation = await workload.start({ url, kubeconfig, signal: shutdown.signal })
let done = 0

async function runUntil(count: number): Promise<void> {
  while (done < count) await operation(done++)
}

async function collectGarbage(): Promise<void> {
  // Collect several times, because finalizers run between collections and release more objects.
  for (let round = 0; round < 4; round++) {
    await sleep(50)
    gc!()
  }
}

async function retainedBytes(): Promise<number> {
  await collectGarbage()
  const { heapUsed, arrayBuffers } = process.memoryUsage()
  return heapUsed + arrayBuffers
}

async function sampleAfter(count: number): Promise<Sample> {
  await runUntil(count)
  await collectGarbage()
  return {
    // Unlike process.getActiveResourcesInfo(), queryObjects() also counts unref'd sockets and timers.
    sockets: queryObjects(Socket, { format: 'count' }),
    timers: queryObjects(Timeout, { format: 'count' }),
    // Measure memory last, because the first call of queryObjects() changes the heap's size.
    bytes: await retainedBytes(),
  }
}

await runUntil(1)
const samples: Samples = {
  firstBytes: await retainedBytes(),
  afterN: await sampleAfter(workload.operations),
  after3N: await sampleAfter(3 * workload.operations),
}
process.stdout.write(`${JSON.stringify(samples)}\n`, () => process.exit())
