import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { writeFiles } from '../project.ts'
import { exampleFingerprints, sampleFingerprints } from './fingerprints.ts'

const parserOf = (code: string) => `export const samplesOf = (page) => [{ page, line: 1, code: '${code}' }]`

async function fingerprintsWith(changes: Record<string, string>) {
  const project = mkdtempSync(join(tmpdir(), 'freshread-'))
  onTestFinished(() => rmSync(project, { recursive: true }))
  writeFiles(project, {
    'README.md': '',
    'examples/a/a.test.ts': "import '../../test/helper.ts'\nread('../../README.md')",
    'test/helper.ts': "import './indirect.ts'",
    'vitest.config.ts': "export default { setupFiles: ['./test/setup.ts'] }",
    'scripts/samples.ts': parserOf('run()'),
    ...changes,
  })
  return {
    example: exampleFingerprints(project).get('examples/a/'),
    sample: (await sampleFingerprints(project)).get('run: README.md, line 1'),
  }
}

test.each([
  ['examples/a/data/.env', 'changed', ['example']],
  ['test/indirect.ts', 'changed()', ['example']],
  ['README.md', 'changed', ['example']],
  ['scripts/samples.ts', parserOf('changed()'), ['sample']],
  ['scripts/readme.test.ts', 'changed()', ['sample']],
  ['test/setup.ts', 'changed()', ['example', 'sample']],
  ['pnpm-lock.yaml', 'changed', ['example', 'sample']],
  ['examples/b/b.test.ts', 'changed()', []],
  ['test/helper.ts', "import './indirect.ts' // A comment", []],
])('a change to %s affects only the fingerprints that depend on it', async (file, text, expected) => {
  const before = await fingerprintsWith({})
  const after = await fingerprintsWith({ [file]: text })
  expect((['example', 'sample'] as const).filter((key) => before[key] !== after[key])).toEqual(expected)
})
