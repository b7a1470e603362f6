// Usage: pnpm check installs [PART OF A ROUTE'S NAME]...
// Installs FreshRead by each documented route into a new project and uses it there. Git routes install the last commit.
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { readOptions } from '../../../scripts/options.ts'
import { packTarballs } from '../../../scripts/packaging/tarballs.ts'
import { ROOT } from '../../../scripts/packaging/workspace.ts'
import { Project } from './project.ts'
import { routes, type Sources } from './routes.ts'

const { positionals: filters } = readOptions({ allowPositionals: true })
const selected = routes.filter(({ name }) => filters.length === 0 || filters.some((part) => name.includes(part)))
if (selected.length === 0) {
  throw new Error(`No route matches ${filters.join(', ')}. Routes:\n${routes.map(({ name }) => name).join('\n')}`)
}

const directory = mkdtempSync(join(tmpdir(), 'freshread-installs-'))
try {
  const sources: Sources = { gitUrl: `git+${pathToFileURL(ROOT)}`, tarballs: Object.values(packTarballs(directory)) }
  // Node's own directory may also contain global tools, which would hide a project's.
  const currentNode = mkdtempSync(join(directory, 'node-'))
  symlinkSync(process.execPath, join(currentNode, 'node'))
  let oldest: string | undefined
  for (const { name, oldestNode = false, verify } of selected) {
    console.log(name)
    try {
      const node = oldestNode ? (oldest ??= installOldestNode(new Project(directory, currentNode))) : currentNode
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

/** Returns a directory with only the oldest Node that the packages support. */
function installOldestNode(project: Project): string {
  project.run('npm', 'install', 'node@26.0.0')
  return join(project.directory, 'node_modules/node/bin')
}
