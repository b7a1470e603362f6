// One client in its own process. It reports its first response, and then the CPU time per GET of each requested batch.
import { cpuMicroseconds } from '../cpu.ts'
import type { Target } from '../target.ts'
import { nextConfigMap } from './client.ts'
import { CONTENDERS } from './contenders.ts'

const [title, target] = process.argv.slice(2) as [string, string]
const client = await CONTENDERS[title]!(JSON.parse(target) as Target)
await client.get()
process.on('message', (count: number) => void runBatch(count))
process.on('disconnect', () => process.exit())
process.send!('ready')

async function runBatch(count: number): Promise<void> {
  // Write first, because a session can treat the reads that follow a write differently.
  await client.replace(nextConfigMap())
  process.send!(await cpuMicroseconds(client.get, count))
}
