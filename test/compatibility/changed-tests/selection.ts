// Chooses the files of the slow tier that `.ci/run` runs. A change selects tests by its folder. The import graph
// would select most of them, because nearly every test imports a whole package.
import { spawnSync } from 'node:child_process'
import { existsSync, globSync } from 'node:fs'
import { join } from 'node:path'

/** These tests run even if they have not changed, because their failure would harm users most. */
const ALWAYS_RUN: readonly string[] = [
  // A mocked request must never reach a real cluster.
  'packages/mock-server/src/hosts/msw/**/*.test.ts',
  'packages/mock-server/src/hosts/msw.*test.ts',
  'packages/mock-server/src/hosts/vitest.*test.ts',
  'packages/mock-server/test/browsers/msw.test.ts',
  'packages/client/src/node/http/mocked-http.vite.test.ts',
  'packages/client/src/node/connect-interception.slow.test.ts',
  // The README's and the quick start's samples.
  'test/guides/samples.slow.test.ts',
  'test/guides/readme.test.ts',
  'test/guides/quick-start.slow.test.ts',
  'examples/demo/demo.test.ts',
]

/** With these folders, a run in which everything has changed takes about an hour. Only their changed tests run. */
export const SLOWEST_FOLDERS: readonly string[] = ['packages/page/test/', 'test/consistency/']

const TEST_FILE = /^(packages|examples|test|scripts)\/.*\.test\.ts$/

export interface Selection {
  readonly files: readonly string[]
  /** The slowest folders that have tests which a change has selected, but which are not in `files`. */
  readonly omitted: readonly string[]
}

/** Returns the test files of any tier that the changes since the commit select, and those that always run. */
export function selectTests(root: string, commit: string, alwaysRun: readonly string[] = ALWAYS_RUN): Selection {
  const { files, omitted } = testsFor(root, changedFiles(root, commit))
  const always = alwaysRun.flatMap((pattern) => {
    const found = globSync(pattern, { cwd: root })
    if (found.length > 0) return found
    throw new Error(`No test file matches ${pattern}. If it has moved, update ALWAYS_RUN in ${import.meta.filename}`)
  })
  return { files: [...new Set([...files, ...always])].sort(), omitted }
}

/** Returns the changed tests, and the tests in the folders of the other changed files. */
export function testsFor(root: string, changed: readonly string[]): Selection {
  const folders = [...new Set(changed.flatMap(foldersOf))]
  const selected = git(root, 'ls-files', '--cached', '--others', '--exclude-standard', '-z')
    .filter((file) => TEST_FILE.test(file) && existsSync(join(root, file)))
    .filter((file) => changed.includes(file) || folders.some((folder) => file.startsWith(folder)))
  const isOmitted = (file: string, folder: string): boolean => file.startsWith(folder) && !changed.includes(file)
  return {
    files: selected.filter((file) => !SLOWEST_FOLDERS.some((folder) => isOmitted(file, folder))).sort(),
    omitted: SLOWEST_FOLDERS.filter((folder) => selected.some((file) => isOmitted(file, folder))),
  }
}

/** Returns the folders whose tests a changed file selects. */
function foldersOf(file: string): string[] {
  if (TEST_FILE.test(file)) return []
  // The guides' tests run the manual and some of the examples.
  const guides = /^(docs|examples)\/|^(packages\/[^/]+\/)?README\.md$/.test(file) ? ['test/guides/'] : []
  if (file.endsWith('.md')) return guides
  // A package's `test/` has the tests that span its source folders.
  const source = /^(packages\/[^/]+\/)src\/[^/]+\//.exec(file)
  if (source) return [source[0], `${source[1]}test/`]
  const folder = /^[^/]+\/([^/]+\/)?/.exec(file)
  return folder ? [folder[0], ...guides] : []
}

/** Returns the files that differ from the commit, including uncommitted, untracked and deleted ones. */
function changedFiles(root: string, commit: string): string[] {
  return [
    ...git(root, 'diff', '--name-only', '--no-renames', '-z', commit, '--'),
    ...git(root, 'ls-files', '--others', '--exclude-standard', '-z'),
  ]
}

function git(root: string, ...args: string[]): string[] {
  const { status, error, stdout, stderr } = spawnSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: Infinity })
  if (status === 0) return stdout.split('\0').filter(Boolean)
  const reason = error?.message ?? stderr.trim()
  throw new Error(`git ${args.join(' ')} failed in ${root} (${reason}). In a shallow clone, run git fetch --unshallow`)
}
