import { spawnSync } from 'node:child_process'
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { basename, delimiter, dirname, join } from 'node:path'

type Versions = Record<string, string>

const repository = join(import.meta.dirname, '../../..')
/** Taken from a release. Its packages' code is left out, so imports can only resolve to the tarballs. */
const SAMPLE_PATHS = ['examples', 'scripts', 'docs/*.md', 'README.md', 'packages/*/README.md']
const CONFIG_PATHS = ['package.json', 'tsconfig.base.json', 'vitest.config.ts']
const TEST_TOOLS = new Set(['@types/node', 'fast-check', 'jsdom', 'node', 'typescript', 'vitest'])

/** Runs a command with the project's programs on PATH, and returns whether it succeeded. */
export function run(project: string, [command = '', ...args]: readonly string[]): boolean {
  const PATH = [join(project, 'node_modules/.bin'), process.env['PATH']].join(delimiter)
  return spawnSync(command, args, { cwd: project, stdio: 'inherit', env: { ...process.env, PATH } }).status === 0
}

/** Creates a project with a release's samples, the library versions they were written for, and today's tarballs. */
export function createProject(project: string, release: string, tarballs: Versions): void {
  const archive = `${project}.tar`
  if (!run(repository, ['git', 'archive', '--output', archive, release, ...SAMPLE_PATHS, ...CONFIG_PATHS])) {
    throw new Error(`Cannot read release ${release} from Git. In a shallow clone, run git fetch --unshallow`)
  }
  mkdirSync(join(project, 'packages'), { recursive: true })
  // A release's recipes pack packages/* themselves. Its READMEs are extracted over today's.
  for (const [name, tarball] of Object.entries(tarballs)) {
    mustRun(project, ['tar', '-xzf', tarball])
    renameSync(join(project, 'package'), join(project, 'packages', basename(name)))
  }
  mustRun(project, ['tar', '-xf', archive])
  writeConfiguration(project, tarballs)
  mustRun(project, ['npm', 'install', '--no-audit', '--no-fund', '--prefer-offline', '--loglevel=error'])
}

function writeConfiguration(project: string, tarballs: Versions): void {
  const tools = Object.entries(dependenciesOf(project)).filter(([name]) => TEST_TOOLS.has(name))
  const dependencies = { ...Object.fromEntries(tools), ...dependenciesOf(join(project, 'examples')), ...tarballs }
  const files = {
    'package.json': JSON.stringify({ private: true, type: 'module', dependencies }),
    'tsconfig.json': JSON.stringify({
      extends: './tsconfig.base.json',
      compilerOptions: { types: ['node'], jsx: 'react-jsx' },
      include: ['examples'],
      exclude: ['examples/recipes/types'],
    }),
    // The examples in other languages start the command line by this path.
    'packages/mock-server/src/cli/main.ts': "import '../../../../node_modules/.bin/freshread'",
  }
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(project, name)), { recursive: true })
    writeFileSync(join(project, name), text)
  }
}

function dependenciesOf(folder: string): Versions {
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Record<string, Versions>
  return { ...manifest['dependencies'], ...manifest['devDependencies'] }
}

function mustRun(project: string, command: readonly string[]): void {
  if (!run(project, command)) throw new Error(`${command.join(' ')} failed in ${project}`)
}
