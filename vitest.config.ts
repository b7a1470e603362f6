import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { configDefaults, defineConfig } from 'vitest/config'
import { node20Plugin } from './test/setup/node-20-plugin.ts'
import { SlowestFirstSequencer } from './test/setup/sequencer.ts'

const conditions = ['@freshread/source']

/** Unit tests that leave no global state and do not measure the heap. They share a process and its imported modules. */
const unit = [
  'packages/client/src/**/!(abandoned-body).test.ts',
  'packages/core/src/!(storage)/**/!(memory).test.ts',
  'packages/core/src/storage/*.test.ts',
  'packages/mock-server/src/{apiserver,cluster,control,lib,server/controllers}/**/*.test.ts',
  'packages/mock-server/src/server/{load/*,loopback-client,numbers-and-keys}.test.ts',
  'packages/mock-server/src/cli/*-flags.test.ts',
  'packages/mock-server/src/hosts/node/*.test.ts',
  'packages/mock-server/src/cli/{program,progress}.test.ts',
  'packages/mock-server/src/hosts/{http,msw/match}.test.ts',
]
/** Slower tests that can share a process too. `pnpm test:unit` leaves them out. */
const shared = [
  'packages/client/test/{axios-versions,cached-reads,connections,guarantees,read-your-writes,real-server,today}.test.ts',
  'packages/mock-server/src/apiserver/endpoints/streams/kubectl.test.ts',
  'packages/mock-server/test/fuzz.test.ts',
  'examples/{demo,two-services,thundering-herd}/*.test.ts',
  'scripts/{guides,layers,sample-output,lint/*,packaging/*}.test.ts',
  'test/{compatibility,consistency}/**/*.test.ts',
  'test/conformance/*.test.ts',
  'test/conformance/{engine,oracle,versions}/**/*.test.ts',
]
/** Tests that need Vite's module runner: to mock modules or their exports, for a simulated DOM, or to test the fixture. */
const vite = [
  'packages/**/*{happy-dom,jsdom}.test.ts',
  'packages/client/test/{react,tanstack-query-5.0}.test.ts',
  'packages/client/src/integrations/connect{,-defaults}.test.ts',
  'packages/core/src/clock.test.ts',
  'packages/mock-server/src/explore/hot-loop.test.ts',
  'packages/mock-server/src/hosts/{vitest,msw/handlers-msw2}.test.ts',
  'examples/replace-mocks/*.test.ts',
]
const all = ['{packages,examples,test,scripts}/**/*.test.ts']
const except = (patterns: readonly string[]): string[] => [...configDefaults.exclude, ...patterns]

// Node loads TypeScript faster than Vite's module runner, which also reads each import through a getter. Node 20 cannot.
const native = process.features.typescript ? { experimental: { viteModuleRunner: false, nodeLoader: false } } : {}

// Workers, and the programs that tests start, then compile each file once.
process.env['NODE_COMPILE_CACHE'] ??= join(import.meta.dirname, 'node_modules/.cache/node')

export default defineConfig({
  plugins: 'groupBy' in Map ? [] : [node20Plugin],
  resolve: { conditions: [...conditions, 'module', 'import', 'default'] },
  ssr: {
    resolve: { conditions: [...conditions, 'module', 'node', 'import', 'default'], externalConditions: conditions },
  },
  test: {
    projects: [
      {
        extends: true,
        test: { name: 'unit', ...native, isolate: false, include: unit, exclude: except([...shared, ...vite]) },
      },
      { extends: true, test: { name: 'shared', ...native, isolate: false, include: shared, exclude: except(vite) } },
      {
        extends: true,
        test: { name: 'isolated', ...native, include: all, exclude: except([...unit, ...shared, ...vite]) },
      },
      { extends: true, test: { name: 'vite', include: vite } },
    ],
    sequence: { sequencer: SlowestFirstSequencer },
    setupFiles: ['./test/setup/properties.ts', './test/setup/fail-on-warnings.ts'],
    reporters: ['minimal', './scripts/summary-reporter.ts'],
    // A test that needs more has a bug: time is stepped, never slept for.
    testTimeout: 20_000,
    // The workers already fill the cores, so the garbage collector's helper threads only add CPU time.
    execArgv: ['--expose-gc', '--single-threaded-gc'],
    maxConcurrency: 4,
    // Some tests wait for an etcd or a browser: meanwhile no core is left idle.
    maxWorkers: availableParallelism() + 1,
  },
})
