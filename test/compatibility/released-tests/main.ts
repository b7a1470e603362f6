// Type-checks and runs the public-API tests of the releases against today's tarballs. Needs a build.
//   pnpm check released-tests [--differing | --release NAME] [VITEST ARGUMENTS, such as cache/informer -t resync]
// --differing checks only the newest release. Test files that have not changed since that release are type-checked,
// but not run.
import { globSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { findBrowser } from '../../support/browser/index.ts'
import { packTarballs } from '../../../scripts/packaging/tarballs.ts'
import { ROOT } from '../../../scripts/packaging/workspace.ts'
import { run } from '../project.ts'
import { CONFIG_FILE, createProject } from './project.ts'
import { selections } from './selection.ts'
import { codeOf } from './test-code.ts'

const given = process.argv.slice(2)
const isOneRelease = given[0] === '--release'
const isDifferingOnly = given[0] === '--differing'
const vitestArguments = given.slice(isOneRelease ? 2 : Number(isDifferingOnly))
const selected = isDifferingOnly
  ? selections.slice(0, 1)
  : selections.filter(({ release }) => !isOneRelease || release === given[1])
if (selected.length === 0) {
  const names = selections.map(({ release }) => release).join(', ')
  throw new Error(`--release must be one of ${names}; got ${given[1] ?? 'nothing'}`)
}

const folder = mkdtempSync(join(tmpdir(), 'released-'))
const tarballs = packTarballs(folder)

// Hide any real cluster's configuration from the tests. The compile cache makes each test file start faster.
const env = {
  HOME: folder,
  KUBECONFIG: join(folder, 'none'),
  KUBERNETES_SERVICE_HOST: undefined,
  KUBE_API: undefined,
  NODE_COMPILE_CACHE: join(folder, 'compile-cache'),
  // Pass on the workspace's browser, because the temporary projects do not install the fallback Chromium.
  FRESHREAD_CHROMIUM: (await findBrowser())?.executablePath,
}
const currentTests = globSync('packages/*/{src,test}/**/*.test.ts', { cwd: ROOT })
const covered = new Set(isDifferingOnly ? currentTests.map((file) => codeOf(join(ROOT, file))) : [])
const failures: string[] = []
for (const [index, selection] of selected.entries()) {
  const project = join(folder, selection.release)
  createProject(project, selection, tarballs, covered)
  // Allow a run without tests, because today's tests or a later release's may already cover every selected file.
  const allowNone = isDifferingOnly || (index > 0 && vitestArguments.length > 0) ? ['--passWithNoTests'] : []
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
