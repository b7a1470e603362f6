// Checks that explore() passes correct programs. Exits with 1 if it fails one, or prints an unexpected warning.
//   pnpm suite correct-programs [NAME...] [--seeds 3] [--from 1] [--limit 500]
//   pnpm suite correct-programs NAME --from 2 --seeds 1 --only '3 crash'     replays one schedule
//   pnpm suite correct-programs [NAME...] --real     runs the programs and their checks on a real kube-apiserver
import { format } from 'node:util'
import type { SessionOptions } from '@freshread/client'
import { explore } from '@freshread/mock-server/explore'
import { readOptions } from '../../../scripts/options.ts'
import { RealServer } from '../../support/real-server/real-server.ts'
import type { Program } from './program.ts'
import { clientNode } from './programs/client-node.ts'
import { controllers } from './programs/controllers.ts'
import { kubeClientPrograms } from './programs/kube-client.ts'
import { operators } from './programs/operators.ts'
import { polling } from './programs/polling.ts'
import { randomValues } from './programs/random-values.ts'
import { rawWatches } from './programs/raw-watches.ts'
import { unknownResults } from './programs/unknown-results.ts'
import { runOnRealServer } from './real-run.ts'

const { values, positionals } = readOptions({
  allowPositionals: true,
  options: {
    seeds: { type: 'string', default: '3' },
    from: { type: 'string', default: '1' },
    limit: { type: 'string' },
    only: { type: 'string' },
    real: { type: 'boolean' },
  },
})

function positiveInteger(flag: 'seeds' | 'from' | 'limit'): number {
  const text = values[flag] ?? ''
  if (!/^[1-9]\d*$/.test(text)) throw new TypeError(`--${flag} must be a positive integer; got '${text}'`)
  return Number(text)
}

const seeds = Array.from({ length: positiveInteger('seeds') }, (_, index) => positiveInteger('from') + index)
const schedules = {
  ...(values.limit !== undefined && { limit: positiveInteger('limit') }),
  ...(values.only !== undefined && { only: values.only }),
}

const all = [
  rawWatches,
  polling,
  randomValues,
  clientNode,
  kubeClientPrograms,
  controllers,
  operators,
  unknownResults,
].flat()
const names = all.map(({ name }) => name)
const unknown = positionals.find((name) => !names.includes(name))
if (unknown !== undefined) throw new TypeError(`Unknown program '${unknown}'; use one of ${names.join(', ')}`)

const warnings: string[] = []
console.warn = console.error = (...args: unknown[]): void => void warnings.push(format(...args))

function cpuSeconds(since?: NodeJS.CpuUsage): string {
  const { user, system } = process.cpuUsage(since)
  return ((user + system) / 1e6).toFixed(1)
}

const results: boolean[] = []

/** Prints the summary that `work` returns, or its error, and any warnings. */
async function check(title: string, allowedWarning: RegExp | undefined, work: () => Promise<string>): Promise<void> {
  const start = process.cpuUsage()
  const problems: string[] = []
  const summary = await work().catch((error: unknown) => void problems.push(String(error)))
  const printed = warnings.splice(0)
  problems.push(...printed.filter((text) => !allowedWarning?.test(text)).map((text) => `Unexpected warning: ${text}`))
  results.push(problems.length === 0)
  const passed = `passed: ${summary}${printed.length > 0 ? ', with an allowed warning' : ''}`
  const verdict = problems.length === 0 ? passed : `FAILED\n${problems.join('\n')}\n`
  console.log(`${title.padEnd(38)} ${cpuSeconds(start).padStart(5)} s  ${verdict}`)
}

/** Each program gets the next of these with each seed. Programs start at different ones, so one seed covers them all. */
const SESSIONS: readonly SessionOptions[] = [{}, { fallback: 'unpin', plainReads: 'after-write' }, {}]

async function checkWithExplore({ name, allowedWarning, faults, run, ...program }: Program): Promise<void> {
  for (const seed of seeds) {
    const options = SESSIONS[(names.indexOf(name) + seed) % SESSIONS.length]!
    await check(`${name} seed ${seed}`, allowedWarning, async () => {
      const result = await explore({
        ...program,
        run: ({ fetch, signal }) => run({ fetch, signal, options }),
        schedules: { ...schedules, ...(faults && { faults }), seed },
      })
      return `${result.schedules} schedules${result.complete ? ', complete' : ''}`
    })
  }
}

/** Each program gets an empty server. */
async function checkOnRealServer(program: Program): Promise<void> {
  const server = new RealServer()
  // The server is detached, so Ctrl-C does not reach it.
  const interrupt = (): void => void server.stop().finally(() => process.exit(130))
  process.once('SIGINT', interrupt)
  try {
    await server.start()
    await check(program.name, undefined, async () => `${await runOnRealServer(program, server.base)} writes`)
  } finally {
    await server.stop()
    process.off('SIGINT', interrupt)
  }
}

for (const program of all.filter(({ name }) => positionals.length === 0 || positionals.includes(name))) {
  await (values.real ? checkOnRealServer(program) : checkWithExplore(program))
}
console.log(`${results.filter(Boolean).length} of ${results.length} passed in ${cpuSeconds()} CPU seconds`)
if (results.includes(false)) process.exitCode = 1
