import { appendFileSync, existsSync, mkdirSync, renameSync } from 'node:fs'
import { basename, join } from 'node:path'
import { dependenciesOf, extractRelease, install, mustRun, treeOf, writeFiles, type Versions } from '../project.ts'

/** The paths to copy from a release. The packages' code is left out, so imports can only resolve to the tarballs. */
const SAMPLE_PATHS = ['examples', 'scripts', 'docs/*.md', 'README.md', 'packages/*/README.md']
const CONFIG_PATHS = ['package.json', 'tsconfig.base.json', 'vitest.config.ts']
/** The folder of vitest's set-up files. Releases without this folder keep them in scripts/. */
const SETUP_PATH = 'test/setup'

/** The new warning that a release's documentation samples may cause. Any other still fails them. */
const NEW_WARNINGS: Readonly<Record<string, string>> = {
  'v0.3.0': 'no example of Certificate sets spec.keySize',
}

/** Creates a project with a release's samples, the library versions they were written for, and today's tarballs. */
export function createProject(project: string, release: string, tarballs: Versions): void {
  mkdirSync(join(project, 'packages'), { recursive: true })
  // Unpack today's tarballs into packages/, because a release's recipes pack those folders themselves. The release's
  // READMEs then overwrite today's.
  for (const [name, tarball] of Object.entries(tarballs)) {
    mustRun(project, ['tar', '-xzf', tarball])
    renameSync(join(project, 'package'), join(project, 'packages', basename(name)))
  }
  const setupPaths = [SETUP_PATH, 'test/support'].filter((path) => treeOf(release, path))
  extractRelease(project, release, [...SAMPLE_PATHS, ...CONFIG_PATHS, ...setupPaths])
  writeFiles(project, {
    'tsconfig.json': JSON.stringify({
      extends: './tsconfig.base.json',
      compilerOptions: { types: ['node'], jsx: 'react-jsx' },
      include: ['examples'],
      // These have their own compiler options, or are tooling that imports the release's sources.
      exclude: ['examples/recipes/types', 'examples/installs', 'examples/service', 'examples/next-console'],
    }),
    // The runner of the documentation samples imports this entry point by its path.
    'packages/mock-server/src/hosts/http.ts':
      "export * from '../../../../node_modules/@freshread/mock-server/dist/hosts/http.mjs'",
    // The examples in other languages start the command line by this path.
    'packages/mock-server/src/cli/main.ts':
      "import '../../../../node_modules/@freshread/mock-server/dist/cli/main.mjs'",
  })
  if (NEW_WARNINGS[release]) allowInSamples(project, NEW_WARNINGS[release])
  // Up to 0.6.0, the browser package is in scripts/.
  const workspaces = ['examples', 'scripts/browser', 'test/support/browser']
    .map((path) => join(project, path))
    .filter(existsSync)
  install(project, Object.assign({}, ...workspaces.map(dependenciesOf), tarballs))
}

function allowInSamples(project: string, warning: string): void {
  appendFileSync(
    join(project, 'scripts/readme.test.ts'),
    `import { beforeEach as allowing } from 'vitest'\nallowing(async () => (await import('../${SETUP_PATH}/warnings.ts')).allowWarning('${warning}'))\n`,
  )
}
