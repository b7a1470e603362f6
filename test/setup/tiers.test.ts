import { execFileSync } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { expect, it } from 'vitest'
import { ROOT } from '../../scripts/packaging/workspace.ts'

const { scripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as { scripts: Record<string, string> }

/** The test files that a script of package.json runs. */
function filesOf(script: string): string[] {
  const options = scripts[script]!.split(' ').slice('vitest run'.split(' ').length)
  const command = ['node_modules/vitest/vitest.mjs', 'list', '--filesOnly', ...options, '--json']
  const listed = JSON.parse(execFileSync(process.execPath, command, { cwd: ROOT, encoding: 'utf8' })) as {
    file: string
  }[]
  return listed.map(({ file }) => relative(ROOT, file))
}

it('`pnpm test` and `pnpm test:slow` together run each test file once', () => {
  const files = globSync('{packages,examples,test,scripts}/**/*.test.ts', { cwd: ROOT, exclude: ['**/node_modules'] })
  expect([...filesOf('test'), ...filesOf('test:slow')].sort()).toEqual(files.sort())
})
