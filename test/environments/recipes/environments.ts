/** A test runner or runtime, and the command that runs the test in it. */
export interface Environment {
  /** The row's name in the table of README.md. */
  readonly name: string
  /** The name of the recipe's folder, which is next to this file. */
  readonly recipe: string
  /** The shell command to run in the project, with node_modules/.bin on PATH. */
  readonly command: string
  /** Package versions that override those in the recipe's package.json. */
  readonly versions?: Readonly<Record<string, string>>
  /** Files of this repository to copy into the project, at the same relative paths. */
  readonly files?: readonly string[]
}

const FIXTURE_SUITE = [
  'packages/mock-server/src/hosts/vitest.vite.test.ts',
  'packages/mock-server/test/stand-in.ts',
  'packages/mock-server/test/stand-in-server.js',
]

const JEST_ESM = 'node --experimental-vm-modules node_modules/jest/bin/jest.js'

export const environments: readonly Environment[] = [
  ...['4.1', '5'].map((vitest) => ({
    name: `vitest ${vitest}, node`,
    recipe: 'vitest',
    command: 'vitest run node.test hosts/vitest.vite.test',
    versions: { vitest },
    files: FIXTURE_SUITE,
  })),
  { name: 'vitest, jsdom', recipe: 'vitest', command: 'vitest run jsdom' },
  { name: 'vitest, jsdom 24', recipe: 'vitest', command: 'vitest run jsdom', versions: { jsdom: '24' } },
  { name: 'vitest 4.1, jsdom', recipe: 'vitest', command: 'vitest run jsdom', versions: { vitest: '4.1' } },
  { name: 'vitest, happy-dom', recipe: 'vitest', command: 'vitest run happy-dom' },
  { name: 'vitest, browser mode', recipe: 'vitest-browser', command: 'vitest run' },
  { name: 'Playwright', recipe: 'playwright', command: 'playwright test' },
  { name: 'Playwright, components', recipe: 'playwright-components', command: 'playwright test' },
  { name: 'Storybook', recipe: 'storybook', command: 'msw init public --no-save && vitest run' },
  { name: 'jest 30, ES modules', recipe: 'jest-esm', command: JEST_ESM },
  { name: 'jest 29, ES modules', recipe: 'jest-esm', command: JEST_ESM, versions: { jest: '29' } },
  { name: 'jest 30, CommonJS', recipe: 'jest-commonjs', command: 'jest' },
  { name: 'jest 30, CommonJS with vm modules', recipe: 'jest-commonjs', command: JEST_ESM },
  { name: 'jest 30, jest-fixed-jsdom', recipe: 'jest-dom', command: 'jest --env=jest-fixed-jsdom' },
  {
    name: 'jest 30, happy-dom',
    recipe: 'jest-dom',
    command: 'jest --env=@happy-dom/jest-environment',
    // In 21.1.2, the environment's own teardown logs a warning, for which Jest fails the run.
    versions: { '@happy-dom/jest-environment': '21.0.4', 'happy-dom': '21.0.4' },
  },
  { name: 'node:test', recipe: 'node-test', command: 'node --test freshread.test.js' },
  { name: 'node:test, CommonJS', recipe: 'node-test', command: 'node --test commonjs.test.cjs' },
  { name: 'Node 26.0', recipe: 'node-test', command: 'node --test', versions: { node: '26.0' } },
  { name: 'mocha', recipe: 'mocha', command: 'mocha freshread.test.js' },
  { name: 'Bun', recipe: 'bun', command: 'bun test' },
  { name: 'Deno', recipe: 'deno', command: 'deno test --allow-all --no-check' },
  { name: 'a program, on a port', recipe: 'program', command: 'node --test' },
  { name: 'React on the server', recipe: 'server-rendering', command: 'node --test' },
  { name: 'msw 3, your own set-up', recipe: 'msw-set-up', command: 'node --test' },
  { name: 'msw 2.15', recipe: 'msw-2', command: 'node --test', versions: { msw: '2.15' } },
  { name: 'axios 1', recipe: 'axios', command: 'node --test' },
  { name: 'axios 1.7', recipe: 'axios', command: 'node --test', versions: { axios: '~1.7.0' } },
]

/** The `tsc` arguments for each module resolution mode. */
export const moduleModes: Readonly<Record<string, string>> = {
  'node16, CommonJS': '--module node16 program.ts',
  'node16, ES modules': '--module node16 program.mts',
  'nodenext, CommonJS': '--module nodenext program.ts',
  'nodenext, ES modules': '--module nodenext program.mts',
  bundler: '--module esnext --moduleResolution bundler program.ts',
}
