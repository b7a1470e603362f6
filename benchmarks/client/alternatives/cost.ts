import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempDisposableSync } from 'node:fs'
import { join } from 'node:path'
import { buildSync } from 'esbuild'
import { formatQuartiles } from '../../statistics.ts'
import type { Target } from '../target.ts'
import { CONTENDERS } from './contenders.ts'

const WARM_UP_ROUNDS = 10
const ROUNDS = 15
const BATCH_SIZE = 300

/** Each client's start-up time and CPU time per GET. The clients take turns, so they run under the same load. */
export async function measureCosts(target: Target): Promise<object[]> {
  // Compile into node_modules, so that the program can resolve the benchmarks' dependencies.
  using folder = mkdtempDisposableSync(join(import.meta.dirname, '../../node_modules/.alternatives-'))
  const program = compileChild(folder.path)
  // Without this process's --conditions, a child loads the built client.
  const start = (title: string): ChildProcess => fork(program, [title, JSON.stringify(target)], { execArgv: [] })

  const startUpMs = await inTurns(async (title) => {
    const startedAt = performance.now()
    const child = start(title)
    await nextMessage(child)
    const elapsedMs = performance.now() - startedAt
    child.disconnect()
    await once(child, 'exit')
    return elapsedMs
  })

  using stack = new DisposableStack()
  const children = new Map(Object.keys(CONTENDERS).map((title) => [title, stack.use(start(title))]))
  await Promise.all([...children.values()].map(nextMessage))
  const cpuMs = await inTurns(async (title) => {
    const child = children.get(title)!
    child.send(BATCH_SIZE)
    return Number(await nextMessage(child)) / 1000
  })

  return Object.keys(CONTENDERS).map((client) => ({
    client,
    'start-up, ms': formatQuartiles(startUpMs.get(client)!, 0),
    'CPU per GET, ms': formatQuartiles(cpuMs.get(client)!, 2),
  }))
}

/** Compiles child.ts, because stripping its types would add to the start-up time. The libraries stay unbundled. */
function compileChild(outdir: string): string {
  buildSync({
    entryPoints: [join(import.meta.dirname, 'child.ts')],
    bundle: true,
    splitting: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    outExtension: { '.js': '.mjs' },
    outdir,
  })
  return join(outdir, 'child.mjs')
}

async function inTurns(measure: (title: string) => Promise<number>): Promise<Map<string, number[]>> {
  const results = new Map<string, number[]>(Object.keys(CONTENDERS).map((title) => [title, []]))
  for (let round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
    for (const [title, values] of results) {
      const value = await measure(title)
      if (round >= 0) values.push(value)
    }
  }
  return results
}

function nextMessage(child: ChildProcess): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const fail = (code: number | null): void => reject(new Error(`A client exited with code ${code}`))
    child.once('exit', fail).once('message', (message) => {
      child.off('exit', fail)
      resolve(message)
    })
  })
}
