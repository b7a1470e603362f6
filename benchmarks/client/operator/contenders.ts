import { execFileSync } from 'node:child_process'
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
  return {
    FreshRead: [process.execPath, isIndexed ? source : bundle, String(concurrency), ...flags],
    'controller-runtime': [binary, `-concurrency=${concurrency}`, ...flags],
    'controller-runtime, consistent': [binary, `-concurrency=${concurrency}`, '-consistent', ...flags],
  }
}
