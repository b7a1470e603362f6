// Runs the examples and documentation samples of each release, unchanged, against today's tarballs. Needs a build.
//   node test/compatibility/samples/main.ts [--recipes] [--languages python,go,…] [REVISION…]
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { packTarballs } from '../../../scripts/packaging/tarballs.ts'
import { run } from '../project.ts'
import { releases } from '../releases.ts'
import { createProject } from './project.ts'

/** Released tests that race real time, by file. Only these are retried; an incompatibility fails every attempt. */
const RACING_TESTS = {
  // Expects a stale read within a lag of 500 ms.
  'examples/express/express.test.ts': 'shows an order that one process has taken',
  // Gives React one second to render.
  'examples/react-query/jsdom.test.ts': 'lists, adds and lists again in jsdom',
  // In 3ce9822, it can find the button enabled before React has disabled it.
  'examples/react-query/react-query.test.ts': 'shows a note in the list at once',
}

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
    // Each attempt is a new process: with --retry, a test would find the objects of its first attempt.
    const attempts = command.some((argument) => argument in RACING_TESTS) ? 3 : 1
    const passed = Array.from({ length: attempts }).some(() => run(project, command))
    console.log(`${passed ? 'passed' : 'FAILED'}: ${release}: ${command.join(' ')}`)
    if (!passed) process.exitCode = 1
  }
}
if (process.exitCode === 1) console.error(`The projects are kept in ${folder}`)
else rmSync(folder, { recursive: true })

function commandsFor(project: string): string[][] {
  const [recipes, languages] = ['examples/recipes/main.ts', 'examples/other-languages/run']
  const has = (file: string): boolean => existsSync(join(project, file))
  const vitest = ['vitest', 'run', '--maxWorkers=1']
  const racingFiles = Object.keys(RACING_TESTS).filter(has)
  const racingTitles = Object.values(RACING_TESTS).join('|')
  return [
    ['tsc'],
    [...vitest, '-t', `^(?!.*(${racingTitles}))`, 'examples/', 'scripts/readme.test.ts'],
    ...racingFiles.map((file) => [...vitest, '-t', racingTitles, file]),
    ['node', 'examples/demo/main.ts'],
    ...(values.recipes && has(recipes) ? [['node', recipes]] : []),
    ...(values.languages && has(languages) ? [[languages, ...values.languages.split(',')]] : []),
  ]
}
