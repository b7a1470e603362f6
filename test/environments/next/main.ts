// Usage: pnpm check next
// Builds the Next.js guide's console from the tarballs, without a kubeconfig, and runs its Playwright tests.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { requireBrowser } from '../../support/browser/index.ts'
import { followGuide } from '../../../scripts/docs/follow-guide.ts'
import { packTarballs } from '../../../scripts/packaging/tarballs.ts'
import { Project } from '../installs/project.ts'

process.env['CHROMIUM'] = (await requireBrowser()).executablePath
process.env['NEXT_TELEMETRY_DISABLED'] = '1'
const directory = mkdtempSync(join(tmpdir(), 'freshread-next-'))
try {
  const project = new Project(directory, dirname(process.execPath))
  // Empty the project, or Next.js would type-check the sample programs that Project has copied into it.
  rmSync(project.directory, { recursive: true })
  mkdirSync(project.directory)
  followGuide('next.md', project.directory)
  project.run('npm', 'install', ...Object.values(packTarballs(directory)))
  project.run('npm', 'test')
  console.log('  ok')
} finally {
  rmSync(directory, { recursive: true, force: true })
}
