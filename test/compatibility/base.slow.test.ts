import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createGitRepository } from '../support/git-repository.ts'
import { findBase } from './base.ts'

const SOURCE = 'packages/client/src/index.ts'

/** A repository right after its second release. */
function setUp() {
  const repository = createGitRepository()
  const previous = repository.commit({ [SOURCE]: '1', '.gitignore': 'dist/' })
  const last = repository.commit({ [SOURCE]: '2' })
  return { ...repository, previous, last, base: () => findBase(repository.root, [previous, last]) }
}

test('at a release, the base is the release before it', () => {
  const { base, previous } = setUp()
  expect(base()).toBe(previous)
})

test.each([
  SOURCE,
  'packages/core/src/testing/fake-clock.ts',
  'packages/mock-server/data/openapi.json',
  'packages/page/src/app.tsx',
  'packages/client/package.json',
  'packages/client/README.md',
  'docs/quick-start.md',
  'docs/client/cache.md',
  'scripts/packaging/commonjs.ts',
  'pnpm-lock.yaml',
])('after a change to %s, the base is the last release, even before a commit', (file) => {
  const { base, write, commit, last } = setUp()
  write({ [file]: 'changed' })
  expect(base()).toBe(last)
  commit()
  expect(base()).toBe(last)
})

test.each([
  'test/compatibility/releases.ts',
  'packages/client/src/index.test.ts',
  'packages/client/src/cache/test-support.ts',
  'packages/client/src/README.md',
  'packages/client/test/support/stubs/scripted.ts',
  'scripts/packaging/stage.test.ts',
  'scripts/tasks.ts',
  'docs/.vitepress/config.ts',
  'CONTRIBUTING.md',
])('a change to %s does not move the base, even after a commit', (file) => {
  const { base, write, commit, previous } = setUp()
  write({ [file]: 'changed' })
  expect(base()).toBe(previous)
  commit()
  expect(base()).toBe(previous)
})

test('a build does not move the base', () => {
  const { base, write, previous } = setUp()
  write({ 'packages/client/dist/index.mjs': '2' })
  expect(base()).toBe(previous)
})

test('deleting a source file changes the packages', () => {
  const { base, root, last } = setUp()
  rmSync(join(root, SOURCE))
  expect(base()).toBe(last)
})

test('a reverted change does not move the base', () => {
  const { base, commit, previous } = setUp()
  commit({ [SOURCE]: '3' })
  commit({ [SOURCE]: '2' })
  expect(base()).toBe(previous)
})

test('throws if every release has the same packages', () => {
  const { root, last } = setUp()
  expect(() => findBase(root, [last])).toThrow('No release has other packages')
})

test('a shallow clone that lacks the base gets the remedy', () => {
  const { root, git, previous, last } = setUp()
  git('clone', '--depth=1', `file://${root}`, 'clone')
  expect(() => findBase(join(root, 'clone'), [previous, last])).toThrow(
    new RegExp(`with ${previous} .* run git fetch --unshallow`),
  )
})
