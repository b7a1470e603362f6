import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createGitRepository } from '../../support/git-repository.ts'
import { selectTests } from './selection.ts'
import { ROOT } from '../../../scripts/packaging/workspace.ts'

function setUp() {
  const repository = createGitRepository()
  const base = repository.commit({
    '.gitignore': 'node_modules/',
    'guards/first.test.ts': 'first',
    'src/a.test.ts': 'a',
    'src/b.test.ts': 'b',
  })
  return { ...repository, select: (...alwaysRun: string[]) => selectTests(repository.root, base, alwaysRun) }
}

test('selects committed, staged, unstaged and untracked test files', () => {
  const { commit, write, git, select } = setUp()
  commit({ 'src/committed.test.ts': '' })
  write({ 'src/staged.test.ts': '', 'src/a.test.ts': 'changed', 'new/größe 1.test.ts': '' })
  git('add', 'src/staged.test.ts')
  expect(select()).toEqual(['new/größe 1.test.ts', 'src/a.test.ts', 'src/committed.test.ts', 'src/staged.test.ts'])
})

test('omits unchanged tests, ignored files and files that are not tests', () => {
  const { write, select } = setUp()
  write({ 'src/a.ts': '', 'node_modules/library/index.test.ts': '' })
  expect(select()).toEqual([])
})

test('omits a deleted file, and selects a renamed file by its new name', () => {
  const { root, git, commit, select } = setUp()
  git('mv', 'src/a.test.ts', 'src/renamed.test.ts')
  commit()
  rmSync(join(root, 'src/b.test.ts'))
  expect(select()).toEqual(['src/renamed.test.ts'])
})

test('adds the files that always run, and lists each file once', () => {
  const { write, select } = setUp()
  write({ 'guards/second.test.ts': '' })
  expect(select('guards/*.test.ts')).toEqual(['guards/first.test.ts', 'guards/second.test.ts'])
})

test("this repository always runs the guards' tests and the README's samples", () => {
  expect(selectTests(ROOT, 'HEAD')).toEqual(
    expect.arrayContaining([
      'packages/mock-server/src/hosts/msw/guard/fail-closed.test.ts',
      'test/guides/samples.slow.test.ts',
    ]),
  )
})

test('throws if a file that always runs has moved', () => {
  const { git, select } = setUp()
  git('mv', 'src/a.test.ts', 'src/renamed.test.ts')
  expect(() => select('guards/*.test.ts', 'src/a.test.ts')).toThrow('No test file matches src/a.test.ts')
})

test('a clone that lacks the commit gets the remedy', () => {
  expect(() => selectTests(setUp().root, 'f'.repeat(40), [])).toThrow('run git fetch --unshallow')
})
