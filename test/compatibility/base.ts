// The base is the release against which a checkout's changes are checked. It is usually the last release. While the
// packages are still that release's own, a comparison with it would find nothing, so the base is the release before it.
import { spawnSync } from 'node:child_process'
import { ROOT } from '../../scripts/packaging/workspace.ts'
import { commitOf, versionedReleases } from './releases.ts'

/** Git pathspecs of the files from which the tarballs are built. */
const PACKAGE_INPUTS = [
  'packages',
  // The manual, which each tarball contains.
  ':(glob)docs/**/*.md',
  'SECURITY.md',
  // The build, and the versions of its tools and of the packages that it inlines.
  'scripts/packaging',
  'scripts/data-as-text.ts',
  'scripts/stage-package.ts',
  'scripts/write-require.ts',
  'scripts/write-sboms.ts',
  'tsconfig.base.json',
  'pnpm-lock.yaml',
  // Tests and notes for contributors.
  ':(exclude,glob)**/*.test.ts',
  ':(exclude,glob)**/test-support.ts',
  ':(exclude,glob)packages/*/test/**',
  ':(exclude,glob)packages/*/src/**/README.md',
  ':(exclude)packages/page/README.md',
]

/**
 * Returns the files that match the pathspecs and differ from the commit, including uncommitted, untracked and deleted
 * ones. A renamed file appears under both names.
 */
export function changedFiles(root: string, commit: string, pathspecs: readonly string[]): string[] {
  function git(...args: string[]): string[] {
    const { status, error, stdout, stderr } = spawnSync('git', [...args, '--', ...pathspecs], {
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

/** Returns the newest release whose packages differ from the checkout's. `releases` starts with the oldest. */
export function findBase(root: string = ROOT, releases: readonly string[] = versionedReleases): string {
  const base = releases.findLast((release) => changedFiles(root, commitOf(release), PACKAGE_INPUTS).length > 0)
  if (base === undefined) throw new Error(`No release has other packages than ${root}, so nothing can be compared`)
  return base
}
