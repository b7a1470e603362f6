// Usage: pnpm check audit [OPTIONS OF pnpm audit]
// Inlined packages are devDependencies, which `pnpm audit --prod` skips. This audits the whole lockfile instead, and fails
// for the advisories that affect a production dependency or a package in a tarball's SBOM.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { spawnSync } from 'cross-spawn'
import { describeShipped, type Advisory } from '../packaging/advisories.ts'
import { SBOM_FILE, type Sbom } from '../packaging/sbom.ts'
import { packageDirectory, PUBLIC_PACKAGES, ROOT } from '../packaging/workspace.ts'

const sboms = PUBLIC_PACKAGES.map(
  (name) => JSON.parse(readFileSync(join(packageDirectory(name), SBOM_FILE), 'utf8')) as Sbom,
)
const problems = describeShipped(fetchAdvisories(), sboms)
for (const problem of problems) console.error(problem)
if (problems.length > 0) process.exitCode = 1
else {
  const inlined = new Set(sboms.flatMap(({ components }) => components.map(({ purl }) => purl)))
  console.log(`No known vulnerabilities in the production dependencies or the ${inlined.size} inlined packages`)
}

function fetchAdvisories(): Advisory[] {
  // The exit code is 1 for any advisory, so only the output shows whether the audit ran.
  const { stdout, error } = spawnSync('pnpm', ['audit', '--json', ...process.argv.slice(2)], {
    cwd: ROOT,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
    maxBuffer: Infinity,
  })
  if (error) throw error
  const { advisories } = JSON.parse(stdout || '{}') as { advisories?: Record<string, Advisory> }
  if (!advisories) throw new Error(`pnpm audit returned no report. The registry must support audits. ${stdout}`)
  return Object.values(advisories)
}
