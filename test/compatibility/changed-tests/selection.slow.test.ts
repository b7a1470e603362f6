import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createGitRepository } from '../../support/git-repository.ts'
import { SLOWEST_FOLDERS, selectTests, testsFor } from './selection.ts'
import { ROOT } from '../../../scripts/packaging/workspace.ts'

function setUp() {
  const repository = createGitRepository()
  const base = repository.commit({
    '.gitignore': 'node_modules/',
    'test/guards/first.test.ts': 'first',
    'test/a/a.test.ts': 'a',
    'test/a/b.test.ts': 'b',
  })
  return { ...repository, select: (...alwaysRun: string[]) => selectTests(repository.root, base, alwaysRun).files }
}

test('selects committed, staged, unstaged and untracked test files', () => {
  const { commit, write, git, select } = setUp()
  commit({ 'test/a/committed.test.ts': '' })
  write({ 'test/a/staged.test.ts': '', 'test/a/a.test.ts': 'changed', 'scripts/größe 1.test.ts': '' })
  git('add', 'test/a/staged.test.ts')
  expect(select()).toEqual([
    'scripts/größe 1.test.ts',
    'test/a/a.test.ts',
    'test/a/committed.test.ts',
    'test/a/staged.test.ts',
  ])
})

test('ignored files, Markdown and files in the root select nothing', () => {
  const { write, select } = setUp()
  write({ 'test/a/README.md': '', 'test/a/node_modules/library/index.test.ts': '', NOTICE: '' })
  expect(select()).toEqual([])
})

test('a new or deleted helper selects the tests of its folder', () => {
  const { root, commit, write, select } = setUp()
  write({ 'test/a/deep/helper.ts': '' })
  expect(select()).toEqual(['test/a/a.test.ts', 'test/a/b.test.ts'])
  const withHelper = commit()
  rmSync(join(root, 'test/a/deep/helper.ts'))
  expect(selectTests(root, withHelper, []).files).toEqual(['test/a/a.test.ts', 'test/a/b.test.ts'])
})

test("a source file selects its top folder's tests, and those that span its package", () => {
  const { root, commit } = setUp()
  const own = ['packages/p/src/a/other/x.slow.test.ts', 'packages/p/src/a/x.slow.test.ts', 'packages/p/test/x.test.ts']
  const sibling = 'packages/p/src/ab/x.slow.test.ts'
  commit(Object.fromEntries([...own, sibling, 'packages/q/test/x.test.ts'].map((file) => [file, ''])))
  expect(testsFor(root, ['packages/p/src/a/deep/x.ts']).files).toEqual(own)
  for (const shared of ['src/index.ts', 'test/support/helper.ts', 'package.json'])
    expect(testsFor(root, [`packages/p/${shared}`]).files).toEqual([...own, sibling].sort())
})

test('a change to the axios adapter runs the comparison with plain axios', () => {
  const { files } = testsFor(ROOT, ['packages/client/src/adapters/axios/client/any.ts'])
  expect(files).toContain('packages/client/src/adapters/plain-libraries.slow.test.ts')
})

test.each(['docs/client/retries.md', 'README.md', 'packages/client/README.md', 'examples/service/package.json'])(
  "%s selects the guides' tests",
  (file) => {
    expect(testsFor(ROOT, [file]).files).toContain('test/guides/service.slow.test.ts')
  },
)

test.each(SLOWEST_FOLDERS)('%s is reported instead of run, except for its changed tests', (folder) => {
  const { root, commit } = setUp()
  const changed = `${folder}changed.test.ts`
  commit({ [changed]: '', [`${folder}other.test.ts`]: '' })
  expect(testsFor(root, [changed])).toEqual({ files: [changed], omitted: [] })
  expect(testsFor(root, [changed, `${folder}helper.ts`])).toEqual({ files: [changed], omitted: [folder] })
  expect(testsFor(ROOT, [`${folder}helper.ts`]).omitted).toEqual([folder])
})

test('omits a deleted file, and selects a renamed file by its new name', () => {
  const { root, git, commit, select } = setUp()
  git('mv', 'test/a/a.test.ts', 'test/a/renamed.test.ts')
  commit()
  rmSync(join(root, 'test/a/b.test.ts'))
  expect(select()).toEqual(['test/a/renamed.test.ts'])
})

test('adds the files that always run, and lists each file once', () => {
  const { write, select } = setUp()
  write({ 'test/guards/second.test.ts': '' })
  expect(select('test/guards/*.test.ts')).toEqual(['test/guards/first.test.ts', 'test/guards/second.test.ts'])
})

test("this repository always runs the guards' tests and the README's samples", () => {
  expect(selectTests(ROOT, 'HEAD').files).toEqual(
    expect.arrayContaining([
      'packages/mock-server/src/hosts/msw/guard/fail-closed.test.ts',
      'test/guides/samples.slow.test.ts',
    ]),
  )
})

test('throws if a file that always runs has moved', () => {
  const { git, select } = setUp()
  git('mv', 'test/a/a.test.ts', 'test/a/renamed.test.ts')
  expect(() => select('test/guards/*.test.ts', 'test/a/a.test.ts')).toThrow('No test file matches test/a/a.test.ts')
})

test('a clone that lacks the commit gets the remedy', () => {
  expect(() => selectTests(setUp().root, 'f'.repeat(40), [])).toThrow('run git fetch --unshallow')
})
