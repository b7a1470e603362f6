// A Stryker plugin that wraps its vitest runner, so that a mutant runs fewer tests, and the most likely ones first.
import { strykerPlugins as vitestPlugins } from '@stryker-mutator/vitest-runner'

/** A mutant that this many tests hit cannot be in a module's top-level code, which runs only once per process. */
const MANY_TESTS = 10

type Runner = Required<ReturnType<(typeof vitestPlugins)[number]['factory']>>

const createRunner = vitestPlugins[0]!.factory as (injector: unknown) => Runner

/**
 * Removes the "static" mark from mutants that many tests hit. Stryker runs every test for a static mutant, which is any
 * mutant that was hit outside a test. A test's cleanup counts as outside, so two in five would be static.
 */
async function dryRun(runner: Runner, ...args: Parameters<Runner['dryRun']>): ReturnType<Runner['dryRun']> {
  const result = await runner.dryRun(...args)
  const coverage = 'mutantCoverage' in result ? result.mutantCoverage : undefined
  if (!coverage) return result
  const tests = Object.values(coverage.perTest)
  for (const id of Object.keys(coverage.static)) {
    if (tests.filter((hits) => hits[id]).length >= MANY_TESTS) delete coverage.static[id]
  }
  return result
}

function mutantRun(runner: Runner, options: Parameters<Runner['mutantRun']>[0]): ReturnType<Runner['mutantRun']> {
  // The sequencer in vitest.config.ts, which runs in this process, reads this variable.
  process.env['FRESHREAD_MUTATED_FILE'] = options.sandboxFileName
  // Each run has new processes, so the mutant can be active while the modules load.
  return runner.mutantRun({ ...options, mutantActivation: 'static' })
}

function factory(injector: unknown): object {
  const runner = createRunner(injector)
  return {
    capabilities: () => runner.capabilities(),
    init: () => runner.init(),
    dispose: () => runner.dispose(),
    dryRun: dryRun.bind(undefined, runner),
    mutantRun: mutantRun.bind(undefined, runner),
  }
}

export const strykerPlugins: readonly object[] = [
  { kind: 'TestRunner', name: 'frugal-vitest', factory: Object.assign(factory, { inject: ['$injector'] }) },
]
