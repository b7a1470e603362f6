// Runs the examples and documentation samples of each release, unchanged, against today's tarballs. Needs a build.
//   node test/compatibility/samples/main.ts [--recipes] [--languages python,go,…] [REVISION…]
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { packTarballs } from '../../../scripts/packaging/tarballs.ts'
import { releases } from '../releases.ts'
import { createProject, run } from './project.ts'

const { values, positionals } = parseArgs({
  options: { recipes: { type: 'boolean' }, languages: { type: 'string' } },
  allowPositionals: true,
})

const folder = mkdtempSync(join(tmpdir(), 'freshread-releases-'))
const tarballs = packTarballs(folder)
for (const release of positionals.length > 0 ? positionals : releases) {
  const project = join(folder, release)
  createProject(project, release, tarballs)
  for (const command of commandsFor(project)) {
    const passed = run(project, command)
    console.log(`${passed ? 'passed' : 'FAILED'}: ${release}: ${command.join(' ')}`)
    if (!passed) process.exitCode = 1
  }
}
if (process.exitCode === 1) console.error(`The projects are kept in ${folder}`)
else rmSync(folder, { recursive: true })

function commandsFor(project: string): string[][] {
  const [recipes, languages] = ['examples/recipes/main.ts', 'examples/other-languages/run']
  const has = (file: string): boolean => existsSync(join(project, file))
  return [
    ['tsc'],
    // Some released tests race real time and cannot be edited. An incompatibility fails every attempt.
    ['vitest', 'run', '--maxWorkers=1', '--retry=2', 'examples/', 'scripts/readme.test.ts'],
    ['node', 'examples/demo/main.ts'],
    ...(values.recipes && has(recipes) ? [['node', recipes]] : []),
    ...(values.languages && has(languages) ? [[languages, ...values.languages.split(',')]] : []),
  ]
}
