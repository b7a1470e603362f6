// Usage: pnpm check behaviour [--release RELEASE] [--to RELEASE] [--verbose] [PATTERN]
// Runs the same operations under the same failures on two sets of tarballs, and compares the outcomes.
//   --release  the earlier build, such as v0.4.0 or a commit's hash (default: the base, see ../base.ts)
//   --to       the later build (default: today's)
//   --verbose  lists every case of each difference
//   PATTERN    a regular expression for the names of cases, such as 'followLogs; defaults; 408'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readOptions } from '../../../scripts/options.ts'
import { packTarballs } from '../../../scripts/packaging/tarballs.ts'
import { ROOT } from '../../../scripts/packaging/workspace.ts'
import { caseName } from '../../consistency/operations/recording/observation.ts'
import { findBase } from '../base.ts'
import { lastRelease } from '../releases.ts'
import { observe, tarballsOf } from './builds.ts'
import { compare, judge, misfiled } from './compare.ts'
import { PERMITTED_DIFFERENCES } from './permitted-differences.ts'
import { differencesPermittedIn } from './released-differences.ts'
import { report, summarize } from './report.ts'

const { values, positionals } = readOptions({
  options: { release: { type: 'string' }, to: { type: 'string' }, verbose: { type: 'boolean' } },
  allowPositionals: true,
})
const base = findBase()
const { release = base, to, verbose } = values
const pattern = new RegExp(positionals.join('|'))

const folder = mkdtempSync(join(tmpdir(), 'freshread-behaviour-'))
const isBaseComparison = release === base && !to
// If the base is an older release, today's packages are the last release's, and have the differences that it had.
const inherited =
  isBaseComparison && base !== lastRelease ? await differencesPermittedIn(lastRelease, join(folder, 'last')) : []
const earlier = await tarballsOf(release, join(folder, 'earlier-source'))
const later = to ? await tarballsOf(to, join(folder, 'later-source')) : packTarballs(folder)
const runs = [
  observe(join(folder, 'earlier'), earlier, pattern.source),
  observe(join(folder, 'later'), later, pattern.source),
] as const
// Wait for both runs even if one fails, so that no child process is left running.
await Promise.allSettled(runs)
const { compared, skipped, differences } = compare(...(await Promise.all(runs)))

// Filter by the pattern again. Cases without a failure always run, because failures are injected at their requests.
const count = compared.filter((each) => pattern.test(caseName(each))).length
const selected = differences.filter((each) => pattern.test(caseName(each.case)))
const { unexplained, unused } = judge(selected, isBaseComparison ? PERMITTED_DIFFERENCES : [], inherited)
const upgradePage = readFileSync(join(ROOT, 'docs/reference/upgrading.md'), 'utf8')
const problems = [...report(unexplained, verbose), ...misfiled(PERMITTED_DIFFERENCES, upgradePage)]
if (positionals.length === 0) problems.push(...unused.map((name) => `Permitted, but no longer found: ${name}`))
if (count === 0) problems.push(`No case matches ${pattern}. A name looks like "${caseName(compared[0]!)}"`)

for (const problem of problems) console.log(`${problem}\n`)
for (const [settings, cases] of Map.groupBy(skipped, (each) => each.settings)) {
  console.log(
    `Skipped with ${settings}, because ${release} cannot run them: ${summarize(cases.map((each) => each.operation))}`,
  )
}
console.log(
  `${release} -> ${to ?? 'today'}: ${count} cases, ${selected.length} differences, ${unexplained.length} not permitted`,
)
if (problems.length === 0) rmSync(folder, { recursive: true })
else {
  console.error(`The projects and their observations.jsonl are kept in ${folder}`)
  console.error(`Restore the released behaviour, or update ${join(import.meta.dirname, 'permitted-differences.ts')}`)
  process.exitCode = 1
}
