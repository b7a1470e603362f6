import { mkdirSync, renameSync } from 'node:fs'
import { basename, join } from 'node:path'
import { dependenciesOf, extractRelease, install, mustRun, writeFiles, type Versions } from './release-files.ts'

/** The paths to copy from a release. The packages' code is left out, so imports can only resolve to the tarballs. */
const SAMPLE_PATHS = [
  'examples',
  'scripts',
  'docs/*.md',
  'README.md',
  'packages/*/README.md',
  'test/guides/samples.slow.test.ts',
  'test/guides/quick-start.slow.test.ts',
  'test/guides/sample-cluster.ts',
  'test/guides/sample-folder.ts',
]
const CONFIG_PATHS = ['package.json', 'tsconfig.base.json', 'vitest.config.ts']
const TEST_PATHS = ['test/setup', 'test/support']

/** Creates a project with the last release's samples, the library versions they were written for, and today's tarballs. */
export function createProject(project: string, tarballs: Versions): void {
  mkdirSync(join(project, 'packages'), { recursive: true })
  // Unpack today's tarballs into packages/, where the samples look for them. The release's READMEs then overwrite
  // today's.
  for (const [name, tarball] of Object.entries(tarballs)) {
    mustRun(project, ['tar', '-xzf', tarball])
    renameSync(join(project, 'package'), join(project, 'packages', basename(name)))
  }
  extractRelease(project, [...SAMPLE_PATHS, ...CONFIG_PATHS, ...TEST_PATHS])
  writeFiles(project, {
    'tsconfig.json': JSON.stringify({
      extends: './tsconfig.base.json',
      compilerOptions: { types: ['node'], jsx: 'react-jsx' },
      include: ['examples'],
      // These have their own compiler options, or are tooling that imports the release's sources.
      exclude: ['examples/recipes/types', 'examples/installs', 'examples/service', 'examples/next-console'],
    }),
    // The runners of the documentation samples import these entry points by their paths.
    'packages/client/src/axios.ts': "export * from '../../../node_modules/@freshread/client/dist/axios.mjs'",
    'packages/client/src/index.ts': "export * from '../../../node_modules/@freshread/client/dist/index.mjs'",
    'packages/mock-server/src/hosts/http.ts':
      "export * from '../../../../node_modules/@freshread/mock-server/dist/hosts/http.mjs'",
    // The examples in other languages start the command line by this path.
    'packages/mock-server/src/cli/main.ts':
      "import '../../../../node_modules/@freshread/mock-server/dist/cli/main.mjs'",
  })
  const workspaces = ['examples', 'test/support/browser'].map((path) => join(project, path))
  install(project, Object.assign({}, ...workspaces.map(dependenciesOf), tarballs))
}
