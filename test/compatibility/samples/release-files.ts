// Temporary projects that combine files of a release with today's tarballs.
import { spawnSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { lastRelease, lastReleaseCommit } from '../releases.ts'

export type Versions = Record<string, string>

const repository = join(import.meta.dirname, '../../..')
const TEST_TOOLS = new Set(['@types/node', 'fast-check', 'happy-dom', 'jsdom', 'typescript', 'vitest'])

/** Runs a command with the project's programs on PATH, and returns whether it succeeded. */
export function run(project: string, [command = '', ...args]: readonly string[], env: NodeJS.ProcessEnv = {}): boolean {
  const PATH = [join(project, 'node_modules/.bin'), process.env['PATH']].join(delimiter)
  const variables = { ...process.env, PATH, ...env }
  return spawnSync(command, args, { cwd: project, stdio: 'inherit', env: variables }).status === 0
}

export function mustRun(project: string, command: readonly string[]): void {
  if (!run(project, command)) throw new Error(`${command.join(' ')} failed in ${project}`)
}

/** Copies paths of the last release from the Git history. */
export function extractRelease(project: string, paths: readonly string[]): void {
  const archive = `${project}.tar`
  mkdirSync(project, { recursive: true })
  if (!run(repository, ['git', 'archive', '--output', archive, lastReleaseCommit, ...paths])) {
    throw new Error(`Cannot read release ${lastRelease} from Git. In a shallow clone, run git fetch --unshallow`)
  }
  mustRun(project, ['tar', '-xf', archive])
}

/** Replaces the release's package.json with one for its test tools and `packages`, and installs them. */
export function install(project: string, packages: Versions): void {
  const tools = Object.entries(dependenciesOf(project)).filter(([name]) => TEST_TOOLS.has(name))
  const dependencies = { ...Object.fromEntries(tools), ...packages }
  writeFiles(project, {
    'package.json': JSON.stringify({ private: true, type: 'module', dependencies }),
    // pnpm links the files from its store, which is much faster than npm. As with npm, every package is importable.
    // Paths stay short, because a released test expects a whole stack trace within a 2,048-byte termination message.
    'pnpm-workspace.yaml': 'shamefullyHoist: true\nignoreScripts: true\nvirtualStoreDirMaxLength: 34\n',
  })
  mustRun(project, ['pnpm', 'install', '--no-frozen-lockfile', '--prefer-offline', '--loglevel=error'])
}

export function dependenciesOf(folder: string): Versions {
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Record<string, Versions>
  return { ...manifest['dependencies'], ...manifest['devDependencies'] }
}

export function writeFiles(project: string, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(project, name)), { recursive: true })
    writeFileSync(join(project, name), text)
  }
}
