// Runs Stryker on a seeded random sample of mutants, and fails if the tests detect less than 90% of them.
//   pnpm mutation [--seed 1] [--size 100] [--tests GLOB] [FILE OR FOLDER...]
// Stryker edits the sampled files in place and restores them at the end. Do not use the checkout meanwhile.
import { globSync } from 'node:fs'
import { relative } from 'node:path'
import { Stryker } from '@stryker-mutator/core'
import { readOptions } from '../../scripts/options.ts'
import { shuffledMutants, type Mutant } from './sample.ts'

const SOURCES = ['packages/client/src/{session,retry,cache,controller}', 'packages/core/src/{cacher,delegator}']
const TEST_CODE = /\.test\.ts$|test-support\.ts$/
const TARGET_PERCENT = 90

const { values, positionals } = readOptions({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: '1' },
    size: { type: 'string', default: '100' },
    tests: { type: 'string' },
  },
})
if (!/^[1-9]\d*$/.test(values.size)) throw new Error(`--size must be a positive integer: ${values.size}`)
const paths = positionals.length > 0 ? positionals : SOURCES
const files = globSync(paths.map((path) => (path.endsWith('.ts') ? path : `${path}/**/*.ts`)))
const mutants = await shuffledMutants(files.filter((file) => !TEST_CODE.test(file)).sort(), values.seed)
if (mutants.length === 0)
  throw new Error(`No source to mutate in ${paths.join(', ')}. Paths start at the repository root`)
const sample = mutants.slice(0, Number(values.size))

if (values.tests !== undefined) process.env['FRESHREAD_MUTATION_TESTS'] = values.tests
const results = await new Stryker({
  mutate: sample.map(rangeOf),
  testRunner: 'vitest',
  plugins: [import.meta.resolve('@stryker-mutator/vitest-runner')],
  vitest: { configFile: 'test/mutation/vitest.config.ts', pool: 'forks', related: false },
  // In a copy of the checkout, the workspace's links would still lead to the unchanged packages.
  inPlace: true,
  disableTypeChecks: false,
  reporters: ['progress'],
  dryRunTimeoutMinutes: 30,
  timeoutMS: 60_000,
}).runMutationTest()

// Stryker also tests the mutants nested in a sampled range. Counting them would favour large blocks.
const statuses = new Map(results.map((result) => [describe(result), result.status]))
const missed = sample.map(describe).filter((mutant) => !['Killed', 'Timeout'].includes(statuses.get(mutant) ?? ''))
for (const mutant of missed.sort()) console.log(`${statuses.get(mutant) ?? 'Not run'}: ${mutant}`)
const percent = 100 - (100 * missed.length) / sample.length
console.log(
  `Detected ${percent.toFixed(1)}% of ${sample.length} mutants, drawn from ${mutants.length} with seed ${values.seed}`,
)
if (percent < TARGET_PERCENT) process.exitCode = 1

/** The `mutate` option counts columns from 0. */
function rangeOf({ fileName, location: { start, end } }: Mutant): string {
  return `${relative('.', fileName)}:${start.line}:${start.column - 1}-${end.line}:${end.column - 1}`
}

function describe(mutant: Mutant): string {
  return `${rangeOf(mutant)} -> ${mutant.replacement.replaceAll(/\s+/g, ' ')}`
}
