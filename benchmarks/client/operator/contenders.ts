import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { buildSync } from 'esbuild'

/** A program and its arguments. */
export type Command = readonly [string, ...string[]]

/**
 * - `named`: each child has a fixed name, and the TypeScript is bundled, as in the operator guide.
 * - `indexed`: each child is created with `generateName` and found by its owner, and Node runs the TypeScript unbundled.
 */
export const PATTERNS = ['named', 'indexed'] as const
export type Pattern = (typeof PATTERNS)[number]

const GUIDE_DEPLOYMENT = new URL('../../../examples/controller/deployment.yaml', import.meta.url)

/** Reads the flags from the operator guide's Deployment, so that the benchmark measures what the guide deploys. */
function guideNodeFlags(): string[] {
  const flags = /name: NODE_OPTIONS, value: (--.+?) }/.exec(readFileSync(GUIDE_DEPLOYMENT, 'utf8'))?.[1]
  if (!flags) throw new Error(`Found no NODE_OPTIONS in ${GUIDE_DEPLOYMENT.pathname}`)
  return flags.split(' ')
}

/** Builds the operators into `folder`, and returns their commands by title. */
export function buildContenders(folder: string, pattern: Pattern, concurrency: number): Record<string, Command> {
  // Both patterns use the built client, not its source.
  const source = join(import.meta.dirname, 'operator.ts')
  const bundle = join(folder, 'operator.mjs')
  const isIndexed = pattern === 'indexed'
  if (!isIndexed) buildSync({ entryPoints: [source], bundle: true, platform: 'node', format: 'esm', outfile: bundle })

  const binary = join(folder, 'operator')
  execFileSync('go', ['build', '-o', binary, '.'], { cwd: join(import.meta.dirname, 'go'), stdio: 'inherit' })

  const flags = isIndexed ? ['--indexed'] : []
  const script = [isIndexed ? source : bundle, String(concurrency), ...flags]
  return {
    FreshRead: [process.execPath, ...script],
    'FreshRead, heap limits': [process.execPath, ...guideNodeFlags(), ...script],
    'controller-runtime': [binary, `-concurrency=${concurrency}`, ...flags],
    'controller-runtime, consistent': [binary, `-concurrency=${concurrency}`, '-consistent', ...flags],
  }
}
