import { execFileSync } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import { delimiter, join, relative } from 'node:path'
import { expect, it } from 'vitest'
import { ROOT } from '../../scripts/packaging/workspace.ts'
import { SLOW_CASES, SLOW_MARK } from '../support/slow-cases.ts'

const { scripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as { scripts: Record<string, string> }

/** The test files that a script of package.json runs, except the quick files whose slow cases it runs. */
function filesOf(script: string, ...given: string[]): string[] {
  const [program, ...args] = scripts[script]!.split(' ').map((word) => (/^(run|watch)$/.test(word) ? 'list' : word))
  const env = { ...process.env, PATH: [join(ROOT, 'node_modules/.bin'), process.env['PATH']].join(delimiter) }
  const output = execFileSync(program!, [...args, ...given, '--filesOnly', '--json'], {
    cwd: ROOT,
    env,
    encoding: 'utf8',
  })
  const listed = JSON.parse(output) as { file: string; projectName: string }[]
  return listed.filter(({ projectName }) => projectName !== SLOW_CASES).map(({ file }) => relative(ROOT, file))
}

it('`pnpm test` and `pnpm test:slow` together run each test file once', () => {
  const files = globSync('{packages,examples,test,scripts}/**/*.test.ts', { cwd: ROOT, exclude: ['**/node_modules'] })
  expect([...filesOf('test'), ...filesOf('test:slow')].sort()).toEqual(files.sort())
})

it.each(['test', 'test:watch'])('`pnpm %s FILE` runs the named files of any tier', (script) => {
  const files = [
    'packages/client/src/session/retry/budget.test.ts',
    'scripts/check/import-rules.test.ts',
    'test/setup/tiers.test.ts',
  ]
  expect(filesOf(script, ...files).sort()).toEqual(files)
})

it("`pnpm test` does not mistake an option's value for a file", () => {
  expect(filesOf('test', '-t', 'retries')).not.toContain('scripts/check/import-rules.test.ts')
})

it('`pnpm test -- FILE` runs only that file', () => {
  expect(filesOf('test', '--', 'scripts/check/import-rules.test.ts')).toEqual(['scripts/check/import-rules.test.ts'])
})

it(
  'a marked test runs only in the slow tier, and the rest of its file only in the quick tier',
  { timeout: 120_000 },
  () => {
    const passedIn = (...options: string[]): string[] => {
      const args = ['node_modules/vitest/vitest.mjs', 'run', 'common/pod-limit.test', '--reporter=tap-flat', ...options]
      const lines = execFileSync(process.execPath, args, { cwd: ROOT, encoding: 'utf8' }).split('\n')
      return lines.flatMap((line) => /^ok .* > (.*) # time=/.exec(line)?.[1] ?? [])
    }
    const { slow, quick } = Object.groupBy(passedIn(), (title) => (title.endsWith(SLOW_MARK) ? 'slow' : 'quick'))
    expect(passedIn('--project=quick')).toEqual(quick)
    expect(passedIn('--project=!quick')).toEqual(slow)
  },
)

// Without a script, pnpm runs the system's `test` command, which succeeds for any file name.
it("`pnpm test` in a workspace package runs the root's script", () => {
  const manifests = globSync('{packages/*,examples,test/conformance,test/consistency}/package.json', { cwd: ROOT })
  const testScriptOf = (file: string): unknown => JSON.parse(readFileSync(join(ROOT, file), 'utf8')).scripts?.test
  expect(manifests.filter((file) => testScriptOf(file) !== 'pnpm --workspace-root run test')).toEqual([])
})
