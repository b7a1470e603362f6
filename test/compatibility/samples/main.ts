// Runs the examples and documentation samples of each release, unchanged, against today's tarballs. Needs a build.
//   node test/compatibility/samples/main.ts [--recipes] [--languages python,go,…] [--recent | RELEASE…]
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { packTarballs } from '../../../scripts/packaging/tarballs.ts'
import { run } from '../project.ts'
import { recentReleases, releases } from '../releases.ts'
import { SAMPLE_RUNNER, exampleFingerprints, sampleFingerprints } from './fingerprints.ts'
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
/** The release in which each example and sample first passed on these tarballs, by fingerprint. */
const passedIn = new Map<string, string>()
for (const release of positionals.length > 0 ? positionals : byDefault) {
  const project = join(folder, release)
  createProject(project, release, tarballs)
  const examples = [...exampleFingerprints(project)]
  const samples = [...(await sampleFingerprints(project))]
  const newExamples = examples.filter(([, hash]) => !passedIn.has(hash)).map(([path]) => path)
  const knownSamples = samples.filter(([, hash]) => passedIn.has(hash)).map(([title]) => title)
  for (const [path, hash] of examples) {
    if (passedIn.has(hash)) console.log(`skipped: ${release}: ${path} is identical in ${passedIn.get(hash)}`)
  }
  if (knownSamples.length > 0) {
    console.log(
      `skipped: ${release}: the programs among ${knownSamples.length} of ${samples.length} samples, which have already passed`,
    )
  }
  const results = commandsFor(project, newExamples, knownSamples).map((command) => {
    // Each attempt is a new process: with --retry, a test would find the objects of its first attempt.
    const attempts = command.some((argument) => argument in RACING_TESTS) ? 3 : 1
    const passed = Array.from({ length: attempts }).some(() => run(project, command))
    console.log(`${passed ? 'passed' : 'FAILED'}: ${release}: ${command.join(' ')}`)
    return passed
  })
  if (results.includes(false)) process.exitCode = 1
  else for (const [, hash] of [...examples, ...samples]) passedIn.set(hash, passedIn.get(hash) ?? release)
}
if (process.exitCode === 1) console.error(`The projects are kept in ${folder}`)
else rmSync(folder, { recursive: true })

function commandsFor(project: string, examples: readonly string[], skippedTitles: readonly string[]): string[][] {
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
  const excluded = [racingTitles, ...skippedTitles.map((title) => `${title}$`)].join('|')
  return [
    ['tsc'],
    [...vitest, '-t', `^(?!.*(${excluded}))`, ...examples, SAMPLE_RUNNER],
    ...racingFiles.map((file) => [...vitest, '-t', racingTitles, file]),
    ...(isSelected(demo) ? [['node', demo]] : []),
    ...(values.recipes && has(recipes) ? [['node', recipes]] : []),
    ...(values.languages && has(languages) ? [[languages, ...values.languages.split(',')]] : []),
  ]
}
