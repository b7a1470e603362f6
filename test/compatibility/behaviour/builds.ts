// Builds a release, and records the behaviour of a set of tarballs.
import { execFile } from 'node:child_process'
import { cpSync, existsSync, readFileSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { PUBLIC_PACKAGES, ROOT } from '../../../scripts/packaging/workspace.ts'
import { type Observation, caseName } from '../../consistency/operations/recording/observation.ts'
import { type Versions, dependenciesOf, extractRelease, install, writeFiles } from '../project.ts'
import { commitOf } from '../releases.ts'

const HARNESS = 'test/consistency/operations'
/** The real-time limit of a run, in case the tested code loops without advancing the fake clock. */
const TIME_LIMIT_MS = 20 * 60_000

const execute = promisify(execFile)

/** Builds a release in `checkout` with its own scripts and lockfile, unless an earlier run has done so. */
export async function tarballsOf(release: string, checkout: string): Promise<Versions> {
  const cache = join(ROOT, 'node_modules/.cache/releases', commitOf(release))
  if (!existsSync(cache)) {
    console.log(`Building ${release}`)
    extractRelease(checkout, release, [])
    const options = { cwd: checkout, maxBuffer: Infinity }
    await execute('pnpm', ['install', '--frozen-lockfile', '--prefer-offline'], options)
    await execute('pnpm', ['tarballs', `${cache}.partial`], options)
    renameSync(`${cache}.partial`, cache)
  }
  return Object.fromEntries(PUBLIC_PACKAGES.map((name) => [`@freshread/${name}`, join(cache, `freshread-${name}.tgz`)]))
}

/** Runs today's harness in a new project with the tarballs. */
export async function observe(project: string, tarballs: Versions, pattern: string): Promise<Observation[]> {
  writeFiles(project, { 'package.json': '{}', 'observations.jsonl': '' })
  for (const path of [
    HARNESS,
    'packages/client/test/support/stubs/fake-websocket.ts',
    'test/conformance/recorded-throttling.json',
  ]) {
    cpSync(join(ROOT, path), join(project, path), { recursive: true })
  }
  install(project, { ...dependenciesOf(join(ROOT, 'test/consistency')), ...tarballs })
  const file = join(project, 'observations.jsonl')
  const read = (): Observation[] =>
    readFileSync(file, 'utf8')
      .split('\n')
      .slice(0, -1)
      .map((line) => JSON.parse(line) as Observation)
  const command = ['--single-threaded-gc', `${HARNESS}/recording/main.ts`, file, pattern]
  try {
    await execute(process.execPath, command, {
      cwd: project,
      timeout: TIME_LIMIT_MS,
      killSignal: 'SIGKILL',
      maxBuffer: Infinity,
    })
  } catch (cause) {
    const last = read().at(-1)
    throw new Error(`The run in ${project} crashed or hung${last ? ` after "${caseName(last)}"` : ''}`, { cause })
  }
  return read()
}
