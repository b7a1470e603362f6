// Runs the last release's examples and documentation samples against today's tarballs. It edits them only as the
// changelog tells users to. Needs a build.
//   node test/compatibility/samples/main.ts [--languages python,go,…] [FILE…]
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { packTarballs } from '../../../scripts/packaging/tarballs.ts'
import { ROOT } from '../../../scripts/packaging/workspace.ts'
import { lastRelease } from '../releases.ts'
import { createProject } from './project.ts'
import { run } from './release-files.ts'
import { STEPS } from './steps.ts'
import { upgrade } from './upgrade.ts'

const { values, positionals } = parseArgs({
  options: { languages: { type: 'string' } },
  allowPositionals: true,
})

const folder = mkdtempSync(join(tmpdir(), 'freshread-releases-'))
const project = join(folder, lastRelease)
createProject(project, packTarballs(folder))
const upgraded = upgrade(project, STEPS, readFileSync(join(ROOT, 'CHANGELOG.md'), 'utf8'))
console.log(
  `${upgraded.length} files of ${lastRelease} need an upgrade step${upgraded.map((file) => `\n  ${file}`).join('')}`,
)

const tests = positionals.length > 0 ? positionals : ['examples/', 'test/guides/']
const commands = [
  ['tsc'],
  ['vitest', 'run', '--maxWorkers=2', '--reporter=minimal', ...tests],
  ['node', 'examples/demo/main.ts'],
  ...(values.languages ? [['examples/other-languages/run', ...values.languages.split(',')]] : []),
]
for (const command of commands) {
  const passed = run(project, command)
  console.log(`${passed ? 'passed' : 'FAILED'}: ${lastRelease}: ${command.join(' ')}`)
  if (!passed) process.exitCode = 1
}
if (process.exitCode === 1) console.error(`The project is kept in ${project}`)
else rmSync(folder, { recursive: true })
