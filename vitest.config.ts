import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { configDefaults, defineConfig } from 'vitest/config'
import { SlowestFirstSequencer } from './test/setup/sequencer.ts'
import { SLOW_CASES, filesWithSlowCases } from './test/support/slow-cases.ts'
import { TEST_TIMEOUT_MS, WAIT_TIMEOUT_MS } from './test/support/time-limits.ts'

const conditions = ['@freshread/source']

/**
 * How a test file runs. The first rule that matches its path decides. Unless you name files, `pnpm test` runs the
 * `quick` project, and `pnpm test:slow` runs the others.
 */
const rules = [
  // Mocking a module or its exports, a simulated DOM and the vitest fixture need Vite's module runner.
  {
    name: 'vite',
    isolate: true,
    include: [
      '{packages,examples,test,scripts}/**/*{.vite,jsdom,happy-dom}.test.ts',
      'examples/replace-mocks/*.test.ts',
    ],
  },
  // These start programs, patch globals or measure the heap, so each file gets its own process.
  {
    name: 'isolated',
    isolate: true,
    include: [
      '{packages,test}/**/*.slow.test.ts',
      '{examples,scripts,test/support,packages/*/test}/**/*.test.ts',
      'packages/mock-server/src/{cli,explore,hosts}/**/*.test.ts',
      'packages/core/src/storage/{contract,etcd}/**/*.test.ts',
    ],
  },
  // Unit tests, the recordings and one seed of each checker. Files share a process and its imported modules.
  {
    name: 'quick',
    isolate: false,
    include: ['packages/*/src/**/*.test.ts', 'test/{conformance,consistency}/*.test.ts'],
  },
  { name: 'suites', isolate: false, include: ['test/**/*.test.ts'] },
]

// Node loads TypeScript faster than Vite's module runner, which also reads each import through a getter.
const native = { experimental: { viteModuleRunner: false, nodeLoader: false } }

const projects = rules.map((rule, index) => ({
  ...rule,
  ...(rule.name === 'vite' ? {} : native),
  exclude: [...configDefaults.exclude, ...rules.slice(0, index).flatMap(({ include }) => include)],
}))

const isQuickTier = process.argv.includes('--project=quick')
const isSlowTier = process.argv.includes('--project=!quick')

/** A run of one tier gets only its own tests from the quick files. Any other run gets whole files. */
function projectsOfRun(): typeof projects {
  if (!isQuickTier && !isSlowTier) return projects
  return projects.map((project) => {
    if (project.name !== 'quick') return project
    const divided = { ...project, setupFiles: ['./test/setup/skip-other-tier.ts'] }
    if (isQuickTier) return divided
    const include = filesWithSlowCases(import.meta.dirname, project.include)
    return { ...divided, name: SLOW_CASES, include }
  })
}

// Workers, and the programs that tests start, then compile each file once.
process.env['NODE_COMPILE_CACHE'] ??= join(import.meta.dirname, 'node_modules/.cache/node')

export default defineConfig({
  resolve: { conditions: [...conditions, 'module', 'import', 'default'] },
  ssr: {
    resolve: { conditions: [...conditions, 'module', 'node', 'import', 'default'], externalConditions: conditions },
  },
  test: {
    projects: projectsOfRun().map((test) => ({ extends: true, test })),
    sequence: { sequencer: SlowestFirstSequencer },
    setupFiles: ['./test/setup/properties.ts', './test/setup/fail-on-warnings.ts'],
    reporters: [['dot', { silent: 'passed-only' }], './test/setup/summary-reporter.ts'],
    testTimeout: TEST_TIMEOUT_MS,
    hookTimeout: TEST_TIMEOUT_MS,
    expect: { poll: { timeout: WAIT_TIMEOUT_MS } },
    // The workers already fill the cores, so the garbage collector's helper threads only add CPU time.
    execArgv: ['--expose-gc', '--single-threaded-gc'],
    maxConcurrency: 4,
    // Each worker imports and optimizes the same modules again, which is much of the quick tier's CPU time. That tier
    // therefore uses half of a larger machine. Slow tests often wait for etcd or a browser, so they get a spare worker.
    maxWorkers: isQuickTier ? Math.max(2, Math.round(availableParallelism() / 2)) : availableParallelism() + 1,
  },
})
