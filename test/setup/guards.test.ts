import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import type { JsonTestResults } from 'vitest/node'

test('undeclared warnings and interrupted properties fail their tests', () => {
  const folder = mkdtempSync(join(tmpdir(), 'freshread-guards-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const report = join(folder, 'report.json')
  const options = ['--config=test/setup/fixtures/vitest.config.ts', '--reporter=json', `--outputFile=${report}`]
  spawnSync(process.execPath, ['node_modules/vitest/vitest.mjs', 'run', ...options], {
    cwd: join(import.meta.dirname, '../..'),
  })

  const [file] = (JSON.parse(readFileSync(report, 'utf8')) as JsonTestResults).testResults
  const outcomes = file!.assertionResults.map(({ title, status, failureMessages }) => [
    title,
    failureMessages?.[0]?.split('\n')[0] ?? status,
  ])
  expect(Object.fromEntries(outcomes)).toEqual({
    'console.warn': 'Error: Unexpected warning: disk full',
    'console.error': 'Error: Unexpected warning: TypeError: not a function',
    'process warning': 'Error: Unexpected warning: MaxListenersExceededWarning: leak',
    teardown: 'Error: Unexpected warning: closing',
    'failure report': 'Error: failed',
    declared: 'passed',
    'declared by an earlier test': 'Error: Unexpected warning: disk full',
    'declared but missing': 'Error: Missing warning: disk full',
    spy: 'passed',
    'after a spy': 'Error: Unexpected warning: disk full',
    'interrupted property': expect.stringContaining('Property interrupted'),
    'hanging property': 'Error: Property failed after 1 tests',
    allowed: 'passed',
  })
  expect(file!.message).toContain('Unexpected warning: after the last test')
})
