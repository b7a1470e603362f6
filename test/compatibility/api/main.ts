// Checks the built packages against the committed reports and against every release.
// --update rewrites the reports; a released name that is missing fails either way.
// --release NAME creates a new release's folder, and records today's names and built-in types as released, if the checks pass.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { createProgram, type Commands } from '../../../packages/mock-server/src/cli/program.ts'
import { controlRoutes } from '../../../packages/mock-server/src/control/routes/http.ts'
import { RELEASED_MODEL, compatibleModel, printModel } from '../../../scripts/built-in-released.ts'
import { commitOf, releaseFile, releases } from '../releases.ts'
import { cliFlags } from './cli-flags.ts'
import { entryPoints } from './entry-points.ts'
import { apiReports } from './reports.ts'
import { Surface } from './surface.ts'

const { values } = parseArgs({ options: { update: { type: 'boolean' }, release: { type: 'string' } } })
if (values.release !== undefined) checkNewRelease(values.release)

const reportFolder = join(import.meta.dirname, '../reports')
/** The union of all releases' names, flags and routes. */
const namesFolder = join(import.meta.dirname, '../released-names')
const entries = entryPoints(join(import.meta.dirname, '../../..'))
const surface = new Surface(entries)
const snapshots = new Map([
  ['cli-flags.txt', cliFlags(createProgram({} as Commands))],
  ['control-routes.txt', controlRoutes().sort()],
])
const reports = apiReports(entries)
for (const [name, lines] of snapshots) reports.set(name, toText(lines))

if (values.update) writeReports()
const problems = [...outdatedReports(), ...removedNames()]
for (const problem of problems) console.error(problem)
if (problems.length > 0) {
  process.exitCode = 1
} else {
  if (values.release !== undefined) recordRelease(values.release)
  console.log(`${reports.size} reports are current, and every name of ${releases.join(', ')} still exists.`)
}

function toText(lines: readonly string[]): string {
  return `${lines.join('\n')}\n`
}

function writeReports(): void {
  rmSync(reportFolder, { recursive: true, force: true })
  mkdirSync(reportFolder)
  for (const [name, text] of reports) writeFileSync(join(reportFolder, name), text)
}

function releasedNames(file: string): string[] {
  return readFileSync(join(namesFolder, file), 'utf8').trimEnd().split(/\r?\n/)
}

/** Throws if the release has no commit, or is already recorded. */
function checkNewRelease(release: string): void {
  commitOf(release)
  const folder = releaseFile(release, '.')
  if (!existsSync(folder)) return
  throw new Error(
    `Release ${release} is already recorded. Pass the new release's name, or delete ${folder} to repeat a recording that you have not committed`,
  )
}

function recordRelease(release: string): void {
  mkdirSync(releaseFile(release, '.'))
  writeFileSync(RELEASED_MODEL, printModel(compatibleModel()))
  for (const [file, lines] of new Map([['api.txt', surface.paths()], ...snapshots])) {
    const union = new Set([...releasedNames(file), ...lines])
    writeFileSync(join(namesFolder, file), toText([...union].sort()))
  }
}

function outdatedReports(): string[] {
  const committed = new Map(
    readdirSync(reportFolder).map((name) => [name, readFileSync(join(reportFolder, name), 'utf8')]),
  )
  return [...new Set([...committed.keys(), ...reports.keys()])]
    .filter((name) => committed.get(name) !== reports.get(name))
    .map((name) => `test/compatibility/reports/${name} is out of date: run pnpm generate api and review the diff`)
}

function removedNames(): string[] {
  const removed = releasedNames('api.txt').filter((path) => !surface.has(path))
  for (const [file, lines] of snapshots) removed.push(...releasedNames(file).filter((line) => !lines.includes(line)))
  return removed.map((name) => `A released name is missing, restore it as a deprecated alias: ${name}`)
}
