// Usage: node scripts/run-tests.ts COMMAND [VITEST ARGUMENT]...
// Runs a vitest command on the files that the arguments name, whatever their tier, or otherwise on the quick tier.
import { spawnSync } from 'cross-spawn'
import { parseCLI } from 'vitest/node'

// Drop the `--` that npm users type. pnpm passes it on, and vitest would ignore every argument after it.
const given = process.argv.slice(2).filter((argument) => argument !== '--')
const { filter, options } = parseCLI(['vitest', ...given])
const tier = filter.length > 0 || options.project ? [] : ['--project=quick']

// Ignore Ctrl-C and wait for vitest, which also receives the signal and needs time to stop its workers.
process.on('SIGINT', () => {})

const { status, error } = spawnSync('vitest', [...given, ...tier], { stdio: 'inherit' })
if (error) throw error
process.exitCode = status ?? 1
