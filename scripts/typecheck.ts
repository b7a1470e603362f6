// Type-checks every package, and all programs at once; exits 1 when one has errors.
import { basename, resolve } from 'node:path'
import spawn from 'cross-spawn'

const projects = ['packages/core', 'packages/client', 'packages/mock-server', 'packages/page', '.']
let failed = 0
for (const project of projects) {
  // What has not changed since the last time is not checked again.
  const known = resolve('node_modules/.cache/tsc', `${basename(resolve(project))}.tsbuildinfo`)
  const options = ['--incremental', '--tsBuildInfoFile', known]
  const { status, error } = spawn.sync('tsc', ['-p', project, ...options], { stdio: 'inherit' })
  if (error) throw error
  if (status !== 0) failed++
}
process.exitCode = failed > 0 ? 1 : 0
