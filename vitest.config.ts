import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { configDefaults, defineConfig } from 'vitest/config'
import { SlowestFirstSequencer } from './test/setup/sequencer.ts'

const conditions = ['@freshread/source']

/** Tests that leave nothing behind in their process and do not look at its heap: they share it, with all they import. */
const together = [
  'packages/client/src/**/*.test.ts',
  'packages/core/src/!(storage)/**/!(memory).test.ts',
  'packages/core/src/storage/*.test.ts',
  'packages/mock-server/src/{apiserver,cluster,control,lib,server/controllers}/**/*.test.ts',
  'packages/mock-server/src/server/{load/*,loopback-client,numbers-and-keys}.test.ts',
  'packages/mock-server/src/cli/*-flags.test.ts',
  'packages/mock-server/src/hosts/node/*.test.ts',
  'packages/client/test/{axios-versions,guarantees,read-your-writes,real-server,today}.test.ts',
  'packages/mock-server/src/cli/{program,progress}.test.ts',
  'packages/mock-server/src/hosts/msw/match.test.ts',
  'examples/{two-services,thundering-herd}/*.test.ts',
  'scripts/{layers,lint/*,packaging/*}.test.ts',
  'test/{compatibility,conformance/oracle,conformance/engine}/**/*.test.ts',
  'test/conformance/!(conformance).test.ts',
]
/** Long, CPU-bound tests. Node runs them faster than Vite's module runner, which reads each import through a getter. */
const native = ['test/consistency/**/*.test.ts', 'test/conformance/{conformance,versions/*}.test.ts']
const all = ['{packages,examples,test,scripts}/**/*.test.ts']

// Workers, and the programs that tests start, then compile each file once.
process.env['NODE_COMPILE_CACHE'] ??= join(import.meta.dirname, 'node_modules/.cache/node')

export default defineConfig({
  resolve: { conditions: [...conditions, 'module', 'import', 'default'] },
  ssr: {
    resolve: { conditions: [...conditions, 'module', 'node', 'import', 'default'], externalConditions: conditions },
  },
  test: {
    projects: [
      {
        extends: true,
        test: {
          name: 'native',
          isolate: false,
          include: native,
          experimental: { viteModuleRunner: false, nodeLoader: false },
        },
      },
      { extends: true, test: { name: 'together', isolate: false, include: together } },
      {
        extends: true,
        test: { name: 'apart', include: all, exclude: [...configDefaults.exclude, ...together, ...native] },
      },
    ],
    sequence: { sequencer: SlowestFirstSequencer },
    setupFiles: ['./test/setup/properties.ts', './test/setup/fail-on-warnings.ts'],
    reporters: ['default', './scripts/summary-reporter.ts'],
    // A test that needs more has a bug: time is stepped, never slept for.
    testTimeout: 20_000,
    execArgv: ['--expose-gc'],
    maxConcurrency: 4,
    // Some tests wait for an etcd or a browser: meanwhile no core is left idle.
    maxWorkers: availableParallelism() + 1,
  },
})
