// Type-checks and runs the public-API tests of the releases against today's tarballs. Needs a build.
//   pnpm check released-tests [--release NAME] [VITEST ARGUMENTS, such as cache/informer -t resync]
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { findBrowser } from '../../../scripts/browser/index.ts'
import { packTarballs } from '../../../scripts/packaging/tarballs.ts'
import { run } from '../project.ts'
import { CONFIG_FILE, createProject } from './project.ts'
import { selections } from './selection.ts'

const given = process.argv.slice(2)
const isOneRelease = given[0] === '--release'
const vitestArguments = given.slice(isOneRelease ? 2 : 0)
const selected = selections.filter(({ release }) => !isOneRelease || release === given[1])
if (selected.length === 0) {
  const names = selections.map(({ release }) => release).join(', ')
  throw new Error(`--release must be one of ${names}; got ${given[1] ?? 'nothing'}`)
}

const folder = mkdtempSync(join(tmpdir(), 'released-'))
const tarballs = packTarballs(folder)

// The tests must not find a real cluster. The compile cache shortens the start of each file.
const env = {
  HOME: folder,
  KUBECONFIG: join(folder, 'none'),
  KUBERNETES_SERVICE_HOST: undefined,
  KUBE_API: undefined,
  NODE_COMPILE_CACHE: join(folder, 'compile-cache'),
  // The projects do not install the browser that the workspace uses on a machine without one.
  FRESHREAD_CHROMIUM: (await findBrowser())?.executablePath,
}
const covered = new Set<string>()
const failures: string[] = []
for (const [index, selection] of selected.entries()) {
  const project = join(folder, selection.release)
  createProject(project, selection, tarballs, covered)
  // A filter may select only files that a later release has already run.
  const allowNone = index > 0 && vitestArguments.length > 0 ? ['--passWithNoTests'] : []
  for (const command of [['tsc'], ['vitest', 'run', '--config', CONFIG_FILE, ...allowNone, ...vitestArguments]]) {
    if (!run(project, command, env)) failures.push(`${command[0]} of ${selection.release}`)
  }
}

if (failures.length === 0) rmSync(folder, { recursive: true })
else {
  console.error(`FAILED: ${failures.join(', ')}. The projects are kept in ${folder}`)
  console.error(`Restore the released behaviour, or see ${join(import.meta.dirname, 'expected-differences.ts')}`)
  process.exitCode = 1
}
