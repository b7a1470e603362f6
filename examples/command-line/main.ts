import { parseArgs } from 'node:util'
import { connect } from '@freshread/client/node'
import { contexts, copy, get, top } from './commands.ts'

const USAGE = 'Usage: main.ts [--context NAME] [-n NAMESPACE] contexts | get RESOURCE | top | cp POD:PATH FILE'

async function run(): Promise<string[][]> {
  const { values, positionals } = parseArgs({
    options: { context: { type: 'string' }, namespace: { type: 'string', short: 'n' } },
    allowPositionals: true,
  })
  const [command, first, second] = positionals
  if (command === 'contexts') return contexts()

  const kube = connect({ ...values, timeoutMs: 30_000 })
  try {
    if (command === 'get' && first) return await get(kube, first)
    if (command === 'top') return await top(kube)
    if (command === 'cp' && first && second) return await copy(kube, first, second)
    throw new Error(USAGE)
  } finally {
    await kube.close()
  }
}

try {
  for (const row of await run()) console.log(row.join('\t'))
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 1
}
