import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { buildSync } from 'esbuild'

/** A program and its arguments. */
export type Command = readonly [string, ...string[]]

/** Builds the operators into `folder`, and returns their commands by title. */
export function buildContenders(folder: string, concurrency: number): Record<string, Command> {
  // As the operator guide does. This bundles the built client, not its source.
  const bundle = join(folder, 'operator.mjs')
  const entryPoints = [join(import.meta.dirname, 'operator.ts')]
  buildSync({ entryPoints, bundle: true, platform: 'node', format: 'esm', outfile: bundle })

  const binary = join(folder, 'operator')
  execFileSync('go', ['build', '-o', binary, '.'], { cwd: join(import.meta.dirname, 'go'), stdio: 'inherit' })

  return {
    FreshRead: [process.execPath, bundle, String(concurrency)],
    'controller-runtime': [binary, `-concurrency=${concurrency}`],
    'controller-runtime, consistent': [binary, `-concurrency=${concurrency}`, '-consistent'],
  }
}
