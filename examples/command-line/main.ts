import { readFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { connect } from '@freshread/client/node'
import { contexts, copy, get, top } from './commands.ts'
import { deploy } from './deploy.ts'

const USAGE = `Usage: main.ts [--context NAME] [-n NAMESPACE] COMMAND
Commands: contexts | get RESOURCE | top | cp POD:PATH FILE | deploy NAME FILE [--timeout SECONDS]`

const ARGUMENT_COUNTS = new Map(Object.entries({ contexts: 0, get: 1, top: 0, cp: 2, deploy: 2 }))

async function run(): Promise<string[][]> {
  const { values, positionals } = parseArgs({
    options: {
      context: { type: 'string' },
      namespace: { type: 'string', short: 'n' },
      timeout: { type: 'string', default: '300' },
    },
    allowPositionals: true,
  })
  const [command = '', ...given] = positionals
  const [first, second] = given
  // `deploy shop k8s/*.yaml` would otherwise apply the first file, and prune the objects of the others.
  const extra = given[ARGUMENT_COUNTS.get(command) ?? Infinity]
  if (extra !== undefined) throw new Error(`Unexpected argument "${extra}"\n${USAGE}`)
  // An unset shell variable must not select the default cluster or namespace.
  for (const [flag, value] of Object.entries(values)) if (value === '') throw new Error(`--${flag} must not be empty`)
  if (command === 'contexts') return contexts()

  const { timeout, ...target } = values
  const timeoutMs = Number(timeout) * 1000
  if (!(timeoutMs > 0)) throw new Error(`--timeout must be a number of seconds above 0, got "${timeout}"`)

  // A user at a terminal wants to know at once that the cluster is down.
  const kube = connect({ ...target, waitForServerMs: 0, timeoutMs: 30_000 })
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
  // A cell can hold other people's text, whose control characters could forge rows or drive the terminal.
  for (const row of await run()) console.log(row.map((cell) => cell.replaceAll(/\p{Cc}/gu, ' ')).join('\t'))
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 1
}
