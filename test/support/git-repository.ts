import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished } from 'vitest'

type Files = Readonly<Record<string, string>>

export interface GitRepository {
  readonly root: string
  readonly git: (...args: string[]) => string
  readonly write: (files: Files) => void
  /** Writes the files, commits every change, and returns the commit's hash. */
  readonly commit: (files?: Files) => string
}

/** Creates an empty repository, which is deleted after the test. */
export function createGitRepository(): GitRepository {
  const root = mkdtempSync(join(tmpdir(), 'freshread-git-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  // Ignore the user's signing and hooks, and the variables with which a Git hook points at the real repository.
  const env = { PATH: process.env['PATH'], HOME: root, GIT_CONFIG_NOSYSTEM: '1' }
  const git = (...args: string[]): string =>
    execFileSync('git', args, { cwd: root, env, encoding: 'utf8', stdio: 'pipe' }).trim()
  function write(files: Files): void {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(root, name)), { recursive: true })
      writeFileSync(join(root, name), text)
    }
  }
  function commit(files: Files = {}): string {
    write(files)
    git('add', '--all')
    git('-c', 'user.name=Test', '-c', 'user.email=test@example.com', 'commit', '--message=Change')
    return git('rev-parse', 'HEAD')
  }
  git('init')
  return { root, git, write, commit }
}
