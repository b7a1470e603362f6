// Type-checks and runs the latest release's public-API tests against today's tarballs. Needs a build.
//   pnpm check:released-tests [VITEST ARGUMENTS, such as runtime/informer -t resync]
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { packTarballs } from '../../../scripts/packaging/tarballs.ts'
import { run } from '../project.ts'
import { createProject } from './project.ts'
import { RELEASE } from './selection.ts'

const folder = mkdtempSync(join(tmpdir(), 'freshread-released-tests-'))
const project = join(folder, RELEASE)
createProject(project, packTarballs(folder))

// The tests must not find a real cluster. The compile cache shortens the start of each file.
const env = {
  HOME: folder,
  KUBECONFIG: join(folder, 'none'),
  KUBERNETES_SERVICE_HOST: undefined,
  KUBE_API: undefined,
  NODE_COMPILE_CACHE: join(folder, 'compile-cache'),
}
const failed = [['tsc'], ['vitest', 'run', ...process.argv.slice(2)]].filter((command) => !run(project, command, env))
if (failed.length === 0) rmSync(folder, { recursive: true })
else {
  console.error(`FAILED: ${failed.map(([name]) => name).join(' and ')}. The project is kept in ${project}`)
  console.error(`Restore the behaviour of ${RELEASE}, or see ${join(import.meta.dirname, 'expected-differences.ts')}`)
  process.exitCode = 1
}
