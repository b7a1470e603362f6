// Compiles every entry point's declarations with the oldest supported TypeScript and the repository's own, for the
// oldest supported target (see docs/guides/install.md). `skipLibCheck` stays off, as it would hide all errors.
import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { runCommand } from '../run-command.ts'
import { writeRootDist } from './root-dist.ts'
import { packageDirectory, PUBLIC_PACKAGES, readManifest, ROOT } from './workspace.ts'

const OLDEST = '5.4.2'
const REPOSITORY = readManifest(join(ROOT, 'node_modules/typescript')).version!
/** Node 26's types need a later compiler than {@link OLDEST}. */
const NODE_TYPES = '@types/node@20.19.43'

const FLAGS = '--noEmit --strict --noImplicitOverride --skipDefaultLibCheck --target es2020 --module nodenext'
/** A `typeRoots` that does not exist keeps older compilers from loading @types/node by default. */
const WITHOUT_NODE = '--lib es2020,dom --typeRoots none'

const ENTRY_POINTS = Object.keys(readManifest(ROOT).exports)
  .filter((subpath) => !subpath.endsWith('.json'))
  .map((subpath) => subpath.slice('./'.length))
/** Entry points whose declarations import an optional peer. */
const IMPORTS_PEER = /\/(client-node|opentelemetry|tanstack-query|msw|browser|vitest|playwright)$/
const STANDALONE = ENTRY_POINTS.filter((entry) => !IMPORTS_PEER.test(entry))

/**
 * Source that fails to compile if our declarations load a newer library with `/// <reference lib>`, which would affect
 * the user's whole program. For example, with `es2022.error` this class would need `override`.
 */
const NO_LATER_LIBRARY = `
export class Failure extends Error { cause?: Error }
// @ts-expect-error
''.replaceAll`

interface Program {
  readonly entries: readonly string[]
  readonly flags: string
  readonly source?: string
  /** Matches the errors that our declarations cannot prevent. */
  readonly ignored?: RegExp
}

const PROGRAMS = {
  browser: {
    // Exclude `core/etcd`, because gRPC's declarations load Node's types.
    entries: STANDALONE.filter((entry) => entry !== 'core/etcd'),
    flags: WITHOUT_NODE,
    source: `${NO_LATER_LIBRARY}\n// @ts-expect-error\nprocess`,
  },
  node: { entries: STANDALONE, flags: '--lib es2020 --types node', source: '// @ts-expect-error\ndocument' },
  peers: {
    entries: ENTRY_POINTS.filter((entry) => IMPORTS_PEER.test(entry)),
    flags: '--types node',
    // Ignore errors in the peers' declarations, which need newer compilers. Keep syntax errors (TS1…), because they
    // stop the type check.
    ignored: /^[^(]*node_modules\/\.pnpm\/.*: error TS(?!1\d{3}:)/,
  },
} satisfies Record<string, Program>

type Run = readonly [
  version: string,
  scope: '@freshread' | 'freshread',
  program: keyof typeof PROGRAMS,
  extension: 'mts' | 'cts',
]

/**
 * The combinations to compile, because trying all would take minutes. The runs alternate between module formats and
 * between the scoped and root packages, whose declarations differ only in their import specifiers.
 */
const RUNS: readonly Run[] = [
  [OLDEST, '@freshread', 'browser', 'mts'],
  [OLDEST, '@freshread', 'node', 'cts'],
  [OLDEST, '@freshread', 'peers', 'mts'],
  [REPOSITORY, '@freshread', 'browser', 'cts'],
  [REPOSITORY, '@freshread', 'node', 'mts'],
  [REPOSITORY, '@freshread', 'peers', 'cts'],
  [REPOSITORY, 'freshread', 'browser', 'mts'],
  [REPOSITORY, 'freshread', 'node', 'cts'],
  [REPOSITORY, 'freshread', 'peers', 'mts'],
]

/**
 * Throws unless the declarations compile as ES modules and as CommonJS, from the tarballs and from the root package.
 *
 * @param project an empty directory outside the checkout
 * @param tarballs the path of each tarball by package name
 */
export function checkDeclarations(project: string, tarballs: Readonly<Record<string, string>>): void {
  install(project, tarballs)
  const errors = RUNS.flatMap((run) => compile(project, run))
  if (errors.length > 0) throw new Error(`The declarations do not compile:\n${errors.join('\n')}`)
}

function install(project: string, tarballs: Readonly<Record<string, string>>): void {
  const modules = join(project, 'node_modules')
  writeFileSync(join(project, 'package.json'), '{}')
  runCommand('npm', [
    'install',
    '--prefix',
    project,
    '--no-audit',
    NODE_TYPES,
    `typescript-${OLDEST}@npm:typescript@${OLDEST}`,
  ])
  link(join(ROOT, 'node_modules/typescript'), join(modules, `typescript-${REPOSITORY}`))

  for (const [name, tarball] of Object.entries(tarballs)) {
    mkdirSync(join(modules, name), { recursive: true })
    execFileSync('tar', ['-xzf', tarball, '-C', join(modules, name), '--strip-components=1'])
  }
  writeRootDist(join(modules, 'freshread/dist'))
  cpSync(join(ROOT, 'package.json'), join(modules, 'freshread/package.json'))

  // Link the dependencies instead of installing them. That is faster, and uses the lockfile's versions.
  for (const directory of PUBLIC_PACKAGES.map(packageDirectory)) {
    const { dependencies, peerDependencies } = readManifest(directory)
    for (const name of Object.keys({ ...dependencies, ...peerDependencies })) {
      if (!existsSync(join(modules, name))) link(join(directory, 'node_modules', name), join(modules, name))
    }
  }
}

function link(target: string, path: string): void {
  mkdirSync(dirname(path), { recursive: true })
  symlinkSync(realpathSync(target), path, 'junction')
}

/** Returns the compiler's errors. */
function compile(project: string, [version, scope, program, extension]: Run): string[] {
  const { entries, flags, source = '', ignored }: Program = PROGRAMS[program]
  const file = `${program}.${extension}`
  const imports = entries.map((entry, index) => `export * as entry${index} from '${scope}/${entry}'`)
  writeFileSync(join(project, file), [...imports, source].join('\n'))
  const args = `node_modules/typescript-${version}/bin/tsc ${FLAGS} ${flags} ${file}`.split(' ')
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: project, encoding: 'utf8' })
  // Split the output into errors. An indented line continues the previous error.
  const errors = stdout.split(/\n(?! )/).filter((error) => error !== '')
  if (status !== 0 && errors.length === 0) throw new Error(`TypeScript ${version} failed on ${file}:\n${stderr}`)
  return errors.filter((error) => !ignored?.test(error)).map((error) => `TypeScript ${version}, ${file}: ${error}`)
}
