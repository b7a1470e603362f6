import { execFileSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { externalTool } from '../../test/support/external-tool.ts'

const promtool = externalTool('promtool')

it.skipIf(!promtool)('the alerts pass their promtool tests', () => {
  const options = { cwd: import.meta.dirname, encoding: 'utf8' } as const
  expect(execFileSync(promtool!, ['test', 'rules', 'rules.test.yaml'], options)).toContain('SUCCESS')
})
