// Usage: pnpm check installs [PART OF A ROUTE'S NAME]...
// Installs FreshRead by each documented route into a new project and uses it there. Git routes install the last commit.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { readOptions } from '../../../scripts/options.ts'
import { packTarballs } from '../../../scripts/packaging/tarballs.ts'
import { ROOT } from '../../../scripts/packaging/workspace.ts'
import { Project } from './project.ts'
import { routes, type Sources } from './routes.ts'

const currentNode = dirname(process.execPath)

/** Returns the directory of the executable. */
function installNode20(parent: string): string {
  const project = new Project(parent, currentNode)
  project.run('npm', 'install', 'node@20.19')
  return join(project.directory, 'node_modules/.bin')
}

const { positionals: filters } = readOptions({ allowPositionals: true })
const selected = routes.filter(({ name }) => filters.length === 0 || filters.some((part) => name.includes(part)))
if (selected.length === 0) {
  throw new Error(`No route matches ${filters.join(', ')}. Routes:\n${routes.map(({ name }) => name).join('\n')}`)
}

const directory = mkdtempSync(join(tmpdir(), 'freshread-installs-'))
try {
  const sources: Sources = { gitUrl: `git+${pathToFileURL(ROOT)}`, tarballs: Object.values(packTarballs(directory)) }
  let node20: string | undefined
  for (const { name, oldestNode = false, verify } of selected) {
    console.log(name)
    const node = oldestNode ? (node20 ??= installNode20(directory)) : currentNode
    try {
      await verify(new Project(directory, node), sources)
      console.log('  ok')
    } catch (error) {
      console.error(`  FAILED: ${(error as Error).message}`)
      process.exitCode = 1
    }
  }
} finally {
  rmSync(directory, { recursive: true, force: true })
}
