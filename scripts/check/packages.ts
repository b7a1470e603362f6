// Packs each public package, and checks that:
// - the tarball passes publint and attw, and has the licence texts and a manual without dead links
// - the form for a registry has no dead links either, and no steps for an install from a clone
// - the package declares every dependency that it imports, and has no install script
// - the built command works, the declarations compile, and the installed client stays within its size limit
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { checkDeclarations } from '../packaging/check-declarations.ts'
import { packageName } from '../packaging/commonjs.ts'
import { deadLinks } from '../packaging/dead-links.ts'
import { checkInstallSize } from '../packaging/install-size.ts'
import { cloneSteps } from '../packaging/install-steps.ts'
import { SBOM_FILE } from '../packaging/sbom.ts'
import { stagePackage } from '../packaging/stage.ts'
import { packTarballs } from '../packaging/tarballs.ts'
import { packageDirectory, PUBLIC_PACKAGES, ROOT, STAGING_DIRECTORY } from '../packaging/workspace.ts'
import { runCommand } from '../run-command.ts'

const IMPORT = /^(?:import|export) (?:[^"';]* from )?"([^."][^"]*)"|\b(?:import|require)\("([^."][^"]*)"\)/gm

/** Returns the packages that the built files import, but that are neither dependencies nor peers. */
function missingDependencies(name: string): string[] {
  const root = join('packages', name)
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as Record<string, object | undefined>
  const kinds = ['dependencies', 'peerDependencies']
  const declared = new Set([`@freshread/${name}`, ...kinds.flatMap((kind) => Object.keys(manifest[kind] ?? {}))])
  const built = readdirSync(join(root, 'dist'), { recursive: true, encoding: 'utf8' })
  const imported = built
    .filter((file) => /\.[cm]js$/.test(file))
    .flatMap((file) => [...readFileSync(join(root, 'dist', file), 'utf8').matchAll(IMPORT)])
    .map(([, fixed, loaded]) => packageName((fixed ?? loaded)!))
  return [...new Set(imported)].filter((dependency) => !isBuiltin(dependency) && !declared.has(dependency))
}

const INSTALL_SCRIPTS = ['preinstall', 'install', 'postinstall', 'prepare']
/** Each package needs its own copy of these files, because npm packs nothing outside the package's directory. */
const LEGAL = ['LICENSE', 'NOTICE']

/** Describes each install script of a package, and each legal file that differs from the repository's copy. */
function problemsOf(name: string): string[] {
  const root = join('packages', name)
  const { scripts = {} } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { scripts?: object }
  const run = INSTALL_SCRIPTS.filter((script) => Object.hasOwn(scripts, script)).map(
    (script) => `has a script ${script}`,
  )
  const differing = LEGAL.filter((file) => readFileSync(join(root, file), 'utf8') !== readFileSync(file, 'utf8'))
  return [...run, ...differing.map((file) => `has another ${file} than the repository`)]
}

/** Throws unless a tarball contains its licence texts, its SBOM, its changelog and the manual's entry points. */
function checkRequiredFiles(tarball: string): void {
  const files = new Set(execFileSync('tar', ['-tzf', tarball], { encoding: 'utf8' }).split(/\r?\n/))
  for (const file of [...LEGAL, SBOM_FILE, 'README.md', 'CHANGELOG.md', 'llms.txt'])
    if (!files.has(`package/${file}`)) throw new Error(`${tarball} has no ${file}`)
}

/** Throws if a link in a tarball's Markdown or llms.txt leads to no file or heading in that tarball. */
function checkLinks(tarball: string): void {
  const unpacked = mkdtempSync(`${tarball}-`)
  execFileSync('tar', ['-xzf', tarball, '-C', unpacked])
  const dead = deadLinks(join(unpacked, 'package'))
  if (dead.length > 0) throw new Error(`${basename(tarball)} has dead links:\n${dead.join('\n')}`)
}

/** Throws if a package that is staged for a registry has a dead link, or mentions an install from a clone. */
function checkRegistryForm(name: string): void {
  stagePackage(ROOT, name, 'registry')
  const staged = join(packageDirectory(name), STAGING_DIRECTORY)
  const problems = [...deadLinks(staged), ...cloneSteps(staged)]
  if (problems.length === 0) return
  throw new Error(
    `@freshread/${name} would be published with these dead links or mentions of an install from a clone. ` +
      `Remove them, or move them into an install block (see RELEASING.md):\n${problems.join('\n')}`,
  )
}

const CLIENT = `fetch(process.env.FRESHREAD_URL + '/api/v1/namespaces/default').then(({ ok }) => process.exit(ok ? 0 : 1))`

/** Throws unless the built `freshread` command starts a server that responds to a request. */
function checkCommand(): void {
  const command = join('packages', 'mock-server', 'dist', 'cli', 'main.mjs')
  execFileSync(process.execPath, [command, 'run', '--', process.execPath, '-e', CLIENT], {
    stdio: 'inherit',
  })
}

checkCommand()
const folder = mkdtempSync(join(tmpdir(), 'freshread-pack-'))
try {
  for (const name of PUBLIC_PACKAGES) {
    const missing = missingDependencies(name)
    if (missing.length > 0) throw new Error(`@freshread/${name} imports what it does not bring: ${missing.join(', ')}`)
    const problems = problemsOf(name)
    if (problems.length > 0) throw new Error(`@freshread/${name} ${problems.join(', ')}`)
    checkRegistryForm(name)
  }
  const tarballs = packTarballs(folder)
  checkInstallSize(mkdtempSync(join(folder, 'install-')), tarballs['@freshread/client']!)
  checkDeclarations(mkdtempSync(join(folder, 'project-')), tarballs)
  for (const tarball of Object.values(tarballs)) {
    checkRequiredFiles(tarball)
    checkLinks(tarball)
    runCommand('publint', [tarball, '--strict'], { stdio: 'inherit' })
    runCommand('attw', [tarball, '--profile', 'node16'], { stdio: 'inherit' })
  }
} finally {
  rmSync(folder, { recursive: true })
}
