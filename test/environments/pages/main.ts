// Usage: pnpm check pages [oldest|newest]...
// Tests the React example, the hooks and the Playwright fixture from the tarballs, at both ends of the supported ranges.
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { requireBrowser } from '../../support/browser/index.ts'
import { followGuide } from '../../../scripts/docs/follow-guide.ts'
import { readOptions } from '../../../scripts/options.ts'
import { packTarballs } from '../../../scripts/packaging/tarballs.ts'
import { ROOT } from '../../../scripts/packaging/workspace.ts'
import { Project } from '../installs/project.ts'

/** Arguments of `npm install`. The packages replace those in the example's package.json. */
const VERSIONS: Readonly<Record<string, readonly string[]>> = {
  oldest: [
    'react@18.0.0',
    'react-dom@18.0.0',
    '@tanstack/react-query@5.91.2',
    '@playwright/test@1.39.0',
    '@types/node@26.6.13',
    '@types/react@18.3.33',
    '@types/react-dom@18.3.7',
    'jsdom@31.3.0',
    'typescript@5.9.3',
    'vite@8.4.6',
    'vitest@5.1.2',
    // This fixes the indirect dependencies too, so that no new release can fail the check. If FreshRead needs a later
    // version of a dependency, npm fails with ETARGET. Move the date forward then.
    '--before=2027-01-10',
  ],
  newest: ['vitest', 'jsdom'],
}

const { positionals } = readOptions({ allowPositionals: true })
process.env['CHROMIUM'] = (await requireBrowser()).executablePath
const directory = mkdtempSync(join(tmpdir(), 'freshread-pages-'))
try {
  const tarballs = Object.values(packTarballs(directory))
  for (const name of positionals.length > 0 ? positionals : Object.keys(VERSIONS)) {
    const versions = VERSIONS[name]
    if (!versions) throw new Error(`Unknown argument ${name}; expected oldest or newest`)
    console.log(name)
    const project = new Project(directory, dirname(process.execPath))
    followGuide('live-page.md', project.directory)
    cpSync(join(import.meta.dirname, 'tests'), join(project.directory, 'tests'), { recursive: true })
    cpSync(
      join(ROOT, 'packages/client/src/integrations/react/react.jsdom.test.ts'),
      join(project.directory, 'react.test.ts'),
    )
    project.run('npm', 'install', '--save-exact', ...tarballs, ...versions)
    project.run('tsc')
    project.run('vitest', 'run', 'react.test.ts', '--testTimeout=60000')
    project.run('playwright', 'test', '--workers=2', '--timeout=120000')
    console.log('  ok')
  }
} finally {
  rmSync(directory, { recursive: true, force: true })
}
