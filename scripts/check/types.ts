// Type-checks each package and the root project. Exits with 1 if any of them has errors.
import { basename, resolve } from 'node:path'
import { spawnSync } from 'cross-spawn'

const projects = ['packages/core', 'packages/client', 'packages/mock-server', 'packages/page', '.']
let failed = 0
for (const project of projects) {
  // Keep the build info, so that the next run skips unchanged files.
  const buildInfo = resolve('node_modules/.cache/tsc', `${basename(resolve(project))}.tsbuildinfo`)
  const options = ['--incremental', '--tsBuildInfoFile', buildInfo]
  const { status, error } = spawnSync('tsc', ['-p', project, ...options], { stdio: 'inherit' })
  if (error) throw error
  if (status !== 0) failed++
}
process.exitCode = failed > 0 ? 1 : 0
