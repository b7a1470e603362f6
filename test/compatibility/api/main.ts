// Checks the built packages against the committed reports. --update rewrites the reports.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { createProgram, type Commands } from '../../../packages/mock-server/src/cli/program.ts'
import { controlRoutes } from '../../../packages/mock-server/src/control/routes/http.ts'
import { cliFlags } from './cli-flags.ts'
import { entryPoints } from './entry-points.ts'
import { apiReports } from './reports.ts'

const { values } = parseArgs({ options: { update: { type: 'boolean' } } })

const reportFolder = join(import.meta.dirname, '../reports')
const reports = apiReports(entryPoints(join(import.meta.dirname, '../../..')))
  .set('cli-flags.txt', toText(cliFlags(createProgram({} as Commands))))
  .set('control-routes.txt', toText(controlRoutes().sort()))

if (values.update) writeReports()
const problems = outdatedReports()
for (const problem of problems) console.error(problem)
if (problems.length > 0) process.exitCode = 1
else console.log(`${reports.size} reports are current.`)

function toText(lines: readonly string[]): string {
  return `${lines.join('\n')}\n`
}

function writeReports(): void {
  rmSync(reportFolder, { recursive: true, force: true })
  mkdirSync(reportFolder)
  for (const [name, text] of reports) writeFileSync(join(reportFolder, name), text)
}

function outdatedReports(): string[] {
  const committed = new Map(
    readdirSync(reportFolder).map((name) => [name, readFileSync(join(reportFolder, name), 'utf8')]),
  )
  return [...new Set([...committed.keys(), ...reports.keys()])]
    .filter((name) => committed.get(name) !== reports.get(name))
    .map((name) => `test/compatibility/reports/${name} is out of date: run pnpm generate api and review the diff`)
}
