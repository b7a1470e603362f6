// Chooses the files of the slow tier that `.ci/run` runs.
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
  'packages/client/test/connections/connect-interception.test.ts',
  // The README's and the quick start's samples.
  'test/guides/samples.slow.test.ts',
  'test/guides/readme.test.ts',
  'test/guides/quick-start.slow.test.ts',
  'examples/demo/demo.test.ts',
]

/** Returns the test files of any tier that have changed since the commit, and those that always run. */
export function selectTests(root: string, commit: string, alwaysRun: readonly string[] = ALWAYS_RUN): string[] {
  const changed = changedTests(root, commit).filter((file) => existsSync(join(root, file)))
  const always = alwaysRun.flatMap((pattern) => {
    const files = globSync(pattern, { cwd: root })
    if (files.length > 0) return files
    throw new Error(`No test file matches ${pattern}. If it has moved, update ALWAYS_RUN in ${import.meta.filename}`)
  })
  return [...new Set([...changed, ...always])].sort()
}

/** Returns the test files that differ from the commit, including uncommitted, untracked and deleted ones. */
function changedTests(root: string, commit: string): string[] {
  function git(...args: string[]): string[] {
    const { status, error, stdout, stderr } = spawnSync('git', [...args, '--', '*.test.ts'], {
      cwd: root,
      encoding: 'utf8',
    })
    if (status === 0) return stdout.split('\0').filter(Boolean)
    const reason = error?.message ?? stderr.trim()
    throw new Error(`Cannot compare ${root} with ${commit} (${reason}). In a shallow clone, run git fetch --unshallow`)
  }
  return [
    ...git('diff', '--name-only', '--no-renames', '-z', commit),
    ...git('ls-files', '--others', '--exclude-standard', '-z'),
  ]
}
