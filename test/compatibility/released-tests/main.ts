// Type-checks and runs the public-API tests of the last release against today's tarballs. Needs a build.
//   pnpm check released-tests [--differing] [VITEST ARGUMENTS, such as cache/informer -t resync]
// With --differing, test files that have not changed since the release are type-checked, but not run.
import { globSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { findBrowser } from '../../support/browser/index.ts'
import { packTarballs } from '../../../scripts/packaging/tarballs.ts'
import { ROOT } from '../../../scripts/packaging/workspace.ts'
import { run } from '../project.ts'
import { lastRelease } from '../releases.ts'
import { CONFIG_FILE, createProject } from './project.ts'
import { codeOf } from './test-code.ts'

const given = process.argv.slice(2)
const isDifferingOnly = given[0] === '--differing'
// Today's tests may already cover every selected file.
const vitestArguments = isDifferingOnly ? ['--passWithNoTests', ...given.slice(1)] : given

const folder = mkdtempSync(join(tmpdir(), 'released-'))
const tarballs = packTarballs(folder)

// Hide any real cluster's configuration from the tests. The compile cache makes each test file start faster.
const env = {
  HOME: folder,
  KUBECONFIG: join(folder, 'none'),
  KUBERNETES_SERVICE_HOST: undefined,
  KUBE_API: undefined,
  NODE_COMPILE_CACHE: join(folder, 'compile-cache'),
  // Pass on the workspace's browser, because the temporary project does not install the fallback Chromium.
  FRESHREAD_CHROMIUM: (await findBrowser())?.executablePath,
}
const currentTests = globSync('packages/*/{src,test}/**/*.test.ts', { cwd: ROOT })
const covered = new Set(isDifferingOnly ? currentTests.map((file) => codeOf(join(ROOT, file))) : [])
const project = join(folder, lastRelease)
createProject(project, tarballs, covered)
const commands = [['tsc'], ['vitest', 'run', '--config', CONFIG_FILE, ...vitestArguments]]
const failures = commands.filter((command) => !run(project, command, env)).map(([name]) => name)

if (failures.length === 0) rmSync(folder, { recursive: true })
else {
  console.error(`FAILED: ${failures.join(' and ')} of ${lastRelease}. The project is kept in ${project}`)
  console.error(`Restore the released behaviour, or see ${join(import.meta.dirname, 'expected-differences.ts')}`)
  process.exitCode = 1
}
