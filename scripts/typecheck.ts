// Type-checks each package, the root project, and the packages against Node 20's APIs.
// Exits with 1 if any of them has errors.
import { basename, resolve } from 'node:path'
import spawn from 'cross-spawn'

const onNode20 = ['client', 'mock-server'].map((name) => `scripts/packaging/node-20-types/tsconfig.${name}.json`)
const projects = ['packages/core', 'packages/client', 'packages/mock-server', 'packages/page', '.', ...onNode20]
let failed = 0
for (const project of projects) {
  // Keep the build info, so that the next run skips unchanged files.
  const buildInfo = resolve('node_modules/.cache/tsc', `${basename(resolve(project))}.tsbuildinfo`)
  const options = ['--incremental', '--tsBuildInfoFile', buildInfo]
  const { status, error } = spawn.sync('tsc', ['-p', project, ...options], { stdio: 'inherit' })
  if (error) throw error
  if (status !== 0) failed++
}
process.exitCode = failed > 0 ? 1 : 0
