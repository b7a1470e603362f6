// Packs each public package as npm would get it and checks the tarball with publint and attw, and that it brings what it
// imports, the texts of its licence and a manual without dead links, and runs nothing where it is installed; and that the
// built command works, the declarations compile and the client's installation stays small.
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { checkDeclarations } from './packaging/check-declarations.ts'
import { packageName } from './packaging/commonjs.ts'
import { deadLinks } from './packaging/dead-links.ts'
import { checkInstallSize } from './packaging/install-size.ts'
import { SBOM_FILE } from './packaging/sbom.ts'
import { packTarballs } from './packaging/tarballs.ts'
import { PUBLIC_PACKAGES } from './packaging/workspace.ts'
import { runCommand } from './run-command.ts'

const IMPORT = /^(?:import|export) (?:[^"';]* from )?"([^."][^"]*)"|\b(?:import|require)\("([^."][^"]*)"\)/gm

/** Packages that built files import though only developers have them. */
function missingDependencies(name: string): string[] {
  const root = join('packages', name)
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as Record<string, object | undefined>
  const kinds = ['dependencies', 'peerDependencies']
  const brought = new Set([`@freshread/${name}`, ...kinds.flatMap((kind) => Object.keys(manifest[kind] ?? {}))])
  const built = readdirSync(join(root, 'dist'), { recursive: true, encoding: 'utf8' })
  const imported = built
    .filter((file) => /\.[cm]js$/.test(file))
    .flatMap((file) => [...readFileSync(join(root, 'dist', file), 'utf8').matchAll(IMPORT)])
    .map(([, fixed, loaded]) => packageName((fixed ?? loaded)!))
  return [...new Set(imported)].filter((dependency) => !isBuiltin(dependency) && !brought.has(dependency))
}

const INSTALL_SCRIPTS = ['preinstall', 'install', 'postinstall', 'prepare']
/** Each package has its own copies: npm packs no others. */
const LEGAL = ['LICENSE', 'NOTICE']

/** What npm would run on people's machines, and legal texts that are not the repository's. */
function problemsOf(name: string): string[] {
  const root = join('packages', name)
  const { scripts = {} } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { scripts?: object }
  const run = INSTALL_SCRIPTS.filter((script) => Object.hasOwn(scripts, script)).map(
    (script) => `has a script ${script}`,
  )
  const differing = LEGAL.filter((file) => readFileSync(join(root, file), 'utf8') !== readFileSync(file, 'utf8'))
  return [...run, ...differing.map((file) => `has another ${file} than the repository`)]
}

/** Throws unless a tarball contains its licence texts, its SBOM and the manual's entry points. */
function checkRequiredFiles(tarball: string): void {
  const files = new Set(execFileSync('tar', ['-tzf', tarball], { encoding: 'utf8' }).split(/\r?\n/))
  for (const file of [...LEGAL, SBOM_FILE, 'README.md', 'llms.txt'])
    if (!files.has(`package/${file}`)) throw new Error(`${tarball} has no ${file}`)
}

/** Throws if a link in a tarball's Markdown or llms.txt leads to no file or heading in that tarball. */
function checkLinks(tarball: string): void {
  const unpacked = mkdtempSync(`${tarball}-`)
  execFileSync('tar', ['-xzf', tarball, '-C', unpacked])
  const dead = deadLinks(join(unpacked, 'package'))
  if (dead.length > 0) throw new Error(`${basename(tarball)} has dead links:\n${dead.join('\n')}`)
}

const CLIENT = `fetch(process.env.FRESHREAD_URL + '/api/v1/namespaces/default').then(({ ok }) => process.exit(ok ? 0 : 1))`

/** Throws unless the built command line starts a server that answers a client. */
function checkCommand(): void {
  const command = join('packages', 'mock-server', 'dist', 'cli', 'main.mjs')
  execFileSync(process.execPath, [command, 'run', '--no-in-cluster', '--', process.execPath, '-e', CLIENT], {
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
  }
  const tarballs = packTarballs(folder)
  checkInstallSize(mkdtempSync(join(folder, 'install-')), tarballs['@freshread/client']!)
  checkDeclarations(mkdtempSync(join(folder, 'project-')), tarballs)
  for (const tarball of Object.values(tarballs)) {
    checkRequiredFiles(tarball)
    checkLinks(tarball)
    runCommand('publint', [tarball, '--strict'], { stdio: 'inherit' })
    runCommand('attw', [tarball], { stdio: 'inherit' })
  }
} finally {
  rmSync(folder, { recursive: true })
}
