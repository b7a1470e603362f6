// Runs the examples and documentation samples of each release, unchanged, against today's tarballs. Needs a build.
//   node test/compatibility/samples/main.ts [--recipes] [--languages python,go,…] [--recent | RELEASE…]
import { existsSync, globSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { packTarballs } from '../../../scripts/packaging/tarballs.ts'
import { run, treeOf } from '../project.ts'
import { recentReleases, releases } from '../releases.ts'
import { createProject } from './project.ts'

/**
 * The titles of timing-dependent released tests, by file. Only these are retried. A real incompatibility fails every
 * attempt.
 */
const RACING_TESTS = {
  // Expects a stale read within a lag of 500 ms.
  'examples/express/express.test.ts': 'shows an order that one process has taken',
  // Gives React one second to render.
  'examples/react-query/jsdom.test.ts': 'lists, adds and lists again in jsdom',
  // In release 3ce9822, this test can find the button enabled before React has disabled it.
  'examples/react-query/react-query.test.ts': 'shows a note in the list at once',
}

const { values, positionals } = parseArgs({
  options: { recent: { type: 'boolean' }, recipes: { type: 'boolean' }, languages: { type: 'string' } },
  allowPositionals: true,
})
const byDefault = values.recent ? recentReleases : releases

const folder = mkdtempSync(join(tmpdir(), 'freshread-releases-'))
const tarballs = packTarballs(folder)
/** The content hashes of the example folders that have run. Releases share many of them. */
const testedExamples = new Set<string | undefined>()
for (const release of positionals.length > 0 ? positionals : byDefault) {
  const project = join(folder, release)
  createProject(project, release, tarballs)
  for (const command of commandsFor(project, claimExamples(project, release))) {
    // Each attempt is a new process: with --retry, a test would find the objects of its first attempt.
    const attempts = command.some((argument) => argument in RACING_TESTS) ? 3 : 1
    const passed = Array.from({ length: attempts }).some(() => run(project, command))
    console.log(`${passed ? 'passed' : 'FAILED'}: ${release}: ${command.join(' ')}`)
    if (!passed) process.exitCode = 1
  }
}
if (process.exitCode === 1) console.error(`The projects are kept in ${folder}`)
else rmSync(folder, { recursive: true })

/** Returns the release's example folders whose contents have not been tested yet, and marks them as tested. */
function claimExamples(project: string, release: string): string[] {
  const examples = globSync('examples/*/', { cwd: project }).filter(
    (path) => !testedExamples.has(treeOf(release, path)),
  )
  for (const path of examples) testedExamples.add(treeOf(release, path))
  return examples.map((path) => `${path}/`)
}

function commandsFor(project: string, examples: readonly string[]): string[][] {
  const [demo, recipes, languages] = [
    'examples/demo/main.ts',
    'examples/recipes/main.ts',
    'examples/other-languages/run',
  ]
  const has = (file: string): boolean => existsSync(join(project, file))
  const isSelected = (file: string): boolean => has(file) && examples.some((path) => file.startsWith(path))
  const vitest = ['vitest', 'run', '--maxWorkers=1', '--reporter=minimal']
  const racingFiles = Object.keys(RACING_TESTS).filter(isSelected)
  const racingTitles = Object.values(RACING_TESTS).join('|')
  return [
    ['tsc'],
    [...vitest, '-t', `^(?!.*(${racingTitles}))`, ...examples, 'scripts/readme.test.ts'],
    ...racingFiles.map((file) => [...vitest, '-t', racingTitles, file]),
    ...(isSelected(demo) ? [['node', demo]] : []),
    ...(values.recipes && has(recipes) ? [['node', recipes]] : []),
    ...(values.languages && has(languages) ? [[languages, ...values.languages.split(',')]] : []),
  ]
}
