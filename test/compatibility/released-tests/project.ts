// The last release's tests import its source files. Each of those is replaced by a module that re-exports the file's public
// names from today's tarballs, so the tests run unchanged.
import { cpSync, existsSync, globSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { PUBLIC_PACKAGES } from '../../../scripts/packaging/workspace.ts'
import { dependenciesOf, extractRelease, install, writeFiles, type Versions } from '../project.ts'
import { lastRelease } from '../releases.ts'
import { expectedDifferences } from './expected-differences.ts'
import { readModule } from './modules.ts'
import type { TestFiles } from './narrow-config.ts'
import { PublicApi } from './public-api.ts'
import { excludedFiles, skippedTests, supportPaths, testHelpers, untypedFiles } from './selection.ts'
import { codeOf } from './test-code.ts'

export const CONFIG_FILE = 'narrowed.config.js'
const TEST_CODE = /\.test\.ts$|test-support\.ts$/

/**
 * Creates a project that runs the last release's tests against the tarballs. `covered` holds the `codeOf()` of test
 * files that already run elsewhere, which the project skips.
 */
export function createProject(project: string, tarballs: Versions, covered: ReadonlySet<string>): void {
  const paths = PUBLIC_PACKAGES.map((name) => `packages/${name}`)
  extractRelease(project, lastRelease, [
    ...paths,
    ...supportPaths,
    'package.json',
    'tsconfig.base.json',
    'vitest.config.ts',
  ])
  checkSelection(project)
  applyExpectedDifferences(project)
  const folders = paths.map((path) => join(project, path))
  const dependencies: Versions = Object.assign({}, ...folders.map(dependenciesOf), tarballs)
  const api = new PublicApi(folders)
  const find = (pattern: string): string[] => globSync(pattern, { cwd: project }).sort()
  const sources = new Set(
    find('packages/*/src/**/*.ts').flatMap((file) => (TEST_CODE.test(file) ? [] : join(project, file))),
  )

  const tests = find('packages/**/*.test.ts').filter((file) => !(file in excludedFiles))
  const publicTests = tests.filter((file) => !importsInternals(join(project, file), sources, api))
  const typedTests = publicTests.filter((file) => !untypedFiles.some((pattern) => pattern.test(file)))
  const typeTests = find('packages/**/*.test-d.ts').filter(
    (file) => !importsInternals(join(project, file), sources, api),
  )
  const selected = [...new Set([...publicTests, ...skippedTests.map(([file]) => file)])]
  const include = selected.filter((file) => !covered.has(codeOf(join(project, file))))
  const testFiles: TestFiles = {
    excluded: find('**/*.test.ts').filter((file) => !include.includes(file)),
    partial: include.filter((file) => skippedTests.some(([skipped]) => skipped === file)),
    skippedTests,
  }
  const replacements = [...sources].map((file) => [relative(project, file), reexports(project, file, api)])

  // Remove the packages' manifests, or a package's import of its own name would resolve to the release's code.
  for (const file of find('packages/*/{package,tsconfig}.json')) rmSync(join(project, file))
  cpSync(join(project, 'packages'), join(project, 'original'), { recursive: true })
  for (const file of find('original/*/src/**/*.ts')) removeGlobalTypes(join(project, file))
  for (const file of ['narrow-config.ts', 'skip-tests.ts']) cpSync(join(import.meta.dirname, file), join(project, file))
  writeFiles(project, {
    ...Object.fromEntries(replacements),
    // Tests start the command line by this path.
    'packages/mock-server/src/cli/main.ts':
      "import '../../../../node_modules/@freshread/mock-server/dist/cli/main.mjs'",
    [CONFIG_FILE]: [
      "import { narrowConfig } from './narrow-config.ts'",
      "import config from './vitest.config.ts'",
      `export default narrowConfig(config, ${JSON.stringify(testFiles)})`,
    ].join('\n'),
    'tsconfig.json': JSON.stringify({
      extends: './tsconfig.base.json',
      compilerOptions: { types: ['node'] },
      files: [...typeTests, ...typedTests],
    }),
  })
  install(project, dependencies)
}

/**
 * Removes a release's `declare global` blocks, which would conflict with the tarballs' global types or hide a missing
 * one.
 */
function removeGlobalTypes(file: string): void {
  const code = readFileSync(file, 'utf8')
  if (code.includes('declare global')) writeFileSync(file, code.replaceAll(/^declare global \{$[^]*?^\}$/gm, ''))
}

/** Whether a test, or its support code, imports a value that is neither public nor a test helper. */
function importsInternals(test: string, sources: ReadonlySet<string>, api: PublicApi): boolean {
  const files = new Set([test])
  for (const file of files) {
    for (const binding of readModule(file).imports.filter(({ isType }) => !isType)) {
      if (!sources.has(binding.file)) files.add(binding.file)
      else if (!api.find(binding) && !isTestHelper(binding.file, binding.name)) return true
    }
  }
  return false
}

function isTestHelper(file: string, name: string): boolean {
  return Object.entries(testHelpers).some(([path, names]) => file.endsWith(path) && names.includes(name))
}

/**
 * Returns the module that replaces a release's source file. It omits internal values other than test helpers, so that
 * no test can pass by running the release's own code.
 */
function reexports(project: string, file: string, api: PublicApi): string {
  const entryPoint = api.entryPoints.get(file)
  if (entryPoint !== undefined) return `export * from '${entryPoint}'`
  const original = relative(dirname(file), join(project, 'original', relative(join(project, 'packages'), file)))
  const lines = [...readModule(file).exports.keys()].map((name) => {
    if (isTestHelper(file, name)) return `export { ${name} } from '${original}'`
    const found = api.find({ file, name, isType: true }) ?? { file: original, name, isType: true }
    return `export ${found.isType ? 'type ' : ''}{ ${found.name} as ${name} } from '${found.file}'`
  })
  return lines.join('\n')
}

/** Throws if selection.ts names a file that the release lacks, as after a move. */
function checkSelection(project: string): void {
  const listed = [...Object.keys(testHelpers), ...Object.keys(excludedFiles), ...skippedTests.map(([file]) => file)]
  const missing = [...new Set(listed)].filter((file) => !existsSync(join(project, file)))
  if (missing.length > 0) throw new Error(`Update selection.ts, because ${lastRelease} has no ${missing.join(', ')}`)
}

function applyExpectedDifferences(project: string): void {
  for (const { file, before, after } of expectedDifferences) {
    const parts = readFileSync(join(project, file), 'utf8').split(before)
    if (parts.length === 1)
      throw new Error(`expected-differences.ts: ${lastRelease}:${file} does not contain ${before}`)
    writeFileSync(join(project, file), parts.join(after))
  }
}
