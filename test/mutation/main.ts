// Runs Stryker on a seeded random sample of mutants, and fails if the tests detect less than 90% of them.
//   pnpm suite mutation [--seed 1] [--size 100] [--concurrency 1] [--tests GLOB] [--changed COMMIT] [FILE OR FOLDER...]
// --changed keeps only the files that differ from that commit.
// Stryker edits the sampled files in place and restores them at the end. Do not use the checkout meanwhile.
import { execFileSync } from 'node:child_process'
import { globSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { Stryker } from '@stryker-mutator/core'
import { readOptions } from '../../scripts/options.ts'
import { describeMutant, rangeOf, shuffledMutants, type Mutant } from './sample.ts'

// A pattern with braces would hide a folder that has moved.
const SOURCES = [
  ...['session', 'failures', 'lib', 'cache', 'workloads', 'controller', 'node', 'api', 'adapters'].map(
    (folder) => `packages/client/src/${folder}`,
  ),
  'packages/core/src/cacher',
  'packages/core/src/delegator',
]
const TEST_CODE = /\.test\.ts$|test-support\.ts$/
const TARGET_PERCENT = 90

const { values, positionals } = readOptions({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: '1' },
    size: { type: 'string', default: '100' },
    concurrency: { type: 'string', default: '1' },
    tests: { type: 'string' },
    changed: { type: 'string' },
  },
})
for (const name of ['size', 'concurrency'] as const) {
  if (!/^[1-9]\d*$/.test(values[name])) throw new Error(`--${name} must be a positive integer: ${values[name]}`)
}
const paths = positionals.length > 0 ? positionals : SOURCES
const sources = [...new Set(paths.flatMap(sourcesAt))].sort()
const selected = values.changed === undefined ? sources : changedSince(values.changed, sources)
const mutants = await shuffledMutants(selected, values.seed)
if (mutants.length === 0 && values.changed !== undefined) {
  console.log(`No source to mutate has changed since ${values.changed}`)
  process.exit()
}
if (mutants.length === 0) throw new Error(`No source to mutate in ${paths.join(', ')}`)
const sample = mutants.slice(0, Number(values.size))

function sourcesAt(path: string): string[] {
  const found = globSync(path.endsWith('.ts') ? path : `${path}/**/*.ts`).filter((file) => !TEST_CODE.test(file))
  if (found.length === 0) throw new Error(`No source matches ${path}. Paths start at the repository root`)
  return found
}

function changedSince(commit: string, candidates: readonly string[]): string[] {
  const names = execFileSync('git', ['diff', '--name-only', '-z', commit, '--'], { encoding: 'utf8' })
  const changed = new Set(names.split('\0').map((name) => resolve(name)))
  return candidates.filter((file) => changed.has(resolve(file)))
}

// Use an empty home folder, so that a mutant of connect() that ignores a test's kubeconfig cannot find a real cluster.
const home = mkdtempSync(join(tmpdir(), 'freshread-mutation-'))
process.once('exit', () => rmSync(home, { recursive: true }))
Object.assign(process.env, { HOME: home, USERPROFILE: home, HOMEPATH: '', KUBECONFIG: '', KUBERNETES_SERVICE_HOST: '' })

if (values.tests !== undefined) process.env['FRESHREAD_MUTATION_TESTS'] = values.tests
process.env['FRESHREAD_MUTATION_SAMPLE'] = sample.map(describeMutant).join('\n')
const results = await new Stryker({
  mutate: sample.map(rangeOf),
  testRunner: 'frugal-vitest',
  plugins: ['@stryker-mutator/vitest-runner', './frugal-runner.ts', './skip-unsampled.ts'].map((name) =>
    import.meta.resolve(name),
  ),
  checkers: ['skip-unsampled'],
  concurrency: Number(values.concurrency),
  vitest: { configFile: 'test/mutation/vitest.config.ts', pool: 'forks', related: false },
  // Mutate in place, because the workspace links in a copy would still point to the unmutated packages.
  inPlace: true,
  disableTypeChecks: false,
  reporters: ['progress'],
  dryRunTimeoutMinutes: 30,
  timeoutMS: 60_000,
}).runMutationTest()

const resultOf = new Map(results.map((result) => [describeMutant(result), result]))

/**
 * Whether the tests detected a mutant. A Timeout counts only if Stryker reports an endless loop as its reason, because
 * a busy machine causes timeouts too. A RuntimeError counts if a test file threw while loading.
 */
function isDetected(mutant: Mutant): boolean {
  const { status, statusReason } = resultOf.get(describeMutant(mutant)) ?? {}
  if (status === 'RuntimeError') return /\.test\.ts: /.test(statusReason ?? '')
  return status === 'Killed' || (status === 'Timeout' && Boolean(statusReason))
}

// Print each result's reason, which shows whether the mutant or a busy machine caused the failure.
const lines = sample.map(describeMutant).map((mutant) => {
  const { status = 'Not run', statusReason = '' } = resultOf.get(mutant) ?? {}
  return `${status}: ${mutant}${statusReason.replace(/^(.{1,120}).*(\n.*)*/, '\n    $1')}`
})
console.log(lines.sort().join('\n'))
for (const [name, part] of Map.groupBy(sample, ({ fileName }) => fileName.split('/src/')[0])) {
  console.log(`${name}: ${part.filter(isDetected).length} of ${part.length}`)
}
const percent = (100 * sample.filter(isDetected).length) / sample.length
console.log(
  `Detected ${percent.toFixed(1)}% of ${sample.length} mutants, drawn from ${mutants.length} with seed ${values.seed}`,
)
if (percent < TARGET_PERCENT) process.exitCode = 1
