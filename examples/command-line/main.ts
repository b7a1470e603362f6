import { readFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { connect } from '@freshread/client/node'
import { contexts, copy, get, top } from './commands.ts'
import { deploy } from './deploy.ts'

const USAGE = `Usage: main.ts [--context NAME] [-n NAMESPACE] COMMAND
Commands: contexts | get RESOURCE | top | cp POD:PATH FILE | deploy NAME FILE [--timeout SECONDS]`

async function run(): Promise<string[][]> {
  const { values, positionals } = parseArgs({
    options: {
      context: { type: 'string' },
      namespace: { type: 'string', short: 'n' },
      timeout: { type: 'string', default: '300' },
    },
    allowPositionals: true,
  })
  const [command, first, second] = positionals
  if (command === 'contexts') return contexts()

  const { timeout, ...target } = values
  const timeoutMs = Number(timeout) * 1000
  if (!(timeoutMs > 0)) throw new Error(`--timeout must be a number of seconds above 0, got "${timeout}"`)

  // A user at a terminal wants to know at once that the cluster is down.
  const kube = connect({ ...target, defaults: '2027-01', waitForServerMs: 0, timeoutMs: 30_000 })
  try {
    if (command === 'get' && first) return await get(kube, first)
    if (command === 'top') return await top(kube)
    if (command === 'cp' && first && second) return await copy(kube, first, second)
    if (command === 'deploy' && first && second) {
      return await deploy(kube, readFileSync(second), first, { namespace: target.namespace, timeoutMs })
    }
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
