// Installs the tarballs into a new project for each environment, runs the same test there, and writes the results into
// the tables of README.md. Arguments select environments by name.
import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { findBrowser } from '../../support/browser/index.ts'
import { readTable } from '../../../scripts/packaging/markdown.ts'
import { packTarballs } from '../../../scripts/packaging/tarballs.ts'
import { environments, moduleModes, type Environment } from './environments.ts'

const PARTS = ['server', 'client', 'watch', 'informer'] as const
const root = join(import.meta.dirname, '../../..')
const docs = join(import.meta.dirname, 'README.md')
const browser = await findBrowser()

type Row = readonly [name: string, ...cells: string[]]

class Recipes {
  readonly #folder = mkdtempSync(join(tmpdir(), 'freshread-recipes-'))
  readonly #tarballs: Record<string, string> = {}

  pack(): void {
    for (const [name, file] of Object.entries(packTarballs(this.#folder))) this.#tarballs[name] = `file:${file}`
  }

  /** Copies a recipe into a new project and installs its dependencies. Returns the project's folder. */
  install({ recipe, versions = {}, files = [] }: Omit<Environment, 'name' | 'command'>): string {
    const folder = join(this.#folder, 'project')
    rmSync(folder, { recursive: true, force: true })
    mkdirSync(folder)
    cpSync(join(import.meta.dirname, recipe), folder, { recursive: true })
    for (const path of files) cpSync(join(root, path), join(folder, path))
    const checks = readFileSync(join(import.meta.dirname, 'checks.js'), 'utf8')
    writeFileSync(join(folder, 'checks.js'), checks)
    writeFileSync(
      join(folder, 'checks.cjs'),
      checks.replace('export async function check', 'exports.check = async function'),
    )
    const file = join(folder, 'package.json')
    const given = JSON.parse(readFileSync(file, 'utf8')) as Record<'dependencies' | 'devDependencies', object>
    const devDependencies = { ...given.devDependencies, node: '26', ...versions }
    const dependencies = { ...given.dependencies, ...this.#tarballs }
    writeFileSync(file, JSON.stringify({ ...given, devDependencies, dependencies }))
    execFileSync('npm', ['install', '--no-audit', '--no-fund', '--prefer-offline', '--loglevel=error'], {
      cwd: folder,
      stdio: ['ignore', 'ignore', 'inherit'],
    })
    return folder
  }

  /** Runs a shell command in a project, and returns its exit code and combined output. */
  run(folder: string, command: string): { code: number | null; output: string } {
    const { status, stdout, stderr } = spawnSync(command, {
      cwd: folder,
      shell: true,
      encoding: 'utf8',
      timeout: 120_000,
      env: {
        ...process.env,
        NO_COLOR: '1',
        PATH: [join(folder, 'node_modules/.bin'), process.env['PATH']].join(delimiter),
        CHROMIUM: browser?.executablePath,
        CHROMIUM_ARGS: browser?.args.join('\n'),
      },
    })
    return { code: status, output: stdout + stderr }
  }

  remove(): void {
    rmSync(this.#folder, { recursive: true, force: true })
  }
}

/**
 * Parses the test's output into table cells: 'works', or 'unsupported' with a reason. Returns undefined if it failed.
 */
function cellsOf(code: number | null, output: string): string[] | undefined {
  const [, result] = /RECIPE (\{.*\})/.exec(output) ?? []
  if (result !== undefined && code === 0) {
    const parts = JSON.parse(result) as Record<string, string>
    return PARTS.map((part) => (parts[part] === 'works' ? 'works' : `unsupported: ${reason(parts[part]!)}`))
  }
  return undefined
}

/** Shortens an error message to its first sentence, without the leading function name. */
function reason(message: string): string {
  if (message.includes('is an ES module')) return 'ESM only'
  return message.split(/[.;] /)[0]!.replace(/^setupKubeServer /, '')
}

/** Writes rows into the README's table that is marked with `title`. They replace rows with the same name. */
function write(title: string, header: Row, rows: readonly Row[], order: readonly string[]): void {
  const text = readFileSync(docs, 'utf8')
  const [begin, end] = [`<!-- ${title}: written by test/environments/recipes/main.ts -->\n`, '\n<!-- end -->']
  const from = text.indexOf(begin) + begin.length
  const to = text.indexOf(end, from)
  const known = new Map(readTable(text.slice(from, to), [header[0]]).map(([name, ...cells]) => [name, cells]))
  for (const [name, ...cells] of rows) known.set(name, cells)
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`
  const table = [
    line(header),
    `|${'---|'.repeat(header.length)}`,
    ...order.flatMap((name) => (known.has(name) ? [line([name, ...known.get(name)!])] : [])),
  ]
  writeFileSync(docs, text.slice(0, from) + table.join('\n') + text.slice(to))
}

const wanted = process.argv.slice(2)
const isWanted = (name: string): boolean => wanted.length === 0 || wanted.some((part) => name.includes(part))
const recipes = new Recipes()
let failed = false
try {
  recipes.pack()
  for (const environment of environments.filter(({ name }) => isWanted(name))) {
    const { name, command } = environment
    const { code, output } = recipes.run(recipes.install(environment), command)
    const cells = cellsOf(code, output)
    console.log(`${name}: ${cells?.join(' | ') ?? `FAILS\n${output}`}`)
    failed ||= cells === undefined
    write(
      'environments',
      ['environment', 'in-process server', 'client', 'watch', 'Informer'],
      [[name, ...(cells ?? PARTS.map(() => 'fails'))]],
      environments.map((each) => each.name),
    )
  }
  if (isWanted('TypeScript')) {
    const folder = recipes.install({ recipe: 'types' })
    cpSync(join(folder, 'program.ts'), join(folder, 'program.mts'))
    const rows: Row[] = []
    for (const [mode, flags] of Object.entries(moduleModes)) {
      const { code, output } = recipes.run(folder, `tsc --noEmit --strict --skipLibCheck --target es2022 ${flags}`)
      console.log(`TypeScript, ${mode}: ${code === 0 ? 'works' : `FAILS\n${output}`}`)
      failed ||= code !== 0
      rows.push([mode, code === 0 ? 'works' : 'fails'])
    }
    write('types', ['module resolution', 'types'], rows, Object.keys(moduleModes))
  }
} finally {
  recipes.remove()
}
process.exitCode = failed ? 1 : 0
